// Turns the addresses in settings into calls.
// - A Service that exists only in another namespace or Helm release gives an assumed call.
// - A store or private host that no file defines becomes a component whose redundancy is a
//   question.
// - Another public host is called if its setting or the owner's list names it. Otherwise the call
//   is only possible.
#include <fmt/format.h>
#include <re2/re2.h>

#include <algorithm>
#include <sstream>
#include <utility>

#include "import/names/words.h"
#include "import/passes/address_roles.h"
#include "import/passes/addresses.h"
#include "import/passes/graph.h"
#include "import/passes/passes.h"
#include "import/passes/resolver.h"
#include "scenarios/model/origins.h"
#include "scenarios/model/source_lines.h"

namespace chokepoint::import::passes {
namespace {

using words::has_word;

constexpr std::size_t kMaxHostNames = 12;  // in an assumption

// In a configuration file, the only line that has the host. Otherwise those of the whole setting.
Lines lines_with(const std::string& host, const Setting& setting) {
  if (setting.text_line == 0 || setting.lines.empty()) return setting.lines;
  const RE2 word(R"(^[^#]*(?:^|[^\w.#-]))" + RE2::QuoteMeta(host) + R"((?:$|[^\w.-]))", RE2::Quiet);
  Lines found;
  std::istringstream text(setting.value);
  std::uint32_t number = setting.text_line;
  for (std::string line; std::getline(text, line) && found.size() < 2; ++number) {
    if (line.contains(host) && RE2::PartialMatch(line, word))
      found.push_back({.file = setting.lines.front().file, .line = number});
  }
  return found.size() == 1 ? found : setting.lines;
}

class AddressLinker {
 public:
  explicit AddressLinker(Facts& facts) : facts_(facts), resolver_(facts) {
    for (const ListedCall& call : facts.listed.calls)
      listed_.emplace(plain_name(call.callee), &call);
    for (const auto& [name, component] : facts.components) {
      if (!component.network.seen_at.empty()) placeholders_[component.network.seen_at] = name;
      for (const Setting& setting : component.network.settings) {
        if (!setting.bundle.empty()) bundle_users_[setting.bundle].insert(name);
      }
    }
  }

  void run() {
    for (auto& [name, component] : facts_.components) {
      link_component(name, component);
      if (doubtful_.empty()) continue;
      facts_.assumptions.push_back(
          {.text = "requests are assumed not to need " + words::name_list(doubtful_, kMaxHostNames),
           .about = {name},
           .topic = v1::TOPIC_CALLS,
           .if_wrong = v1::IF_WRONG_WORSE,
           .question = fmt::format("Do requests to {} need {}? Then add it to 'needs'.", name,
                                   words::name_list(doubtful_, 2))});
      doubtful_.clear();
    }
    const auto is_shown = [&](const std::string& need) {  // by another setting or a trace
      const std::size_t slash = need.find('/');
      const auto& calls = facts_.components.at(need.substr(0, slash)).calls;
      return calls.at(need.substr(slash + 1)).seen.witness > Witness::assumed;
    };
    std::erase_if(guessed_, is_shown);
    if (!guessed_.empty()) {
      facts_.assumptions.push_back(
          {.text =
               "a shared configuration lists all services, so the calls between them are assumed. "
               "Traces would show the real ones",
           .about = {guessed_.begin(), guessed_.end()},
           .topic = v1::TOPIC_CALLS,
           .if_wrong = v1::IF_WRONG_BETTER,
           .question =
               "Which services of the shared configuration call each other? Import traces."});
    }
    std::erase_if(elsewhere_, is_shown);
    ask_about(
        facts_, elsewhere_,
        {.text = "no service has the address, so one with a like name in another namespace or "
                 "release is assumed to be meant",
         .topic = v1::TOPIC_CALLS,
         .if_wrong = v1::IF_WRONG_BETTER,
         .question = "Is {} right? The address has another namespace or release than the callee."});
    if (!bare_words_.empty()) {
      facts_.notes.push_back(
          "these words in configuration files match no service, and are not taken for hosts: " +
          words::name_list(bare_words_, kMaxHostNames));
    }
    if (!endpoints_.empty()) {
      facts_.notes.push_back("the endpoint of a cloud's API is no component: " +
                             words::name_list(endpoints_, kMaxHostNames));
    }
    if (!ignored_.empty()) {
      facts_.notes.push_back(
          "these settings are taken for telemetry or for the system's own "
          "address, not for calls: " +
          words::name_list(ignored_, kMaxHostNames));
    }
  }

