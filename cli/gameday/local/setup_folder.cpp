#include "cli/gameday/local/setup_folder.h"

#include <fmt/format.h>

#include "chokepoint/v1/controller.pb.h"
#include "controller/pki/pki.h"
#include "scenarios/loader/load_message.h"

namespace chokepoint::cli {

namespace fs = std::filesystem;

bool has_certificates(const fs::path& folder) {
  std::error_code error;
  if (!fs::exists(folder / kControllerFile, error)) return false;
  // The certificates of another user count too, so that the error names them.
  return fs::exists(folder / kPkiFolder / fmt::format("{}.pem", kOperatorName), error) ||
         error == std::errc::permission_denied;
}

Result<SetupFolder> read_setup_folder(const fs::path& folder) {
  v1::ControllerConfig config;
  const Errors errors =
      load_message(folder / kControllerFile, config, "begin with 'controller: its-name'");
  if (!errors.empty()) return errors.front();
  const Result<Endpoint> listen = parse_endpoint(config.listen());
  if (!listen) return listen.error();
  const fs::path pki = folder / kPkiFolder;
  const Result<controller::pki::Index> issued = controller::pki::unrevoked(pki);
  if (!issued) return issued.error();

  SetupFolder setup{.endpoint = *listen,
                    .here = *listen,
                    .hosts = {},
                    .agents = {},
                    .client = {},
                    .state = folder / config.state()};
  if (listen->host == "0.0.0.0" || listen->host == "::") setup.here.host = Endpoint().host;
  for (const controller::pki::Entry& entry : *issued) {
    if (entry.role == controller::Role::agent) setup.agents.insert(entry.name);
    if (!entry.addresses.empty()) setup.endpoint.host = entry.addresses.front();
    setup.hosts.insert(entry.addresses.begin(), entry.addresses.end());
  }
  setup.client.set_authority(pki / "ca.pem");
  setup.client.set_certificate(pki / fmt::format("{}.pem", kOperatorName));
  setup.client.set_key(pki / fmt::format("{}.key", kOperatorName));
  return setup;
}

std::optional<Endpoint> own_controller_at(const SetupFolder& folder, const std::string& address) {
  const Result<Endpoint> given = parse_endpoint(address);
  if (!given || given->port != folder.endpoint.port) return std::nullopt;
  if (folder.hosts.contains(given->host)) return *given;
  if (given->host == "localhost" && folder.here.is_loopback()) return folder.here;
  return std::nullopt;
}

std::optional<v1::ControllerAddress> find_controller(const SetupFolder& folder) {
  for (const Endpoint& endpoint : {folder.endpoint, folder.here}) {
    if (!accepts_connections(endpoint)) continue;
    v1::ControllerAddress address = folder.client;
    address.set_address(endpoint.text());
    return address;
  }
  return std::nullopt;
}

}  // namespace chokepoint::cli
