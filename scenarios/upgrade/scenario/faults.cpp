// The 22 kinds of faults of 0.1 become states. Every fault keeps its name, because conditions and
// steps refer to it. One that only marks a time hits a component that nothing needs.
#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <map>

#include "scenarios/upgrade/scenario/sections.h"

namespace chokepoint::upgrade {
namespace {

class FaultConverter {
 public:
  FaultConverter(Design& design, const std::string& name, const Tree& fault)
      : design_(design), name_(name), fault_(fault) {}

  Tree convert() {
    using Self = FaultConverter;
    static const std::map<std::string, void (Self::*)()> kinds = {
        {"cooling_loss", &Self::cooling_loss},
        {"place_loss", &Self::place_loss},
        {"crash", &Self::crash},
        {"slowdown", &Self::slowdown},
        {"partition", &Self::partition},
        {"network_delay", &Self::network_delay},
        {"control_plane_stall", &Self::stall},
        {"demand_surge", &Self::demand_surge},
        {"random_failures", &Self::random_failures},
        {"cache_flush", &Self::cache_flush},
        {"bad_config", &Self::bad_config},
        {"client_bug", &Self::client_bug},
        {"providers_down", &Self::providers_down},
        {"providers_lie", &Self::providers_lie},
        {"compromise", &Self::compromise},
        {"theft", &Self::robbery},
        {"code_exploit", &Self::robbery},
        {"dns_change", &Self::dns_change},
        {"enactor_delay", &Self::enactor_delay},
        {"bad_collateral", &Self::bad_collateral},
        {"people_absent", &Self::people_absent},
        {"standby_not_ready", &Self::standby_not_ready}};
    schedule();
    for (const auto& [kind, converter] : kinds) {
      if (!fault_.contains(kind)) continue;
      old_ = child(fault_, kind);
      target_ = text(old_, "component");
      (this->*converter)();
    }
    return out_;
  }

 private:
  void note(const std::string& message) { design_.note("faults." + name_, message); }

  std::string marker() {
    std::string name = design_.fresh_name("no-effect");
    design_.added["components"][name] = {{"called", "false"}, {"replicas", "1"}, {"startup", "0s"}};
    design_.note("components." + name, "added; nothing needs it, so faults on it only mark a time");
    return name;
  }

  void harmless(const std::string& reason) {
    out_["down"] = marker();
    note(reason);
  }

  std::string add_fault(const std::string& suffix, const Tree& fault) {
    std::string name = design_.fresh_name(name_ + "-" + suffix);
    design_.added["faults"][name] = fault;
    return name;
  }

  void schedule() {
    copy(fault_, out_, {"at"});
    const Tree& when = child(fault_, "when");
    if (!when.is_null()) out_["when"] = convert_condition(design_, when);
    const double delay = number(fault_, "delay");
    const double at = number(fault_, "at") + delay;
    if (delay > 0 && when.is_null() && at < number(design_.old, "horizon")) {
      out_["at"] = quantity(at, v1::UNIT_DURATION);
    } else if (delay > 0 && (when.contains("step") || when.contains("fault"))) {  // these stay true
      out_["when"]["for"] = quantity(number(when, "lasting") + delay, v1::UNIT_DURATION);
    } else if (delay > 0) {
      out_["down"] = marker();
      out_ = {{"when", {{"started", add_fault("trigger", out_)}, {"for", text(fault_, "delay")}}}};
    }
    copy(fault_, out_, {"duration>for"});
    if (fault_.contains("until"))
      out_["until"] = convert_condition(design_, child(fault_, "until"));
  }

  void place_loss() { copy(old_, out_, {"place>down", "share"}); }
  void partition() { copy(old_, out_, {"place>cut_off", "from>towards"}); }
  void network_delay() { copy(old_, out_, {"place>slow", "from>towards", "by"}); }
  void people_absent() { copy(old_, out_, {"operators>down"}); }
  void standby_not_ready() { out_["down"] = target_ + "/standby"; }
  void providers_down() { out_["down"] = members("providers"); }

