#include "infra/discovery/choose.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <charconv>
#include <filesystem>

#include "base/sorted.h"
#include "scenarios/model/nearest.h"
#include "scenarios/model/products.h"

namespace chokepoint::discovery {
namespace {

// By ID.
using Matches = std::map<std::string, Running>;

template <class Predicate>
Matches all_matching(const Candidates& candidates, Predicate matches) {
  Matches found;
  for (const auto& [key, all] : candidates) {
    for (const Running& running : all) {
      if (matches(key, running)) found.emplace(running.id, running);
    }
  }
  return found;
}

// The port of the candidate that is reached at this port of the host; 0: none.
int port_behind(const Running& running, int on_host) {
  for (const auto& [port, published] : running.ports) {
    if (on_host != 0 && published == on_host) return port;
  }
  return 0;
}

Matches portless_named(const std::string& name, const Candidates& candidates) {
  return all_matching(candidates, [&](const auto&, const Running& running) {
    return running.copies > 0 && name_key(running.id) == name_key(name);
  });
}

Matches chosen_by(const std::string& choice, const Candidates& candidates) {
  Matches matches = all_matching(
      candidates, [&](const auto&, const Running& running) { return running.id == choice; });
  if (matches.empty()) matches = portless_named(std::filesystem::path(choice).stem(), candidates);
  if (!matches.empty()) return matches;
  const std::size_t colon = choice.rfind(':');
  const int port = parse_port(choice.substr(colon + 1));
  if (port == 0) return {};
  const bool has_id = colon != std::string::npos;
  matches = all_matching(candidates, [&](const auto&, const Running& running) {
    if (has_id) return running.id == choice.substr(0, colon) && running.nodes.empty();
    return port_behind(running, port) != 0;
  });
  if (matches.size() > 1) {  // a supervisor's unit has the ports of all its servers
    std::erase_if(matches, [](const auto& match) { return match.second.section == "units"; });
  }
  for (auto& [id, running] : matches) {
    running = at_port(running, has_id ? port : port_behind(running, port));
  }
  return matches;
}

Error unmatched(const Assignment& target, const Candidates& candidates) {
  constexpr std::size_t kMostListed = 20;
  const std::string wanted = name_key(target.component);
  Matches matches =
      all_matching(candidates, [&](const std::string& key, const auto&) { return key == wanted; });
  if (matches.empty()) {
    matches =
        all_matching(candidates, [](const auto&, const Running& one) { return one.copies == 0; });
  }
  std::vector<std::string> choices;
  for (const auto& [id, running] : matches) {
    if (choices.size() < kMostListed) choices.push_back(target.component + "=" + id);
  }
  return {
      .code = Code::not_found,
      .message = fmt::format("--target '{}={}' matches nothing", target.component, target.value),
      .hint = choices.empty() ? "no process listens here; only root sees those of other users"
                              : fmt::format("choose from {}", fmt::join(choices, ", "))};
}

// An agent's target has one port, and a second target of a component counts as another replica.
Error targeted_twice(const Assignment& first, const Assignment& second, bool is_same_server) {
  return {
      .message = fmt::format("--target names two {} for '{}': {} and {}",
                             is_same_server ? "ports" : "servers", first.component, first.value,
                             second.value),
      .hint = is_same_server
                  ? "name only the port that its callers use"
                  : fmt::format(
                        "name only one, which is replica 0; for another replica, add a target with "
                        "'component: {}' to the agent's configuration",
                        first.component)};
}

// What the flags name, by component.
Result<std::map<std::string, Matches>> named_by(const std::vector<std::string>& targets,
                                                const Expected& expected,
                                                const Candidates& candidates) {
  const auto port_of = [](const auto& match) { return match.second.port; };
  std::map<std::string, Matches> named;
  std::map<std::string, Assignment> first_flags;
  for (const std::string& text : targets) {
    const Result<Assignment> target =
        parse_assignment(text, "--target COMPONENT=CHOICE", expected, {"service", "file"});
    if (!target) return target.error();
    const Matches chosen = chosen_by(target->value, candidates);
    if (chosen.empty()) return unmatched(*target, candidates);
    const Assignment& first = first_flags.emplace(target->component, *target).first->second;
    const Matches& earlier = named.emplace(target->component, chosen).first->second;
    const bool is_same_server = sorted_names(earlier) == sorted_names(chosen);
    if (!is_same_server || !std::ranges::equal(earlier, chosen, {}, port_of, port_of))
      return targeted_twice(first, *target, is_same_server);
  }
  return named;
}

// Candidates that no component has yet, and that only their script, an alias, their product or
// their port identifies.
Matches similar_to(const std::string& component, const Expected& expected,
                   const Candidates& candidates, const Found& found) {
  const auto unused = [&](auto matches) {
    return all_matching(candidates, [&](const auto&, const Running& running) {
      return matches(running) && std::ranges::none_of(found, [&](const auto& other) {
               return other.second.id == running.id ||
                      (running.containers.empty() && other.second.containers.empty() &&
                       other.second.port == running.port);
             });
    });
  };
  Matches matches = unused([&](const Running& running) {
    return !running.script.empty() && name_key(running.script) == name_key(component);
  });
  if (matches.empty()) {
    matches = unused([&](const Running& running) {
      return running.port != 0 && running.aliases.contains(name_key(component));
    });
  }
  const std::string& product = expected.at(component).product();
  const auto has_product = [&](const auto& other) { return other.second.product() == product; };
  if (!matches.empty() || product.empty() || std::ranges::count_if(expected, has_product) > 1) {
    return matches;
  }
  matches = unused([&](const Running& running) { return running.product == product; });
  if (!matches.empty()) return matches;
  matches = unused([&](const Running& running) {
    return !running.ports.empty() && running.containers.empty() &&
           product_at_port(running.port).name == product;
  });
  // The process may be a tunnel: allow faults on the port only.
  for (auto& [id, running] : matches) {
    running.section.clear();
    running.own_ports.clear();
    running.has_pid_file = false;
  }
  return matches;
}

}  // namespace

void decide_processes(Found& found) {
  for (auto& [component, running] : found) {
    const bool is_shared = std::ranges::any_of(found, [&own = running](const auto& other) {
      return &other.second != &own &&
             (other.second.id == own.id || other.second.ancestors.contains(own.pid));
    });
    if (is_shared && (running.section == "processes" || running.section == "units")) {
      running.section.clear();
      running.has_pid_file = false;
    } else if (!is_shared && running.section.empty() && !running.own_ports.empty()) {
      const int port =
          running.own_ports.contains(running.port) ? running.port : *running.own_ports.begin();
      running.section = "processes";
      running.target = Yaml::map({{"port", port}, {"executable", running.executable}});
    }
    running.is_whole = !is_shared && !running.section.empty();
  }
}

int parse_port(const std::string& text) {
  constexpr int kHighestPort = 65535;
  int port = 0;
  const char* const end = text.data() + text.size();
  const bool is_number = std::from_chars(text.data(), end, port).ptr == end;
  return is_number && port > 0 && port <= kHighestPort ? port : 0;
}

Result<Assignment> parse_assignment(const std::string& text, const std::string& form,
                                    const Expected& expected, const std::set<std::string>& kinds) {
  const std::size_t equals = text.find('=');
  if (equals == std::string::npos || equals + 1 == text.size()) {
    return Error{.message = fmt::format("'{}' has no value", text), .hint = "write " + form};
  }
  std::vector<std::string> names = sorted_names(expected);
  std::erase_if(names, [&](const auto& name) { return !kinds.contains(expected.at(name).kind()); });
  const std::string component = text.substr(0, equals);
  if (std::ranges::contains(names, component)) {
    return Assignment{.component = component, .value = text.substr(equals + 1)};
  }
  const char* const none = kinds == std::set<std::string>{"file"}
                               ? "the scenario has none; add a component with `type: config`, and "
                                 "name it in the 'needs' of its reader"
                               : "the scenario has none";
  return Error{.code = Code::not_found,
               .message = fmt::format("'{}' is no component for {}", component, form),
               .hint = names.empty() ? none : hint_for_unknown(component, names, "there are")};
}

Result<Found> choose_targets(const Expected& expected, const Candidates& candidates,
                             const std::vector<std::string>& targets) {
  const auto named = named_by(targets, expected, candidates);
  if (!named) return named.error();
  // A component that no request calls is usually a file, but can be a server, such as a feed.
  std::vector<std::string> services = sorted_names(expected);
  std::erase_if(services, [&](const auto& name) {
    const v1::ExpectedComponent& one = expected.at(name);
    // Outside the place of the component, a DNS server is probably the host's own cache.
    const bool is_sought = one.kind() == "service" || (is_server(one) && one.expected());
    return !is_sought && !named->contains(name);
  });
  Found found;
  std::vector<std::string> ambiguous;
  for (const std::string& component : services) {
    const Matches own = named->contains(component)
                            ? named->at(component)
                            : all_matching(candidates, [&](const std::string& key, const auto&) {
                                return key == name_key(component);
                              });
    const auto is_usable = [](const auto& match) {
      const Running& running = match.second;
      return running.port != 0 || !running.containers.empty() || running.copies > 0;
    };
    if (std::ranges::none_of(own, is_usable)) continue;
    if (own.size() == 1) {
      found.emplace(component, own.begin()->second);
    } else {
      ambiguous.push_back(
          fmt::format("'{}' can be {}", component, fmt::join(sorted_names(own), " or ")));
    }
  }
  if (!ambiguous.empty()) {
    return Error{.code = Code::conflict,
                 .message = fmt::format("ambiguous target: {}", fmt::join(ambiguous, "; ")),
                 .hint = "choose with --target COMPONENT=CHOICE; nothing was written"};
  }
  for (const std::string& component : services) {
    if (found.contains(component)) continue;
    Matches similar = similar_to(component, expected, candidates, found);
    if (similar.empty() && expected.at(component).worker())
      similar = portless_named(component, candidates);
    if (similar.size() == 1) found.emplace(component, similar.begin()->second);
  }
  decide_processes(found);
  return found;
}

}  // namespace chokepoint::discovery
