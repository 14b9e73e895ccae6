// The law of learning, with the simulator as staging: up to three values of a drawn design are
// hidden or false. Staging has load that the scenario lacks, and guards abort some days. After
// learning from some faults and from the experiments that it asks for, 95 % of the saved values
// contain the truth, and the design predicts nine of ten other faults.
#include <fmt/format.h>
#include <gmock/gmock.h>

#include <cstddef>
#include <iostream>
#include <random>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "gameday/learn/correction_steps.h"
#include "gameday/learn/need_fields.h"
#include "gameday/learn/span.h"
#include "scenarios/model/calls.h"
#include "tests/further.h"
#include "tests/gameday/learn/simulated_staging.h"

namespace chokepoint::controller {
namespace {

class DrawnStaging {
 public:
  explicit DrawnStaging(unsigned seed) : random_(seed) {
    seed % 2 == 0 ? draw_shop() : draw_wallet();
    for (std::size_t left = 1 + below(3); left > 0; --left) {
      Slot& slot = slots_[below(slots_.size())];
      const std::size_t other =
          (slot.truth + 1 + below(slot.values.size() - 1)) % slot.values.size();
      slot.written = below(2) == 0 ? "" : slot.values[other] + ", ";
    }
  }

  std::string text(bool is_true) const {
    std::string all;
    for (const Slot& slot : slots_)
      all += fmt::format(fmt::runtime(slot.pattern),
                         is_true ? slot.values[slot.truth] + ", " : slot.written);
    return all;
  }

  // The scenario does not know of the other users.
  v1::RunRecord day_of(const Overrides& played) const {
    return simulated_day(text(true), played, {"users.others={rate: 10/s, uses: [read, write]}"});
  }

  std::vector<v1::RunRecord> days_to_learn_from() const {
    std::vector<v1::RunRecord> days = play(seen_, 30);
    for (const std::string& fault : aborted_) {
      days.push_back(day_of({played_for(fault).front(), "horizon=16s"}));
      days.back().set_outcome(v1::OUTCOME_ABORTED);
    }
    return days;
  }

  std::vector<v1::RunRecord> days_to_predict() const { return play(unseen_, 45); }

 private:
  void draw_shop() {
    add("{{places: [a, b, c], scenario: drawn, capabilities: {{read: edge, write: edge}},\n"
        "users: {{people: {{rate: 10/s, uses: [read, write]}}}}, components: {{\n"
        "edge: {{in: c, replicas: 1, needs: {{api: {{timeout: 9s, {}}}}}}},\n",
        {"retries: 0", "retries: {attempts: 1, next_replica: true}"});
    add("api: {{in: [a, b], startup: 2s, threads: 100, {}\n",
        {"health_check: 1s", "health_check: 3s", "health_check: 6s"});
    add("needs: {{store: {{{}", {"calls: 1x", "calls: 3x", "calls: 5x"});
    add("{}}},\n", {"timeout: 700ms", "timeout: 1500ms", "timeout: 3s"});
    add("prices: {{only_for: read, timeout: 1s, {}}},\n", {"optional: true", "optional: false"});
    add("pay: {{only_for: write, {}", {"timeout: 600ms", "timeout: 1200ms", "timeout: 2s"});
    add("{}}}}}}},\n", {"retries: 0", "retries: 1", "retries: 2"});
    add("pay: {{type: external}}, store: {{in: c, replicas: 1, startup: 2s}},\n"
        "prices: {{in: b, replicas: 1, {}}}}}}}\n",
        {"startup: 1s", "startup: 8s", "startup: 20s"});
    seen_ = {"slow: store, by: 200ms", "slow: pay, by: 200ms", "slow: store, by: 2s",
             "slow: pay, by: 3s",      "down: prices",         "down: api/0",
             "cut_off: api/0"};
    aborted_ = {"cut_off: pay", "slow: store, by: 4s"};
    unseen_ = {fmt::format("slow: store, by: {}ms", 250 + below(900)),
               fmt::format("slow: pay, by: {}ms", 300 + below(2500)),
               "failing: pay, share: 50%",
               "cut_off: prices",
               "cut_off: api/1",
               "down: a",
               "down: b",
               "slow: c, by: 100ms"};
  }

