#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "import/names/words.h"
#include "import/passes/addresses.h"
#include "import/passes/graph.h"
#include "import/passes/passes.h"

namespace chokepoint::import::passes {
namespace {

constexpr std::size_t kMaxCandidates = 3;

class ClueFollower {
 public:
  explicit ClueFollower(Facts& facts) : facts_(facts) {
    for (const auto& [name, component] : facts.components) {
      if (is_store(component)) stores_[field_value(component, "type")].insert(name);
      // PAYMENT_URL may lead to shop-payment.
      by_key_[key_of(name)].insert(name);
      by_key_[key_of(name.substr(name.find('-') + 1))].insert(name);
    }
  }

  void run() {
    for (Clue& clue : std::exchange(facts_.clues, {})) {
      if (!facts_.components.contains(clue.caller)) continue;
      if (clue.callee.empty()) {
        clue.type.empty() ? follow_to_service(clue) : follow_to_store(clue);
      } else if (!facts_.components.at(clue.caller).calls.contains(clue.callee)) {
        facts_.clues.push_back(std::move(clue));
      }
    }
    for (const auto& [caller, settings] : unknown_) {
      facts_.assumptions.push_back(
          {.text = "calls may be missing, because the files have no values for " +
                   words::name_list(settings),
           .about = {caller},
           .topic = v1::TOPIC_CALLS,
           .if_wrong = v1::IF_WRONG_WORSE,
           .question = fmt::format(
               "What does {} reach through {}? Import the values too, or add it to 'needs'.",
               caller, words::name_list(settings, 2))});
    }
  }

 private:
  bool fits(const Clue& clue, const std::string& name) const {
    const Product& product = running_product(facts_, name);
    const std::string type = product.role == ProductRole::pooler
                                 ? product_named(product.protocol).type
                                 : field_value(facts_.components.at(name), "type");
    if (type != clue.type) return false;
    if (!clue.protocol.empty())
      return product.protocol.empty() || product.protocol == clue.protocol;
    return !words::is_one_of(product.name,
                             {"zookeeper", "etcd", "consul", "elasticsearch", "minio"});
  }

  void guess(const Clue& clue, const std::string& callee) {
    Call& call = link(facts_, clue.caller, callee, Witness::assumed, clue.lines);
    call.purposes.insert(clue.setting);
    Assumption assumption{
        .text = fmt::format("the files have no value for {}. It is assumed to lead to {}",
                            clue.setting, callee),
        .about = {clue.caller + "/" + callee},
        .topic = v1::TOPIC_REMARK};
    if (call.seen.witness == Witness::assumed) {  // nothing else names this call
      assumption.topic = v1::TOPIC_CALLS;
      assumption.if_wrong = v1::IF_WRONG_BETTER;
      assumption.question = fmt::format("Does {} of {} lead to {}? Import its value too.",
                                        clue.setting, clue.caller, callee);
    }
    facts_.assumptions.push_back(std::move(assumption));
  }

  void follow_to_service(const Clue& clue) {
    std::string subject;
    for (const std::string& word : split_words(clue.setting)) {
      if (!is_address_name(word) && !words::is_one_of(word, {"base", "grpc", "http"}))
        subject += word;
    }
    const NameSet& named = by_key_[key_of(subject)];
    if (named.contains(clue.caller) || subject.empty()) return;
    if (named.size() != 1) {
      unknown_[clue.caller].insert(clue.setting);
    } else if (!facts_.components.at(clue.caller).calls.contains(*named.begin())) {
      guess(clue, *named.begin());
    }
  }

  // Of several databases, orders calls orders-db.
  NameSet likely_stores(const Clue& clue) {
    const std::string& scope = facts_.components.at(clue.caller).network.scope;
    std::map<int, NameSet> by_score;
    for (const std::string& store : stores_[clue.type]) {
      const std::string& other = facts_.components.at(store).network.scope;
      if (!fits(clue, store)) continue;
      const bool is_named = clue.origin.starts_with(store);
      const bool is_own = key_of(store).contains(key_of(clue.caller));
      if (is_named || is_own || scope == other || scope.empty() || other.empty()) {
        by_score[is_named ? 2 : is_own ? 1 : 0].insert(store);
      }
    }
    return by_score.empty() ? NameSet() : by_score.rbegin()->second;
  }

  void follow_to_store(const Clue& clue) {
    for (auto& [callee, call] : facts_.components.at(clue.caller).calls) {
      if (!fits(clue, callee)) continue;
      if (call.seen.witness <= Witness::configured) guess(clue, callee);
      return;
    }
    NameSet stores = likely_stores(clue);
    if (stores.empty() || stores.size() > kMaxCandidates) {
      std::string name = clue.caller + "-" + clue.type;
      if (facts_.components.contains(name)) name = plain_name(clue.caller + "-" + clue.setting);
      name = outside_.try_emplace(clue.origin, name).first->second;
      if (!facts_.components.contains(name)) {
        facts_.components[name].fields["type"] = {clue.type};
        facts_.components[name].runtime.product = clue.protocol;
      }
      stores = {name};
    }
    stores.erase(clue.caller);
    for (const std::string& store : stores) guess(clue, store);
  }

  Facts& facts_;
  std::map<std::string, NameSet> stores_;  // by type
  std::map<std::string, NameSet> by_key_;
  std::map<std::string, std::string> outside_;  // by the origin of the address
  std::map<std::string, NameSet> unknown_;      // settings, by caller
};

}  // namespace

void follow_clues(Facts& facts) { ClueFollower(facts).run(); }

}  // namespace chokepoint::import::passes
