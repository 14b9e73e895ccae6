#include <fmt/format.h>
#include <grpcpp/grpcpp.h>

#include <cstdlib>
#include <utility>

#include "controller/probes/address.h"
#include "controller/probes/client_settings.h"
#include "controller/probes/deadline.h"
#include "controller/probes/kinds.h"
#include "grpc/health/v1/health.grpc.pb.h"

namespace chokepoint::controller {
namespace {

namespace health = grpc::health::v1;

Result<std::shared_ptr<grpc::ChannelCredentials>> channel_credentials(
    const v1::GrpcHealthProbe& probe) {
  if (!probe.has_tls()) return grpc::InsecureChannelCredentials();
  const v1::ClientTls& tls = probe.tls();
  const char* const from_environment = std::getenv("SSL_CERT_FILE");
  const std::string authority =
      tls.authority().empty() && from_environment != nullptr ? from_environment : tls.authority();
  grpc::SslCredentialsOptions options;
  for (const auto& [path, content] : {std::pair(authority, &options.pem_root_certs),
                                      std::pair(tls.certificate(), &options.pem_cert_chain),
                                      std::pair(tls.key(), &options.pem_private_key)}) {
    if (path.empty()) continue;
    const Result<std::string> read = read_small_file(path);
    if (!read) return read.error();
    // gRPC takes an empty text for its defaults, and aborts for a key without a certificate.
    if (read->find("-----BEGIN ") == std::string::npos) {
      return Error{.message = fmt::format("{} is no PEM file", path),
                   .hint = "correct 'tls' in the configuration of the controller"};
    }
    *content = *read;
  }
  return grpc::SslCredentials(options);
}

class GrpcHealthAsker final : public Asker {
 public:
  GrpcHealthAsker(const v1::GrpcHealthProbe& probe, double timeout)
      : probe_(probe), timeout_(timeout) {}

  Answer ask() override {
    const Deadline deadline(timeout_);
    const auto credentials = channel_credentials(probe_);
    if (!credentials) return deadline.missing(credentials.error().message);
    const auto headers = read_headers(client_settings(probe_));
    if (!headers) return deadline.missing(headers.error().message);
    constexpr int kLargest = 64 << 10;
    grpc::ChannelArguments arguments;
    arguments.SetInt(GRPC_ARG_USE_LOCAL_SUBCHANNEL_POOL, 1);  // a connection of its own
    arguments.SetInt(GRPC_ARG_ENABLE_HTTP_PROXY, 0);
    arguments.SetMaxReceiveMessageSize(kLargest);
    const auto stub = health::Health::NewStub(
        grpc::CreateCustomChannel("dns:///" + probe_.address(), *credentials, arguments));
    grpc::ClientContext context;
    for (const auto& [name, value] : *headers) {
      if (name == "host") {
        context.set_authority(value);
      } else {
        context.AddMetadata(name, value);
      }
    }
    constexpr double kMicroseconds = 1e6;
    context.set_deadline(gpr_time_add(
        gpr_now(GPR_CLOCK_MONOTONIC),
        gpr_time_from_micros(static_cast<std::int64_t>(timeout_ * kMicroseconds), GPR_TIMESPAN)));
    health::HealthCheckRequest request;
    request.set_service(probe_.service());
    health::HealthCheckResponse response;
    const grpc::Status status = stub->Check(&context, request, &response);
    return answer(deadline, {status.error_code(), status.error_message()}, response);
  }

 private:
  Answer answer(const Deadline& deadline, const grpc::Status& status,
                const health::HealthCheckResponse& response) const {
    switch (status.error_code()) {
      case grpc::StatusCode::OK:
        break;
      case grpc::StatusCode::DEADLINE_EXCEEDED:
        return deadline.missing(deadline.missed("answer"));
      case grpc::StatusCode::NOT_FOUND:
        return deadline.missing(fmt::format("the server knows no service '{}'", probe_.service()));
      case grpc::StatusCode::UNIMPLEMENTED:
        return deadline.missing("the server has no health service");
      default:
        return deadline.missing(
            status.error_message().empty()
                ? fmt::format("status {}", static_cast<int>(status.error_code()))
                : status.error_message());
    }
    if (response.status() == health::HealthCheckResponse::SERVING) return deadline.good("SERVING");
    const auto* const name =
        health::HealthCheckResponse::ServingStatus_descriptor()->FindValueByNumber(
            response.status());
    Answer answer =
        deadline.bad(name == nullptr ? fmt::format("health {}", static_cast<int>(response.status()))
                                     : name->name());
    answer.is_missing = response.status() != health::HealthCheckResponse::NOT_SERVING;
    return answer;
  }

  v1::GrpcHealthProbe probe_;
  double timeout_;
};

}  // namespace

Result<std::unique_ptr<Asker>> make_grpc_health_asker(const v1::GrpcHealthProbe& probe,
                                                      double timeout) {
  if (const Result<Address> address = parse_address(probe.address()); !address) {
    return address.error();
  }
  if (Status right = check_settings(client_settings(probe)); !right) return right.error();
  if (const auto credentials = channel_credentials(probe); !credentials) return credentials.error();
  return std::unique_ptr<Asker>(std::make_unique<GrpcHealthAsker>(probe, timeout));
}

}  // namespace chokepoint::controller
