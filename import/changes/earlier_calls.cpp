#include "import/changes/earlier_calls.h"

#include <algorithm>
#include <map>
#include <utility>

#include "import/changes/parts.h"
#include "import/cloud/pattern.h"

namespace chokepoint::import::changes {
namespace {

// The protections of a part judge these, or they follow from those.
constexpr const char* kJudgedWithoutRuns =
    "type|external|service|in|one_place|one_of|spread|replicas|load|standby|quorum|writes|"
    "shard_size|singleton|data|scheduling|rollout|backup|no_backup|restart_backoff";

bool have_same_values(const Fields& one, const Fields& other) {
  return std::ranges::equal(one, other, [](const auto& a, const auto& b) {
    return a.first == b.first && a.second.value == b.second.value;
  });
}

std::string block_key(Origin origin) {
  origin.resource = cloud::without_keys(origin.resource);
  return origin_key(origin);
}

class CallReverter {
 public:
  CallReverter(const Facts& old, const Facts& now, const std::vector<v1::SourceChange>& changes)
      : old_(old), now_(now), changes_(changes), result_{.facts = now} {
    for (std::size_t index = 0; index < changes.size(); ++index) {
      for (const std::string& field : changes[index].fields()) setters_[field].push_back(index);
    }
  }

  // A declared component is known by its origin, and any other by its name.
  void match(const Revision& old_files, const Matching& matching) {
    std::map<std::string, const Declaration*> declarations;
    for (const Declaration& one : old_files.declarations) {
      declarations[origin_key(one.origin)] = &one;
      declarations.try_emplace(block_key(one.origin), &one);
    }
    std::multimap<std::string, std::string> names;  // of new components, by origin
    for (const auto& [name, component] : now_.components)
      names.emplace(origin_key(component.origin), name);
    for (const auto& [name, component] : old_.components) {
      const auto declaration = declarations.find(origin_key(component.origin));
      if (declaration == declarations.end()) {
        if (now_.components.contains(name)) old_names_.try_emplace(name, name);
        undeclared_.insert(name);
      } else if (const Declaration* now = matching.successor(*declaration->second)) {
        if (declaration->second->form == Form::kubernetes && !declaration->second->made_by.empty())
          stand_ins_.insert(name);
        auto [first, end] = names.equal_range(origin_key(now->origin));
        if (first == end) std::tie(first, end) = names.equal_range(block_key(now->origin));
        for (auto one = first; one != end; ++one) {
          if (one->second == name || std::next(first) == end) old_names_[one->second] = name;
        }
      }
    }
  }

  EarlierCalls take_back() && {
    for (const auto& [name, old_name] : old_names_) {
      const Component& old = old_.components.at(old_name);
      take_back_calls(name, old_name);
      take_back_fields(name, old, undeclared_.contains(old_name));
    }
    const auto is_same = [](const auto& one, const auto& other) {
      return one.first == other.first && have_same_values(one.second.fields, other.second.fields);
    };
    result_.facts.parties = old_.parties;
    result_.differs =
        !result_.components.empty() || !std::ranges::equal(old_.parties, now_.parties, is_same);
    return std::move(result_);
  }

 private:
  const std::vector<std::size_t>& setters_of(const std::string& name, const std::string& field) {
    return setters_["components." + name + "." + field];
  }

  void note(const std::string& name, const std::string& field) {
    result_.components.insert(name);
    for (const std::size_t index : setters_of(name, field)) result_.changes.insert(index);
  }

  // Its protections have judged the change already.
  bool is_judged(const std::string& name, const std::string& field) {
    return std::ranges::any_of(setters_of(name, field), [&](std::size_t index) {
      return changes_[index].is_worse() || !changes_[index].protections().empty();
    });
  }

  // An edit, the owner's list or a source without declarations states the call.
  bool is_stated_anew(const std::string& name, const std::string& callee, const Call& call) {
    const std::string field = "needs." + callee;
    if (call.seen.witness < Witness::configured || is_judged(name, field)) return false;
    return !setters_of(name, field).empty() || !call.arrows.empty() ||
           call.seen.witness > Witness::configured || undeclared_.contains(old_names_.at(name));
  }

