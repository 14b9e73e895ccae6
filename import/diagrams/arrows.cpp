#include "import/diagrams/arrows.h"

#include <fmt/format.h>

#include <algorithm>
#include <cctype>
#include <initializer_list>
#include <set>
#include <string_view>
#include <utility>

#include "import/passes/graph.h"

namespace chokepoint::import {
namespace {

// Whether a word of the text begins with one of these. A final space asks for the whole word.
bool mentions(std::string_view text, std::initializer_list<std::string_view> beginnings) {
  std::string words = " ";
  for (const unsigned char c : text)
    words += std::isalnum(c) != 0 ? static_cast<char>(std::tolower(c)) : ' ';
  words += ' ';
  return std::ranges::any_of(
      beginnings, [&](std::string_view one) { return words.contains(" " + std::string(one)); });
}

bool is_fallback_arrow(const Arrow& arrow) {
  return mentions(arrow.label, {"fallback", "fall back", "falls back", "failover"});
}

// "async" says nothing: a page needs its asynchronous requests, and a sender needs its broker.
bool is_optional_arrow(const Arrow& arrow) {
  return mentions(arrow.label, {"optional", "best effort", "fire and forget"}) &&
         !mentions(arrow.label, {"not ", "non ", "required"});
}

bool is_replication_arrow(const Arrow& arrow, const Facts& facts) {
  const bool is_from_store =
      is_store(facts.components.at(arrow.from)) || mentions(arrow.from, {"primary", "master"});
  return mentions(arrow.label, {"replicat"})
             ? is_from_store || !is_store(facts.components.at(arrow.to))
             : is_from_store &&
                   (mentions(arrow.label, {"backup", "wal ", "binlog"}) ||
                    mentions(arrow.to, {"replica", "standby", "secondary", "slave", "backup"}));
}

// "postgres -> api" shows where data flows: it is api that needs postgres. The arrow stays if it
// continues the only path to its target, as in "api -> postgres -> disk", and none leads back.
void reverse_data_flows(std::vector<Arrow>& arrows, Facts& facts) {
  const auto type_of = [&](const std::string& name) {
    return name.empty() ? name : passes::field_value(facts.components.at(name), "type");
  };
  passes::NameSet targets;
  passes::NameSet called;  // by something other than a database
  std::set<std::pair<std::string, std::string>> drawn;
  for (const Arrow& arrow : arrows) {
    drawn.emplace(arrow.from, arrow.to);
    targets.insert(arrow.to);
    if (type_of(arrow.from) != "database") called.insert(arrow.to);
  }
  passes::NameSet reversed;
  for (Arrow& arrow : arrows) {
    if (type_of(arrow.from) != "database" || !type_of(arrow.to).empty() ||
        is_replication_arrow(arrow, facts) ||
        (targets.contains(arrow.from) && !called.contains(arrow.to) &&
         !drawn.contains({arrow.to, arrow.from}))) {
      continue;
    }
    std::swap(arrow.from, arrow.to);
    arrow.line = 0;  // no line says it this way round
    reversed.insert(arrow.from + "/" + arrow.to);
  }
  passes::ask_about(facts, reversed,
                    {.text = "arrows out of a database are taken for reads",
                     .topic = v1::TOPIC_CALLS,
                     .if_wrong = v1::IF_WRONG_BETTER,
                     .question = "Is {} a read that requests wait for? If not, remove the need."});
}

bool is_outage_page(const std::string& name) {
  return mentions(name, {"maintenance page ", "error page", "sorry page ", "sorry server "});
}

// "fallback when B2 is down" names the call that it replaces. So does being the only other call.
void add_fallback(const Arrow& arrow, Facts& facts) {
  auto& calls = facts.components.at(arrow.from).calls;
  std::vector<std::string> replaced;
  for (const auto& [callee, call] : calls) {
    const std::string word = callee.substr(callee.rfind('-') + 1) + " ";
    const bool is_alike =
        is_store(facts.components.at(callee)) == is_store(facts.components.at(arrow.to));
    if (callee != arrow.to && ((calls.size() == 2 && is_alike) || mentions(arrow.label, {word})))
      replaced.push_back(callee);
  }
  // Behind a cache, the fallback is the source of the data.
  if (replaced.size() != 1 || is_dispensable(facts.components.at(replaced.front()))) return;
  for (const std::string& callee : {arrow.to, replaced.front()}) {
    calls[callee].fields["optional"] = {"true"};
    calls[callee].arrows.clear();
  }
  facts.assumptions.push_back(
      {.text = fmt::format("{} falls back from {} to {}, and the two never fail together",
                           arrow.from, replaced.front(), arrow.to),
       .about = {arrow.from + "/" + arrow.to, arrow.from + "/" + replaced.front()},
       .topic = v1::TOPIC_PLACEMENT,
       .if_wrong = v1::IF_WRONG_WORSE,
       .question = fmt::format("Do {} and {} run in different places? State 'in'.",
                               replaced.front(), arrow.to)});
}

void add_drawn_call(const Arrow& arrow, Facts& facts) {
  auto& calls = facts.components.at(arrow.from).calls;
  const auto position = static_cast<double>(calls.size());
  const auto [call, is_new] =
      calls.try_emplace(arrow.to, Call{.seen = {{}, Witness::configured}, .position = position});
  if (!is_optional_arrow(arrow)) {
    call->second.fields.erase("optional");
    if (arrow.line > 0) {
      call->second.arrows.push_back(
          {.line = arrow.line, .setting = arrow.from + " -> " + arrow.to, .is_arrow = true});
    }
  } else if (is_new) {
    call->second.fields["optional"] = {"true"};
  }
}

void add_label_assumptions(const std::map<std::string, std::string>& descriptions, Facts& facts) {
  for (auto& [name, component] : facts.components) {
    if (is_dispensable(component) &&
        mentions(descriptions.at(name), {"session", "queue", "broker", "lock", "cart"}))
      component.fields["fail_open"] = {"false"};
    for (const auto& [callee, call] : component.calls) {
      if (!call.fields.contains("optional")) continue;
      facts.assumptions.push_back(
          {.text = fmt::format("{} answers without {}, as the label of the arrow suggests", name,
                               callee),
           .about = {name + "/" + callee},
           .topic = v1::TOPIC_REMARK});
    }
  }
}

}  // namespace

void add_arrows(std::vector<Arrow> arrows, const std::map<std::string, std::string>& descriptions,
                Facts& facts) {
  reverse_data_flows(arrows, facts);
  std::map<std::string, std::string> uses = descriptions;
  std::set<std::string> reached;
  std::vector<const Arrow*> fallbacks;
  for (const Arrow& arrow : arrows) {
    if (arrow.from == arrow.to) continue;
    reached.insert(arrow.to);
    uses[arrow.to] += " " + arrow.label;
    if (arrow.from.empty()) {
      facts.journeys["use-" + arrow.to] = {.enters = arrow.to, .is_published = true};
    } else if (is_outage_page(arrow.to)) {
      facts.assumptions.push_back({.text = arrow.to + " is assumed to be shown only during outages",
                                   .about = {arrow.to},
                                   .topic = v1::TOPIC_REMARK});
    } else if (is_replication_arrow(arrow, facts)) {
      facts.assumptions.push_back(
          {.text = fmt::format("{0} copies its data to {1}, which does not take "
                               "over by itself; if it does, give {0} a standby",
                               arrow.from, arrow.to),
           .about = {arrow.from},
           .topic = v1::TOPIC_REPLICAS,
           .if_wrong = v1::IF_WRONG_BETTER,
           .question = fmt::format("Does {1} take over when {0} fails? Then give {0} a 'standby'.",
                                   arrow.from, arrow.to)});
    } else {
      add_drawn_call(arrow, facts);
      if (is_fallback_arrow(arrow)) fallbacks.push_back(&arrow);
    }
  }
  add_label_assumptions(uses, facts);
  for (const Arrow* arrow : fallbacks) add_fallback(*arrow, facts);
  if (facts.journeys.empty()) {
    for (const auto& [name, component] : facts.components) {
      if (!reached.contains(name)) facts.journeys["use-" + name] = {.enters = name};
    }
  }
}

}  // namespace chokepoint::import