  void cooling_loss() {
    copy(old_, out_, {"place>hot", "share"});
    const Tree& ramp = child(old_, "restored");
    const double end = number(fault_, "duration", INFINITY);
    if (ramp.is_null() || end <= number(ramp, "from")) return;
    out_["for"] = text(ramp, "from");
    out_["fades_over"] =
        quantity(std::min(end, number(ramp, "to")) - number(ramp, "from"), v1::UNIT_DURATION);
    if (end < number(ramp, "to"))
      note("the cooling now returns evenly until the end of 'duration'");
  }

  // The replicas of the target in this place, or all. They take turns over the places of `at`.
  Tree replicas(const std::string& place) const {
    const Tree& settings = design_.settings(target_);
    const Tree& places = child(settings, "at");
    const auto count = static_cast<std::size_t>(
        number(settings, "replicas") + number(settings, "members") + number(settings, "brokers"));
    Tree names = Tree::array();
    for (std::size_t i = 0; i < count; ++i) {
      const std::string path = places.at(i % places.size()).get<std::string>() + "/";
      const bool overlaps = path.starts_with(place + "/") || place.starts_with(path);
      if (place.empty() || overlaps) names.push_back(fmt::format("{}/{}", target_, i));
    }
    return names;
  }

  void crash() {
    Tree names = replicas(text(old_, "place"));
    const auto all = static_cast<double>(names.size());
    const double count = std::min(all, number(old_, "members", all));
    if (!old_.contains("place")) {
      out_["down"] = target_;
      // Rounded down, because the simulator rounds the number of replicas up.
      if (count < all)
        out_["share"] = quantity(std::floor(1e6 * count / all) / 1e6, v1::UNIT_RATIO);
      return;
    }
    if (names.empty()) return harmless("has no effect, because no replica starts in its place");
    names.erase(names.begin() + static_cast<std::ptrdiff_t>(count), names.end());
    out_["down"] = names;
    note("now names fixed replicas instead of a place; check them when you change the placement");
  }

  void slowdown() {
    if (number(old_, "to") >= 1) return harmless("has no effect at 100%");
    out_.update({{"slow", target_}, {"by", quantity(1 / number(old_, "to"), v1::UNIT_RATIO)}});
  }

  void stall() {
    if (design_.kind(target_) == "log") {
      out_["down"] = target_ + "/control-plane";
    } else if (design_.kind(target_) == "leases") {
      out_["down"] = target_;  // stops the renewals
    } else if (design_.component(target_).contains("standby")) {
      standby_not_ready();
      note("now takes the standby down, because only queues have a control plane");
    } else {
      harmless("NOT SIMULATED: only queues have a control plane now, so outages can be missed");
    }
  }

  void demand_surge() {
    const double factor = number(old_, "factor");
    if (factor == 1) return harmless("has no effect at 1x");
    if (factor > 1) return copy(old_, out_, {"users>busy", "factor>by"});
    out_.update({{"down", text(old_, "users")}, {"share", quantity(1 - factor, v1::UNIT_RATIO)}});
  }

  void random_failures() {
    const std::string every =
        quantity(mean_duration(old_, "time_to_failure", 0), v1::UNIT_DURATION);
    int index = 0;
    for (const Tree& replica : replicas("")) {
      add_fault(std::to_string(index++),
                {{"every", every}, {"for", child(old_, "repair")}, {"down", replica}});
    }
    harmless(
        "is now one fault per replica, simulated ONLY by `run --at-random` and `year`; times to "
        "failure are exponential, and its start, end and 'crews' do not limit them");
  }

  void cache_flush() {
    if (!out_.contains("for") && !out_.contains("until"))
      return copy(old_, out_, {"component>empty"});
    add_fault("flush",
              {{"when", {{"started", name_}}}, {"empty", target_}});  // must not stay empty
    out_["down"] = marker();
  }

  void bad_config() {
    const Tree& config = design_.settings(target_);
    std::size_t broken = 0;
    for (const Tree& reader : child(config, "readers"))
      broken += breaks_reader(old_, config, reader) ? 1U : 0U;
    if (broken == 0)
      return harmless("has no effect, because its version is refused or crashes no reader");
    copy(old_, out_, {"component>bad_version", "rollout>spreads_over"});
    if (out_.contains("at") && out_.contains("for")) {  // a bad version stayed until the next one
      const double period = number(config, "period");
      const double end = std::ceil((number(out_, "at") + number(out_, "for")) / period) * period;
      out_["for"] = quantity(end - number(out_, "at"), v1::UNIT_DURATION);
    }
    if (broken < child(config, "readers").size())
      note("now fails all requests of needs that named no 'part'");
  }

