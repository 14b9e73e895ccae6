#pragma once
// The life of a cache's entries. Times include skipped time.
//
//   fresh --ttl--> revalidating --> stale --> absent <--> failed (for the negative_ttl)
//
// An answer makes a revalidating, stale, absent or cold entry fresh; a cold one is one that the
// cache has lost. While requests are simulated, their answers do that. While time is skipped, or
// the cache is computed, a steady flow of lookups takes their place.

#include <optional>

#include "sim/traffic/cache_stage.h"
#include "sim/traffic/engine.h"

namespace chokepoint::sim::traffic {

// Lookups that are not simulated one by one.
struct LookupFlow {
  double per_second = 0;
  double success = 1;  // share of their calls
  double takes = 0;    // seconds of a call
};

// The state at a miss. Its entry is one of the wanted ones.
struct MissedEntries {
  double wanted = 0;  // share of the entries
  double stored = 0;  // by all earlier answers
};

class CacheState {
 public:
  explicit CacheState(const CacheSpec& spec);

  void advance(double time);
  void set_status(const Status& status);
  // Requests per second by the call graph. A computed cache gets no visits.
  void set_demand(double rate, bool is_computed);

  const CacheSpec& spec() const { return spec_; }
  // Share of the requests that ask for an entry.
  double cacheable() const { return hits_ > 0 && spec_.life ? spec_.life->cacheable : hits_; }
  // Shares of the entries. A request for a missing one waits for a call.
  double missing() const { return stale_.share() + absent_ + cold_; }
  double revalidating() const { return revalidating_.share(); }
  double failed() const { return failed_.share(); }
  // The number of those for which a request makes a call; at least one.
  double wanted_entries() const;
  // Probability that an entry whose call has failed still answers.
  double stale_share() const;
  // The hits, as a multiple of the stated ones. It omits what is only chance.
  double fresh() const;
  bool keeps_entries() const;
  bool is_settled() const;
  CacheLevel level_at(double time) const;
  // Seconds over which hits and misses come in waves if a call takes so long; 0 if they do not.
  double cycle(double takes) const;

  // Calls for `count` misses have ended.
  void on_calls_ended(double count, bool is_ok);
  // What a miss remembers for `fill`.
  MissedEntries missed() const { return {revalidating() + missing(), stored_}; }
  // Stores the answers of `count` calls that took so long. `draw` is uniform between 0 and 1.
  void fill(double count, const MissedEntries& then, double takes, bool are_distinct, double draw);
  // So many revalidations have ended with an error.
  void drop_stale(double count, double draw);
  // So many calls have ended with an error for entries without an answer.
  void store_errors(double count, double draw);
  // Fills it for so many lookups that were only counted.
  void fill_by(double lookups);

  // Without a `success`, the status says how many calls succeed.
  void begin_skip(double lookups_per_second, std::optional<double> success,
                  std::optional<double> takes = {}, double seen_for = 0);
  void end_skip();

 private:
  static constexpr double kAveragedPackets = 10;

  // The shares in a steady flow.
  struct Balance {
    double fresh = 0;
    double revalidating = 0;
    double stale = 0;
    double failed = 0;
    double wanted_for = 0;  // mean seconds from an expiry to the next answer
  };

  double renewed_share() const;
  double lost_share() const;
  double served() const { return fresh_.share() + revalidating_.share(); }
  double usable() const { return served() + stale_.share(); }
  double relative(double share) const;
  double margin(double served) const;
  WholeEntries whole(double draw) const;
  double renew(double fraction, double cold_fraction, WholeEntries whole, double from, double to);
  void expire(double time, bool is_flowing);

  // In cache_flow.cpp.
  std::optional<LookupFlow> flow() const;
  double rate_per_entry(const LookupFlow& flow) const;
  double fill_rate(const LookupFlow& flow) const;
  Balance balance_in(const LookupFlow& flow) const;
  bool is_near(const Balance& balance) const;
  void settle(const Balance& balance);
  void release();
  void flow_until(double time, const LookupFlow& flow);
  double changes_in() const;

  CacheSpec spec_;
  double entry_ = 0;   // the share of one
  double demand_ = 0;  // requests per second
  double hits_ = 0;
  double renews_ = 1;
  double evicted_ = 0;
  double success_ = 1;  // moving average over its calls
  double averaged_calls_ = kAveragedPackets;
  double time_ = 0;
  double stored_ = 0;
  double usual_ = 1;  // share of the entries that answer at once in a healthy system

  CacheStage fresh_;
  CacheStage revalidating_;
  CacheStage stale_;
  CacheStage failed_;
  double absent_ = 0;
  double cold_ = 0;

  std::optional<LookupFlow> skipped_;
  std::optional<LookupFlow> computed_;
  std::optional<Balance> held_;  // the flow has reached it, so time changes nothing
};

}  // namespace chokepoint::sim::traffic
