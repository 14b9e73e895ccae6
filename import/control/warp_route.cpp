#include "import/control/warp_route.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstddef>
#include <filesystem>
#include <set>
#include <utility>
#include <vector>

#include "import/names/words.h"

namespace chokepoint::import::control {
namespace {

// The registry names files TOKEN/CHAIN-CHAIN-deploy.yaml.
std::string route_name(const Record& route) {
  const std::filesystem::path path(route.file);
  const std::string file = path.filename().string();
  std::string name = "-" + plain_name(file.substr(0, file.find('.'))) + "-";
  const auto remove = [&](const std::string& word) {
    const std::size_t found = name.find("-" + word + "-");
    if (found != std::string::npos) name.erase(found, word.size() + 1);
  };
  remove("deploy");
  for (const auto& [chain, router] : routers_of(route.value)) remove(chain);
  const bool is_in_registry = path.parent_path().parent_path().filename() == "warp_routes";
  if (name == "-" || is_in_registry) name = path.parent_path().filename().string() + name;
  return name == "-" ? "route" : plain_name(name);
}

// The chains that the routing modules name.
void add_domains(const Json& module, std::set<std::string>& domains) {
  if (!module.is_structured()) return;
  if (const Json& named = at(module, "domains"); named.is_object()) {
    for (const auto& [domain, inner] : named.items()) domains.insert(domain);
  }
  for (const Json& inner : module) add_domains(inner, domains);
}

class RouteReader {
 public:
  RouteReader(const Record& route, const Discoveries& discoveries, Authorities& authorities,
              Graph& graph)
      : route_(route),
        discoveries_(discoveries),
        authorities_(authorities),
        graph_(graph),
        name_(route_name(route)),
        routers_(routers_of(route.value)) {}

  void add() {
    std::map<std::string, Powers> powers;
    for (const auto& [chain, router] : routers_) powers[chain] = powers_over(chain, *router);
    for (const auto& [chain, router] : routers_) {
      chain_ = chain;
      // Whoever can mint or send on another chain can redeem those tokens here.
      PartyIds remote;
      for (const auto& [other, theirs] : powers) {
        if (other == chain) continue;
        remote.push_back(theirs.released_by);
        remote.insert(remote.end(), theirs.controlled_by.begin(), theirs.controlled_by.end());
      }
      Powers own = powers.at(chain);
      own.controlled_by.push_back(
          graph_.any_of(route_.file, label("chains-beside-" + chain), remote));
      std::erase(own.controlled_by, kNobody);
      if (own.controlled_by.empty() && own.released_by == kNobody) {
        own.controlled_by = {unknown(route_.file + chain + "operators", chain + "-operators",
                                     "the file shows nobody who can move these funds")};
      }
      const std::string type = dashed_name(text(at(*router, "type")));
      graph_.add_vault(
          label(chain + "-" + (type.starts_with("x-") ? "x" + type.substr(2) : type), "type"), own);
    }
  }

 private:
  Label label(const std::string& name, const char* key = "interchainSecurityModule") const {
    return {
        .name = name,
        .project = name_,
        .origin = {.file = route_.file, .line = route_.line_of(chain_, key), .resource = chain_}};
  }

  Powers powers_over(const std::string& chain, const Json& router) {
    chain_ = chain;
    powers_ = {};
    const Json& overrides = at(router, "ownerOverrides");
    for (const Json* address :
         {&at(router, "owner"), &at(router, {"proxyAdmin", "owner"}), &at(overrides, "proxyAdmin"),
          &at(overrides, "collateralToken"), &at(overrides, "collateralProxyAdmin")}) {
      if (!address->is_null()) powers_.controlled_by.push_back(owner(*address));
    }
    if (at(router, "owner").is_null()) {
      powers_.controlled_by.push_back(
          unknown(route_.file + chain + "owner", chain + "-owner",
                  "the file names no owner, so the deployer owns the router"));
    }
    PartyIds ways;
    for (const std::string& origin : origins(router)) {
      origin_ = origin;
      ways.push_back(approvers(at(router, "interchainSecurityModule"), true));
    }
    if (router.contains("messageTransmitter") || router.contains("oft") ||
        router.contains("destinationConfigs")) {
      ways = {unknown(route_.file + chain + "bridge", chain + "-other-bridge",
                      "another bridge approves the transfers of this router")};
    }
    powers_.released_by = graph_.any_of(route_.file, label("messages-to-" + chain), ways);
    if (powers_.released_by == kAnyone) {
      graph_.add_note(fmt::format(
          "the router of {} on {} accepts any message, so its theft needs no compromise", name_,
          chain));
    }
    return powers_;
  }

  // The chains from which the router takes messages.
  std::set<std::string> origins(const Json& router) const {
    std::set<std::string> chains;
    for (const auto& [chain, other] : routers_) {
      if (chain != chain_) chains.insert(chain);
    }
    const Json& remote = at(router, "remoteRouters");
    std::set<std::string> domains;
    add_domains(at(router, "interchainSecurityModule"), domains);
    // The file does not say which chain a number stands for.
    const bool takes_all = chains.empty() || !remote.empty();
    for (const std::string& domain : domains) {
      if (takes_all || whole_number(domain)) chains.insert(domain);
    }
    if (remote.is_object()) {
      for (const auto& [chain, address] : remote.items()) {
        if (!whole_number(chain)) chains.insert(chain);
      }
    }
    if (chains.empty()) chains.insert("remote");
    return chains;
  }

