#include "cli/gameday/remote/controller_client.h"

#include <fmt/format.h>
#include <grpcpp/grpcpp.h>

#include <atomic>
#include <chrono>
#include <future>

#include "chokepoint/v1/game_days.grpc.pb.h"
#include "cli/gameday/local/endpoint.h"
#include "infra/rpc/credentials.h"
#include "infra/rpc/status.h"
#include "infra/rpc/version.h"

namespace chokepoint::cli {
namespace {

constexpr std::chrono::seconds kToConnect(5);
constexpr std::chrono::seconds kToAnswer(60);
constexpr std::chrono::minutes kToMeasure(15);
constexpr int kLargestMessage = 256 << 20;
constexpr const char* kCertificateFlags =
    "the folder from `init` with --setup, or --authority, --certificate and --key";

Error connection_failure(const v1::ControllerAddress& controller) {
  const std::string& address = controller.address();
  const Result<Endpoint> endpoint = parse_endpoint(address);
  if (!endpoint || endpoint->text() != address || !accepts_connections(*endpoint)) {
    return {.code = Code::unavailable,
            .message = fmt::format("no controller answers at {}", address),
            .hint = "start the controller, or check --controller; in a cluster, add --cluster"};
  }
  if (!names_certificates(controller)) {
    return {.code = Code::unavailable,
            .message = fmt::format("a server listens at {}, but the connection without TLS failed",
                                   address),
            .hint = fmt::format("the controller may need TLS: name {}", kCertificateFlags)};
  }
  return {.code = Code::unavailable,
          .message = fmt::format("a server listens at {}, but the TLS connection failed", address),
          .hint = fmt::format("check that the controller uses TLS, and that its certificate names "
                              "{}; then check {}",
                              endpoint->host, kCertificateFlags)};
}

}  // namespace

bool names_certificates(const v1::ControllerAddress& address) {
  return !address.authority().empty() || !address.certificate().empty() || !address.key().empty();
}

struct ControllerClient::Parts {
  explicit Parts(const std::shared_ptr<grpc::Channel>& channel)
      : stub(v1::GameDays::NewStub(channel)) {}

  template <class Request, class Reply>
  using Method = grpc::Status (v1::GameDays::Stub::*)(grpc::ClientContext*, const Request&, Reply*);

  // Asks once. A controller that lacks the call would not refuse this program by itself.
  Status check_version() {
    if (has_same_version) return Ok{};
    grpc::ClientContext context;
    context.set_deadline(std::chrono::system_clock::now() + kToAnswer);
    v1::VersionReply reply;
    const grpc::Status status = stub->Version(&context, {}, &reply);
    if (!status.ok() && status.error_code() != grpc::StatusCode::UNIMPLEMENTED)
      return error_of(status);
    Status same = check_same_version("the command", own_version(), reply.version());
    if (same) has_same_version = true;
    return same;
  }

  template <class Request, class Reply>
  Result<Reply> call(Method<Request, Reply> method, const Request& request) {
    if (const Status same = check_version(); !same) return same.error();
    return call_any_version(method, request);
  }

  template <class Request, class Reply>
  Result<Reply> call_any_version(Method<Request, Reply> method, const Request& request) {
    grpc::ClientContext context;
    context.set_deadline(std::chrono::system_clock::now() + kToAnswer);
    Reply reply;
    const grpc::Status status = (stub.get()->*method)(&context, request, &reply);
    if (!status.ok()) return error_of(status);
    return reply;
  }

  // For a call that measures. It ends soon after `is_cancelled` returns true.
  template <class Request, class Reply>
  Result<Reply> call_long(Method<Request, Reply> method, const Request& request,
                          const std::function<bool()>& is_cancelled) {
    if (const Status same = check_version(); !same) return same.error();
    grpc::ClientContext context;
    context.set_deadline(std::chrono::system_clock::now() + kToMeasure);
    Reply reply;
    std::future<grpc::Status> answer = std::async(
        std::launch::async, [&] { return (stub.get()->*method)(&context, request, &reply); });
    while (answer.wait_for(std::chrono::milliseconds(100)) != std::future_status::ready) {
      if (is_cancelled()) context.TryCancel();
    }
    const grpc::Status status = answer.get();
    if (!status.ok()) return error_of(status);
    return reply;
  }

