#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "import/lines/locator.h"
#include "import/names/words.h"
#include "import/passes/addresses.h"
#include "import/passes/callee_hosts.h"
#include "import/passes/graph.h"
#include "import/passes/passes.h"
#include "import/passes/resolver.h"
#include "scenarios/model/origins.h"

namespace chokepoint::import::passes {
namespace {

bool is_memcached(const Facts& facts, const std::string& name) {
  return facts.components.contains(name) && facts.components.at(name).runtime.product == "memcache";
}

struct ServerList {
  NameSet hosts = {};
  NameSet components = {};
};

// A file may name several caches for different purposes, so only similar names form a list there.
std::map<std::string, ServerList> server_lists(const Facts& facts, const Resolver& resolver,
                                               const Component& client, const Setting& setting) {
  std::map<std::string, ServerList> lists;
  const bool is_variable = !setting.name.empty() && !setting.value.contains('\n');
  for (const HostReference& address : find_hosts(setting)) {
    const std::string callee = callee_at_host(facts, resolver, client, address.host);
    if (!is_memcached(facts, callee)) continue;
    ServerList& list = lists[is_variable ? "" : words::instance_stem(callee)];
    // `cache` and `cache.shop.svc` are one server.
    list.hosts.insert(is_ip_address(address.host)
                          ? address.host
                          : callee + "/" + address.host.substr(0, address.host.find('.')));
    list.components.insert(callee);
  }
  return lists;
}

// Memcached does not replicate: a client that lists several servers keeps each key on one of them.
// Gives the components of each such list. No component is in two sets.
std::vector<NameSet> memcached_lists(const Facts& facts) {
  const Resolver resolver(facts);
  std::vector<NameSet> found;
  NameSet taken;
  for (const auto& [name, client] : facts.components) {
    const bool is_client = std::ranges::any_of(
        client.calls, [&](const auto& one) { return is_memcached(facts, one.first); });
    // mcrouter may write each key to several servers.
    if (!is_client || running_product(facts, name).role == ProductRole::pooler) continue;
    for (const Setting& setting : client.network.settings) {
      for (const auto& [stem, list] : server_lists(facts, resolver, client, setting)) {
        const auto is_taken = [&](const std::string& one) { return taken.contains(one); };
        if (list.hosts.size() < 2 || std::ranges::any_of(list.components, is_taken)) continue;
        taken.insert(list.components.begin(), list.components.end());
        found.push_back(list.components);
      }
    }
  }
  return found;
}

bool is_follower_name(const std::string& name) {
  return words::has_word(
      name, {"replica", "replicas", "slave", "follower", "standby", "secondary", "read", "ro"});
}

std::string stem_without_role(const std::string& name) {
  std::string stem;
  for (const std::string& word : split_words(words::instance_stem(name))) {
    if (is_follower_name(word) || words::is_one_of(word, {"primary", "master", "leader"})) continue;
    stem += (stem.empty() ? "" : "-") + word;
  }
  return stem;
}

bool is_only_drawn(const Component& component) { return component.origin.type == "diagram"; }

// Without an image to compare, service-a and api-v2 may well be programs of their own.
bool may_be_replica(const std::string& name, const Component& component) {
  if (words::has_word(name, {"shard"}) || component.origin.type == kSeenProgramOrigin) return false;
  if (!is_only_drawn(component)) {
    return component.runtime.is_known || component.runtime.is_placeholder;
  }
  return !words::has_word(name, {"partition", "v"}) && !is_follower_name(name) &&
         !words::is_one_of(words::instance_stem(name), {"service", "microservice"});
}

class ReplicaJoiner {
 public:
  explicit ReplicaJoiner(Facts& facts) : facts_(facts), callers_(callers_by_callee(facts)) {}

  void run() {
    for (const NameSet& servers : memcached_lists(facts_)) join_shards(servers);
    std::map<std::tuple<std::string, std::string, std::string, bool>, NameSet> groups;
    for (const auto& [name, component] : facts_.components) {
      const Runtime& runtime = component.runtime;
      if (!may_be_replica(name, component) || component.fields.contains("shard_size")) continue;
      const bool has_data = is_store(component);
      groups[{has_data ? stem_without_role(name) : words::instance_stem(name),
              component.network.scope,
              has_data ? field_value(component, "type") + runtime.product : runtime.image,
              is_only_drawn(component)}]
          .insert(name);
    }
    for (const auto& [key, members] : groups) {
      if (members.size() > 1) consider(std::get<0>(key), members);
    }
    rename_components(facts_, renames_);
    for (const auto& [old_name, name] : renames_) {
      auto journey = facts_.journeys.extract("use-" + old_name);
      if (!journey.empty()) facts_.journeys.try_emplace("use-" + name, journey.mapped());
    }
  }

 private:
  Component& component(const std::string& name) const { return facts_.components.at(name); }

  static NameSet without(NameSet names, const NameSet& members) {
    std::erase_if(names, [&](const std::string& name) { return members.contains(name); });
    return names;
  }

  bool addresses(const std::string& caller, const std::string& callee) const {
    const auto call = component(caller).calls.find(callee);
    return call != component(caller).calls.end() && !call->second.purposes.empty();
  }

  bool chooses_a_server(const std::string& caller) const {
    const Product& product = running_product(facts_, caller);
    return is_proxy(product) || product.role == ProductRole::pooler ||
           product.role == ProductRole::failover ||
           (is_only_drawn(component(caller)) && words::has_word(caller, {"proxy", "ingress"}));
  }

  // Whether a caller depends on this very member, and not on any of them.
  bool is_called_alone(const std::string& member, const NameSet& members) const {
    return component(member).runtime.listed_with.empty() &&
           std::ranges::any_of(without(callers_.at(member), members), [&](const auto& caller) {
             return addresses(caller, member) && !chooses_a_server(caller);
           });
  }