  PartyId unknown(const std::string& identity, const std::string& name, const std::string& reason,
                  const char* key = "interchainSecurityModule") {
    return graph_.unknown(identity, label(name, key), reason,
                          "Who controls <self>? Give it `members` and a `quorum`.");
  }

  PartyId owner(const Json& written) {
    const Account account{short_chain_name(chain_), normal_address(text(written))};
    if (is_burn_address(account.address)) return kNobody;
    if (discoveries_.find(account) != nullptr || discoveries_.keys.contains(account))
      return authorities_.controller(account);
    return unknown("owner " + account.address, "owner-" + short_address(account.address),
                   fmt::format("the owner {} may be a key, a Safe, or an account that another "
                               "chain controls",
                               account.address),
                   "owner");
  }

  PartyId default_module() {
    return graph_.unknown("default " + chain_,
                          {.name = chain_ + "-default-ism", .origin = label("").origin},
                          "the mailbox on " + chain_ + " chooses the default security module",
                          "Which validators does <self> use, and who owns the mailbox? Give it "
                          "`members` and a `quorum`.");
  }

  // Who can make the module accept a message from `origin_`. `is_needed`: no message passes
  // without it.
  PartyId approvers(const Json& module, bool is_needed) {
    const std::string type = text(at(module, "type"));
    if (!module.is_object()) {
      const std::string address = normal_address(text(module));
      if (address.find_first_not_of("0x") == std::string::npos) return default_module();
      return unknown(chain_ + address, chain_ + "-ism-" + short_address(address),
                     "the file gives only the address of this security module");
    }
    if (type == "defaultIsm") return default_module();
    if (type == "trustedRelayerIsm") return graph_.key(normal_address(text(at(module, "relayer"))));
    if (type == "pausableIsm" && is_needed && module.contains("owner"))
      powers_.paused_by.push_back(owner(at(module, "owner")));
    // These verify no sender.
    if (words::is_one_of(type, {"pausableIsm", "testIsm", "rateLimitedIsm", "blacklistIsm",
                                "netFlowRateLimitedHookIsm"}))
      return kAnyone;
    if (type.ends_with("MultisigIsm") && !type.starts_with("weighted")) return validators(module);
    if (type.ends_with("AggregationIsm")) return aggregation(module, is_needed);
    if (type.ends_with("RoutingIsm")) return routing(module, is_needed);
    return unknown(route_.file + chain_ + type, chain_ + "-" + dashed_name(type),
                   "the import cannot tell who approves in a module of the type " + type);
  }

  static std::size_t threshold_of(const Json& module) {
    return static_cast<std::size_t>(whole_number(at(module, "threshold")).value_or(1));
  }

  // The owner of a module can change it. The owners of the router can do that anyway.
  PartyId or_owner(const Json& module, PartyIds ways) {
    if (module.contains("owner")) {
      const PartyId party = owner(at(module, "owner"));
      if (!std::ranges::contains(powers_.controlled_by, party)) ways.push_back(party);
    }
    return graph_.any_of(route_.file, label(origin_ + "-to-" + chain_ + "-routing"), ways);
  }

  PartyId validators(const Json& module) {
    PartyIds keys;
    for (const Json& address : at(module, "validators"))
      keys.push_back(graph_.key(normal_address(text(address))));
    const std::string name =
        routers_.size() == 2 || is_routed_ ? origin_ + "-validators" : "validators-on-" + chain_;
    return or_owner(module, {graph_.quorum("", label(name), threshold_of(module), keys)});
  }

  PartyId aggregation(const Json& module, bool is_needed) {
    const std::size_t threshold = threshold_of(module);
    const bool needs_all = threshold == at(module, "modules").size();
    PartyIds parts;
    for (const Json& inner : at(module, "modules"))
      parts.push_back(approvers(inner, is_needed && needs_all));
    const Label named = label(origin_ + "-to-" + chain_);
    if (needs_all) return or_owner(module, {graph_.all_of(route_.file, named, parts)});
    if (threshold == 1) return or_owner(module, {graph_.any_of(route_.file, named, parts)});
    return or_owner(module, {graph_.quorum(route_.file, named, threshold, parts)});
  }

  PartyId routing(const Json& module, bool is_needed) {
    const std::string type = text(at(module, "type"));
    // Thieves choose the amounts, and so the module.
    if (type == "amountRoutingIsm") {
      return or_owner(module, {approvers(at(module, "lowerIsm"), false),
                               approvers(at(module, "upperIsm"), false)});
    }
    const Json& inner = at(module, {"domains", origin_});
    if (inner.is_null())
      return or_owner(module, {type.starts_with("defaultFallback") ? default_module() : kNobody});
    const bool was_routed = std::exchange(is_routed_, true);
    const PartyId party = approvers(inner, is_needed);
    is_routed_ = was_routed;
    return or_owner(module, {party});
  }

  const Record& route_;
  const Discoveries& discoveries_;
  Authorities& authorities_;
  Graph& graph_;
  std::string name_;
  std::map<std::string, const Json*> routers_;
  std::string chain_;       // of the router that is being read
  Powers powers_;           // over that router
  std::string origin_;      // of the messages that are being followed
  bool is_routed_ = false;  // the module is only for that origin
};

}  // namespace

void add_warp_route(const Record& route, const Discoveries& discoveries, Authorities& authorities,
                    Graph& graph) {
  RouteReader(route, discoveries, authorities, graph).add();
}

}  // namespace chokepoint::import::control