  // The old files may not show all calls of a chart that is not on disk, and no file shows the
  // copies of a callee that is only an address.
  bool is_new_call(const std::string& old_name, const std::string& callee) const {
    const Component& target = now_.components.at(callee);
    const bool is_only_address = target.runtime.is_placeholder ||
                                 (target.fields.contains("type") && !target.origin.is_known() &&
                                  target.fields.at("type").value == "external");
    return !stand_ins_.contains(old_name) && !is_only_address &&
           !replaces_call(old_.components.at(old_name), callee);
  }

  void take_back_calls(const std::string& name, const std::string& old_caller) {
    const Component& old = old_.components.at(old_caller);
    auto& calls = result_.facts.components.at(name).calls;
    for (const auto& [callee, call] : now_.components.at(name).calls) {
      if (!is_stated_anew(name, callee, call)) continue;
      const auto old_name = old_names_.find(callee);
      const auto earlier = old.calls.find(old_name == old_names_.end() ? callee : old_name->second);
      if (earlier != old.calls.end() && earlier->second.seen.witness >= Witness::configured) {
        if (have_same_values(earlier->second.fields, call.fields)) continue;
        calls.at(callee).fields = earlier->second.fields;
      } else if (is_new_call(old_caller, callee)) {
        calls.erase(callee);
      } else {
        continue;
      }
      note(name, "needs." + callee);
      result_.components.insert(callee);
    }
  }

  // The callee is new, and the caller has lost one of the same type that no longer exists.
  bool replaces_call(const Component& old, const std::string& callee) const {
    const auto type_of = [](const Component& one) {
      return one.fields.contains("type") ? one.fields.at("type").value.yaml() : "";
    };
    const auto is_replaced = [&](const auto& call) {
      const auto remains = [&](const auto& names) { return names.second == call.first; };
      return std::ranges::none_of(old_names_, remains) &&
             type_of(old_.components.at(call.first)) == type_of(now_.components.at(callee));
    };
    return !old_names_.contains(callee) && std::ranges::any_of(old.calls, is_replaced);
  }

  void take_back_fields(const std::string& name, const Component& old, bool is_undeclared) {
    Fields& fields = result_.facts.components.at(name).fields;
    std::set<std::string> names;
    for (const Fields* side : std::initializer_list<const Fields*>{&old.fields, &fields}) {
      for (const auto& [field, fact] : *side) names.insert(field);
    }
    for (const std::string& field : names) {
      const auto earlier = old.fields.find(field);
      if (earlier != old.fields.end() && fields.contains(field) &&
          fields.at(field).value == earlier->second.value)
        continue;
      // Fewer replicas may be too few for a known load.
      const bool is_margin = field == "replicas" && fields.contains("capacity");
      const bool needs_run =
          is_margin || (!cloud::matches(kJudgedWithoutRuns, field) && !is_judged(name, field));
      const bool is_own = is_undeclared ? !cloud::matches("in|one_place|one_of", field)
                                        : needs_run && !setters_of(name, field).empty();
      if (!is_own) continue;
      fields.erase(field);
      if (earlier != old.fields.end()) fields.insert(*earlier);
      note(name, field);
    }
  }

  const Facts& old_;
  const Facts& now_;
  const std::vector<v1::SourceChange>& changes_;
  EarlierCalls result_;
  std::map<std::string, std::vector<std::size_t>> setters_;  // changes, by their fields
  std::map<std::string, std::string> old_names_;             // by new names
  std::set<std::string> undeclared_;                         // old names
  std::set<std::string> stand_ins_;                          // the same
};

}  // namespace

EarlierCalls with_earlier_calls(const Facts& old, const Facts& now, const Revision& old_files,
                                const Matching& matching,
                                const std::vector<v1::SourceChange>& changes) {
  CallReverter reverter(old, now, changes);
  reverter.match(old_files, matching);
  return std::move(reverter).take_back();
}

}  // namespace chokepoint::import::changes
