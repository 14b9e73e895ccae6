// The twelve kinds of components of 0.1 become fields of one record. Defaults that have changed are
// written out.
#include <algorithm>
#include <map>

#include "scenarios/upgrade/scenario/sections.h"

namespace chokepoint::upgrade {
namespace {

Tree convert_health_check(const Tree& old) {
  Tree out = Tree::object();
  copy(old, out, {"period>every", "misses", "timeout", "deep", "connect_timeout"});
  return out;
}

class ComponentConverter {
 public:
  ComponentConverter(Design& design, const CallGraph& calls, const std::string& name)
      : design_(design),
        calls_(calls),
        name_(name),
        whole_(design.component(name)),
        old_(design.settings(name)) {}

  Tree convert() {
    using Self = ComponentConverter;
    static const std::map<std::string, void (Self::*)()> kinds = {
        {"service", &Self::service},     {"quorum", &Self::quorum}, {"log", &Self::log},
        {"config", &Self::config},       {"chain", &Self::chain},   {"pool", &Self::pool},
        {"authority", &Self::authority}, {"vault", &Self::vault},   {"dns", &Self::dns},
        {"leases", &Self::leases},       {"lender", &Self::lender}};
    const Tree needs = convert_needs(design_, calls_, name_);
    Tree components;
    if (const auto kind = kinds.find(design_.kind(name_)); kind != kinds.end()) {
      (this->*kind->second)();
      if (!needs.empty()) out_["needs"] = needs;
    } else {
      components = convert_gates(design_, name_, needs);
      out_ = components[name_];
    }
    if (whole_.contains("health_check") && !out_.contains("health_check")) {
      out_["health_check"] = convert_health_check(child(whole_, "health_check"));
    }
    if (whole_.contains("standby")) standby(child(whole_, "standby"));
    copy(whole_, out_, {"price"});
    components[name_] = out_;
    return components;
  }

 private:
  void note(const std::string& field, const std::string& message) {
    design_.note("components." + name_ + "." + field, message);
  }

  // New replicas wait for the next check, so a service must keep its interval.
  void disable_health_check() {
    out_["health_check"] = {{old_.contains("replicas") ? "timeout" : "every", "1y"}};
    design_.note("components",
                 "health checks are now always on; one that takes '1y' stands for none");
  }

  void service() {
    copy(old_, out_,
         {"at>in", "replicas", "spread", "service_time>takes", "capacity", "queue_limit",
          "concurrency_limit>threads", "shed_above", "boot>startup"});
    const double takes = mean_duration(old_, "service_time", 0.005);
    if (!old_.contains("capacity") && takes > 0) {
      out_["capacity"] = quantity(number(old_, "workers", 1) / takes, v1::UNIT_RATE);
    }
    if (old_.contains("concurrency_limit")) out_["backlog"] = "0";
    copy(child(old_, "cache"), out_, {"hit_ratio>hits", "warm_up"});
    if (!calls_.is_called(name_)) {
      out_["called"] = "false";
    } else if (!whole_.contains("health_check") && number(old_, "replicas") > 1) {
      disable_health_check();
    }
  }

  void quorum() {
    copy(old_, out_, {"at>in", "members>replicas", "spread", "boot>startup", "rejoins>restarts"});
    out_.update({{"takes", "0s"},
                 {"capacity", text(old_, "capacity", "100000/s")},
                 {"data", text(old_, "snapshot", "1GB")},
                 {"quorum", Tree::object()}});
    copy(old_, out_["quorum"],
         {"votes>need", "election_timeout>election", "member_write>write", "pre_vote",
          "first_leader_at>first_leader"});
  }

  void log() {
    out_ = {{"type", "queue"}, {"startup", "2min"}};
    copy(old_, out_, {"at>in", "brokers>replicas", "spread", "boot>startup"});
    Tree& queue = out_["queue"];
    copy(old_, queue, {"partitions", "replication>copies", "min_in_sync>in_sync", "demand>inflow"});
    if (!old_.contains("control_plane")) queue["election"] = "0s";
    copy(child(old_, "control_plane"), queue, {"election"});
    const double ratio = number(old_, "consume_limit", 200e6) / number(old_, "inflow", 100e6);
    queue["catches_up"] = quantity(std::clamp(ratio, 1.001, 1e6), v1::UNIT_RATIO);
    if (ratio <= 1)
      note("log.consume_limit", "raised just above the inflow, as queues now require");
  }

  void config() {
    out_ = {{"type", "config"}, {"rollout", {{"over", "30s"}}}};
    copy(old_, out_["rollout"], {"period>every", "propagation>over", "canary"});
    note("config",
         "'entries', 'validated_up_to' and 'readers' are gone, with default answers and restart "
         "times; they have decided which faults are bad versions and which needs are optional");
  }

