#include "analysis/search/search.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <optional>
#include <set>

#include "analysis/search/candidates.h"
#include "analysis/search/structure.h"
#include "base/sorted.h"
#include "scenarios/model/nearest.h"
#include "scenarios/model/quantity.h"
#include "scenarios/model/work_limits.h"
#include "sim/in_children.h"
#include "sim/limits.h"
#include "sim/run.h"

namespace chokepoint::sim {
namespace {

// Runs for a design of so many components: about as much work for each design.
std::uint64_t usual_runs(int components) {
  constexpr int kWork = 20'000;
  return static_cast<std::uint64_t>(std::clamp(kWork / std::max(1, components), 50, 2000));
}

// The first component that is harmed by the failures, and not one of them.
std::string harmed_first(const v1::Outage& outage) {
  std::string harmed;
  for (const v1::Link* link = &*outage.links().rbegin(); !link->causes().empty();) {
    const v1::Link& cause = outage.links(static_cast<int>(link->causes(0)));
    const bool fails_itself = cause.scope() == "fault" && !harmed.empty();
    if (link->scope() == "component" && !fails_itself) harmed = link->subject();
    link = &cause;
  }
  return harmed;
}

v1::SearchRun outages_of(const v1::RunRecord& record) {
  std::map<std::string, v1::SearchOutage> longest;
  for (const v1::Outage& found : record.outages()) {
    v1::SearchOutage& outage = longest[found.capability()];
    outage.set_capability(found.capability());
    if (found.is_lasting()) outage.set_is_lasting(true);
    if (found.to_s() - found.from_s() <= outage.longest_s()) continue;
    outage.set_longest_s(found.to_s() - found.from_s());
    outage.set_cause(found.links().empty() ? "" : harmed_first(found));
  }
  v1::SearchRun run;
  for (auto& [name, outage] : longest) *run.add_outages() = std::move(outage);
  return run;
}

// Sets that take one capability down.
struct Searched {
  Structure structure;
  std::vector<Indices> expected;  // by the design alone; minimal
  std::map<Indices, v1::CutSet> found = {};

  // Whether a part of the set, or all of it, is known to do at least half as much harm.
  bool is_known(const Indices& set, double outage = kFailureLasts) const {
    return std::ranges::any_of(
        found, [&](const auto& one) { return explains(one.first, one.second, set, outage); });
  }
  static bool explains(const Indices& part, const v1::CutSet& cut, const Indices& set,
                       double outage) {
    return std::ranges::includes(set, part) &&
           (!cut.is_simulated() || 2 * cut.longest_outage_s() >= outage);
  }
};

class FailureSearch {
 public:
  FailureSearch(const v1::Scenario& scenario, const SearchOptions& options)
      : scenario_(scenario),
        options_(options),
        max_runs_(options.max_runs > 0 ? options.max_runs : usual_runs(scenario.components_size())),
        demand_from_(demand_before_peak(scenario)) {}

  Result<v1::SearchReport> go() {
    if (Status right = choose(); !right) return right.error();
    if (Status up = check_without_failures(); !up) return up.error();
    for (const auto& sets :
         {&FailureSearch::singles, &FailureSearch::larger, &FailureSearch::pairs}) {
      if (Status done = simulate((this->*sets)()); !done) return done.error();
    }
    return finish();
  }

 private:
  Status choose() {
    const std::vector<std::string> known = sorted_names(scenario_.capabilities());
    if (known.empty()) {
      return Error{.code = Code::not_found,
                   .message = "the scenario has no capabilities, so nothing can be taken down",
                   .hint = "write what users can do under 'capabilities'"};
    }
    candidates_ = candidates_of(scenario_);
    for (const std::string& name : options_.without) {
      const auto is_it = [&](const v1::Candidate& one) { return one.name() == name; };
      if (std::erase_if(candidates_, is_it) > 0) continue;
      std::vector<std::string> all;
      for (const v1::Candidate& one : candidates_) all.push_back(one.name());
      return Error{.code = Code::not_found,
                   .message = fmt::format("'{}' is not a possible failure", name),
                   .hint = hint_for_unknown(name, all, "there are")};
    }
    const auto failures = static_cast<double>(candidates_.size());
    if (options_.max_failures > 1 && failures > kMaxPairedFailures) {
      return Error{.message = over_limit("the search would pair", failures, "possible failures",
                                         kMaxPairedFailures),
                   .hint = "use --max-failures 1"};
    }
    for (const std::string& name : options_.capabilities.empty() ? known : options_.capabilities) {
      if (!scenario_.capabilities().contains(name)) {
        return Error{.code = Code::not_found,
                     .message = fmt::format("there is no capability '{}'", name),
                     .hint = hint_for_unknown(name, known, "there are")};
      }
      Structure structure(scenario_, name, candidates_);
      Result<std::vector<Indices>> cuts =
          structure.minimal_cuts(options_.max_failures, options_.progress);
      if (!cuts) return cuts.error();
      capabilities_.emplace(name, Searched{std::move(structure), *std::move(cuts)});
    }
    return Ok{};
  }