  // The evidence that they replace each other, or "".
  std::string evidence(const NameSet& members) const {
    const std::string& first = *members.begin();
    const auto all = [&](const auto& holds) { return std::ranges::all_of(members, holds); };
    const NameSet callees = without(successors(component(first)), members);
    const bool call_the_same = all(
        [&](const auto& one) { return without(successors(component(one)), members) == callees; });
    const bool has_data = is_store(component(first));
    if (std::ranges::includes(component(first).runtime.listed_with, members)) {
      return "one setting lists them all";
    }
    const bool know_each_other = all([&](const std::string& one) {
      return std::ranges::any_of(members, [&](const std::string& other) {
        return addresses(one, other) || (has_data && addresses(other, one));
      });
    });
    if (know_each_other) return "they have each other's addresses";
    if (has_data && std::ranges::any_of(members, is_follower_name)) return "of their names";
    const Runtime& runtime = component(first).runtime;
    const bool is_clustered =
        runtime.replication != Replication::none && runtime.replication != Replication::primary;
    if (is_clustered && call_the_same && !callees.empty()) return "they share a coordinator";
    if (!call_the_same || !all([&](const auto& one) { return !is_called_alone(one, members); })) {
      return {};
    }
    for (const std::string& caller : callers_.at(first)) {
      if (chooses_a_server(caller) &&
          std::ranges::includes(successors(component(caller)), members)) {
        return caller + " is in front of them";
      }
    }
    const bool have_same_callers = all([&](const std::string& one) {
      return without(callers_.at(one), members) == without(callers_.at(first), members);
    });
    return have_same_callers && (is_clustered || !has_data) && !runtime.image.empty()
               ? "they have the same image and neighbours"
               : "";
  }

  void consider(const std::string& stem, NameSet members) {
    const std::string reason = evidence(members);
    if (reason.empty()) return;
    const std::string primary = std::ranges::min(members, {}, is_follower_name);
    if (component(primary).runtime.replication == Replication::primary) {
      separate_read_replicas(primary, members);
    }
    if (members.size() < 2) return;
    const bool has_roles = std::ranges::any_of(members, is_follower_name);
    const bool is_free = members.contains(stem) || !facts_.components.contains(stem);
    // Another file defines what the diagram shows as copies, and knows their number better.
    const bool is_defined =
        !is_free && is_only_drawn(component(primary)) && !is_only_drawn(component(stem));
    const bool takes_stem =
        is_defined || (!has_roles && !stem.empty() && is_free && taken_.insert(stem).second);
    const std::string name = takes_stem ? stem : primary;
    join(primary, members, name);
    facts_.assumptions.push_back(
        {.text = fmt::format("{} are taken for replicas of {}, because {}",
                             words::name_list(members), name, reason),
         .about = {name},
         .topic = v1::TOPIC_REPLICAS,
         .if_wrong = v1::IF_WRONG_WORSE,
         .question =
             fmt::format("Can {} stand in for each other? If not, correct 'replicas' of {}.",
                         words::name_list(members, 3), name)});
  }

  void join_shards(const NameSet& servers) {
    const std::string& first = *servers.begin();
    for (const std::string& server : servers)
      component(server).fields["shard_size"] = {"1", Witness::configured};
    if (servers.size() < 2) return;
    const std::string stem = words::instance_stem(first);
    const bool takes_stem = !facts_.components.contains(stem) && taken_.insert(stem).second;
    const std::string& name = takes_stem ? stem : first;
    join(first, servers, name);
    for (const std::string& server : servers)
      component(server).fields.at("replicas").witness = Witness::configured;
    facts_.notes.push_back(
        fmt::format("{} are the shards of {}, because one setting lists them all",
                    words::name_list(servers), name));
  }

  // A replica that callers read from is a dependency of its own. It answers without its primary.
  void separate_read_replicas(const std::string& primary, NameSet& members) const {
    const NameSet all = members;
    for (const std::string& member : all) {
      if (member == primary || !is_called_alone(member, all)) continue;
      members.erase(member);
      component(member).runtime.replication = Replication::peers;
      for (const std::string& other : all) {
        component(member).calls.erase(other);
        component(other).calls.erase(member);
      }
    }
  }

  void join(const std::string& primary, const NameSet& members, const std::string& name) {
    Runtime runtime = component(primary).runtime;
    runtime.is_joined = true;
    int replicas = 0;
    Lines lines;
    for (const std::string& member : members) {
      const std::vector<PodSet>& pods = component(member).runtime.pods;
      runtime.has_memory_limit |= component(member).runtime.has_memory_limit;
      if (component(member).fields.contains("ejects") &&
          !component(primary).fields.contains("ejects"))
        runtime.ejected_percent = component(member).runtime.ejected_percent;
      if (member != primary) runtime.pods.insert(runtime.pods.end(), pods.begin(), pods.end());
      replicas += least_replicas(component(member));
      const auto count = component(member).fields.find("replicas");
      if (count != component(member).fields.end() && !count->second.lines.empty())
        add_lines(lines, {count->second.lines.front()});
    }
    for (const std::string& member : members) {
      component(member).runtime = runtime;
      component(member).fields["replicas"] = {.value = ReplicaCount{replicas}, .lines = lines};
      component(member).fields.erase("load");
      renames_[member] = name;
    }
  }

  Facts& facts_;
  const std::map<std::string, NameSet> callers_;
  Renames renames_;
  NameSet taken_;
};

}  // namespace

void join_replicas(Facts& facts) { ReplicaJoiner(facts).run(); }

}  // namespace chokepoint::import::passes
