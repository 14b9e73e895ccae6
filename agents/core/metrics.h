#pragma once
// Metrics for Prometheus, written to a file: an agent opens no port.

#include <memory>
#include <string>

#include "base/result.h"

namespace prometheus {
class Registry;
}

namespace chokepoint::agents {

class Metrics {
 public:
  Metrics();
  ~Metrics();
  Metrics(const Metrics&) = delete;
  Metrics& operator=(const Metrics&) = delete;

  void set_active(double faults);
  void set_unknown(double faults);
  // Seconds since the lease that is the oldest was renewed.
  void set_lease_age(double seconds);
  void set_connected(bool is_connected);
  void observe_inject(double seconds);
  void observe_revert(double seconds);

  // As the textfile collector of the node exporter reads them.
  std::string text() const;

 private:
  struct Series;
  std::shared_ptr<prometheus::Registry> registry_;
  std::unique_ptr<Series> series_;
};

// Replaces the file. Its folder must contain no symbolic link. Gives up all rights but those of the
// folder's owner first, who could otherwise lead us to a file of somebody else: call it in a
// process of its own. Errors: denied, unavailable.
Status write_metrics(const std::string& path, const std::string& text);

}  // namespace chokepoint::agents
