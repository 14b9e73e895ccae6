#pragma once
// The precompiled headers. No file includes this one: each includes what it uses.

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <google/protobuf/descriptor.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <chrono>
#include <cmath>
#include <deque>
#include <filesystem>
#include <fstream>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <nlohmann/json.hpp>
#include <numeric>
#include <optional>
#include <ranges>
#include <set>
#include <span>
#include <sstream>
#include <string>
#include <string_view>
#include <thread>
#include <unordered_map>
#include <vector>

#include "base/result.h"
#include "base/sorted.h"
#include "chokepoint/v1/agent.pb.h"
#include "chokepoint/v1/agent_link.pb.h"
#include "chokepoint/v1/cluster.pb.h"
#include "chokepoint/v1/comparison.pb.h"
#include "chokepoint/v1/controller.pb.h"
#include "chokepoint/v1/game_day.pb.h"
#include "chokepoint/v1/game_days.pb.h"
#include "chokepoint/v1/record.pb.h"
#include "chokepoint/v1/scenario.pb.h"
#include "chokepoint/v1/search.pb.h"
#include "chokepoint/v1/sweep.pb.h"

// Nothing here is ever called. It makes the compiler instantiate common templates once, instead of
// in every unit.
namespace precompiled {

template <class Container>
bool use_container(Container one) {
  Container other = one;
  other = one;
  one = std::move(other);
  const Container& fixed = one;
  for (auto& item : one) (void)item;
  for (const auto& item : fixed) (void)item;
  const auto always = [](const auto& /*item*/) { return true; };
  return std::ranges::any_of(fixed, always) && std::ranges::any_of(one, always) && one.empty();
}

template <class... Item>
void use_vectors(std::vector<Item>... lists) {
  (use_container(lists), ...);
  (lists.reserve(lists.size()), ...);
  (lists.push_back(lists.front()), ...);
  (lists.push_back(Item()), ...);
  (lists.insert(lists.end(), lists.begin(), lists.end()), ...);
}

template <class... Map>
bool use_maps(const std::string& key, Map... maps) {
  ((maps[key] = std::as_const(maps).at(key)), ...);
  return ((use_container(maps) && maps.contains(key) && maps.find(key) != maps.end()) && ...);
}

template <class... Value>
bool use_results(const chokepoint::Error& error) {
  return (chokepoint::Result<Value>(error) && ...) && (chokepoint::Result<Value>(Value()) && ...);
}

inline std::string use_json(const std::string& text, double number) {
  nlohmann::json json = nlohmann::json::parse(text, nullptr, false);
  json[text] = {{"a", text}, {"b", number}, {text, true}, {text, 1}, {text, json}};
  json["a"].push_back(nlohmann::json::array());
  const nlohmann::json& fixed = json;
  for (const auto& [key, value] : fixed.items()) json.erase(key);
  if (use_container(json) && fixed.contains(text) && fixed[text] == fixed[0])
    json = fixed.find(text)->get<double>();
  return json.dump() + json.get<std::string>();
}

inline std::string use_all(const chokepoint::v1::Scenario& design, const std::string& text,
                           double number) {
  namespace v1 = chokepoint::v1;
  using Names = std::vector<std::string>;
  use_vectors<std::string, std::string_view, double, int, std::size_t, Names, std::filesystem::path,
              chokepoint::Error, v1::Candidate, v1::RunRecord>({}, {}, {}, {}, {}, {}, {}, {}, {},
                                                               {});
  use_maps(text, std::map<std::string, std::string>{{text, text}}, std::map<std::string, double>(),
           std::map<std::string, int>(), std::map<std::string, std::size_t>(),
           std::map<std::string, Names>(), std::map<std::string, std::set<std::string>>(),
           design.components(), design.capabilities(), design.faults(), design.places(),
           design.users(), design.origins());
  use_results<chokepoint::Ok, std::string, double, Names, std::filesystem::path, v1::Scenario,
              v1::RunRecord, v1::SearchReport>({});
  Names words = chokepoint::sorted_names(design.components());
  std::ranges::sort(words);
  std::set<std::string> sorted(words.begin(), words.end());
  sorted.insert(text);
  sorted.insert(
      fmt::format("{} {} {} {} {} {}", text, number, words.size(), 1, "", std::string_view()));
  sorted.erase(std::optional(text).value_or(""));
  use_container(sorted);
  return fmt::format("{}{}", fmt::join(words, text), fmt::join(sorted, text));
}

}  // namespace precompiled
