#include "import/journeys.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <utility>
#include <vector>

namespace chokepoint::import {
namespace {

constexpr std::size_t kMostJourneys = 12;  // more than that, nobody compares
constexpr double kRare = 0.01;             // of all requests

struct Grouped {
  Group group;
  TextId name = 0;  // of the first operation; 0 when it does not tell the groups apart
};

double similarity(const Group& one, const Group& other) {
  if (one.service != other.service) return 0;
  std::vector<TextId> both;
  std::ranges::set_intersection(one.callees, other.callees, std::back_inserter(both));
  const std::size_t all = one.callees.size() + other.callees.size() - both.size();
  return all == 0 ? 1 : 0.01 + static_cast<double>(both.size()) / static_cast<double>(all);
}

void join(Group& group, const Group& other) {
  // The callees of the larger part say what the group does.
  if (other.counts.requests > group.counts.requests) group.callees = other.callees;
  group.counts.add(other.counts);
}

std::vector<Grouped> group(const std::map<Pattern, Counts>& patterns) {
  std::map<TextId, std::set<TextId>> names;  // by service
  for (const auto& [pattern, counts] : patterns) names[pattern.service].insert(pattern.name);
  std::vector<Grouped> groups;
  std::map<std::tuple<TextId, TextId, std::set<TextId>>, std::size_t> known;
  for (const auto& [pattern, counts] : patterns) {
    const bool has_name = names.at(pattern.service).size() > 1;
    const TextId name = has_name ? pattern.name : 0;
    const auto [found, is_new] = known.try_emplace(
        {pattern.service, name, has_name ? std::set<TextId>() : pattern.callees}, groups.size());
    const Group more = {
        .service = pattern.service, .callees = pattern.callees, .counts = counts, .about = {}};
    if (is_new) {
      groups.push_back({more, name});
    } else {
      join(groups[found->second].group, more);
    }
  }
  std::ranges::stable_sort(groups, std::greater<>(),
                           [](const Grouped& one) { return one.group.counts.requests; });
  return groups;
}

// Rare groups join the most similar one that is not rare.
void join_rare(std::vector<Grouped>& groups) {
  std::uint64_t requests = 0;
  for (const Grouped& one : groups) requests += one.group.counts.requests;
  const double least = kRare * static_cast<double>(requests);
  while (groups.size() > 1) {
    const Group& last = groups.back().group;
    const bool is_rare = static_cast<double>(last.counts.requests) < least;
    if (!is_rare && groups.size() <= kMostJourneys) return;
    const auto closest = std::max_element(
        groups.begin(), groups.end() - 1, [&](const Grouped& one, const Grouped& other) {
          return similarity(one.group, last) < similarity(other.group, last);
        });
    if (similarity(closest->group, last) > 0) join(closest->group, last);
    groups.pop_back();  // or it is left out: too rare, and like no other
  }
}

// GET /cart/{id} -> cart-id, hipstershop.CartService/GetCart -> get-cart
std::string short_name(const std::string& operation) {
  const std::size_t path = operation.find('/');
  const bool is_route = path != std::string::npos && (path == 0 || operation[path - 1] == ' ');
  if (is_route) return path + 1 == operation.size() ? "home" : plain_name(operation.substr(path));
  return plain_name(operation.substr(operation.find_last_of("/.", operation.size() - 2) + 1));
}

// The operation that fewest other groups have.
TextId special_operation(const std::vector<Grouped>& groups, const Group& of) {
  const auto has = [](const Group& group, TextId operation) {
    const auto found = group.counts.operations.find(operation);
    return found != group.counts.operations.end() && found->second * 2 >= group.counts.requests;
  };
  TextId best = 0;
  std::ptrdiff_t fewest = 0;
  for (const auto& [operation, times] : of.counts.operations) {
    if (!has(of, operation)) continue;
    const auto sharing = std::ranges::count_if(
        groups, [&, id = operation](const Grouped& one) { return has(one.group, id); });
    if (best == 0 || sharing < fewest) std::tie(best, fewest) = std::pair(operation, sharing);
  }
  return best;
}

}  // namespace

std::map<std::string, Group> journeys_of(const std::map<Pattern, Counts>& patterns,
                                         const Spans& spans) {
  std::vector<Grouped> groups = group(patterns);
  join_rare(groups);
  std::vector<TextId> operations;
  for (const Grouped& one : groups) {
    operations.push_back(one.name != 0 ? one.name : special_operation(groups, one.group));
  }
  std::map<std::string, Group> journeys;
  for (std::size_t number = 0; number < groups.size(); ++number) {
    Grouped& one = groups[number];
    const TextId operation = operations[number];
    const std::string service = plain_name(spans.text(one.group.service));
    std::string name = groups.size() == 1 ? "use-" + service
                       : operation == 0   ? "reach-" + service
                                          : short_name(spans.text(operation));
    if (journeys.contains(name)) name = plain_name(spans.text(operation));
    for (int next = 2; journeys.contains(name); ++next) {
      name = fmt::format("{}-{}", name.substr(0, name.find_last_not_of("0123456789-") + 1), next);
    }
    std::vector<std::string> callees;
    for (const TextId callee : one.group.callees) callees.push_back(spans.text(callee));
    std::ranges::sort(callees);
    one.group.about = one.name != 0 ? spans.text(one.name)
                      : callees.empty()
                          ? service + " alone"
                          : fmt::format("{} calls {}", service, fmt::join(callees, ", "));
    journeys.emplace(std::move(name), std::move(one.group));
  }
  return journeys;
}

}  // namespace chokepoint::import
