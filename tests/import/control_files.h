#pragma once
// Imports files of bridges and multisigs, and shows who controls what as one line.

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <initializer_list>
#include <string>
#include <vector>

#include "tests/import/imported.h"

namespace chokepoint::import {

// "#a1" becomes an address that repeats "a1".
inline std::string with_addresses(std::string text) {
  for (std::size_t at = text.find('#'); at != std::string::npos; at = text.find('#', at)) {
    std::string address = "0x";
    while (address.size() < 42) address += text.substr(at + 1, 2);
    text.replace(at, 3, address);
  }
  return text;
}

class Control {
 public:
  explicit Control(const std::string& one) : Control(scenario_from({with_addresses(one)}), 0) {}
  Control(const std::string& one, const std::string& other)
      : Control(scenario_from({with_addresses(one), with_addresses(other)}), 0) {}

  const std::string& text() const { return text_; }
  const v1::Scenario& scenario() const { return scenario_; }

  // "2(a1 a2 ?)+3600s": a quorum, its members, and its timelock. An unknown party is "?", and a
  // doubt about a known one is "!".
  std::string formula(const std::string& name) const {
    const auto found = scenario_.components().find(name);
    if (found == scenario_.components().end())
      return name.starts_with("key-0x") ? name.substr(6, 2) : name;
    const v1::Component& component = found->second;
    const bool is_doubted = !question_about(name).empty();
    if (component.members().empty()) return is_doubted ? "?" : "no authority";
    std::vector<std::string> members;
    for (const v1::Party& member : component.members()) members.push_back(formula(member.name()));
    return fmt::format("{}({}){}{}", component.quorum().need().value(), fmt::join(members, " "),
                       component.timelock() > 0 ? fmt::format("+{}s", component.timelock()) : "",
                       is_doubted ? "!" : "");
  }

  template <class Names>
  std::string formulas(const Names& names) const {
    std::vector<std::string> all;
    for (const std::string& name : names) all.push_back(formula(name));
    return fmt::format("{}", fmt::join(all, " or "));
  }

  const v1::Funds& funds(const std::string& vault) const {
    const auto found = scenario_.components().find(vault);
    EXPECT_NE(found, scenario_.components().end()) << vault << " is missing in\n" << text_;
    return found == scenario_.components().end() ? v1::Funds::default_instance()
                                                 : found->second.funds();
  }
  std::string controllers(const std::string& vault) const {
    return formulas(funds(vault).controlled_by());
  }
  std::string approvers(const std::string& vault) const {
    return formula(funds(vault).released_by());
  }
  std::string pausers(const std::string& vault) const { return formulas(funds(vault).paused_by()); }

  std::string question_about(const std::string& name) const {
    for (const auto& [key, assumption] : scenario_.assumptions()) {
      if (assumption.topic() == v1::TOPIC_CONTROL && assumption.about(0) == name)
        return assumption.question();
    }
    return {};
  }

 private:
  Control(std::string text, int /*is_draft*/)
      : text_(std::move(text)), scenario_(load_scenario_text(text_, "draft.yaml", {}).scenario) {}

  std::string text_;
  v1::Scenario scenario_;
};

inline std::string import_error(const std::string& text) {
  const Result<Facts> facts = facts_in({with_addresses(text)});
  if (facts) return "no error";
  const Error& error = facts.error();
  return fmt::format("{}: {}", error.where ? error.where->line : 0, error.message);
}

}  // namespace chokepoint::import
