#pragma once
// What people ask of a controller, over gRPC.

#include <atomic>

#include "chokepoint/v1/game_days.grpc.pb.h"
#include "controller/api/authorizer.h"
#include "controller/gate/callers.h"
#include "controller/identity/page_sessions.h"
#include "controller/run/game_days.h"

namespace chokepoint::controller {

class GameDaysService final : public v1::GameDays::Service {
 public:
  // `http` is the address of the live page, or empty.
  GameDaysService(const ConnectedCallers& callers, Authorizer& authorizer, GameDays& game_days,
                  PageSessions& sessions, std::string http)
      : callers_(callers),
        authorizer_(authorizer),
        game_days_(game_days),
        sessions_(sessions),
        http_(std::move(http)) {}

  // From now on those who watch are sent away, so that the server can end.
  void end() { is_ending_ = true; }

  grpc::Status Version(grpc::ServerContext* context, const v1::VersionRequest* request,
                       v1::VersionReply* reply) override;
  grpc::Status Agents(grpc::ServerContext* context, const v1::AgentsRequest* request,
                      v1::AgentsReply* reply) override;
  grpc::Status Submit(grpc::ServerContext* context, const v1::SubmitRequest* request,
                      v1::SubmitReply* reply) override;
  grpc::Status Check(grpc::ServerContext* context, const v1::SubmitRequest* request,
                     v1::CheckReply* reply) override;
  grpc::Status LocatePrimary(grpc::ServerContext* context, const v1::LocatePrimaryRequest* request,
                             v1::LocatePrimaryReply* reply) override;
  grpc::Status Discover(grpc::ServerContext* context, const v1::DiscoverRequest* request,
                        v1::Topology* reply) override;
  grpc::Status MeasureBaseline(grpc::ServerContext* context, const v1::BaselineRequest* request,
                               v1::BaselineReply* reply) override;
  grpc::Status Start(grpc::ServerContext* context, const v1::StartRequest* request,
                     v1::GameDayStatus* reply) override;
  grpc::Status Watch(grpc::ServerContext* context, const v1::WatchRequest* request,
                     grpc::ServerWriter<v1::GameDayStatus>* writer) override;
  grpc::Status Abort(grpc::ServerContext* context, const v1::AbortRequest* request,
                     v1::GameDayStatus* reply) override;
  grpc::Status Stop(grpc::ServerContext* context, const v1::StopRequest* request,
                    v1::StopReply* reply) override;
  grpc::Status Lift(grpc::ServerContext* context, const v1::LiftRequest* request,
                    v1::StopReply* reply) override;
  grpc::Status MayContinue(grpc::ServerContext* context, const v1::MayContinueRequest* request,
                           v1::MayContinueReply* reply) override;
  grpc::Status List(grpc::ServerContext* context, const v1::ListRequest* request,
                    v1::ListReply* reply) override;
  grpc::Status Show(grpc::ServerContext* context, const v1::ShowRequest* request,
                    v1::ShowReply* reply) override;
  grpc::Status PostSeries(grpc::ServerContext* context, const v1::SeriesMessage* request,
                          v1::PostSeriesReply* reply) override;
  grpc::Status OpenPage(grpc::ServerContext* context, const v1::OpenPageRequest* request,
                        v1::OpenPageReply* reply) override;

 private:
  // Checks the caller, its version and the required fields of the request. A call that `reverts`
  // faults is admitted from any version, and also when the disk is full.
  Authorizer::Admission admit(const grpc::ServerContext& context,
                              const google::protobuf::Message& request, const std::string& call,
                              const std::set<Role>& roles, const std::string& detail, bool reverts);
  // Admits the call and does its work. The audit log gets each refusal.
  template <class Reply, class Work>
  grpc::Status serve(const grpc::ServerContext& context, const google::protobuf::Message& request,
                     const std::string& call, const std::set<Role>& roles,
                     const std::string& detail, bool reverts, Reply* reply, Work work);

  const ConnectedCallers& callers_;
  Authorizer& authorizer_;
  GameDays& game_days_;
  PageSessions& sessions_;
  const std::string http_;
  std::atomic<int> watchers_ = 0;
  std::atomic<bool> is_ending_ = false;
};

}  // namespace chokepoint::controller