  Status check_without_failures() {
    if (Status done = run_all({{}}, kFailureLasts); !done) return done;
    for (const auto& [name, capability] : capabilities_) {
      if (capability.found.empty()) continue;
      const double outage = capability.found.begin()->second.longest_outage_s();
      return Error{.code = Code::conflict,
                   .message = fmt::format("'{}' is down for {} although nothing fails", name,
                                          format_duration(outage)),
                   .hint = "correct the scenario, or ignore longer outages"};
    }
    return Ok{};
  }

  void report_progress(std::size_t done, std::size_t total, std::string_view unit) const {
    if (options_.progress) options_.progress({.done = done, .total = total, .unit = unit});
  }

  bool is_fault(std::size_t candidate) const { return candidates_[candidate].kind() == "fault"; }

  // A single failure may harm anything. Of two, both must harm the same capability.
  bool is_worth_a_run(const Indices& set) const {
    return std::ranges::any_of(capabilities_, [&](const auto& entry) {
      return !entry.second.is_known(set) && std::ranges::all_of(set, [&](std::size_t one) {
        return set.size() == 1 || is_fault(one) || entry.second.structure.is_touched_by(one);
      });
    });
  }

  bool is_expected(const Indices& set) const {
    return std::ranges::any_of(capabilities_, [&](const auto& entry) {
      return !entry.second.is_known(set) && entry.second.structure.is_down(set);
    });
  }

  // First what the design calls harmless: the others are known without a run.
  std::vector<Indices> singles() const {
    std::vector<Indices> sets;
    for (std::size_t one = 0; one < candidates_.size(); ++one) {
      if (is_worth_a_run({one})) sets.push_back({one});
    }
    std::ranges::stable_partition(sets, [this](const Indices& set) { return !is_expected(set); });
    return sets;
  }

  std::vector<Indices> larger() const {
    std::set<Indices> sets;
    for (const auto& [name, capability] : capabilities_) {
      for (const Indices& set : capability.expected) {
        if (set.size() > 1 && !capability.is_known(set)) sets.insert(set);
      }
    }
    return {sets.begin(), sets.end()};
  }

  std::vector<Indices> pairs() const {
    std::vector<Indices> sets;
    if (options_.max_failures < 2) return sets;
    for (std::size_t one = 0; one < candidates_.size(); ++one) {
      report_progress(one, candidates_.size(), "failures paired");
      for (std::size_t other = one + 1; other < candidates_.size(); ++other) {
        const bool is_part = candidates_[other].name().starts_with(candidates_[one].name() + "/") &&
                             candidates_[one].kind() == "place";
        const Indices set = {one, other};
        if (!is_part && !simulated_.contains(set) && is_worth_a_run(set)) sets.push_back(set);
      }
    }
    return sets;
  }

  Status simulate(std::vector<Indices> sets) {
    leave_out_too_many(sets);
    if (Status done = run_all(sets, kFailureLasts); !done) return done;
    std::erase_if(sets, [this](const Indices& set) { return !is_expected(set); });
    leave_out_too_many(sets);
    return run_all(sets, std::nullopt);
  }

  // Those that there are no runs left for.
  void leave_out_too_many(std::vector<Indices>& sets) {
    const std::uint64_t left = (max_runs_ - std::min(max_runs_, report_.runs())) / options_.seeds;
    for (std::size_t i = left; i < sets.size(); ++i) {
      report_progress(i - left, sets.size() - left, "sets");
      if (!is_expected(sets[i])) report_.set_sets_left_out(report_.sets_left_out() + 1);
    }
    if (sets.size() > left) sets.resize(left);
  }

