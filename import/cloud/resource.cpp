#include "import/cloud/resource.h"

#include <algorithm>
#include <boost/algorithm/string/case_conv.hpp>
#include <set>

#include "base/boolean.h"
#include "base/split.h"
#include "import/cloud/pattern.h"

namespace chokepoint::import::cloud {
namespace {

constexpr std::size_t kLongestField = 300;  // also bounds the recursion
constexpr int kDeepestAttribute = 40;

class Flattener {
 public:
  Flattener(std::vector<Attribute>& attributes, const LineFinder& find_lines)
      : attributes_(attributes),
        find_lines_(find_lines),
        blocks_(static_cast<int>(attributes.size())) {}

  void add(const Json& json, const Attribute& place, int depth) {
    if (depth > kDeepestAttribute || place.field.size() > kLongestField) return;
    if (json.is_object()) {
      add_object(json, place, depth);
    } else if (json.is_array()) {
      for (std::size_t i = 0; i < json.size(); ++i) {
        path_.push_back(std::to_string(i));
        add(json[i], place, depth + 1);
        path_.pop_back();
      }
    } else if (std::string value = text(json); !value.empty()) {
      if (value.front() == '{' || value.front() == '[') {
        const Json document = Json::parse(value, nullptr, false);
        if (document.is_structured()) return add(document, place, depth + 1);
      }
      attributes_.push_back({place.field, place.key, std::move(value), place.block});
      if (find_lines_ && !path_.empty()) attributes_.back().lines = find_lines_(path_);
    }
  }

 private:
  void add_object(const Json& object, const Attribute& place, int depth) {
    const int block = blocks_++;
    for (const auto& [key, value] : object.get_ref<const Json::object_t&>()) {
      if (value.empty()) continue;
      const std::string name = field_name(key);
      if (matches("tagsall|description|egress|securitygroupegress", name)) continue;
      path_.push_back(key);
      add(value, {place.field.empty() ? name : place.field + "." + name, key, {}, block},
          depth + 1);
      path_.pop_back();
    }
  }

  std::vector<Attribute>& attributes_;
  const LineFinder& find_lines_;
  KeyPath path_ = {};
  int blocks_;
};

}  // namespace

void Resource::add_attributes(const Json& json, const LineFinder& find_lines) {
  Flattener(attributes, find_lines).add(json, {}, 0);
  if (type != "aws_elastic_beanstalk_environment") return;
  // Its options are pairs of a name and a value.
  std::vector<Attribute> options;
  for (const Attribute& option : attributes) {
    const std::string field = field_name(option.value);
    if (matches("setting.name|optionsettings.optionname", option.field) &&
        matches("minsize|maxsize|subnets|environmenttype|securitygroups|iaminstanceprofile",
                field)) {
      const auto given = std::ranges::find_if(attributes, [&](const Attribute& one) {
        return one.block == option.block && matches("*.value", one.field);
      });
      if (given == attributes.end()) continue;
      for (const auto one : split(given->value, ", "))
        options.push_back({field, field, std::string(one), 0, given->lines});
    }
  }
  attributes.insert(attributes.end(), options.begin(), options.end());
}

std::vector<std::string_view> Resource::values(std::string_view fields, int block) const {
  std::vector<std::string_view> found;
  for (const Attribute& attribute : attributes) {
    if ((block == kAnyBlock || attribute.block == block) && matches(fields, attribute.field)) {
      found.emplace_back(attribute.value);
    }
  }
  return found;
}

std::string_view Resource::value(std::string_view fields, int block) const {
  for (const std::string_view field : split(fields, "|")) {
    if (const auto found = values(field, block); !found.empty()) return found.front();
  }
  return {};
}

bool Resource::satisfies(std::string_view condition) const {
  const auto holds = [&](std::string_view term) {
    const std::size_t equals = term.find('=');
    if (equals == std::string_view::npos) {
      return !values(term).empty() || std::ranges::any_of(links, [&](const Link& link) {
        return matches(term, link.field);
      });
    }
    return std::ranges::any_of(values(term.substr(0, equals)), [&](std::string_view one) {
      const std::string_view wanted = term.substr(equals + 1);
      const std::optional<bool> flag = parse_boolean(one);
      return matches(wanted, boost::to_lower_copy(std::string(one))) ||
             (flag && matches(wanted, *flag ? "true" : "false"));
    });
  };
  return std::ranges::all_of(split(condition, " "), [&](std::string_view term) {
    return term.starts_with('!') ? !holds(term.substr(1)) : holds(term);
  });
}

ResourceGraph::ResourceGraph(std::vector<Resource> resources)
    : resources_(std::move(resources)), backlinks_(resources_.size()), steps_(resources_.size()) {
  for (Id id = 0; id < resources_.size(); ++id) {
    for (const Link& link : resources_[id].links) {
      backlinks_[link.other].emplace_back(id, &link);
    }
  }
}

const Reached& ResourceGraph::step(Id from, std::string_view step) const {
  const auto [entry, is_new] = steps_[from].try_emplace(step);
  Reached& reached = entry->second;
  if (!is_new) return reached;
  const std::size_t arrow = step.find_first_of("<>");
  const std::string_view types = step.substr(arrow + 1);
  const auto take = [&](Id other, const Link& link) {
    const bool fits =
        types.empty() ? link.evidence != Evidence::name : matches(types, resources_[other].type);
    if (!fits || !matches(step.substr(0, arrow), link.field)) return;
    reached.ids.push_back(other);
    reached.links.push_back(&link);
    reached.is_guessed |= link.evidence == Evidence::guessed;
  };
  if (step[arrow] == '>') {
    for (const Link& link : resources_[from].links) take(link.other, link);
  } else {
    for (const auto& [other, link] : backlinks_[from]) take(other, *link);
  }
  return reached;
}

Reached ResourceGraph::follow(const Ids& from, const Json& paths) const {
  const auto append = [](Reached& to, const Reached& more, std::set<Id>& seen) {
    for (std::size_t i = 0; i < more.ids.size(); ++i) {
      if (!seen.insert(more.ids[i]).second) continue;
      to.ids.push_back(more.ids[i]);
      to.links.push_back(i < more.links.size() ? more.links[i] : nullptr);
      to.is_guessed |= more.is_guessed;
    }
  };
  Reached all;
  std::set<Id> ends;
  for (const Json& path : paths) {
    Reached current{.ids = from};
    for (const std::string_view one : split(path.get_ref<const std::string&>(), " ")) {
      Reached next{.is_guessed = current.is_guessed};
      std::set<Id> seen;
      for (const Id id : current.ids) append(next, step(id, one), seen);
      current = std::move(next);
    }
    append(all, current, ends);
  }
  return all;
}

}  // namespace chokepoint::import::cloud
