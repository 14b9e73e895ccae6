#pragma once
// A controller, called from the command line. Thread rule: one thread.

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "base/result.h"
#include "chokepoint/v1/agent.pb.h"
#include "chokepoint/v1/game_days.pb.h"

namespace chokepoint::cli {

// Whether a connection to it uses TLS.
bool names_certificates(const v1::ControllerAddress& address);

class ControllerClient {
 public:
  // Errors: those of credentials_of (infra/rpc/credentials.h), and unavailable when nobody
  // answers there.
  static Result<std::unique_ptr<ControllerClient>> dial(const v1::ControllerAddress& address);
  ~ControllerClient();

  // Errors: denied if the controller has another version.
  Status check_version();

  // Each as in game_days.proto, errors too. Unavailable when the controller is gone meanwhile.
  // All but `abort` and `stop` check the version first.
  Result<v1::AgentsReply> agents(bool with_cluster = false);
  Result<v1::SubmitReply> submit(const v1::GameDayPlan& plan);
  Result<v1::CheckReply> check(const v1::GameDayPlan& plan);
  Result<v1::LocatePrimaryReply> locate_primary(const std::string& command);
  // These two end soon after `is_cancelled` returns true.
  Result<v1::BaselineReply> measure_baseline(const v1::Deployment& deployment,
                                             const std::function<bool()>& is_cancelled);
  Result<v1::Topology> discover(const v1::DiscoverRequest& request,
                                const std::function<bool()>& is_cancelled);
  Result<v1::GameDayStatus> start(const v1::StartRequest& request);
  Result<v1::GameDayStatus> abort(const std::string& id, const std::string& reason);
  Result<v1::StopReply> stop(const std::string& reason);
  Result<v1::StopReply> lift();
  Result<v1::MayContinueReply> may_continue(const v1::MayContinueRequest& request);
  Result<v1::ListReply> list();
  Result<v1::ShowReply> show(const std::string& id);
  Result<v1::OpenPageReply> open_page();
  Result<v1::PostSeriesReply> post_series(const v1::SeriesMessage& series);
  // Until the game day is over; gives the last status. Its events are added to `notes`, unless that
  // is null.
  Result<v1::GameDayStatus> watch(const std::string& id,
                                  const std::function<void(const v1::GameDayStatus&)>& show,
                                  std::vector<v1::GameDayNote>* notes = nullptr);

 private:
  struct Parts;
  explicit ControllerClient(std::unique_ptr<Parts> parts);
  std::unique_ptr<Parts> parts_;
};

}  // namespace chokepoint::cli
