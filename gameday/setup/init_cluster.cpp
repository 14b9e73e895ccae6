#include "gameday/setup/init_cluster.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <filesystem>
#include <set>
#include <string_view>

#include "base/escape.h"
#include "base/sorted.h"
#include "discovery/allow_list.h"
#include "discovery/config_format.h"
#include "gameday/setup/init_cluster_inventory.h"
#include "scenarios/model/places.h"
#include "scenarios/model/products.h"
#include "scenarios/text/yaml_editor.h"

namespace chokepoint {
std::string_view agent_manifest();  // embedded
}

namespace chokepoint::controller {
namespace {

constexpr std::string_view kContainerdSocket = "/run/containerd/containerd.sock";
constexpr const char* kLargestConfigMap = "1MiB";

// As in the name of its agent.
std::string node_key(std::string node) {
  std::ranges::replace(node, '.', '-');
  return node;
}

std::string node_agent(const std::string& node) { return "nodes/" + node_key(node); }

Yaml interface_target() {
  return Yaml::map({{"interface", "eth0"}, {"peers", Yaml::list().add("0.0.0.0/0").add("::/0")}});
}

bool is_same_name(std::string_view one, std::string_view other) {
  return !one.empty() && name_key(one) == name_key(other);
}

// The place with the name of the node, or else of its zone; empty if there is none.
std::string place_of_node(const std::string& name, const ClusterNode& node,
                          const std::vector<std::string>& places) {
  for (const std::string& wanted : {name, node.zone}) {
    const auto found = std::ranges::find_if(places, [&](const std::string& place) {
      return is_same_name(wanted, place.substr(place.rfind('/') + 1));
    });
    if (found != places.end()) return *found;
  }
  return "";
}

// Empty for a runtime that the agent does not know.
std::string_view runtime_socket(const std::string& version) {
  if (version.starts_with("cri-o:")) return "/run/crio/crio.sock";
  if (!version.empty() && !version.starts_with("containerd:")) return "";
  const bool is_embedded = version.find("-k3s") != std::string::npos;  // also in RKE2
  return is_embedded ? "/run/k3s/containerd/containerd.sock" : kContainerdSocket;
}

// The files with the name of the configuration, or else those of a ConfigMap with its name.
std::vector<MountedFile> files_named(const std::string& name, const PodTemplate& pods) {
  std::vector<MountedFile> by_file;
  std::vector<MountedFile> by_map;
  for (const MountedFile& file : pods.files) {
    const std::string stem = std::filesystem::path(file.path).stem();
    if (is_same_name(stem, name)) by_file.push_back(file);
    if (is_same_name(file.config_map, name)) by_map.push_back(file);
  }
  return by_file.empty() ? by_map : by_file;
}

class ClusterDrafter {
 public:
  ClusterDrafter(const std::string& text, const v1::Scenario& scenario, bool whole_nodes)
      : cluster_(text), scenario_(scenario), whole_nodes_(whole_nodes) {}

  ClusterDrafts draft(const std::map<std::string, Running>& found, const std::string& controller) {
    add_places();
    if (whole_nodes_) add_node_interface();
    for (const auto& [component, running] : found) add_component(component, running);
    for (const auto& [configuration, files] : files_) {
      bindings_["components"][configuration] = Yaml::map({{"files", Yaml::list(files)}});
    }
    std::size_t radius = 1;
    for (const auto& [target, nodes] : nodes_hit_) radius = std::max(radius, nodes.size());
    std::string agent = manifest(controller);
    return {.agent = std::move(agent),
            .bindings = bindings_,
            .blast_radius = static_cast<std::uint32_t>(radius),
            .notes = notes_};
  }

 private:
  struct Pod {
    std::string node;
    std::size_t number;  // among those of its component on its node, from 0
  };

  void note(const std::string& text) { notes_.push_back(escape_line(text)); }

  void allow(const std::string& section, const std::string& name, Yaml target) {
    sections_[section][name] = std::move(target);
  }

  // A name for a target that belongs to no other component.
  std::string claim(std::string name, const std::string& owner) {
    while ((name != owner && scenario_.components().contains(name)) ||
           !claimed_.insert(name).second) {
      name += "-pod";
    }
    return name;
  }