 private:
  void link_component(const std::string& name, Component& component) {
    caller_ = name;
    position_ = 0;
    for (auto& [callee, call] : component.calls) {
      if (call.bundles.empty() && call.seen.witness > Witness::assumed) call.bundles.emplace();
    }
    std::vector<std::pair<const Setting*, std::vector<HostReference>>> scanned;
    // A shared file with the component's own address lists all services, also those it never calls.
    NameSet directories;
    for (Setting& setting : component.network.settings) {
      setting.is_shared |= bundle_users_[setting.bundle].size() > 1;
      if (is_inbound(setting.name)) continue;
      for (const HostReference& one : scanned.emplace_back(&setting, find_hosts(setting)).second) {
        if (setting.is_shared && find(one.host) == name) directories.insert(setting.bundle);
      }
    }
    for (const auto& [setting, addresses] : scanned) {
      const bool is_doubtful = directories.contains(setting->bundle);
      NameSet callees;
      for (const HostReference& address : addresses) {
        const std::string callee = callee_at(*setting, address);
        if (callee.empty()) continue;
        callees.insert(callee);
        if (callee != name) add_call(callee, *setting, address, is_doubtful);
      }
      if (callees.empty() && !is_store(component)) add_clue(*setting, addresses);
      if (callees.size() < 2 || setting->name.empty()) continue;
      for (const std::string& callee : callees) {
        facts_.components.at(callee).runtime.listed_with.insert(callees.begin(), callees.end());
      }
    }
  }

  const Component& caller() const { return facts_.components.at(caller_); }

  std::string find(const std::string& host) const { return resolver_.find_from(caller(), host); }

  void add_call(const std::string& callee, const Setting& setting, const HostReference& address,
                bool is_doubtful) {
    Component& target = facts_.components.at(callee);
    const std::string& type = product_named(address.scheme).type;
    if (target.runtime.is_known && target.runtime.product.empty() && !type.empty()) {
      Facts::add(target.fields, "type", {type});
    }
    const bool is_to_store = is_store(target);
    // Stores often load the environment file of their application.
    if (setting.is_shared && is_store(caller())) {
      const Product& product = running_product(facts_, callee);
      if (product.name != caller().runtime.product &&
          !words::is_one_of(product.name, {"zookeeper", "etcd", "consul"})) {
        return;
      }
    }
    const Lines lines = lines_with(address.host, setting);
    if (find(address.host).empty() && resolver_.find_namesake(address.host) == callee) {
      link(facts_, caller_, callee, Witness::assumed, lines).purposes.insert(setting.name);
      elsewhere_.insert(caller_ + "/" + callee);
      return;
    }
    const bool is_guess = is_doubtful && !is_to_store;
    Call& call =
        link(facts_, caller_, callee, is_guess ? Witness::assumed : Witness::configured, lines);
    call.position = std::min(call.position, call.seen.samples > 0 ? call.position : position_++);
    call.purposes.insert(setting.name.empty() ? address.key : setting.name);
    call.bundles.insert(setting.bundle);
    if (is_guess) guessed_.insert(caller_ + "/" + callee);
  }

