#pragma once
// What a cache with a time to live is made of, and the mean times in the life of one entry.
// Requests for an entry are a Poisson process.

#include <optional>

#include "sim/limits.h"

namespace chokepoint::sim::traffic {

inline constexpr double kLongestLife = 1e9;  // seconds

// Entries expire in a healthy system too. That explains some of the usual misses, and the others
// are requests that no entry can answer.
struct EntryLife {
  double entries = 1;
  double cacheable = 1;    // share of the requests
  double usual_rate = 0;   // of all requests, per second
  double usual_fetch = 0;  // seconds
};

// A cache of equally popular entries.
struct CacheSpec {
  double entries =
      0;  // to fill after it was emptied; 0: no requests come, so it fills with time alone
  double warm_up = 0;
  double ttl = kNever;
  double stale_if_error = 0;
  bool coalesces = false;
  double stale_while_revalidate = 0;
  double negative_ttl = 0;
  bool cancels_on_abort = false;
  bool errors_drop_stale = false;
  // Without it, entries are renewed before they expire, unless the calls for them fail.
  std::optional<EntryLife> life = {};
};

// From an answer to the expiry of its entry, if requests for it come `between` seconds apart and a
// call `takes` so long. Calls that are not shared bring further answers, which start the ttl again.
double fresh_seconds(const CacheSpec& spec, double between, double takes);

// From the expiry to the next answer, without the first `skipped` seconds.
double expired_seconds(double between, double takes, double skipped);

struct UsualLookups {
  double hits;
  double rate;   // above 0
  double fetch;  // seconds
};

// Gives it the life that has these hits. `warm_up` is the time between two requests for an entry,
// or less if the hits need that. It gets none if requests are too rare for them, beside its ttl.
void add_life(CacheSpec& spec, const UsualLookups& usual, bool is_warm_up_stated);

}  // namespace chokepoint::sim::traffic
