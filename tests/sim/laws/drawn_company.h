#pragma once
// Layered systems of any size that use all fields about requests. They are healthy without faults.

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstring>
#include <set>
#include <string>
#include <vector>

#include "sim/random/stream.h"

namespace chokepoint::sim {

class DrawnCompany {
 public:
  DrawnCompany(std::uint64_t seed, std::size_t size)
      : draws_(seed, 0, "test", "company"), load_(size, 0) {
    load_[0] = rate_ = one_of({40., 400.});
    for (std::size_t number = 0; number < size; ++number) add_component(number);
    target_ = fmt::format("c{}", 1 + draws_.below(std::min<std::size_t>(size - 1, 6)));
  }

  // A component near the entry.
  const std::string& target() const { return target_; }

  bool has_breakers() const { return components_.find(kBreaker) != std::string::npos; }
  void remove_breakers() {
    while (has_breakers()) components_.erase(components_.find(kBreaker), std::strlen(kBreaker));
  }

  // The fault lasts from minute 1 to minute 3.
  std::string text(const std::string& fault, const std::string& more_components = "") const {
    return fmt::format(R"(
scenario: company
horizon: 4min
places: [a, b, c]
components:
{}{}capabilities: {{use: c0}}
users: {{people: {{rate: {}/s, uses: use}}}}
faults: {{trouble: {{at: 1min, for: 2min, {}}}}}
)",
                       components_, more_components, rate_, fault);
  }

 private:
  static constexpr const char* kBreaker = ", breaker: {}";

  template <class Value>
  Value one_of(std::initializer_list<Value> values) {
    return values.begin()[draws_.below(values.size())];
  }

  void add_component(std::size_t number) {
    const bool is_leaf = 3 * number + 1 >= load_.size();
    const bool is_cache = number > 0 && !is_leaf && draws_.uniform() < .2;
    const double load = load_[number];
    std::string fields =
        fmt::format("takes: 1ms..3ms, startup: 5s..20s, capacity: {:.0f}/s", 200 + 1.5 * load);
    fields += one_of(
        {", in: [a, b, c]", ", in: [a, b], replicas: 2..2", ", in: {a: 2, c: 1}",
         ", in: [b, c], replicas: 2..4",
         is_leaf ? ", in: a, replicas: 1, standby: {in: b, sync: true, optional: true, takes: 10s}"
                 : ", in: [a, b]"});
    const std::string threads = fmt::format(", threads: {:.0f}", 30 + load / 2);
    fields += one_of<std::string>(
        {"", threads, threads + ", backlog: 0", threads + ", backlog: 200", ", queue_limit: 100",
         ", shed_above: 500ms", fmt::format(", rate_limit: {:.0f}/s", 100 + 2 * load)});
    fields += one_of({"", "", ", balance: least_conn"});
    fields += one_of({"", "", "", ", health_check: {queued: true, hits: 2}",
                      ", health_check: {restarts: true}"});
    fields += one_of({"", "", "", ", retries: 1", ", retries: {attempts: 2, deadline: 1500ms}",
                      ", retries: {attempts: 1, errors: false, budget: 20%}", kBreaker});
    if (is_cache) {
      fields += ", hits: 80%, ttl: 1min, warm_up: 10s";
      fields += one_of({"", ", coalesce: true", ", stale_if_error: 30s"});
    }
    std::set<std::size_t> callees;
    for (std::size_t child = 3 * number + 1; child <= 3 * number + 3 && child < load_.size();
         ++child)
      callees.insert(child);
    if (!is_leaf) callees.insert(load_.size() - 1 - draws_.below(load_.size() / 2));
    std::vector<std::string> needs;
    for (const std::size_t callee : callees) {
      const double calls = one_of({1., .5, .2});
      load_[callee] += load * calls * (is_cache ? .2 : 1);
      needs.push_back(fmt::format("c{}: {{calls: {}%{}}}", callee, 100 * calls,
                                  one_of({"", "", "", ", optional: true, timeout: 400ms",
                                          ", parallel: true", ", connect_timeout: 500ms"})));
    }
    if (!needs.empty()) fields += fmt::format(", needs: [{}]", fmt::join(needs, ", "));
    components_ += fmt::format("  c{}: {{{}}}\n", number, fields);
  }

  Stream draws_;
  std::vector<double> load_;  // requests per second
  double rate_;
  std::string components_;
  std::string target_;
};

}  // namespace chokepoint::sim