  std::string callee_at(const Setting& setting, const HostReference& address) {
    if (is_loopback(address.host) || is_inbound(address.key)) return {};
    const std::string& label = setting.name.empty() ? address.key : setting.name;
    std::string callee = find(address.host);
    if (!callee.empty()) {
      const bool is_link = !is_private_host(address.host) && is_own_site(label) &&
                           !is_store(facts_.components.at(callee));
      return is_link ? ignore(setting) : callee;
    }
    if (!address.is_certain || !caller().runtime.absence.empty() ||
        (is_store(caller()) && (setting.is_shared || setting.name.empty()))) {
      return {};
    }
    const bool is_site = address.scheme == "https" && address.port == 0 &&
                         std::ranges::count(address.host, '.') == 1;
    if (!is_site) callee = resolver_.find_namesake(address.host);
    return callee.empty() ? add_unknown(setting, address, label) : callee;
  }

  std::string ignore(const Setting& setting) {
    if (!setting.name.empty()) ignored_.insert(setting.name);
    return {};
  }

  // In a configuration file, a name without domain and port may as well be a key, or an upstream
  // that another file defines.
  bool is_bare_word(const Setting& setting, const HostReference& address) const {
    const bool is_flag =
        address.key.starts_with('-') &&
        address.key.find_first_of("abcdefghijklmnopqrstuvwxyz") != std::string::npos;
    return setting.name.empty() && !is_flag && address.port == 0 &&
           address.host.find_first_of(".:") == std::string::npos &&
           !placeholders_.contains(address.host) && !is_named_by_others(plain_name(address.host));
  }

  // Traces and diagrams know components by name alone.
  bool is_named_by_others(const std::string& name) const {
    const auto found = facts_.components.find(name);
    return found != facts_.components.end() && !found->second.runtime.is_known;
  }

  // None for a host without a domain, because its name may be that of any component.
  std::vector<const ListedCall*> listed_calls_to(const std::string& host) const {
    std::vector<const ListedCall*> calls;
    if (!host.contains('.')) return calls;
    const auto [first, last] = listed_.equal_range(plain_name(host));
    for (auto one = first; one != last; ++one) calls.push_back(one->second);
    return calls;
  }

  bool is_from_caller(const ListedCall& call) const {
    return key_of(call.caller) == key_of(caller_) || call.caller == caller().origin.resource;
  }

  // A host that the owner's list spells out is no secret.
  bool may_show(const Setting& setting, const std::string& host) const {
    return !setting.is_secret || (setting.is_in_source && facts_.shows_source_hosts) ||
           !listed_calls_to(host).empty();
  }

  void add_possible_call(const Setting& setting, const std::string& host) {
    if (!may_show(setting, host)) return;
    const Lines lines = lines_with(host, setting);
    Line line = lines.empty() ? Line() : lines.front();
    line.host = host;
    facts_.components.at(caller_).omitted[kPossibleCallLine + host] = {line};
  }