  void draw_wallet() {
    const bool has_quorum = below(2) == 0;
    add("{{places: [a, b, c], scenario: drawn, capabilities: {{read: edge, write: edge}},\n"
        "users: {{people: {{rate: 10/s, uses: [read, write]}}}}, components: {{\n"
        "edge: {{in: c, replicas: 1, needs: {{api: {{timeout: 8s, {}}}}}}},\n",
        {"retries: 0", "retries: {attempts: 1, next_replica: true}"});
    add("api: {{in: [a, b], startup: 2s, {}\n",
        {"health_check: 1s", "health_check: 3s", "health_check: 6s"});
    add("needs: {{db: {{only_for: write, {}", {"calls: 1x", "calls: 2x", "calls: 4x"});
    add("{}}},\n", {"timeout: 500ms", "timeout: 1500ms", "timeout: 5s"});
    add("rpc: {{only_for: read, {}", {"calls: 1x", "calls: 2x", "calls: 3x"});
    add("{}", {"timeout: 400ms", "timeout: 1s", "timeout: 2s"});
    add("{}}},\n", {"retries: 0", "retries: {attempts: 1, next_replica: true}"});
    add("mail: {{only_for: write, timeout: 2s, {}}}}}}},\n", {"optional: true", "optional: false"});
    add("rpc: {{one_of: [first, second], health_check: {{disabled: true}}}},\n"
        "first: {{type: external}}, second: {{type: external}},\n"
        "mail: {{in: b, replicas: 1, {}}},\n",
        {"startup: 1s", "startup: 8s", "startup: 20s"});
    if (has_quorum) {
      add("db: {{in: [a, b, c], replicas: 3, startup: 2s, quorum: {{first_leader: a, {}",
          {"election: 1s..2s", "election: 5s..6s", "election: 12s..14s"});
      add("{}}}}}}}}}\n", {"leader_only: true", "leader_only: false"});
    } else {
      add("db: {{in: a, replicas: 1, startup: 2s, health_check: 1s, standby: {{in: b, {}}}}}}}}}\n",
          {"takes: 2s", "takes: 8s", "takes: 16s"});
    }
    seen_ = {"slow: db, by: 200ms",
             "slow: first, by: 200ms",
             "down: first",
             "cut_off: first",
             "slow: db, by: 2s",
             "down: mail",
             "down: api/0",
             "cut_off: db/0",
             has_quorum ? "down: db/1" : "down: db/standby"};
    aborted_ = {"cut_off: db", "slow: api, by: 10s"};
    unseen_ = {fmt::format("slow: db, by: {}ms", 300 + below(900)),
               fmt::format("slow: first, by: {}ms", 300 + below(2500)),
               "failing: first, share: 50%",
               "cut_off: mail",
               "cut_off: api/1",
               "down: a",
               "down: b",
               "slow: a, by: 100ms"};
  }

  struct Slot {
    std::string pattern;
    std::vector<std::string> values;
    std::size_t truth;
    std::string written;
  };

  std::size_t below(std::size_t end) { return random_() % end; }

  void add(std::string pattern, const std::vector<std::string>& values) {
    const std::size_t truth = below(values.size());
    slots_.push_back({std::move(pattern), values, truth, values[truth] + ", "});
  }

  std::vector<v1::RunRecord> play(const std::vector<std::string>& faults, int seconds) const {
    std::vector<v1::RunRecord> days;
    days.reserve(faults.size());
    for (const std::string& fault : faults) days.push_back(day_of(played_for(fault, seconds)));
    return days;
  }

