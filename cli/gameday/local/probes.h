#pragma once
// The flag --probe CAPABILITY=URL, and those that refine it.

#include <array>
#include <map>
#include <string>
#include <vector>

#include "base/result.h"
#include "chokepoint/v1/scenario.pb.h"
#include "scenarios/text/yaml.h"

namespace chokepoint::cli {

// By capability: its request in the controller's file, such as `{http: "http://shop/"}`. A URL
// begins with http://, https://, ws://, wss://, tcp:// or grpc://. Errors: invalid_input,
// not_found.
Result<std::map<std::string, Yaml>> parse_probes(const std::vector<std::string>& flags,
                                                 const v1::Scenario& scenario);

// The flags that refine a probe, each as CAPABILITY=VALUE.
struct ProbeDetails {
  std::vector<std::string> send = {};
  std::vector<std::string> contains = {};
  std::vector<std::string> advances = {};
  std::vector<std::string> max_age = {};
  std::vector<std::string> heartbeat = {};
  std::vector<std::string> server_heartbeat = {};
  std::vector<std::string> heartbeat_every = {};

  bool empty() const {
    return send.empty() && contains.empty() && advances.empty() && max_age.empty() &&
           heartbeat.empty() && server_heartbeat.empty() && heartbeat_every.empty();
  }
};

struct ProbeFlag {
  const char* name;
  std::vector<std::string> ProbeDetails::*values;
  const char* value;
  const char* about;
};

inline constexpr auto kProbeFlags = std::to_array<ProbeFlag>({
    {"send", &ProbeDetails::send, "TEXT",
     "Body of the probe's POST request, or a message that opens its feed; a feed takes several"},
    {"contains", &ProbeDetails::contains, "TEXT", "Text that a good answer contains"},
    {"advances", &ProbeDetails::advances, "PATH",
     "Value in the JSON answer that must keep growing, such as result.number"},
    {"max-age", &ProbeDetails::max_age, "DURATION",
     "How long that value may stand still (15s), or a feed be silent (the probe's timeout)"},
    {"heartbeat", &ProbeDetails::heartbeat, "TEXT",
     "Message that keeps a feed open, such as 3 for Socket.IO"},
    {"server-heartbeat", &ProbeDetails::server_heartbeat, "TEXT",
     "Message of the server that the heartbeat answers, such as 2; * stands for any text"},
    {"heartbeat-every", &ProbeDetails::heartbeat_every, "DURATION",
     "Send the heartbeat this often, rather than as an answer"},
});

// As parse_probes, with the details in the requests.
Result<std::map<std::string, Yaml>> parse_probes(const std::vector<std::string>& flags,
                                                 const ProbeDetails& details,
                                                 const v1::Scenario& scenario);

// The configuration of a controller, with these details in its probes. Errors: invalid_input,
// not_found.
Result<std::string> with_probe_details(const std::string& config, const ProbeDetails& details);

// The JSON-RPC methods that the HTTP probes with `advances` call, in the configuration of a
// controller. Such a probe says that its call reads a value.
std::vector<std::string> advancing_methods(const std::string& config);

}  // namespace chokepoint::cli
