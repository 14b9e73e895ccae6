#include "import/staging/topology.h"

#include <fmt/format.h>
#include <google/protobuf/util/json_util.h>

#include <algorithm>
#include <cstddef>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/split.h"
#include "import/passes/graph.h"
#include "scenarios/loader/format_version.h"
#include "scenarios/model/origins.h"
#include "scenarios/model/topology.h"

namespace chokepoint::import::staging {
namespace {

using passes::NameSet;

constexpr std::size_t kMostSeenNames = 20;  // in an assumption

Fact seen_fact(FieldValue value) { return {.value = std::move(value), .witness = Witness::seen}; }

std::vector<std::string> places_of_replicas(const v1::SeenComponent& component) {
  std::vector<std::string> places;
  for (const v1::SeenReplica& replica : component.replicas()) {
    if (!replica.place().empty()) places.push_back(replica.place());
  }
  return places;
}

// A person may have edited the file.
void make_names_plain(v1::Topology& topology) {
  const auto make_plain = [](std::string* name) { *name = plain_name(*name); };
  for (v1::SeenComponent& component : *topology.mutable_components()) {
    make_plain(component.mutable_name());
    for (v1::SeenReplica& replica : *component.mutable_replicas()) {
      std::string path;
      for (const std::string_view part : split(replica.place(), "/"))
        path += (path.empty() ? "" : "/") + plain_name(part);
      if (!replica.place().empty()) replica.set_place(path);
    }
  }
  for (v1::SeenCall& call : *topology.mutable_calls()) {
    make_plain(call.mutable_caller());
    make_plain(call.mutable_callee());
    for (std::string& journey : *call.mutable_journeys()) make_plain(&journey);
  }
  for (v1::SeenJourney& journey : *topology.mutable_journeys()) {
    make_plain(journey.mutable_name());
    make_plain(journey.mutable_entry());
  }
}

Status check_names(const v1::Topology& topology) {
  std::vector<std::string> names;
  for (const v1::SeenCall& call : topology.calls())
    names.insert(names.end(), {call.caller(), call.callee()});
  for (const v1::SeenJourney& journey : topology.journeys()) names.push_back(journey.entry());
  for (const std::string& name : names) {
    if (find_seen(topology, name) != nullptr) continue;
    return Error{.message = fmt::format("'{}' is not among its 'components'", name),
                 .hint = "write it again: chokepoint init"};
  }
  return Ok{};
}

class TopologyReader {
 public:
  TopologyReader(const v1::Topology& topology, std::string file)
      : topology_(topology), file_(std::move(file)), on_journeys_(seen_on_journeys(topology)) {}

  Facts read() {
    for (const v1::SeenComponent& component : topology_.components()) add_component(component);
    for (const v1::SeenCall& call : topology_.calls()) add_call(call);
    for (const v1::SeenCall& call : topology_.calls()) {
      if (is_managing(topology_, call)) add_manager(call);
    }
    for (const v1::SeenJourney& journey : topology_.journeys()) {
      facts_.journeys[journey.name()] = {.enters = journey.entry(),
                                         .samples = std::max(journey.requests(), 1U),
                                         .about = journey.is_guess() ? "assumed" : "seen",
                                         .is_published = true};
      if (journey.is_guess()) guessed_entries_.insert(journey.entry());
      if (passes::is_proxy(passes::running_product(facts_, journey.entry())) &&
          facts_.components.at(journey.entry()).calls.empty())
        idle_proxies_.insert(journey.entry());
    }
    add_questions();
    return std::move(facts_);
  }

 private:
  void add_component(const v1::SeenComponent& seen) {
    Component& component = facts_.components[seen.name()];
    const std::string type = type_of_seen(topology_, seen);
    if (!type.empty()) component.fields["type"] = seen_fact(type);
    if (seen.replicas().empty()) {
      if (type != "external") component.fields["external"] = seen_fact("true");
      component.origin = {
          .file = file_, .resource = seen.address(), .type = std::string(kSeenAddressOrigin)};
      return;
    }
    component.origin = {
        .file = file_,
        .resource = seen.name(),
        .type = std::string(seen.is_platform() ? kSeenPlatformOrigin : kSeenProgramOrigin)};
    const Product& product = product_named(seen.product());
    component.runtime.is_known = true;
    if (product.type == type) component.runtime.product = product.name;
    component.runtime.replication = product.replication;
    std::vector<std::string> places = places_of_replicas(seen);
    facts_.places.insert(places.begin(), places.end());
    int replicas = seen.replicas_size();
    const bool has_primary =
        product.replication == Replication::primary || product.replication == Replication::failover;
    if (is_store(component) && has_primary && seen.is_cluster() && replicas > 1) {
      add_standby(seen.name(), places);
      places.resize(std::min<std::size_t>(places.size(), 1));
      replicas = 1;
    }
    if (replicas > 1 && may_be_namesakes(seen, component)) namesakes_.insert(seen.name());
    component.fields["replicas"] = seen_fact(ReplicaCount{replicas});
    if (!places.empty()) component.fields["in"] = seen_fact(passes::written_places(places));
  }

