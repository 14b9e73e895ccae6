#include <fmt/format.h>

#include <utility>

#include "base/assert.h"
#include "controller/probes/asker.h"
#include "controller/probes/client_pool.h"
#include "controller/probes/kinds.h"
#include "scenarios/loader/within_rules.h"

namespace chokepoint::controller {
namespace {

// A misspelt metric would guard nothing. With this, it fails the steady-state check.
class NeedsFirstData final : public Asker {
 public:
  explicit NeedsFirstData(std::unique_ptr<Asker> query) : query_(std::move(query)) {}

  Answer ask() override {
    Answer answer = query_->ask();
    has_had_data_ = has_had_data_ || (answer.is_good && !answer.is_assumed);
    if (has_had_data_ || !answer.is_assumed) return answer;
    return {.is_good = false,
            .text = "the query has no data; correct it, or set 'no_data: pass' in its request",
            .took_s = answer.took_s,
            .is_missing = true};
  }

  v1::ProbeCoverage coverage() const override { return owners_coverage(); }

 private:
  std::unique_ptr<Asker> query_;
  bool has_had_data_ = false;
};

}  // namespace

Result<std::unique_ptr<Asker>> make_asker(const v1::ProbeRequest& request, double timeout) {
  if (const Status allowed = within_rules(request); !allowed) return allowed.error();
  switch (request.kind_case()) {
    case v1::ProbeRequest::kHttp:
      return make_http_asker(request.http(), timeout);
    case v1::ProbeRequest::kWebsocket:
      return make_websocket_asker(request.websocket(), timeout);
    case v1::ProbeRequest::kTcp:
      return make_client_pool([=] { return make_tcp_asker(request.tcp(), timeout); });
    case v1::ProbeRequest::kGrpcHealth:
      return make_client_pool(
          [=] { return make_grpc_health_asker(request.grpc_health(), timeout); });
    case v1::ProbeRequest::kCommand:  // a script may not expect to run twice at once
      return make_command_asker(request.command(), timeout);
    case v1::ProbeRequest::kPrometheus:
      return make_prometheus_asker(request.prometheus(), timeout);
    case v1::ProbeRequest::kWrites:
      return make_writes_asker(request.writes(), timeout);
    case v1::ProbeRequest::KIND_NOT_SET:
      break;
  }
  CHOKEPOINT_ASSERT(false, "within_rules let a request without a kind pass");
  return Error{};
}

Result<std::unique_ptr<Asker>> make_asker(const std::string& capability, const v1::Probe& probe,
                                          const v1::ControllerConfig& config) {
  const std::string& name = probe.request().empty() ? capability : probe.request();
  const auto found = config.probes().find(name);
  if (found != config.probes().end()) {
    Result<std::unique_ptr<Asker>> asker = make_asker(found->second, probe.timeout());
    if (!asker || !found->second.has_prometheus()) return asker;
    return std::unique_ptr<Asker>(std::make_unique<NeedsFirstData>(*std::move(asker)));
  }
  return Error{
      .code = Code::denied,
      .message =
          fmt::format("the controller has no request '{}' for the probe of '{}'", name, capability),
      .hint = fmt::format("add '{}' to 'probes' in the configuration of the controller", name)};
}

}  // namespace chokepoint::controller
