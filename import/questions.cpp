#include "import/questions.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>
#include <utility>

namespace chokepoint::import {
namespace {

constexpr std::size_t kMostQuestions = 40;

std::string fault(const std::string& what) {
  return fmt::format("faults.question={{at: 1min, for: 5min, {}}}", what);
}

std::string text_of(const Fields& fields, const std::string& field) {
  const auto found = fields.find(field);
  return found == fields.end() ? std::string() : found->second.value;
}

bool is_known(const Fields& fields, const std::string& field) {
  const auto found = fields.find(field);
  return found != fields.end() && found->second.witness >= Witness::configured;
}

struct Called {
  const std::string* name;
  double weight;  // calls
};

std::vector<Called> most_called(const Facts& facts) {
  std::map<std::string, double> calls;
  for (const auto& [caller, component] : facts.components) {
    for (const auto& [callee, call] : component.calls) {
      calls[callee] += 1 + static_cast<double>(call.seen.samples);
    }
  }
  std::vector<Called> called;
  for (const auto& [name, component] : facts.components) called.push_back({&name, calls[name]});
  std::ranges::stable_sort(called, std::greater<>(), &Called::weight);
  return called;
}

Question about_zones(const Facts& facts) {
  Question question{
      .about = "zones",
      .text =
          "In which zones does everything run? If in two, write 'places: [zone-1, zone-2]', and "
          "'in: [zone-1, zone-2]' and 'replicas: 2' for each of the 'types'",
      .fault = fault("down: zone-1"),
      .answer = {"places.zone-2={latency: 0s}"}};
  for (const auto& [name, component] : facts.components) {
    if (text_of(component.fields, "type") == "external") continue;
    question.answer.push_back(fmt::format("components.{}.in=[zone-1, zone-2]", name));
    question.answer.push_back(fmt::format("components.{}.replicas=2", name));
  }
  return question;
}

Question about_only_copy(const std::string& cache) {
  return {.about = "only copies",
          .text = fmt::format(
              "Does {0} hold the only copy of something, such as sessions? Then add 'fail_open: "
              "false' to components.{0}",
              cache),
          .fault = fault("down: " + cache),
          .answer = {fmt::format("components.{}.fail_open=false", cache)}};
}

Question about_timeout(const std::string& callee, const std::string& type) {
  return {.about = "timeouts",
          .text = "How long do callers wait for an answer? Correct 'timeout' in 'types'",
          .fault = fault(fmt::format("slow: {}, by: 5s", callee)),
          .answer = {fmt::format("types.{}.timeout=2s", type)}};
}

Question about_needs(const std::string& caller, const std::vector<std::string>& callees) {
  Question question{
      .about = "optional calls",
      .text = callees.size() == 1
                  ? fmt::format("Can {0} answer without {1}? Then add 'optional: true' to "
                                "components.{0}.needs.{1}",
                                caller, callees.front())
                  : fmt::format("Which of these can fail while {0} still answers: {1}? Add "
                                "'optional: true' to them in components.{0}.needs",
                                caller, fmt::join(callees, ", ")),
      .fault = fault("down: " + callees.front()),
      .answer = {}};
  question.answer = {fmt::format("components.{}.needs.{}.optional=true", caller, callees.front())};
  return question;
}

Question about_standby(const std::string& name) {
  return {.about = "standbys",
          .text = fmt::format(
              "Does a copy of {0} take over when it fails? Then add 'replicas' or 'standby' to "
              "components.{0}",
              name),
          .fault = fault(fmt::format("down: {}/0", name)),
          .answer = {fmt::format("components.{}.replicas=2", name)}};
}

// An entry that calls nothing, as far as files say, although there is more than users need.
void add_missing_calls(const Facts& facts, std::vector<Question>& questions) {
  std::set<std::string> needed;
  std::vector<std::string> next;
  for (const auto& [name, journey] : facts.journeys) next.push_back(journey.enters);
  while (!next.empty()) {
    const std::string name = next.back();
    next.pop_back();
    if (!needed.insert(name).second) continue;
    for (const auto& [callee, call] : facts.components.at(name).calls) {
      if (call.seen.witness > Witness::assumed || !facts.components.at(callee).runtime.is_known)
        next.push_back(callee);
    }
  }
  const std::string* unused = nullptr;  // that calls most
  for (const auto& [name, component] : facts.components) {
    const bool calls_entry = std::ranges::any_of(facts.journeys, [&](const auto& one) {
      return component.calls.contains(one.second.enters);
    });
    if (needed.contains(name) || calls_entry) continue;
    if (unused == nullptr || component.calls.size() > facts.components.at(*unused).calls.size())
      unused = &name;
  }
  if (unused == nullptr) return;
  for (const auto& [name, journey] : facts.journeys) {
    const std::string& entry = journey.enters;
    const bool has_calls =
        std::ranges::any_of(facts.components.at(entry).calls, [&](const auto& one) {
          return one.second.seen.witness > Witness::ordered ||
                 is_store(facts.components.at(one.first));
        });
    if (has_calls) continue;
    questions.push_back(
        {.about = "calls",
         .text = fmt::format(
             "What does {0} call? No file says it: import traces, or arrows such as '{0} -> {1}'",
             entry, *unused),
         .fault = fault("down: " + *unused),
         .answer = {fmt::format("components.{}.needs.{}={{}}", entry, *unused)}});
  }
}

Question about_clue(const Clue& clue, bool is_new) {
  Question question{
      .about = "settings",
      .text = fmt::format("Does {0} call {1}, as its setting {2} may say? Then add '{1}: {{}}' to "
                          "components.{0}.needs",
                          clue.caller, clue.callee, clue.setting),
      .fault = is_new ? "horizon=7min" : fault("down: " + clue.callee),
      .answer = {}};
  if (is_new) {
    question.text += fmt::format(", and '{}: {{type: external}}' to components", clue.callee);
    question.answer = {fmt::format("components.{}={{type: external}}", clue.callee),
                       fault("down: " + clue.callee)};
  }
  question.answer.push_back(fmt::format("components.{}.needs.{}={{}}", clue.caller, clue.callee));
  return question;
}

}  // namespace

std::vector<Question> questions_of(const Facts& facts) {
  std::vector<Question> questions;
  if (facts.components.empty()) return questions;
  add_missing_calls(facts, questions);
  for (const Clue& clue : facts.clues) {
    questions.push_back(about_clue(clue, !facts.components.contains(clue.callee)));
  }
  if (facts.places.empty()) questions.push_back(about_zones(facts));
  const std::vector<Called> called = most_called(facts);
  for (const Called& one : called) {
    const Component& component = facts.components.at(*one.name);
    if (is_dispensable(component) && component.calls.empty()) {
      questions.push_back(about_only_copy(*one.name));
    }
  }
  bool has_timeouts = false;
  for (const auto& [caller, component] : facts.components) {
    for (const auto& [callee, call] : component.calls)
      has_timeouts |= call.fields.contains("timeout");
  }
  for (const Called& one : called) {
    const Fields& fields = facts.components.at(*one.name).fields;
    const std::string type = text_of(fields, "type");
    if (!has_timeouts && type != "external") {
      questions.push_back(about_timeout(*one.name, type.empty() ? "service" : type));
      has_timeouts = true;
    }
    const bool may_be_single =
        !fields.contains("standby") &&
        (text_of(fields, "replicas").empty() || text_of(fields, "replicas") == "1" ||
         !is_known(fields, "replicas"));
    if (is_store(facts.components.at(*one.name))
            ? may_be_single
            : type != "external" && !is_known(fields, "replicas")) {
      questions.push_back(about_standby(*one.name));
    }
    std::vector<std::string> callees;
    for (const Called& callee : called) {
      const auto call = facts.components.at(*one.name).calls.find(*callee.name);
      if (call != facts.components.at(*one.name).calls.end() &&
          !call->second.fields.contains("optional") &&
          !is_dispensable(facts.components.at(*callee.name))) {
        callees.push_back(*callee.name);
      }
    }
    if (!callees.empty()) questions.push_back(about_needs(*one.name, callees));
    if (questions.size() >= kMostQuestions) break;
  }
  questions.resize(std::min(questions.size(), kMostQuestions));
  return questions;
}

}  // namespace chokepoint::import
