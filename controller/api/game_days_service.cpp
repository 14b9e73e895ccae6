#include "controller/api/game_days_service.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "controller/run/handed_in.h"
#include "gameday/plan/faults/actions.h"
#include "gameday/plan/states.h"
#include "infra/rpc/credentials.h"
#include "infra/rpc/status.h"
#include "infra/rpc/version.h"

namespace chokepoint::controller {
namespace {

const std::set<Role> kOperators = {Role::operator_};
const std::set<Role> kEverybody = {Role::operator_, Role::observer};
constexpr int kMostWatchers = 64;  // each holds a thread

Status check_version_of_caller(const grpc::ServerContext& context) {
  const auto header = context.client_metadata().find("user-agent");
  const std::string_view version =
      header == context.client_metadata().end()
          ? ""
          : version_in_user_agent({header->second.data(), header->second.size()});
  if (!version.empty()) return check_same_version("the caller", version, own_version());
  return Error{.code = Code::denied,
               .message = "the caller's version is missing",
               .hint = fmt::format(
                   "upgrade an older command; in your own client, begin the user agent with {}",
                   own_user_agent())};
}

std::string audit_detail(const v1::GameDayPlan& plan) {
  return fmt::format("{} on {}, plan {}", plan.scenario(), plan.deployment().deployment(),
                     plan.prediction_sha256().substr(0, 64));
}

// On other hosts, callers know the controller by the name that they just used.
std::string page_address(const std::string& http, const grpc::ServerContextBase& context) {
  if (is_loopback(http)) return "http://" + http;
  const grpc::string_ref authority = context.ExperimentalGetAuthority();
  const std::string host(authority.data(), authority.size());
  return "https://" + host.substr(0, host.rfind(':')) + http.substr(http.rfind(':'));
}

}  // namespace

Authorizer::Admission GameDaysService::admit(const grpc::ServerContext& context,
                                             const google::protobuf::Message& request,
                                             const std::string& call, const std::set<Role>& roles,
                                             const std::string& detail, bool reverts) {
  const Caller caller = callers_.find(context.peer());
  Authorizer::Admission admission = authorizer_.admit(caller, call, roles, detail, reverts);
  if (!admission.status.ok()) return admission;
  Status fit = reverts ? Status(Ok{}) : check_version_of_caller(context);
  if (fit) fit = check_request(request);
  if (!fit) {
    authorizer_.refuse(caller, admission.who, call, fit.error().message);
    admission.status = status_of(fit.error());
  }
  return admission;
}

template <class Reply, class Work>
grpc::Status GameDaysService::serve(const grpc::ServerContext& context,
                                    const google::protobuf::Message& request,
                                    const std::string& call, const std::set<Role>& roles,
                                    const std::string& detail, bool reverts, Reply* reply,
                                    Work work) {
  const Authorizer::Admission admission = admit(context, request, call, roles, detail, reverts);
  if (!admission.status.ok()) return admission.status;
  const Caller caller = callers_.find(context.peer());  // it may hang up during the work
  const Result<Reply> done = work(admission.who.name);
  if (done) {
    *reply = *done;
    return grpc::Status::OK;
  }
  authorizer_.refuse(caller, admission.who, call, detail + ": " + done.error().message);
  return status_of(done.error());
}

grpc::Status GameDaysService::Version(grpc::ServerContext* /*context*/,
                                      const v1::VersionRequest* /*request*/,
                                      v1::VersionReply* reply) {
  reply->set_version(std::string(own_version()));
  return grpc::Status::OK;
}

grpc::Status GameDaysService::Agents(grpc::ServerContext* context, const v1::AgentsRequest* request,
                                     v1::AgentsReply* reply) {
  return serve(*context, *request, "Agents", kEverybody, "", false, reply,
               [&](const std::string& /*who*/) -> Result<v1::AgentsReply> {
                 return request->with_cluster() ? game_days_.agents_with_cluster()
                                                : game_days_.agents();
               });
}

grpc::Status GameDaysService::Submit(grpc::ServerContext* context, const v1::SubmitRequest* request,
                                     v1::SubmitReply* reply) {
  const v1::GameDayPlan& plan = request->plan();
  const Caller caller = callers_.find(context->peer());
  grpc::Status status =
      serve(*context, *request, "Submit", kOperators, audit_detail(plan), false, reply,
            [&](const std::string& who) { return game_days_.submit(plan, who); });
  // Only the agents know what a command runs.
  for (const v1::InjectionPreview& preview : reply->previews()) {
    if (!status.ok() || !is_of_command(preview, plan)) continue;
    const auto planned =
        std::ranges::find(plan.injections(), preview.id(), &v1::PlannedInjection::id);
    const std::string detail = fmt::format("{}, {} on {}: {}", reply->id(), preview.object(),
                                           planned->agent(), fmt::join(preview.lines(), "; "));
    status = authorizer_.admit(caller, "Command", kOperators, detail).status;
  }
  return status;
}

grpc::Status GameDaysService::Check(grpc::ServerContext* context, const v1::SubmitRequest* request,
                                    v1::CheckReply* reply) {
  return serve(*context, *request, "Check", kOperators, audit_detail(request->plan()), false, reply,
               [&](const std::string& /*who*/) { return game_days_.check(request->plan()); });
}

grpc::Status GameDaysService::LocatePrimary(grpc::ServerContext* context,
                                            const v1::LocatePrimaryRequest* request,
                                            v1::LocatePrimaryReply* reply) {
  return serve(*context, *request, "LocatePrimary", kOperators, request->command(), false, reply,
               [&](const std::string& /*who*/) { return game_days_.locate(request->command()); });
}

grpc::Status GameDaysService::MeasureBaseline(grpc::ServerContext* context,
                                              const v1::BaselineRequest* request,
                                              v1::BaselineReply* reply) {
  const IsCancelled is_cancelled = [&] { return is_ending_ || context->IsCancelled(); };
  return serve(*context, *request, "MeasureBaseline", kOperators,
               request->deployment().deployment(), false, reply, [&](const std::string& /*who*/) {
                 return game_days_.baseline(request->deployment(), is_cancelled);
               });
}

grpc::Status GameDaysService::Discover(grpc::ServerContext* context,
                                       const v1::DiscoverRequest* request, v1::Topology* reply) {
  const IsCancelled is_cancelled = [&] { return is_ending_ || context->IsCancelled(); };
  return serve(
      *context, *request, "Discover", kOperators, "", false, reply,
      [&](const std::string& /*who*/) { return game_days_.discover(*request, is_cancelled); });
}

grpc::Status GameDaysService::Start(grpc::ServerContext* context, const v1::StartRequest* request,
                                    v1::GameDayStatus* reply) {
  return serve(*context, *request, "Start", kOperators, request->id(), false, reply,
               [&](const std::string& /*who*/) { return game_days_.start(*request); });
}

grpc::Status GameDaysService::Abort(grpc::ServerContext* context, const v1::AbortRequest* request,
                                    v1::GameDayStatus* reply) {
  return serve(*context, *request, "Abort", kEverybody, request->id() + " " + request->reason(),
               true, reply, [&](const std::string& who) {
                 return game_days_.abort(request->id(), request->reason(), who);
               });
}

grpc::Status GameDaysService::Stop(grpc::ServerContext* context, const v1::StopRequest* request,
                                   v1::StopReply* reply) {
  return serve(*context, *request, "Stop", kEverybody, request->reason(), true, reply,
               [&](const std::string& who) { return game_days_.stop(request->reason(), who); });
}

grpc::Status GameDaysService::Lift(grpc::ServerContext* context, const v1::LiftRequest* request,
                                   v1::StopReply* reply) {
  return serve(*context, *request, "Lift", kOperators, "", false, reply,
               [&](const std::string& /*who*/) { return game_days_.lift(); });
}

grpc::Status GameDaysService::MayContinue(grpc::ServerContext* context,
                                          const v1::MayContinueRequest* request,
                                          v1::MayContinueReply* reply) {
  return serve(*context, *request, "MayContinue", kEverybody, "", false, reply,
               [&](const std::string& /*who*/) { return game_days_.may_continue(*request); });
}

grpc::Status GameDaysService::List(grpc::ServerContext* context, const v1::ListRequest* request,
                                   v1::ListReply* reply) {
  return serve(*context, *request, "List", kEverybody, "", false, reply,
               [&](const std::string& /*who*/) { return game_days_.list(); });
}

grpc::Status GameDaysService::Show(grpc::ServerContext* context, const v1::ShowRequest* request,
                                   v1::ShowReply* reply) {
  return serve(*context, *request, "Show", kEverybody, request->id(), false, reply,
               [&](const std::string& /*who*/) { return game_days_.show(request->id()); });
}

grpc::Status GameDaysService::PostSeries(grpc::ServerContext* context,
                                         const v1::SeriesMessage* request,
                                         v1::PostSeriesReply* reply) {
  return serve(*context, *request, "PostSeries", kOperators, "", false, reply,
               [&](const std::string& who) -> Result<v1::PostSeriesReply> {
                 game_days_.post_series(*request, who);
                 return v1::PostSeriesReply();
               });
}

grpc::Status GameDaysService::OpenPage(grpc::ServerContext* context,
                                       const v1::OpenPageRequest* request,
                                       v1::OpenPageReply* reply) {
  return serve(*context, *request, "OpenPage", kEverybody, "", false, reply,
               [&](const std::string& /*who*/) -> Result<v1::OpenPageReply> {
                 if (http_.empty()) {
                   return Error{.code = Code::not_found,
                                .message = "this controller serves no page",
                                .hint = "add 'http: 127.0.0.1:9464' to its configuration"};
                 }
                 v1::OpenPageReply made;
                 made.set_url(fmt::format("{}/#{}", page_address(http_, *context),
                                          sessions_.make_link(callers_.find(context->peer()))));
                 return made;
               });
}

grpc::Status GameDaysService::Watch(grpc::ServerContext* context, const v1::WatchRequest* request,
                                    grpc::ServerWriter<v1::GameDayStatus>* writer) {
  const Authorizer::Admission admission =
      admit(*context, *request, "Watch", kEverybody, request->id(), false);
  if (!admission.status.ok()) return admission.status;
  struct Count {
    explicit Count(std::atomic<int>& all) : all_(all) { ++all_; }
    ~Count() { --all_; }
    std::atomic<int>& all_;
  } const counted(watchers_);
  if (watchers_ > kMostWatchers) {
    return {grpc::StatusCode::UNAVAILABLE,
            fmt::format("limit of {} watchers reached", kMostWatchers),
            "use `chokepoint gameday show` instead"};
  }
  std::uint64_t seen = game_days_.news();
  std::int64_t last_note = 0;
  while (!context->IsCancelled() && !is_ending_) {
    Result<v1::GameDayStatus> status = game_days_.status(request->id());
    if (!status) return status_of(status.error());
    if (request->with_notes()) game_days_.add_notes(last_note, *status);
    if (!writer->Write(*status) || is_final(status->state())) return grpc::Status::OK;
    seen = game_days_.wait_for_news(seen, 1);
  }
  return is_ending_ ? grpc::Status(grpc::StatusCode::UNAVAILABLE, "the controller ends")
                    : grpc::Status::CANCELLED;
}

}  // namespace chokepoint::controller