  // Replicas of a store connect to each other, and those of a service get the same calls.
  bool may_be_namesakes(const v1::SeenComponent& seen, const Component& component) const {
    if (!on_journeys_.contains(seen.name()) || seen.is_platform() || seen.product() == kDnsProduct)
      return false;
    if (is_store(component)) return !seen.is_cluster();
    const auto is_called = [](const v1::SeenReplica& one) { return one.port() != 0; };
    return seen.is_cluster() || !std::ranges::all_of(seen.replicas(), is_called);
  }

  // The copy that would take over after the loss of the primary's place.
  void add_standby(const std::string& name, const std::vector<std::string>& places) {
    const auto elsewhere = std::ranges::find_if(
        places, [&](const std::string& place) { return place != places.front(); });
    const std::string place = elsewhere != places.end() ? *elsewhere
                              : places.empty()          ? "zone-1"
                                                        : places.front();
    facts_.components.at(name).fields["standby"] = seen_fact(Standby{.in = {.names = {place}}});
    unmanaged_.insert(name);
  }

  // Without its coordination store, a manager such as Patroni demotes the primary.
  void add_manager(const v1::SeenCall& managing) {
    Component& store = facts_.components.at(managing.callee());
    if (unmanaged_.erase(managing.callee()) > 0) {
      store.fields.at("standby").value.as<Standby>()->takeover = "automatic: true";
      managed_.insert(managing.callee());
    }
    for (const v1::SeenCall& call : topology_.calls()) {
      if (call.caller() != managing.caller() || !is_coordinator(call.callee())) continue;
      require_majority(managing.callee(), call.callee(), store.calls[call.callee()]);
    }
  }

  bool is_coordinator(const std::string& name) const {
    const std::string& product = find_seen(topology_, name)->product();
    return product == "etcd" || product == "zookeeper" || product == "consul";
  }

  void require_majority(const std::string& caller, const std::string& callee, Call& call) {
    call.fields["share"] = {"51%"};
    coordinated_.insert(caller + "/" + callee);
  }

  // The loader knows a sidecar only among plain replicas in the same places.
  bool is_sidecar(const v1::SeenCall& call) const {
    const Component& caller = facts_.components.at(call.caller());
    const Component& callee = facts_.components.at(call.callee());
    const auto agents = [&](const std::string& name) {
      NameSet all;
      for (const v1::SeenReplica& replica : find_seen(topology_, name)->replicas())
        all.insert(replica.agent());
      return all;
    };
    const NameSet hosts = agents(call.caller());
    return call.is_local() && !is_store(caller) && !is_store(callee) && hosts.size() > 1 &&
           hosts == agents(call.callee());
  }

  void add_call(const v1::SeenCall& seen) {
    const std::string need = seen.caller() + "/" + seen.callee();
    if (is_consuming(topology_, seen, on_journeys_)) {
      facts_.components.at(seen.callee()).calls[seen.caller()].seen.witness = Witness::seen;
      consumers_.insert(seen.caller());
      return;
    }
    Component& caller = facts_.components.at(seen.caller());
    Component& callee = facts_.components.at(seen.callee());
    Call& call = caller.calls[seen.callee()];
    call.seen.witness = seen.is_guess() ? Witness::assumed : Witness::seen;
    if (seen.is_guess()) guessed_calls_.insert(need);
    if (passes::field_value(callee, "type") == kDnsProduct) {
      // Each request asks again, so no cache bridges an outage.
      if (!seen.journeys().empty()) callee.fields["ttl"] = seen_fact("0s");
      if (seen.journeys().empty()) return;
    }
    if (passes::field_value(caller, "type") == "queue") {
      call.fields["only_for"] = {"startup"};  // its other needs would get its messages
    } else if (!seen.journeys().empty()) {
      for (const std::string& journey : seen.journeys()) call.per_request[journey] = 1;
      if (is_sidecar(seen)) call.fields["locality"] = seen_fact("same_host");
    } else if (on_journeys_.contains(seen.caller()) && is_coordinator(seen.callee())) {
      require_majority(seen.caller(), seen.callee(), call);
    } else if (on_journeys_.contains(seen.caller())) {
      call.fields["optional"] = {"true"};
      call.per_request[""] = 0.01;
      background_.insert(need);
    }
  }

