#pragma once
// The parts that all forms of `chokepoint init` write.

#include <cstdint>
#include <string>
#include <vector>

namespace chokepoint::controller {

inline constexpr const char* kControllerFile = "controller.yaml";
inline constexpr const char* kAgentFile = "agent.yaml";
inline constexpr const char* kPkiFolder = "pki";
inline constexpr const char* kControllerName = "staging";
inline constexpr const char* kOperatorName = "operator";

// Where agents reach the controller.
struct ControllerLocation {
  std::string address;  // HOST:PORT; empty if the user must fill it in
  std::string listen;   // a loopback address, or the same port on all interfaces
  int port = 0;
  std::vector<std::string> hosts;  // for its certificate
};

struct DraftFile {
  std::string name;
  std::string content;
};

struct Drafts {
  std::vector<DraftFile> files;
  std::vector<std::string> agents;  // that need a certificate
  std::string summary;              // for the user, once all is written
};

// first.yaml: the scenario with one harmless fault in `target`. `text` is a valid scenario.
std::string first_scenario_draft(const std::string& file, const std::string& text,
                                 const std::string& target);

// agent.yaml and controller.yaml for one host. `probes` are indented lines, and a `blast_radius` of
// 0 is the default.
std::string local_agent_draft(const std::string& targets);
std::string local_controller_draft(std::uint32_t blast_radius, const std::string& probes);

// The start of controller.yaml for a folder with certificates.
std::string tls_controller_draft(const ControllerLocation& location);

// The lines that tell the user where the controller will listen.
std::string listen_note(const ControllerLocation& location);

// The rest of controller.yaml; `probes` are its indented lines.
std::string controller_draft_end(const std::string& probes);

}  // namespace chokepoint::controller
