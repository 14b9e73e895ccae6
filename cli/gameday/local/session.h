#pragma once
// The controller of one `gameday run`: finds it, or starts it and ends it afterwards.

#include <memory>
#include <string>
#include <vector>

#include "base/exit.h"
#include "base/result.h"
#include "chokepoint/v1/agent.pb.h"
#include "chokepoint/v1/scenario.pb.h"
#include "cli/gameday/cluster/cluster_link.h"
#include "cli/gameday/local/probes.h"
#include "cli/gameday/local/setup_folder.h"
#include "cli/terminal/io.h"

namespace chokepoint::cli {

struct SessionOptions {
  std::string folder = "gameday";  // that `init` wrote
  bool is_local = false;           // also start an agent, for this host alone
  bool is_in_cluster = false;      // reach the controller of the Helm chart
  std::string chart_namespace = kChartNamespace;
  std::vector<std::string> probes = {};  // CAPABILITY=URL
  ProbeDetails probe_details = {};
  std::vector<std::string> targets = {};  // COMPONENT=CHOICE
  std::vector<std::string> files = {};    // COMPONENT=PATH
  std::vector<std::string> calls = {};    // COMPONENT=HOST:PORT
  std::vector<std::string> http = {};     // components that speak HTTP/1
  std::vector<std::string> reloads = {};  // COMPONENT=READER[:SIGNAL]
  std::string scenario_file = {};         // for hints
  v1::ControllerAddress controller = {};
  bool has_explicit_controller = false;
  bool has_explicit_folder = false;

  bool changes_probes() const { return !probes.empty() || !probe_details.empty(); }
};

class ControllerSession {
 public:
  // With is_in_cluster, connects through kubectl. With is_local, starts a controller and an agent
  // on the loopback interface. Otherwise, for a folder with certificates and without an explicit
  // controller, starts the folder's controller if none answers. Then waits for the agents. In all
  // other cases, it attaches. Call it on the main thread: what it starts ends with that thread.
  // Progress goes to `io.err`.
  static Result<ControllerSession> open(const SessionOptions& options, const v1::Scenario& scenario,
                                        const Io& io);

  // The explicit controller, that of the cluster, or else the running one of the folder. Starts no
  // controller, and waits for no agent. Unless `options` has its own certificates, it adds the
  // operator's from the folder: for the folder's controller, and for any other if the folder is
  // explicit. Errors: unavailable if the folder's controller does not answer; a damaged folder.
  static Result<ControllerSession> attach(const SessionOptions& options);

  // As attach, but starts the folder's controller if none answers and its state is on this host. A
  // stop outlives the controller that `gameday run` has started, and only a running one can lift
  // it.
  static Result<ControllerSession> attach_or_start(const SessionOptions& options, const Io& io);

  // See ClusterLink::move_out_of. It refuses while another game day runs.
  Status move_controller(const std::vector<std::string>& places, const v1::ClusterState& cluster,
                         const Io& io);

  // Ends what it started, and gives the command's last exit code. With an agent of its own, that is
  // Exit::not_reverted exactly if a fault is left in the agent's journal.
  Exit close(Exit exit);

  ControllerSession(ControllerSession&&) noexcept;
  ControllerSession& operator=(ControllerSession&&) noexcept;
  // Ends what it started. Both programs revert their faults first.
  ~ControllerSession();

  const v1::ControllerAddress& address() const { return address_; }

  // Whether the controller ends with this session.
  bool owns_controller() const { return started_ != nullptr; }

 private:
  struct Started;

  ControllerSession(v1::ControllerAddress address, std::unique_ptr<Started> started);
  static Result<ControllerSession> open_local(const SessionOptions& options,
                                              const v1::Scenario& scenario, const Io& io);
  static Result<ControllerSession> open_folder(const SessionOptions& options,
                                               const v1::Scenario& scenario, const Io& io);
  static Result<ControllerSession> find_or_start(const SetupFolder& setup,
                                                 const SessionOptions& options,
                                                 const v1::Scenario& scenario, const Io& io);

  v1::ControllerAddress address_;
  std::unique_ptr<Started> started_;
  std::unique_ptr<ClusterLink> link_;
};

}  // namespace chokepoint::cli
