#pragma once
// What runs and could be a component of a scenario: listening processes, systemd services, Compose
// containers, or pods. Discovery only reads; it connects to no service.

#include <map>
#include <set>
#include <string>
#include <vector>

#include "scenarios/text/yaml.h"

namespace chokepoint::discovery {

struct Running {
  std::string id = {};    // for --target: a unit, NAME:PORT, PROJECT/SERVICE or NAMESPACE/NAME
  std::string what = {};  // for people: "nginx.service, port 80"
  int port = 0;           // where the agent reaches it; 0: unknown
  // Entry in the configuration of the agent, such as `units` and {unit: nginx.service}.
  // For a process without a PID file, it is empty until choose_targets has chosen the port.
  std::string section = {};
  Yaml target = {};
  std::vector<std::string> nodes = {};  // one for each pod, sorted
  std::string url = {};  // of its port, as a controller on this host asks it; empty: unknown

  std::string label = {};         // `what` without the port
  std::map<int, int> ports = {};  // all of its ports, each with its number on the host or 0
  std::string script = {};        // what an interpreter runs: "app" for `python3 app.py`
  std::set<std::string> aliases =
      {};                         // name keys of its PID file, and of the last word of its name
  std::string product = {};       // see scenarios/products.yaml
  std::set<int> containers = {};  // numbers of the containers of a Compose service

  // For a process of this host.
  int pid = 0;
  std::set<int> ancestors = {};
  std::string executable = {};
  std::set<int> own_ports = {};  // those that identify it, together with `executable`
  bool has_pid_file = false;
  bool is_pause_only = false;
  // It serves only one component, so faults may block all its ports. choose_targets decides it.
  bool is_whole = false;
  int copies = 0;  // of a program without a port
  // Set if it is a further replica, whose key in `Found` is only the name of its target.
  std::string component = {};
};

// What runs, by the name_key of its name. A candidate without a port still makes its name
// ambiguous.
using Candidates = std::map<std::string, std::vector<Running>>;
// The key of all programs without a port. Only a worker or a flag can name one.
inline constexpr const char* kWithoutPort = "";

// The product of a program; empty if it is unknown.
std::string product_of_program(const std::string& name);

// The same candidate at this port.
Running at_port(Running running, int port);

// The same at the usual port of its product if it has that, or else at its lowest port.
Running at_usual_port(const Running& running);

// Without rights to look at the processes of others, it finds fewer.
Candidates running_here();

}  // namespace chokepoint::discovery
