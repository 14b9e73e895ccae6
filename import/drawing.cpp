#include "import/drawing.h"

#include <algorithm>
#include <array>
#include <regex>
#include <set>

#include "scenarios/model/products.h"

namespace chokepoint::import {
namespace {

constexpr std::size_t kMostArrows = 20'000;
constexpr std::size_t kMostInFrame = 1'000;
constexpr std::size_t kLongestLabel = 300;

// The users are not a part of the system.
bool are_users(const std::string& name) {
  static constexpr std::array<std::string_view, 17> kUsers = {
      "user",    "users",    "customer", "customers", "client",   "clients",
      "people",  "browser",  "internet", "shoppers",  "visitors", "patients",
      "members", "students", "readers",  "traders",   "players"};
  return std::ranges::find(kUsers, name) != kUsers.end();
}

// The text of a label without tags, character entities, icons and ports; empty when nothing is
// left.
std::string name_in(const std::string& label) {
  static const std::regex kNoise(R"(<[^>]*>|[&#]\w+;|\bfa\w?:fa-[\w-]+|:\s*\d+\b|\\[nlr])");
  const std::string text = std::regex_replace(label, kNoise, " ");
  const bool has_letters = std::ranges::any_of(text, [](char character) {
    return std::isalnum(static_cast<unsigned char>(character)) != 0;
  });
  return has_letters ? plain_name(text) : std::string();
}

std::string first_line(const std::string& label) {
  std::size_t end = label.size();
  for (const char* line_break : {"\n", "\\n", "\\l", "\\r", "<br", "<BR", "|"}) {
    end = std::min(end, label.find(line_break));
  }
  return label.substr(0, end);
}

}  // namespace

void Drawing::describe(const std::string& id, std::string label, bool is_store) {
  label.resize(std::min(label.size(), kLongestLabel));
  nodes_[id] = {.label = std::move(label), .is_store = is_store};
}

void Drawing::connect(const Ids& callers, const Ids& callees) {
  for (const std::string& caller : callers) {
    for (const std::string& callee : callees) {
      if (calls_.size() == kMostArrows) return;
      add(caller);
      add(callee);
      calls_.emplace_back(caller, callee);
    }
  }
}

void Drawing::frame(const std::string& id, Ids members) {
  std::ranges::sort(members);
  members.erase(std::unique(members.begin(), members.end()), members.end());
  members.resize(std::min(members.size(), kMostInFrame));
  frames_[id] = std::move(members);
}

// The first line of a label is the name, as long as it tells the nodes apart.
std::map<std::string, Drawing::Named> Drawing::named() const {
  std::map<std::string, Named> named;
  std::map<std::string, std::set<std::string>> same;  // whole labels, by their first line
  for (const auto& [id, node] : nodes_) {
    if (frames_.contains(id)) continue;
    std::string name = name_in(first_line(node.label));
    if (name.empty()) name = name_in(node.label);
    if (name.empty()) name = plain_name(id);
    same[name].insert(name_in(node.label));
    std::string type = type_of_product(name);
    if (type.empty() && node.is_store) type = type_of_product(node.label);
    if (type.empty() && node.is_store) type = "database";
    named[id] = {.name = std::move(name), .type = std::move(type)};
  }
  for (auto& [id, node] : named) {
    const std::string whole = name_in(nodes_.at(id).label);
    if (same.at(node.name).size() > 1 && !whole.empty()) node.name = whole;
  }
  return named;
}

Facts Drawing::facts() const {
  const std::map<std::string, Named> nodes = named();
  // Stores in a frame neither call nor are called from outside, unless it contains nothing else.
  const auto ends = [&](const std::string& id) {
    std::vector<const Named*> services;
    std::vector<const Named*> stores;
    const auto frame = frames_.find(id);
    for (const std::string& member : frame == frames_.end() ? Ids{id} : frame->second) {
      const auto node = nodes.find(member);
      if (node == nodes.end()) continue;
      (node->second.type.empty() ? services : stores).push_back(&node->second);
    }
    return services.empty() ? stores : services;
  };

  Facts facts;
  std::set<std::string> called;
  std::size_t arrows = 0;
  const auto add_call = [&](const std::string& from, const std::string& to) {
    ++arrows;
    if (are_users(from)) {
      if (!are_users(to)) facts.journeys["use-" + to] = {.enters = to};
    } else if (from != to) {
      Component& component = facts.components[from];
      const auto position = static_cast<double>(component.calls.size());
      component.calls.try_emplace(to,
                                  Call{.seen = {{}, Witness::configured}, .position = position});
      called.insert(to);
    }
  };
  for (const auto& [caller, callee] : calls_) {
    if (arrows > kMostArrows) break;
    const std::vector<const Named*> callees = ends(callee);
    for (const Named* from : ends(caller)) {
      for (const Named* to : callees) add_call(from->name, to->name);
    }
  }
  for (const auto& [id, node] : nodes) {
    if (are_users(node.name)) continue;
    Fields& fields = facts.components[node.name].fields;
    if (!node.type.empty()) fields["type"] = {node.type, Witness::configured};
  }
  if (!facts.journeys.empty()) return facts;
  for (const auto& [name, component] : facts.components) {
    if (!called.contains(name)) facts.journeys["use-" + name] = {.enters = name};
  }
  return facts;
}

}  // namespace chokepoint::import