  // The component for a host that no file defines, or "" if it is not clear that it is called.
  std::string add_unknown(const Setting& setting, const HostReference& address,
                          const std::string& label) {
    const Product& product = product_at(label, address);
    const bool is_web = address.scheme.starts_with("http");
    std::string type = product.type;
    if (type.empty() && !is_web) type = type_of_store(label + " " + address.host);
    for (const ListedCall* call : listed_calls_to(address.host)) {
      if (call->kind == ListedCall::Kind::denied) continue;
      std::string name = add_placeholder(setting, address, type, product);
      if (is_from_caller(*call)) return name;
    }
    if (type.empty() && is_telemetry(label + " " + address.host)) return ignore(setting);
    if (is_provider_endpoint(address.host, setting.value)) {
      endpoints_.insert(setting.name.empty() ? "a configuration file" : setting.name);
      return {};
    }
    if (is_bare_word(setting, address)) {
      bare_words_.insert(setting.is_secret ? "a word in a Secret" : address.host);
      return {};
    }
    const bool is_private = is_private_host(address.host);
    const bool is_bare = address.scheme.empty() && address.port == 0;
    // HOST or `host:` alone may be the name of the component itself.
    const bool is_vague = is_bare && split_words(label).size() == 1;
    const bool is_denied =
        std::ranges::any_of(listed_calls_to(address.host),
                            [&](const ListedCall* call) { return is_from_caller(*call); });
    if (type.empty() && (is_own_site(label) || (is_vague && !setting.name.empty()))) {
      // PUBLIC_URL is its own address, but PUBLIC_RPC_URL may be that of a vendor.
      if (!is_denied && !is_private && has_word(label, {"rpc", "api"}))
        add_possible_call(setting, address.host);
      return ignore(setting);
    }
    const bool is_labelled =
        !setting.name.empty() || is_address_name(label) || label.ends_with("_pass");
    const bool is_called = is_private || names_its_host(label, address.host, caller_);
    if (!type.empty() || (is_labelled && is_called && !is_vague)) {
      return add_placeholder(setting, address, type, product);
    }
    if (!is_private && !is_labelled) return {};  // a link in a configuration file
    for (const ListedCall* denial : listed_calls_to(address.host)) {
      if (!is_from_caller(*denial)) continue;
      facts_.components.at(caller_).omitted[kDeniedCallLine + plain_name(address.host)] = {
          denial->line};
      return {};
    }
    // BASE_URL is its own address, but RPC_BASE_URL may be that of a vendor.
    const bool may_be_own = has_word(label, {"base", "root", "app", "web", "home", "ui"});
    if (!may_be_own || split_words(label).size() > 2) add_possible_call(setting, address.host);
    if (may_be_own) return ignore(setting);
    doubtful_.insert((setting.is_secret ? "a host from a Secret" : address.host) +
                     (setting.name.empty() ? "" : " in " + setting.name));
    if (!setting.name.empty() && !setting.is_secret && !address.scheme.empty()) {
      facts_.clues.push_back({caller_, setting.name, "external", {}, plain_name(address.host)});
    }
    return {};
  }

  // Nothing from a Secret becomes a name.
  std::string placeholder_name(const Setting& setting, const std::string& host,
                               const std::string& type) const {
    std::vector<std::string> parts = split_words(setting.name);
    std::erase_if(parts, is_address_name);
    std::string subject;
    for (const std::string& part : parts) subject += part + "-";
    if (setting.is_secret) {
      return plain_name(caller_ + "-" + (!type.empty() ? type : parts.empty() ? "peer" : subject));
    }
    if (is_ip_address(host)) return plain_name((parts.empty() ? "host-" : subject) + host);
    return plain_name(host.substr(0, host.find(".svc")));
  }

  std::string add_placeholder(const Setting& setting, const HostReference& address,
                              const std::string& type, const Product& product) {
    const auto [entry, is_new] = placeholders_.try_emplace(address.host);
    if (!is_new) return entry->second;
    const std::string wanted = placeholder_name(setting, address.host, type);
    if (!setting.is_secret && is_named_by_others(wanted)) return entry->second = wanted;
    std::string name = wanted;
    for (int i = 2; facts_.components.contains(name); ++i) name = fmt::format("{}-{}", wanted, i);
    Component& added = facts_.components[name];
    added.network.seen_at = address.host;
    added.network.shown_host = may_show(setting, address.host) ? address.host : "secret";
    added.runtime.product = product.name;
    added.runtime.is_placeholder = true;
    added.aliases.insert(plain_name(address.host));
    describe_outside(type, added);
    if (!type.empty() || is_private_host(address.host)) {
      facts_.assumptions.push_back(
          {.text =
               fmt::format("no file defines {}, which {} calls. Its replicas, place and calls are "
                           "unknown: import its files too",
                           setting.is_secret ? name : address.host, caller_),
           .about = {name},
           .topic = v1::TOPIC_REPLICAS,
           .if_wrong = v1::IF_WRONG_BETTER,
           .question = fmt::format(
               "What keeps {} available? No file defines it: import its files too.", name)});
    }
    if (type.empty() && is_private_host(address.host)) {  // a store gets the draft's default place
      facts_.assumptions.push_back(
          {.text = "no file says where " + name + " runs, so no loss of a place affects it",
           .about = {name},
           .topic = v1::TOPIC_PLACEMENT,
           .if_wrong = v1::IF_WRONG_WORSE,
           .question = "Which zones hold " + name + "? Import its files too."});
    }
    return entry->second = name;
  }