  void client_bug() {
    out_["down"] = design_.fresh_name(text(old_, "client"));
    copy(old_, out_, {"share"});
  }

  // The members that the fault lists under `key`, or all.
  Tree members(const std::string& key) const {
    Tree names = child(old_, key);
    if (names.empty()) {
      for (const auto& [name, member] : entries(design_.settings(target_), key))
        names.push_back(name);
    }
    for (Tree& name : names)
      name = target_ + "/" + design_.member_name(target_, name.get<std::string>());
    return names;
  }

  void providers_lie() {
    out_["lying"] = members("providers");
    copy(old_, out_, {"to>towards"});
  }

  // With this chance, the signers approve after `takes`.
  void add_approval(const std::string& suffix, const Tree& signers, double chance) {
    if (chance <= 0) return;
    Tree when = {{"started", name_}};
    if (mean_duration(old_, "takes", 0) > 0) {
      when = {
          {"done", add_fault(suffix + "-wait",
                             {{"when", when}, {"for", child(old_, "takes")}, {"down", marker()}})}};
    }
    add_fault(suffix,
              {{"when", when}, {"chance", quantity(chance, v1::UNIT_RATIO)}, {"lying", signers}});
  }

  void compromise() {
    const Tree signers = members("signers");
    if (number(old_, "chance", 1) >= 1 && mean_duration(old_, "takes", 0) <= 0) {
      out_["lying"] = signers;
      return;
    }
    for (const Tree& signer : signers) {
      add_approval(signer.get<std::string>().substr(target_.size() + 1), signer,
                   number(old_, "chance", 1));
    }
    add_approval("common-cause", signers, number(old_, "common_cause"));
    harmless("now starts one fault per signer; its end no longer prevents later approvals");
  }

  void robbery() {
    out_["robbed"] = target_;
    Tree& how = out_["how"] = Tree::object();
    copy(old_, how,
         {"takeover", "collateral_market", "found_in", "beneath_limits", "calls>withdrawals"});
    if (!old_.contains("drain")) return;
    copy(child(old_, "drain"), how["withdrawals"].emplace_back(),
         {"calls>parts", "after", "over", "amount"});
  }

  void bad_collateral() {
    Tree withdrawal = Tree::object();
    copy(old_, withdrawal, {"amount", "share", "parts", "over"});
    out_["robbed"] = target_;
    out_["how"]["withdrawals"].push_back(withdrawal);
    copy(old_, out_["how"], {"proceeds_of"});
  }

  void dns_change() {
    out_["down"] = target_;
    if (old_.contains("to"))
      note("'to' dropped; the record is now empty instead of pointing elsewhere");
  }

  void enactor_delay() {
    const Tree& automation = child(design_.settings(target_), "automation");
    const double late = number(old_, "by") + number(automation, "apply", 30);
    const bool can_empty_record =
        !flag(automation, "checks_at_write") && !flag(automation, "spares_record") &&
        late > number(automation, "keeps", 10) * number(automation, "period");
    if (!can_empty_record)
      return harmless("has no effect, because the late plan cannot empty the record");
    const Tree when = {{"started", name_}, {"for", quantity(late, v1::UNIT_DURATION)}};
    harmless("the race is no longer simulated; the fault '" +
             add_fault("empties-record", {{"when", when}, {"down", target_}}) +
             "' assumes that the first late plan empties the record");
  }

  Design& design_;
  const std::string& name_;
  const Tree& fault_;
  Tree old_;            // the fields below its kind
  std::string target_;  // its component, if any
  Tree out_;
};

}  // namespace

bool breaks_reader(const Tree& bad_config, const Tree& config, const Tree& reader) {
  const double size = number(bad_config, "entries");
  return size <= number(config, "validated_up_to", size) && size > number(reader, "limit", size) &&
         text(reader, "past_limit", "crash") == "crash";
}

Tree convert_fault(Design& design, const std::string& name, const Tree& old) {
  return FaultConverter(design, name, old).convert();
}

}  // namespace chokepoint::upgrade