  Status run_all(const std::vector<Indices>& sets, std::optional<double> lasts) {
    const std::uint64_t before = report_.runs();
    const std::uint64_t count = sets.size() * options_.seeds;
    const auto work = [&](std::size_t index) {
      const std::uint64_t seed = options_.seed + index % options_.seeds;
      const v1::Scenario failing =
          with_failures(scenario_, candidates_in(sets[index / options_.seeds]), lasts);
      return outages_of(run(failing, {.seed = seed, .demand_from = demand_from_}))
          .SerializeAsString();
    };
    std::optional<Error> broken;
    std::map<std::string, v1::CutSet> cuts;  // by capability, of one set
    const auto collect = [&](std::size_t index, Result<std::string> bytes) {
      const Indices& set = sets[index / options_.seeds];
      v1::SearchRun found;
      if (!bytes || !found.ParseFromString(*bytes)) {
        broken = Error{.code = Code::unavailable,
                       .message = fmt::format("a run of {} with seed {} {}", text_of(set),
                                              options_.seed + index % options_.seeds,
                                              bytes ? "left no result" : bytes.error().message),
                       .hint = bytes ? "" : bytes.error().hint};
        return false;
      }
      for (const v1::SearchOutage& outage : found.outages()) add(outage, cuts);
      if ((index + 1) % options_.seeds == 0) {
        keep(set, cuts, !lasts);
        cuts.clear();
      }
      report_.set_runs(before + index + 1);
      return true;
    };
    in_children(count, options_.workers, work, collect, options_.progress);
    if (broken) return *broken;
    return Ok{};
  }

  void add(const v1::SearchOutage& outage, std::map<std::string, v1::CutSet>& cuts) const {
    if (outage.longest_s() <= options_.min_outage) return;
    v1::CutSet& cut = cuts[outage.capability()];
    cut.set_runs_down(cut.runs_down() + 1);
    if (outage.longest_s() <= cut.longest_outage_s()) return;
    cut.set_longest_outage_s(outage.longest_s());
    cut.set_cause(outage.cause());
    cut.set_is_lasting(outage.is_lasting());
  }

  void keep(const Indices& set, const std::map<std::string, v1::CutSet>& cuts, bool is_for_good) {
    for (const auto& [name, cut] : cuts) {
      const auto entry = capabilities_.find(name);
      if (entry == capabilities_.end()) continue;
      Searched& capability = entry->second;
      // A failure for good says something only about what the design needs, and a shorter one does
      // not take down.
      if (is_for_good && !capability.structure.is_down(set)) continue;
      if (capability.is_known(set, is_for_good ? 0 : cut.longest_outage_s())) continue;
      v1::CutSet& found = capability.found[set];
      found = cut;
      found.set_is_simulated(true);
      found.set_only_for_good(is_for_good);
    }
    if (is_for_good || !is_expected(set)) simulated_.insert(set);
  }

  std::vector<v1::Candidate> candidates_in(const Indices& set) const {
    std::vector<v1::Candidate> all;
    for (const std::size_t one : set) all.push_back(candidates_[one]);
    return all;
  }

  std::string text_of(const Indices& set) const {
    std::string text;
    for (const v1::Candidate& one : candidates_in(set)) {
      text += (text.empty() ? "" : ", ") + one.kind() + " " + one.name();
    }
    return text.empty() ? "nothing" : text;
  }

  v1::SearchReport finish() {
    report_.set_scenario(scenario_.scenario());
    report_.set_min_outage_s(options_.min_outage);
    report_.set_seed(options_.seed);
    report_.set_seeds(options_.seeds);
    report_.set_max_failures(options_.max_failures);
    for (const v1::Candidate& one : candidates_) *report_.add_candidates() = one;
    for (auto& [name, capability] : capabilities_) {
      for (const Indices& set : capability.expected) {
        const bool is_refuted = simulated_.contains(set);
        if (!is_refuted && !capability.is_known(set)) capability.found[set];
      }
      std::erase_if(capability.found, [&](const auto& one) {  // found before a part of it was
        const double outage = one.second.is_simulated() ? one.second.longest_outage_s() : kNever;
        return std::ranges::any_of(capability.found, [&](const auto& other) {
          return other.first != one.first &&
                 Searched::explains(other.first, other.second, one.first, outage);
        });
      });
      v1::CapabilityCuts& cuts = *report_.add_capabilities();
      cuts.set_capability(name);
      for (std::size_t size = 1; size <= options_.max_failures; ++size) {
        for (const auto& [set, found] : capability.found) {
          if (set.size() != size) continue;
          v1::CutSet& cut = *cuts.add_sets();
          cut = found;
          for (v1::Candidate& one : candidates_in(set)) *cut.add_failures() = std::move(one);
        }
      }
    }
    return std::move(report_);
  }

  const v1::Scenario& scenario_;
  const SearchOptions& options_;
  const std::uint64_t max_runs_;
  const double demand_from_;
  std::vector<v1::Candidate> candidates_;
  std::map<std::string, Searched> capabilities_;
  std::set<Indices> simulated_;  // of which all is known
  v1::SearchReport report_;
};

}  // namespace

Result<v1::SearchReport> search(const v1::Scenario& scenario, const SearchOptions& options) {
  return FailureSearch(scenario, options).go();
}

}  // namespace chokepoint::sim
