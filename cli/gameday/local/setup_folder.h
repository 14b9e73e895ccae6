#pragma once
// The folder that `chokepoint init` writes. Paths in its controller.yaml are relative to it.

#include <filesystem>
#include <optional>
#include <set>
#include <string>

#include "base/result.h"
#include "chokepoint/v1/agent.pb.h"
#include "cli/gameday/local/endpoint.h"
#include "gameday/setup/init_drafts.h"

namespace chokepoint::cli {

using controller::kAgentFile;
using controller::kControllerFile;
using controller::kControllerName;
using controller::kOperatorName;
using controller::kPkiFolder;

// Of a folder with certificates.
struct SetupFolder {
  Endpoint endpoint;             // where agents reach the controller
  Endpoint here;                 // where this machine reaches a controller that runs on it
  std::set<std::string> hosts;   // that the controller's certificate names
  std::set<std::string> agents;  // with a certificate that is not revoked
  v1::ControllerAddress client;  // the operator's certificate, without an address
  std::filesystem::path state;   // the folder of the controller's database
};

// Whether `init` has written certificates to it.
bool has_certificates(const std::filesystem::path& folder);

// Errors: the first one of a damaged file.
Result<SetupFolder> read_setup_folder(const std::filesystem::path& folder);

// The folder's controller, as its certificate names it, if `address` is one of its addresses.
std::optional<Endpoint> own_controller_at(const SetupFolder& folder, const std::string& address);

// The operator's certificate with the address at which the controller answers, if it does.
std::optional<v1::ControllerAddress> find_controller(const SetupFolder& folder);

}  // namespace chokepoint::cli
