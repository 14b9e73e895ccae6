#pragma once
// The names of targets in pods. An agent that allows a namespace needs no entry for each of its
// pods, because the name says where the target is:
//
//   pod/shop/web-1                       its main container, and its network
//   pod/shop/web-1:8080                  one of its ports
//   pod/shop/web-1>db.example.com:5432   its calls to a server
//   pod/shop/web-1@app#/etc/flags.json   a file of one of its containers

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "chokepoint/v1/primitive_fault.pb.h"

namespace chokepoint {

// Stands for the namespace and the name of each pod of a ClusterFault.
inline constexpr const char* kEachPod = "*";
// The target of an agent that stands for all interfaces of its node.
inline constexpr const char* kNodeInterface = "node";

struct PodAddress {
  std::string space;
  std::string pod;
  std::string host = {};                   // that it calls
  std::optional<std::uint32_t> port = {};  // its own, or that of `host`
  std::string container = {};
  std::string path = {};

  // Nothing for the name of another kind of target.
  static std::optional<PodAddress> parse(std::string_view name);
  std::string name() const;
  PodAddress whole_pod() const { return {.space = space, .pod = pod}; }
};

// Of "HOST:PORT" or "[IPV6]:PORT". Nothing unless both parts are valid.
struct ServerAddress {
  std::string host;
  std::uint32_t port = 0;

  static std::optional<ServerAddress> parse(std::string_view text);
  std::string text() const;
};

// The name of the calls to a server, for an agent with `outgoing_calls`: call/>10.0.0.20:443 from
// its host, and call/web>10.0.0.20:443 from its container `web`.
struct CallAddress {
  std::string container;
  ServerAddress server;

  // Nothing for the name of another kind of target.
  static std::optional<CallAddress> parse(std::string_view name);
  std::string name() const;
};

// The name of the agent's target that the fault hits. Empty for a fault on the whole host.
std::string target_name(const v1::PrimitiveFault& fault);
// Requires a kind of fault that has a target.
void set_target_name(const std::string& name, v1::PrimitiveFault& fault);

}  // namespace chokepoint