  void add_places() {
    const std::vector<std::string> places = sorted_names(scenario_.places());
    std::map<std::string, std::vector<std::string>> agents;
    std::map<std::string, std::vector<std::string>> networks;
    std::set<std::string> unknown_zones;
    for (const auto& [name, node] : cluster_.nodes()) {
      const std::string place = place_of_node(name, node, places);
      if (place.empty()) {
        if (!node.zone.empty()) unknown_zones.insert(node.zone);
        continue;
      }
      node_places_[name] = place;
      allow("node_places", node_key(name), place);
      agents[place].push_back(node_agent(name));
      nodes_hit_["place " + place].insert(name);
      nodes_hit_["zone " + node.zone].insert(name);
      for (const std::string& one : node.networks) networks[place].push_back(one);
    }
    for (const auto& [place, here] : agents) {
      Yaml binding = Yaml::map({{"agents", Yaml::list(here)}});
      if (whole_nodes_)
        binding.add("interface", node_interface_).add("networks", Yaml::list(networks[place]));
      bindings_["places"][place] = binding;
    }
    if (!unknown_zones.empty() && !places.empty()) {
      note(fmt::format(
          "nodes in {} are in no place of the scenario, so no loss of a place hits them",
          fmt::join(unknown_zones, ", ")));
    }
    if (cluster_.nodes().empty() && !places.empty()) {
      note("the list has no nodes, so no place can be lost; add 'nodes' to kubectl get");
    }
    if (!agents.empty() && !whole_nodes_) {
      note(
          "a lost place cuts off only the found pods, and their probes detect that sooner than a "
          "lost node; --whole-nodes cuts off the nodes");
    }
  }

  void add_node_interface() {
    allow("interfaces", node_interface_,
          interface_target()
              .add("left_alone", Yaml::list().add(7443))
              .comment("FILL IN: the nodes' network interface, and the controller's port"));
  }

  // Removes the first pod in this place, or below it, from the list. Any pod if there is none.
  Pod take_pod(std::vector<Pod>& pods, const std::string& place) const {
    auto found = std::ranges::find_if(pods, [&](const Pod& pod) {
      const auto its = node_places_.find(pod.node);
      return its != node_places_.end() && is_within(its->second, place);
    });
    if (found == pods.end()) found = pods.begin();
    Pod pod = *found;
    pods.erase(found);
    return pod;
  }

  // The names of its first, second and further pod on a node. There is room for a rollout that
  // doubles the pods of the busiest node.
  std::vector<std::string> allow_pods(const std::string& component, const Running& running,
                                      const PodTemplate& pod, std::size_t most_on_a_node) {
    std::vector<std::string> names;
    const std::size_t count = std::min(running.nodes.size(), 2 * most_on_a_node);
    for (std::size_t number = 1; number <= count; ++number) {
      const std::string name =
          claim(number == 1 ? component : fmt::format("{}-{}", component, number), component);
      Yaml selector = running.target;
      if (!pod.container.empty()) selector.add("container", pod.container);
      if (number > 1) selector.add("number", number);
      allow(
          "containers", name,
          Yaml::non_empty({{"pod", selector}, {"component", name == component ? "" : component}}));
      names.push_back(name);
      if (pod.uses_host_network) continue;
      allow("interfaces", name, interface_target().add("container", name));
      allow("services", name, Yaml::map({{"port", running.port}, {"container", name}}));
    }
    return names;
  }

  void add_component(const std::string& component, const Running& running) {
    const PodTemplate pod = cluster_.pods_of(running.id, running.port);
    std::vector<Pod> pods;
    std::map<std::string, std::size_t> counts;
    std::size_t most_on_a_node = 0;
    for (const std::string& node : running.nodes) {
      pods.push_back({node, counts[node]++});
      most_on_a_node = std::max(most_on_a_node, counts[node]);
      nodes_hit_[component].insert(node);
    }
    const std::vector<std::string> names = allow_pods(component, running, pod, most_on_a_node);
    const v1::Component& spec = scenario_.components().at(component);
    for (const v1::Need& need : spec.needs()) add_configuration(need.name(), pod, pods, names);
    if (pod.uses_host_network) {
      note(fmt::format("{} uses the network of its nodes, so only --whole-nodes cuts it off",
                       component));
    }
    bind_members(component, pod, std::move(pods), names);
  }

  // Replicas fill the places of `in` in turn, so the members follow that order.
  void bind_members(const std::string& component, const PodTemplate& pod, std::vector<Pod> pods,
                    const std::vector<std::string>& names) {
    const v1::Component& spec = scenario_.components().at(component);
    const auto member = [&](const std::string& place) -> Yaml {
      const Pod one = take_pod(pods, place);
      const std::string& name = names[one.number];
      Yaml yaml = Yaml::map({{"agent", node_agent(one.node)}});
      return pod.uses_host_network ? yaml.add("process", name)
                                   : yaml.add("service", name).add("interface", name);
    };
    const std::size_t replicas = spec.has_standby() ? spec.replicas().most() : pods.size();
    std::vector<Yaml> members;
    while (members.size() < replicas && !pods.empty()) {
      const int turn = static_cast<int>(members.size());
      members.push_back(member(spec.in().empty() ? "" : spec.in(turn % spec.in_size())));
    }
    Yaml binding = Yaml::map({{"members", Yaml::list(members)}});
    if (!pods.empty()) {
      binding.add("standby", member(spec.standby().in().empty() ? "" : spec.standby().in(0)));
      note(fmt::format("check in deployment.yaml which pod of {} is the standby{}", component,
                       pods.empty() ? "" : "; further standbys are not bound"));
    }
    bindings_["components"][component] = binding;
  }