  std::unique_ptr<v1::GameDays::Stub> stub;
  std::atomic<bool> has_same_version = false;
};

Result<std::unique_ptr<ControllerClient>> ControllerClient::dial(
    const v1::ControllerAddress& address) {
  const auto credentials = credentials_of(address);
  if (!credentials) {
    Error error = credentials.error();
    if (!names_certificates(address)) error.hint = fmt::format("name {}", kCertificateFlags);
    return error;
  }
  grpc::ChannelArguments arguments;
  arguments.SetUserAgentPrefix(own_user_agent());
  arguments.SetMaxReceiveMessageSize(kLargestMessage);
  const auto channel = grpc::CreateCustomChannel(address.address(), *credentials, arguments);
  if (!channel->WaitForConnected(std::chrono::system_clock::now() + kToConnect)) {
    return connection_failure(address);
  }
  return std::unique_ptr<ControllerClient>(new ControllerClient(std::make_unique<Parts>(channel)));
}

ControllerClient::ControllerClient(std::unique_ptr<Parts> parts) : parts_(std::move(parts)) {}
ControllerClient::~ControllerClient() = default;

Status ControllerClient::check_version() { return parts_->check_version(); }

Result<v1::AgentsReply> ControllerClient::agents(bool with_cluster) {
  v1::AgentsRequest request;
  request.set_with_cluster(with_cluster);
  return parts_->call(&v1::GameDays::Stub::Agents, request);
}

Result<v1::SubmitReply> ControllerClient::submit(const v1::GameDayPlan& plan) {
  v1::SubmitRequest request;
  *request.mutable_plan() = plan;
  return parts_->call(&v1::GameDays::Stub::Submit, request);
}

Result<v1::CheckReply> ControllerClient::check(const v1::GameDayPlan& plan) {
  v1::SubmitRequest request;
  *request.mutable_plan() = plan;
  return parts_->call(&v1::GameDays::Stub::Check, request);
}

Result<v1::LocatePrimaryReply> ControllerClient::locate_primary(const std::string& command) {
  v1::LocatePrimaryRequest request;
  request.set_command(command);
  return parts_->call(&v1::GameDays::Stub::LocatePrimary, request);
}

Result<v1::BaselineReply> ControllerClient::measure_baseline(
    const v1::Deployment& deployment, const std::function<bool()>& is_cancelled) {
  v1::BaselineRequest request;
  *request.mutable_deployment() = deployment;
  return parts_->call_long(&v1::GameDays::Stub::MeasureBaseline, request, is_cancelled);
}

Result<v1::Topology> ControllerClient::discover(const v1::DiscoverRequest& request,
                                                const std::function<bool()>& is_cancelled) {
  return parts_->call_long(&v1::GameDays::Stub::Discover, request, is_cancelled);
}

Result<v1::GameDayStatus> ControllerClient::start(const v1::StartRequest& request) {
  return parts_->call(&v1::GameDays::Stub::Start, request);
}

Result<v1::GameDayStatus> ControllerClient::abort(const std::string& id,
                                                  const std::string& reason) {
  v1::AbortRequest request;
  request.set_id(id);
  request.set_reason(reason);
  return parts_->call_any_version(&v1::GameDays::Stub::Abort, request);
}

Result<v1::StopReply> ControllerClient::stop(const std::string& reason) {
  v1::StopRequest request;
  request.set_reason(reason);
  return parts_->call_any_version(&v1::GameDays::Stub::Stop, request);
}

Result<v1::StopReply> ControllerClient::lift() {
  return parts_->call(&v1::GameDays::Stub::Lift, v1::LiftRequest());
}

Result<v1::MayContinueReply> ControllerClient::may_continue(const v1::MayContinueRequest& request) {
  return parts_->call(&v1::GameDays::Stub::MayContinue, request);
}

Result<v1::ListReply> ControllerClient::list() {
  return parts_->call(&v1::GameDays::Stub::List, v1::ListRequest());
}

Result<v1::ShowReply> ControllerClient::show(const std::string& id) {
  v1::ShowRequest request;
  request.set_id(id);
  return parts_->call(&v1::GameDays::Stub::Show, request);
}

Result<v1::PostSeriesReply> ControllerClient::post_series(const v1::SeriesMessage& series) {
  return parts_->call(&v1::GameDays::Stub::PostSeries, series);
}

Result<v1::OpenPageReply> ControllerClient::open_page() {
  return parts_->call(&v1::GameDays::Stub::OpenPage, v1::OpenPageRequest());
}

Result<v1::GameDayStatus> ControllerClient::watch(
    const std::string& id, const std::function<void(const v1::GameDayStatus&)>& show,
    std::vector<v1::GameDayNote>* notes) {
  if (const Status same = check_version(); !same) return same.error();
  grpc::ClientContext context;
  v1::WatchRequest request;
  request.set_id(id);
  request.set_with_notes(notes != nullptr);
  const auto reader = parts_->stub->Watch(&context, request);
  v1::GameDayStatus last;
  while (reader->Read(&last)) {
    if (notes != nullptr) notes->insert(notes->end(), last.notes().begin(), last.notes().end());
    show(last);
  }
  const grpc::Status status = reader->Finish();
  if (!status.ok()) return error_of(status);
  return last;
}

}  // namespace chokepoint::cli