  std::mt19937 random_;
  std::vector<Slot> slots_;
  std::vector<std::string> seen_;
  std::vector<std::string> aborted_;
  std::vector<std::string> unseen_;
};

// As a user does, it plays the experiments that decide between hypotheses.
LearnedDesign learn_with_experiments(const DrawnStaging& staging,
                                     std::vector<v1::RunRecord>& seen) {
  constexpr int kRounds = 2;
  for (int round = 0;; ++round) {
    LearnedDesign learned = learn_from_days(staging.text(false), seen);
    std::set<std::string> faults;
    for (const v1::Hypothesis& one : learned.learning.hypotheses()) faults.insert(one.fault());
    faults.erase("");
    if (faults.empty() || round == kRounds) return learned;
    for (const std::string& fault : faults)
      seen.push_back(staging.day_of({"faults.day=" + fault, "horizon=70s"}));
  }
}

bool contains_truth(const std::string& change, const LearnedDesign& learned,
                    const std::string& truth) {
  const LoadResult real = load_scenario_text(truth, "");
  if (load_scenario_text(truth, "", {"", {change}}).digest == real.digest) return true;
  const std::string path = path_in(change);
  if (path.ends_with(".only_for")) {
    const auto counts_in = [&](const v1::Scenario& design) {
      const v1::Need& need = need_of(
          design.components().at(path.substr(11, path.find('.', 11) - 11)), subject_in(change));
      return std::pair(calls_per_request(need, "read"), calls_per_request(need, "write"));
    };
    return counts_in(learned.design()) == counts_in(real.scenario);
  }
  const std::optional<Span> saved = span_at(learned.design(), path);
  std::optional<Span> is = span_at(real.scenario, path);
  if (const auto number = number_at(real.scenario, path); !is && number) is = Span{*number, number};
  return saved && is && saved->least <= is->most.value_or(is->least) &&
         is->least <= saved->most.value_or(HUGE_VAL);
}

void check_learning(unsigned first_seed, unsigned count) {
  int days = 0;
  int met_as_written = 0;
  int met = 0;
  int saved = 0;
  int true_saved = 0;
  for (unsigned seed = first_seed; seed < first_seed + count; ++seed) {
    DrawnStaging staging(seed);
    std::vector<v1::RunRecord> seen = staging.days_to_learn_from();
    const LearnedDesign learned = learn_with_experiments(staging, seen);
    std::string misses;
    for (const v1::LearnedChange& change : learned.learning.changes()) {
      for (const std::string& one : change.overrides()) {
        const bool is_true = contains_truth(one, learned, staging.text(true));
        ++saved;
        true_saved += is_true ? 1 : 0;
        if (!is_true) misses += "false: " + one + "\n";
      }
    }
    for (const v1::RunRecord& day : seen) {
      if (day.outcome() == v1::OUTCOME_ABORTED) continue;
      EXPECT_TRUE(fit_of_day(learned.text, "learned", day).is_explained() ||
                  !fit_of_day(learned.text, "", day).is_explained())
          << "seed " << seed << " breaks " << day.game_day().id();
    }
    for (const v1::RunRecord& day : staging.days_to_predict()) {
      const ObservationFit fit = fit_of_day(learned.text, "learned", day);
      ++days;
      met_as_written += fit_of_day(learned.text, "", day).is_explained() ? 1 : 0;
      met += fit.is_explained() ? 1 : 0;
      if (fit.worst() != nullptr) misses += day.game_day().id() + ": " + fit.worst()->text + "\n";
    }
    if (!misses.empty())
      std::cerr << "seed " << seed << ": " << misses << staging.text(true) << learned.text << "\n";
  }
  std::cerr << fmt::format("of {} new faults: {} met as written, {} after learning\n", days,
                           met_as_written, met);
  std::cerr << fmt::format("of {} saved values: {} contain the truth\n", saved, true_saved);
  EXPECT_GE(100 * true_saved, 95 * saved);
  EXPECT_GE(10 * met, 9 * days);
  EXPECT_GT(met, met_as_written);
}

TEST(Learning, PredictsOtherFaultsOfDrawnDesigns) { check_learning(1, usual_or_further(4, 8)); }
TEST(Learning, PredictsOtherFaultsOfFurtherDesigns) { check_learning(101, 30); }

}  // namespace
}  // namespace chokepoint::controller
