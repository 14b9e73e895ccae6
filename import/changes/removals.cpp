// Applies `removals` of settings.yaml: entries for users, and other things that must not just go.
#include <algorithm>
#include <boost/algorithm/string/case_conv.hpp>
#include <map>
#include <tuple>
#include <utility>

#include "import/changes/change.h"
#include "import/changes/settings.h"
#include "import/cloud/pattern.h"

namespace chokepoint::import::changes {
namespace {

using cloud::matches;
using Items = std::set<std::string>;  // host names, or else the declaration itself

Items items_of(const Json& row, const Declaration& one) {
  const auto has = [&](const char* key) {
    return any_field(one.value, "", [&](const std::string& field, const Json& value) {
      return matches(text(row[key]), field + "=" + boost::to_lower_copy(text(value)));
    });
  };
  if (!matches(text(row["type"]), one.type) || is_lookup(one) ||
      (row.contains("when") && !has("when")))
    return {};
  Items items;
  any_field(one.value, "", [&](const std::string& field, const Json& value) {
    if (value.is_string() && matches(text(at(row, "hosts")), field)) items.insert(text(value));
    return false;
  });
  if (items.empty()) items.insert(one.scope + " " + one.key);
  return items;
}

class RemovalJudge {
 public:
  RemovalJudge(const RevisionPair& pair, const Parts& old_parts)
      : pair_(pair), old_parts_(old_parts) {
    for (const Declaration& one : pair.before.declarations) {
      for (const auto& [name, items] : protections_of(one)) old_[name].merge(Items(items));
    }
    for (const Declaration& one : pair.after.declarations) {
      for (const auto& [name, items] : protections_of(one)) {
        new_[name].merge(Items(items));
        const auto count = std::ranges::count_if(
            items, [&](const auto& item) { return !old_[name].contains(item); });
        gained_[{name, pair.folder_of(one.origin.file, false)}] += static_cast<int>(count);
        if (count > 0) newcomers_.merge(identities_of(one));
      }
    }
  }

  void judge(Change& change) {
    for (const Edit& edit : change.edits) {
      if (edit.before == nullptr || !change.result.protections().empty()) continue;
      for (const Json& row : settings_table("removals")) judge(row, edit, change);
    }
  }

 private:
  static std::map<std::string, Items> protections_of(const Declaration& one) {
    std::map<std::string, Items> all;
    for (const Json& row : settings_table("removals")) {
      if (Items items = items_of(row, one); !items.empty()) all[text(row["name"])].merge(items);
    }
    return all;
  }

  // Whether this edit, and not another one of the declaration, takes something of the row away.
  static bool concerns(const Json& row, const Edit& edit) {
    if (edit.after == nullptr) return true;
    const Difference& difference = edit.difference;
    const auto is_read = [&](const std::string& field, const Json& value) {
      return matches(text(at(row, "hosts")), field) ||
             matches(text(at(row, "when")), field + "=" + boost::to_lower_copy(text(value)));
    };
    return !row.contains("whole") && difference.before != nullptr &&
           any_field(*difference.before, difference.field, is_read);
  }

  bool is_excused(const Declaration& old) const {
    const Part* part = old_parts_.defined_by(old);
    return (part != nullptr && part->is_store) || pair_.may_have_moved(old) ||
           is_released(old, pair_.after);
  }

  void judge(const Json& row, const Edit& edit, Change& change) {
    const Declaration& old = *edit.before;
    if (!matches(text(row["type"]), old.type) || !concerns(row, edit) ||
        !judged_.emplace(&old, &row).second)
      return;
    const std::string name = text(row["name"]);
    const Items before = items_of(row, old);
    const Items after = edit.after == nullptr ? Items() : items_of(row, *edit.after);
    const std::string folder = pair_.folder_of(old.origin.file, true);
    if (after.size() >= before.size() || is_excused(old)) return;
    // Another one may have taken its place, under another name or of another type.
    int& gained = gained_[{name, folder}];
    // That of a host name must have the same name or backend.
    const std::set<std::string> names = identities_of(old);
    const bool has_heir =
        !row.contains("hosts") || std::ranges::find_first_of(names, newcomers_) != names.end();
    const auto is_lost = [&](const std::string& item) {
      return !new_[name].contains(item) && (!has_heir || gained-- <= 0);
    };
    if (std::ranges::count_if(before, is_lost) == 0) return;
    Origin origin = edit.owner().origin;
    if (edit.after == nullptr)
      std::tie(origin.file, origin.line) = std::pair(change.result.location().file(), 0U);
    add_protection(old.label, origin, name, {.text = std::to_string(before.size())},
                   {.text = std::to_string(after.size())}, true, change);
  }

  const RevisionPair& pair_;
  const Parts& old_parts_;
  std::map<std::string, Items> old_;  // by the name of a row
  std::map<std::string, Items> new_;
  std::map<std::pair<std::string, std::string>, int> gained_;  // by that name and a folder
  std::set<std::string> newcomers_;  // the identities of what has gained an item
  std::set<std::pair<const Declaration*, const Json*>> judged_;
};

}  // namespace

void add_removals(const RevisionPair& pair, const Parts& old_parts, std::vector<Change>& changes) {
  RemovalJudge judge(pair, old_parts);
  for (Change& change : changes) judge.judge(change);
}

}  // namespace chokepoint::import::changes