  void add_configuration(const std::string& name, const PodTemplate& pod,
                         const std::vector<Pod>& pods, const std::vector<std::string>& readers) {
    const auto spec = scenario_.components().find(name);
    if (spec == scenario_.components().end() || spec->second.called() || readers.empty()) return;
    const std::vector<MountedFile> files = files_named(name, pod);
    if (files.size() != 1) {
      if (spec->second.type() != "config") return;
      note(
          fmt::format("{} mounts {} of a ConfigMap for {}; name the file in agent.yaml to play a "
                      "bad version",
                      readers.front(), files.empty() ? "no file" : "several files", name));
      return;
    }
    const std::string format = discovery::format_of_name(files.front().path);
    if (format.empty()) note(discovery::unknown_format_warning(files.front().path));
    std::vector<std::string> targets;
    for (const std::string& reader : readers) {
      targets.push_back(claim(fmt::format("{}-{}", reader, name), ""));
      allow("files", targets.back(),
            Yaml::non_empty({{"path", files.front().path},
                             {"format", format},
                             {"container", reader},
                             {"component", name},
                             {"largest", kLargestConfigMap}}));
    }
    for (const Pod& one : pods) {
      files_[name].push_back(
          Yaml::map({{"agent", node_agent(one.node)}, {"file", targets[one.number]}}));
      nodes_hit_[name].insert(one.node);
    }
  }

  // One DaemonSet mounts one socket: that of most nodes.
  std::string choose_socket() {
    std::map<std::string_view, int> counts;
    for (const auto& [name, node] : cluster_.nodes()) ++counts[runtime_socket(node.runtime)];
    if (counts.erase("") > 0 || counts.size() > 1) {
      note(
          "some nodes have another container runtime; check 'kubernetes' and the volume 'runtime' "
          "in agent.yaml");
    }
    const auto most = std::ranges::max_element(
        counts, [](const auto& one, const auto& other) { return one.second < other.second; });
    return std::string(most == counts.end() ? kContainerdSocket : most->first);
  }

  // The example ends with the agents' configuration, as a block scalar, and with the DaemonSet.
  std::string manifest(const std::string& controller) {
    const std::string_view example = agent_manifest();
    const std::size_t end = example.rfind("---\n");
    const std::size_t begin = example.rfind("|\n", end) + 2;
    YamlEditor config(example.substr(begin, end - begin));
    const std::string socket = choose_socket();
    Yaml targets = Yaml::block({{"kubernetes", socket}});
    for (const auto& [section, entries] : sections_) targets.add(section, entries);
    config.replace({"kubernetes"}, targets);
    for (const char* section : {"containers", "interfaces", "services"}) config.remove({section});
    if (!controller.empty()) {
      config.set({"controller", "address"}, controller);
      config.set_comment({"controller", "address"}, "");
    }
    YamlEditor daemon_set(example.substr(end));
    daemon_set.set({"spec", "template", "spec", "hostNetwork"}, whole_nodes_);
    daemon_set.replace_scalars("/run/containerd", socket.substr(0, socket.rfind('/')));
    return std::string(example.substr(0, begin)) + config.text() + daemon_set.text();
  }

  const ClusterInventory cluster_;
  const v1::Scenario& scenario_;
  const bool whole_nodes_;
  std::set<std::string> claimed_;
  const std::string node_interface_ = claim("node", "");
  std::map<std::string, std::string> node_places_;
  std::map<std::string, Yaml> sections_;  // of the agents' configuration
  Yaml bindings_;
  std::map<std::string, std::vector<Yaml>> files_;          // bindings by configuration
  std::map<std::string, std::set<std::string>> nodes_hit_;  // by what can fail
  std::vector<std::string> notes_;
};

}  // namespace

ClusterDrafts cluster_drafts(const std::string& cluster_text, const v1::Scenario& scenario,
                             const std::map<std::string, Running>& found, bool whole_nodes,
                             const std::string& controller) {
  return ClusterDrafter(cluster_text, scenario, whole_nodes).draft(found, controller);
}

}  // namespace chokepoint::controller
