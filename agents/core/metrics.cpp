#include "agents/core/metrics.h"

#include <fcntl.h>
#include <grp.h>
#include <prometheus/counter.h>
#include <prometheus/gauge.h>
#include <prometheus/histogram.h>
#include <prometheus/registry.h>
#include <prometheus/text_serializer.h>
#include <sys/stat.h>
#include <unistd.h>

#include <filesystem>

#include "agents/system/failure.h"
#include "agents/system/open_exactly.h"
#include "base/descriptor.h"

namespace chokepoint::agents {
namespace {

const prometheus::Histogram::BucketBoundaries kSeconds = {0.005, 0.01, 0.02, 0.05, 0.1, 0.2,
                                                          0.5,   1,    2,    5,    10};

prometheus::Gauge& gauge(prometheus::Registry& registry, const std::string& name,
                         const std::string& help) {
  return prometheus::BuildGauge().Name(name).Help(help).Register(registry).Add({});
}

prometheus::Histogram& histogram(prometheus::Registry& registry, const std::string& name,
                                 const std::string& help) {
  return prometheus::BuildHistogram().Name(name).Help(help).Register(registry).Add({}, kSeconds);
}

}  // namespace

struct Metrics::Series {
  explicit Series(prometheus::Registry& registry)
      : active(gauge(registry, "chokepoint_agent_faults_active", "Active faults.")),
        unknown(gauge(registry, "chokepoint_agent_faults_unknown",
                      "Faults that are not verified as active.")),
        lease_age(
            gauge(registry, "chokepoint_agent_lease_age_seconds", "Age of the oldest lease.")),
        connected(
            gauge(registry, "chokepoint_agent_connected", "1 while a controller is connected.")),
        inject(histogram(registry, "chokepoint_agent_inject_seconds",
                         "From the command to the verified fault.")),
        revert(histogram(registry, "chokepoint_agent_revert_seconds",
                         "From the end of a fault to its verified revert.")) {}
  prometheus::Gauge& active;
  prometheus::Gauge& unknown;
  prometheus::Gauge& lease_age;
  prometheus::Gauge& connected;
  prometheus::Histogram& inject;
  prometheus::Histogram& revert;
};

Metrics::Metrics()
    : registry_(std::make_shared<prometheus::Registry>()),
      series_(std::make_unique<Series>(*registry_)) {}
Metrics::~Metrics() = default;

void Metrics::set_active(double faults) { series_->active.Set(faults); }
void Metrics::set_unknown(double faults) { series_->unknown.Set(faults); }
void Metrics::set_lease_age(double seconds) { series_->lease_age.Set(seconds); }
void Metrics::set_connected(bool is_connected) { series_->connected.Set(is_connected ? 1 : 0); }
void Metrics::observe_inject(double seconds) { series_->inject.Observe(seconds); }
void Metrics::observe_revert(double seconds) { series_->revert.Observe(seconds); }

std::string Metrics::text() const {
  return prometheus::TextSerializer().Serialize(registry_->Collect());
}

Status write_metrics(const std::string& path, const std::string& text) {
  const std::filesystem::path file = path;
  const std::string name = file.filename();
  const std::string unfinished = name + ".new";
  const Descriptor folder(open_exactly(file.parent_path().c_str(), O_DIRECTORY));
  struct stat owner = {};
  if (::fstat(folder.number(), &owner) != 0) {
    return system_error("cannot open the folder of the metrics, " + file.parent_path().string());
  }
  if (::geteuid() == 0 && owner.st_uid != 0 &&
      (::setgroups(0, nullptr) != 0 || ::setresgid(owner.st_gid, owner.st_gid, owner.st_gid) != 0 ||
       ::setresuid(owner.st_uid, owner.st_uid, owner.st_uid) != 0)) {
    return system_error("cannot act as the owner of " + file.parent_path().string());
  }
  ::unlinkat(folder.number(), unfinished.c_str(), 0);
  const Descriptor made(::openat(folder.number(), unfinished.c_str(),
                                 O_WRONLY | O_CREAT | O_EXCL | O_NOFOLLOW | O_CLOEXEC, 0644));
  if (!made.is_open() || ::fchmod(made.number(), 0644) != 0 ||
      ::write(made.number(), text.data(), text.size()) != static_cast<ssize_t>(text.size()) ||
      ::renameat(folder.number(), unfinished.c_str(), folder.number(), name.c_str()) != 0) {
    return system_error("cannot write " + path);
  }
  return Ok{};
}

}  // namespace chokepoint::agents