  void ask(const NameSet& subjects, const char* text, v1::Topic topic, v1::IfWrong if_wrong,
           const char* question) {
    passes::ask_about(facts_, subjects,
                      {.text = text, .topic = topic, .if_wrong = if_wrong, .question = question},
                      kMostSeenNames);
  }

  void add_questions() {
    ask(background_, "no probe made these calls, so requests are assumed to work without them",
        v1::TOPIC_CALLS, v1::IF_WRONG_WORSE,
        "Do some requests need {}? Add a probe that makes them.");
    ask(coordinated_, "these are assumed to stop without their coordination store", v1::TOPIC_CALLS,
        v1::IF_WRONG_BETTER, "Does {} matter to users? A game day shows it.");
    ask(guessed_calls_, "no connection was seen, but the callee works for the probes",
        v1::TOPIC_CALLS, v1::IF_WRONG_BETTER, "Is there a call {}? If not, name the real caller.");
    ask(guessed_entries_,
        "no agent watches the server of a probe, so requests are assumed to enter at",
        v1::TOPIC_CALLS, v1::IF_WRONG_WORSE, "What stands before {}? Enrol its host, or add it.");
    ask(namesakes_, "programs of one name are assumed to be replicas, although their calls differ",
        v1::TOPIC_REPLICAS, v1::IF_WRONG_WORSE,
        "Can each replica of {} serve for the others? If not, give its target another 'component' "
        "in the agent's configuration.");
    ask(idle_proxies_, "no call was seen behind these proxies", v1::TOPIC_CALLS, v1::IF_WRONG_WORSE,
        "Does {} pass requests on, for example through a Unix socket? Then add its 'needs'.");
    ask(consumers_,
        "no request leads to these clients of a queue, so they are assumed to consume it",
        v1::TOPIC_REMARK, v1::IF_WRONG_UNSPECIFIED, "");
    ask(managed_, "a manager was seen, so the standby is assumed to take over by itself in",
        v1::TOPIC_REPLICAS, v1::IF_WRONG_WORSE,
        "Does the standby of {} take over? `gameday measure` shows it.");
    ask(unmanaged_, "no manager was seen, so a team is assumed to promote the standby of",
        v1::TOPIC_REPLICAS, v1::IF_WRONG_BETTER,
        "Does the standby of {} take over by itself? `gameday measure` shows it.");
    for (const std::string& gap : topology_.gaps())
      facts_.add_unread(gap, "correct that, and run `chokepoint init` again");
    facts_.notes.emplace_back(
        "a call that was not made while agents watched is missing; each series looks for new ones");
  }

  const v1::Topology& topology_;
  const std::string file_;
  const NameSet on_journeys_;
  Facts facts_;
  // The subjects of assumptions.
  NameSet background_;
  NameSet coordinated_;
  NameSet guessed_calls_;
  NameSet guessed_entries_;
  NameSet namesakes_;
  NameSet idle_proxies_;
  NameSet consumers_;
  NameSet managed_;
  NameSet unmanaged_;
};

}  // namespace

bool is_topology(const Json& document) {
  return at(document, "topology").is_string() && !at(document, "watched_s").is_null();
}

Result<Facts> topology_facts(const Record& record) {
  v1::Topology topology;
  google::protobuf::util::JsonParseOptions options;
  options.ignore_unknown_fields = true;
  const auto parsed =
      google::protobuf::util::JsonStringToMessage(record.value.dump(), &topology, options);
  if (!parsed.ok()) {
    return Error{.message = "it is a damaged topology: " + std::string(parsed.message()),
                 .hint = "write it again: chokepoint init"};
  }
  if (const Status known = check_format_version(topology.format_version(), "the topology"); !known)
    return known.error();
  make_names_plain(topology);
  if (const Status whole = check_names(topology); !whole) return whole.error();
  return TopologyReader(topology, record.file).read();
}

}  // namespace chokepoint::import::staging