  // For a setting that leads somewhere, although its value shows no host.
  void add_clue(const Setting& setting, const std::vector<HostReference>& addresses) {
    const std::string& value = setting.value;
    const bool is_unknown =
        value.empty() ? !setting.origin.empty()
                      : value.contains("${") || is_placeholder_host(value) || value.contains("{{");
    const bool has_host = std::ranges::any_of(addresses, &HostReference::is_certain);
    const bool may_have_host = is_address_name(setting.name) || setting.name.ends_with("_CONFIG");
    if (!is_unknown || has_host || value.starts_with('/') || !may_have_host) return;
    const std::size_t scheme = value.find("://");
    const std::string described =
        setting.name + " " + (scheme == std::string::npos ? "" : value.substr(0, scheme));
    const std::string type = type_of_store(described);
    if (type.empty() && (is_telemetry(setting.name) || is_own_site(setting.name))) return;
    facts_.clues.push_back({.caller = caller_,
                            .setting = setting.name,
                            .type = type,
                            .origin = setting.origin.empty() ? value : setting.origin,
                            .protocol = type.empty() ? "" : product_in(described).protocol,
                            .lines = setting.lines});
  }

  Facts& facts_;
  const Resolver resolver_;
  std::string caller_;
  double position_ = 0;
  std::map<std::string, std::string> placeholders_;       // by host
  std::multimap<std::string, const ListedCall*> listed_;  // by the plain name of the callee
  std::map<std::string, NameSet> bundle_users_;
  NameSet guessed_;    // caller/callee
  NameSet elsewhere_;  // the same
  NameSet doubtful_;   // addresses of the current caller
  NameSet ignored_;
  NameSet bare_words_;
  NameSet endpoints_;  // names of settings
};

void merge_placeholders(Facts& facts) {
  const Resolver resolver(facts);
  const auto callers = callers_by_callee(facts);
  Renames renames;
  for (const auto& [name, component] : facts.components) {
    const Network& network = component.network;
    if (network.seen_at.empty() || component.runtime.is_known || component.runtime.is_placeholder ||
        component.fields.contains("service")) {
      continue;
    }
    std::string scope = network.scope;
    if (scope.empty() && !callers.at(name).empty()) {
      scope = facts.components.at(*callers.at(name).begin()).network.scope;
    }
    const std::string owner = resolver.find(network.seen_at, scope);
    if (!owner.empty() && owner != name) renames[name] = owner;
  }
  // A span may name an ExternalName Service, which names a managed database.
  for (auto& [name, owner] : renames) {
    if (renames.contains(owner)) owner = renames.at(owner);
  }
  rename_components(facts, renames);
}

// "spring-postgres" is no database if it calls one with another image.
void correct_namesakes(Facts& facts) {
  for (auto& [name, component] : facts.components) {
    Runtime& own = component.runtime;
    const std::string image = own.image.substr(own.image.rfind('/') + 1);
    if (!own.is_known || !is_store(component) || own.product.empty() ||
        !product_named(image).name.empty() ||
        has_word(name, {"replica", "slave", "follower", "standby", "secondary"})) {
      continue;
    }
    for (const auto& [callee, call] : component.calls) {
      const Runtime& other = facts.components.at(callee).runtime;
      if (other.product != own.product || other.image == own.image) continue;
      if (!other.is_known && component.fields.at("type").witness > Witness::assumed) continue;
      component.fields.erase("type");
      own.product.clear();
      own.replication = Replication::none;
      break;
    }
  }
}

}  // namespace

void resolve_addresses(Facts& facts) {
  AddressLinker(facts).run();
  merge_placeholders(facts);
  correct_namesakes(facts);
}

}  // namespace chokepoint::import::passes
