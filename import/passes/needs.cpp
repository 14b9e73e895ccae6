// Which calls and caches a request needs. Where the files cannot tell, it needs them.
//
// `depends_on` or `links` alone is a call, unless traces show that there is none, or the callee is
// a script or on the host's network.
#include <algorithm>

#include "import/names/words.h"
#include "import/passes/graph.h"
#include "import/passes/passes.h"

namespace chokepoint::import::passes {
namespace {

constexpr std::size_t kMaxOptionalNames = 20;  // in an assumption

bool is_auxiliary_call(const Facts& facts, const std::string& callee, const Call& call) {
  if (has_flags(callee)) return true;
  const Component& target = facts.components.at(callee);
  if (call.seen.witness > Witness::configured || is_store(target) ||
      (!target.runtime.is_known && call.purposes.empty())) {
    return false;
  }
  const ProductRole role = running_product(facts, callee).role;
  const auto is_side_effect = [](const std::string& purpose) {
    return words::has_word(purpose, {"smtp", "mail", "email", "webhook", "callback", "otel", "otlp",
                                     "tracing", "statsd", "metrics"});
  };
  return role == ProductRole::auxiliary || role == ProductRole::flags ||
         role == ProductRole::admin ||
         (call.purposes.empty() ? is_background(facts, callee)
                                : std::ranges::all_of(call.purposes, is_side_effect));
}

// Traces show all calls of their services, except those of uninstrumented database drivers.
void drop_refuted_start_order(Facts& facts) {
  NameSet refuted;
  for (auto& [name, component] : facts.components) {
    if (component.work.count() == 0) continue;
    std::erase_if(component.calls, [&, caller = name](const auto& one) {
      return one.second.seen.witness == Witness::ordered &&
             !is_store(facts.components.at(one.first)) &&
             running_product(facts, one.first).role != ProductRole::pooler &&
             refuted.insert(caller + "/" + one.first).second;
    });
  }
  ask_about(
      facts, refuted,
      {.text = "left out, because only the start order names them", .topic = v1::TOPIC_REMARK});
}

// The needs of a queue would receive its messages; those of a broker in a manifest do not.
bool is_startup_call(const Facts& facts, const std::string& caller, const std::string& callee) {
  const Component& from = facts.components.at(caller);
  const Witness witness = from.calls.at(callee).seen.witness;
  if (!from.runtime.is_known || !is_store(from) || is_proxy(running_product(facts, caller)) ||
      witness > Witness::configured) {
    return false;
  }
  return is_store(facts.components.at(callee)) ? field_value(from, "type") == "queue"
                                               : witness == Witness::ordered;
}

// Its settings have addresses of other services, so a missing one speaks against a call.
bool shows_addresses(const Facts& facts, const std::string& name) {
  return !is_proxy(running_product(facts, name)) &&
         std::ranges::any_of(facts.components.at(name).calls, [&](const auto& one) {
           const Component& callee = facts.components.at(one.first);
           return one.second.seen.witness == Witness::configured && callee.runtime.is_known &&
                  !is_store(callee);
         });
}

bool names_state(const std::string& text) {
  return words::has_word(text, {"session", "sessions", "broker", "queue", "celery", "sidekiq",
                                "lock", "locks", "jobs", "bull", "pubsub", "stream", "cart"});
}

bool keeps_data(const Component& cache) {
  return cache.runtime.is_persistent ||
         std::ranges::any_of(cache.network.settings, [](const Setting& setting) {
           return setting.value.contains("appendonly yes");
         });
}

bool may_be_bypassed(const Facts& facts, const std::string& name, const NameSet& callers) {
  const Product& product = running_product(facts, name);
  const Component& cache = facts.components.at(name);
  NameSet purposes;
  bool has_source = false;  // a cache in front of nothing holds the only copy
  for (const std::string& caller : callers) {
    const auto& calls = facts.components.at(caller).calls;
    if (!calls.contains(name)) continue;
    purposes.insert(calls.at(name).purposes.begin(), calls.at(name).purposes.end());
    has_source |= calls.size() > 1;
  }
  if (!has_source || is_proxy(product) || names_state(name) ||
      std::ranges::any_of(purposes, names_state)) {
    return false;
  }
  if (!product.is_durable) return true;
  const auto says_cache = [](const std::string& text) { return words::has_word(text, {"cache"}); };
  const bool is_named_by_user = cache.runtime.is_known || cache.runtime.product.empty();
  return !keeps_data(cache) && ((is_named_by_user && says_cache(name)) ||
                                (!purposes.empty() && std::ranges::all_of(purposes, says_cache)));
}

}  // namespace

void judge_calls(Facts& facts) {
  drop_refuted_start_order(facts);
  const NameSet reached = reached_by_users(facts);
  NameSet optional;
  NameSet startup;
  NameSet ordered;
  NameSet unaddressed;
  for (auto& [name, component] : facts.components) {
    for (auto& [callee, call] : component.calls) {
      const Component& target = facts.components.at(callee);
      for (const auto& [field, fact] : target.for_callers) Facts::add(call.fields, field, fact);
      if (component.routes.contains(callee)) continue;
      NameSet* doubts = nullptr;
      if (is_auxiliary_call(facts, callee, call)) {
        Facts::add(call.fields, "optional", {"true"});
        doubts = &optional;
      } else if (is_startup_call(facts, name, callee)) {
        Facts::add(call.fields, "only_for", {"startup"});
        doubts = &startup;
      } else if (call.seen.witness == Witness::ordered && !is_store(target)) {
        doubts = shows_addresses(facts, name) ? &unaddressed : &ordered;
      }
      if (doubts != nullptr && (!component.runtime.is_known || reached.contains(name)))
        doubts->insert(name + "/" + callee);
    }
  }
  ask_about(facts, optional,
            {.text = "requests are assumed to work without these calls; if not, remove 'optional'",
             .topic = v1::TOPIC_CALLS,
             .if_wrong = v1::IF_WRONG_WORSE,
             .question = "Do requests succeed without {}? If not, remove 'optional'."},
            kMaxOptionalNames);
  ask_about(facts, startup,
            {.text = "assumed to be needed only for starting",
             .topic = v1::TOPIC_CALLS,
             .if_wrong = v1::IF_WRONG_WORSE,
             .question = "Is {} needed after the start too? Then remove 'only_for'."},
            kMaxOptionalNames);
  const std::string text =
      "only the start order names these calls, and requests are assumed to need them";
  ask_about(facts, ordered, {.text = text, .topic = v1::TOPIC_REMARK});
  ask_about(
      facts, unaddressed,
      {.text = text,
       .topic = v1::TOPIC_CALLS,
       .if_wrong = v1::IF_WRONG_BETTER,
       .question = "Do requests need {}, or does only the start? Then add 'only_for: startup'."});
}

void judge_caches(Facts& facts) {
  const auto callers = callers_by_callee(facts);
  NameSet bypassed;
  NameSet needed;
  for (auto& [name, component] : facts.components) {
    if (!is_dispensable(component)) continue;
    if (may_be_bypassed(facts, name, callers.at(name))) {
      bypassed.insert(name);
      continue;
    }
    component.fields["fail_open"] = {"false"};
    if (!callers.at(name).empty()) needed.insert(name);
  }
  ask_about(
      facts, bypassed,
      {.text = "callers are assumed to answer without these caches; if not, set fail_open to false",
       .topic = v1::TOPIC_CALLS,
       .if_wrong = v1::IF_WRONG_WORSE,
       .question = "Do callers answer without {}? If not, state 'fail_open: false'."},
      kMaxOptionalNames);
  ask_about(
      facts, needed,
      {.text = "these caches may hold sessions, locks or jobs, so they were imported as needed",
       .topic = v1::TOPIC_REMARK});
}

}  // namespace chokepoint::import::passes