  void members(const std::string& key) {
    for (const auto& [name, old] : entries(old_, key)) {
      Tree& member = out_["members"][design_.member_name(name_, name)] = Tree::object();
      copy(old, member, {"stake>share", "at>in", "required", "reads>needs"});
      if (old.contains("client")) member["software"] = design_.fresh_name(text(old, "client"));
      if (text(old, "component", name) != name)
        member["needs"] = design_.first_stage(text(old, "component"));
    }
    out_.update({{"startup", "0s"}, {"takes", "0s"}});
  }

  void chain() {
    members("validators");
    out_.update({{"quorum", {{"need", text(old_, "quorum", "66.67%")}}},
                 {"takes", "1s"},
                 {"capacity", "1000/s"}});
    copy(old_, out_, {"restart>startup", "capacity", "finality>takes"});
  }

  void pool() {
    members("providers");
    out_["quorum"]["need"] = text(old_, "agree", "1");
    copy(old_, out_["quorum"], {"fails_open>shrinks"});
  }

  void authority() {
    members("signers");
    out_["quorum"]["need"] = text(old_, "threshold", "0");
    copy(old_, out_["quorum"], {"approval_lifetime>approvals_last"});
    copy(old_, out_, {"timelock"});
  }

  void vault() {
    Tree& funds = out_["funds"];
    copy(old_, funds,
         {"assets>amount", "authority>released_by", "breaker", "monitor", "bounty", "honest"});
    Tree limits;
    copy(old_, limits, {"per_transfer", "per_window", "collateral_depth"});
    if (limits.empty()) return;
    copy(old_, limits, {"limits_lifted_in>lifted_in"});
    funds["limits"] = limits;
  }

  void dns() {
    out_ = {{"type", "dns"}, {"takes", "0s"}, {"ttl", "1min"}, {"negative_ttl", "15min"}};
    copy(old_, out_, {"ttl", "negative_ttl"});
    const Tree& failover = child(old_, "failover");
    std::map<double, Tree> priorities;
    for (const auto& [name, answer] : entries(old_, "answers"))
      priorities[number(answer, "priority", 1)][name] = answer;
    const bool is_weighted = priorities.size() == 1 || failover.is_null();
    for (const auto& [priority, answers] : priorities) {
      double total = 0;
      for (const Tree& answer : answers) total += number(answer, "weight", 1);
      for (const auto& [name, answer] : answers.items()) {
        Tree& choice = out_["one_of"][name] = Tree::object();
        if (answers.size() == 1) continue;
        if (is_weighted)
          choice["share"] = quantity(number(answer, "weight", 1) / total, v1::UNIT_RATIO);
        if (!is_weighted)
          note("dns.answers", "weights dropped; the first answer that works gets all requests");
      }
      if (is_weighted) break;
    }
    if (!failover.is_null()) {
      out_["health_check"] = convert_health_check(child(failover, "check"));
      copy(failover, out_["health_check"], {"hits", "takes_out", "hold"});
    } else {
      if (out_["one_of"].size() > 1) disable_health_check();
      if (priorities.size() > 1)
        note("dns.answers", "only the first priority is kept, because there is no failover");
    }
    if (old_.contains("stale"))
      note("dns.stale", "dropped; all clients now obey the ttl, so outages can be shorter");
    if (old_.contains("automation"))
      note("dns.automation", "dropped; plans and enactors are no longer simulated");
  }

  void leases() {
    copy(old_, out_, {"length>ttl", "renewed_every>renew", "capacity"});
    copy(old_, out_["leases"], {"holders", "new_lease", "timeout", "admit"});
    if (whole_.contains("needs")) note("needs", "now stop only renewals, like 'renews_with'");
  }

  void lender() {
    out_["lending"] = old_;
    if (!old_.contains("run")) return;
    out_["lending"]["run"]["when"] = convert_condition(design_, child(child(old_, "run"), "when"));
  }

  void standby(const Tree& old) {
    out_["standby"] = {{"in", child(old, "at")}, {"takes", "5min"}, {"automatic", "false"}};
    copy(old, out_["standby"], {"promotion>takes", "automatic", "behind", "fenced"});
    if (flag(old, "ready", true)) return;
    const std::string fault = design_.fresh_name(name_ + "-standby-not-ready");
    design_.added["faults"][fault] = {{"at", "0s"}, {"down", name_ + "/standby"}};
    note("standby.ready",
         "is now the fault '" + fault + "'; analyses without that fault assume a working standby");
  }

  Design& design_;
  const CallGraph& calls_;
  const std::string& name_;
  const Tree& whole_;
  const Tree& old_;  // the fields below its kind
  Tree out_;
};

}  // namespace

Tree convert_component(Design& design, const CallGraph& calls, const std::string& name) {
  return ComponentConverter(design, calls, name).convert();
}

}  // namespace chokepoint::upgrade
