// What the collected calls say, as facts.
#include <fmt/format.h>

#include <algorithm>

#include "import/calls.h"
#include "import/journeys.h"

namespace chokepoint::import {
namespace {

constexpr double kMostly = 0.5;

double share(std::uint64_t part, std::uint64_t whole) {
  return whole == 0 ? 0 : static_cast<double>(part) / static_cast<double>(whole);
}

Fact traced(std::string value, std::uint64_t samples) {
  return {.value = std::move(value), .witness = Witness::traced, .samples = samples};
}

void add_between(const Counts::Between& all, Call& call) {
  call.seen = traced({}, all.calls);
  call.position = all.rank / static_cast<double>(all.calls);
  if (share(all.at_once, all.calls) > kMostly) call.fields["parallel"] = traced("true", all.calls);
  if (share(all.late, all.calls) > kMostly) call.fields["optional"] = traced("true", all.calls);
}

}  // namespace

Facts Calls::facts() const {
  Facts facts;
  // Who is known only from callers may be known by another name.
  std::map<std::string, std::string> by_key;
  for (const auto& [id, service] : services_) {
    const std::string name = plain_name(spans_.text(id));
    by_key.emplace(key_of(name), name);
  }
  const auto name_of = [&](TextId id) {
    const std::string name = plain_name(spans_.text(id));
    if (services_.contains(id)) return name;
    return by_key.try_emplace(key_of(name), name).first->second;
  };

  for (const auto& [id, service] : services_) {
    Component& component = facts.components[name_of(id)];
    component.work.add(service.work);
    const auto instances = service.instances.size() - service.instances.count(0);
    if (instances > 0) {
      Facts::add(component.fields, "replicas",
                 {std::to_string(instances), Witness::hinted, service.work.count()});
    }
  }
  for (const auto& [id, peer] : peers_) {
    Component& component = facts.components[name_of(id)];
    const bool is_seen = component.fields.contains("replicas") || component.work.count() > 0;
    const std::string& type = spans_.text(peer.type);
    if (!is_seen)
      component.fields["type"] = traced(type.empty() ? "external" : type, peer.work.count());
    component.work.add(peer.work);
  }
  for (const auto& [queue, consumer] : consumers_) {
    facts.components[name_of(queue)].calls[name_of(consumer)].seen = traced({}, 0);
  }

  const double length_s = static_cast<double>(last_ns_ - first_ns_) / 1e9;
  std::map<std::pair<TextId, TextId>, Counts::Between> between;
  std::map<TextId, std::uint64_t> visits = others_.visits;
  for (const auto& [journey, group] : journeys_of(patterns_, spans_)) {
    const Counts& counts = group.counts;
    facts.journeys[journey] = {.enters = name_of(group.service),
                               .rate = length_s > 0 ? counts.sent / length_s : 0,
                               .samples = counts.requests,
                               .errors = share(counts.errors, counts.requests),
                               .median_s = counts.durations.quantile(0.5),
                               .about = group.about};
    for (const auto& [service, times] : counts.visits) visits[service] += times;
    for (const auto& [ends, calls] : counts.between) {
      const auto& [caller, callee] = ends;
      if (name_of(caller) == name_of(callee)) continue;
      facts.components[name_of(caller)].calls[name_of(callee)].per_request[journey] +=
          share(calls.calls, counts.visits.at(caller));
      Counts::Between& sum = between[ends];
      sum.calls += calls.calls;
      sum.at_once += calls.at_once;
      sum.late += calls.late;
      sum.rank += calls.rank;
    }
    for (const auto& [leaf, times] : counts.leaves) {
      const auto& [id, operation] = leaf;
      Unexplained& work = facts.components[name_of(id)].unexplained[spans_.text(operation)];
      work.per_request[journey] = share(times, counts.visits.at(id));
      work.durations = services_.at(id).leaves.at(operation);
    }
  }
  // Calls that no journey knows: mostly those of components that get messages.
  for (const auto& [ends, calls] : others_.between) {
    const auto& [caller, callee] = ends;
    if (name_of(caller) == name_of(callee)) continue;
    Call& call = facts.components[name_of(caller)].calls[name_of(callee)];
    if (!call.per_request.empty()) continue;
    call.per_request[""] = share(calls.calls, visits.at(caller));
    between[ends] = calls;
  }
  for (const auto& [ends, calls] : between) {
    add_between(calls, facts.components[name_of(ends.first)].calls[name_of(ends.second)]);
  }
  if (cut_ > 0) {
    facts.notes.push_back(
        fmt::format("{} traces have no first span: their journeys may be wrong", cut_));
  }
  return facts;
}

}  // namespace chokepoint::import
