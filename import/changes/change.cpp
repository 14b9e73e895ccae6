#include "import/changes/change.h"

#include <algorithm>
#include <ranges>

#include "import/changes/breakage.h"
#include "import/changes/listing.h"
#include "import/changes/settings.h"
#include "import/cloud/pattern.h"

namespace chokepoint::import::changes {

RevisionPair::RevisionPair(const Revision& old_revision, const Revision& new_revision)
    : before(old_revision), after(new_revision), matching(before, after) {
  for (const Declaration& one : after.declarations) {
    if ((one.is_opaque || one.form == Form::unread) && matching.is_added(one))
      new_gaps_.emplace(folder_of(one.origin.file, false), &one);
  }
}

bool RevisionPair::may_have_moved(const Declaration& old) const {
  const auto [first, last] = new_gaps_.equal_range(folder_of(old.origin.file, true));
  if (first == last) return false;
  std::set<std::string> names = identities_of(old);
  const std::string label = cloud::without_keys(old.label);
  names.insert(label.substr(label.find_last_of("./") + 1));
  return std::any_of(first, last, [&](const auto& entry) {
    const Declaration& gap = *entry.second;
    const std::string written = gap.label + dumped(gap.value);
    const auto is_written = [&](const std::string& name) { return written.contains(name); };
    return gap.form == Form::unread || gap.type == kRemoteType ||
           std::ranges::any_of(names, is_written);
  });
}

bool RevisionPair::is_filtered_out(const Declaration& old) const {
  const std::size_t open = old.label.rfind("[\"");
  if (open == std::string::npos || !old.label.ends_with("\"]")) return false;
  const std::string index = old.label.substr(open);
  const auto times_in = [key = index.substr(2, index.size() - 4)](const Revision& revision) {
    return revision.filtered_keys.contains(key) ? revision.filtered_keys.at(key) : 0;
  };
  return times_in(after) > times_in(before) &&
         std::ranges::none_of(after.declarations, [&](const Declaration& one) {
           return one.type == old.type && one.label.ends_with(index) && matching.is_added(one);
         });
}

std::optional<Origin> RevisionPair::switch_of(const Declaration& old) const {
  if (old.form != Form::terraform || is_released(old, after) || may_have_moved(old))
    return std::nullopt;
  const Declaration* gone = &old;  // or the outermost module that went with it
  for (const std::string& key : std::views::reverse(old.made_by)) {
    const Declaration* module = matching.find_old(key, old.scope);
    if (module != nullptr && matching.successor(*module) == nullptr) gone = module;
  }
  const auto without_index = [](const std::string& key) {
    return key.ends_with(']') ? key.substr(0, key.rfind('[')) : key;
  };
  const auto is_sibling = [&](const Declaration& one) {
    return one.scope == gone->scope && without_index(one.key) == without_index(gone->key);
  };
  if (!is_filtered_out(*gone) && std::ranges::any_of(after.declarations, is_sibling))
    return std::nullopt;
  for (const std::string& key : gone->made_by) {
    const Declaration* call = matching.find_old(key, old.scope);
    const Declaration* now = call == nullptr ? nullptr : matching.successor(*call);
    const auto is_same = [&](const char* name) {
      return at(call->value, name) == at(now->value, name);
    };
    if (now != nullptr && now->is_opaque && is_same("source") && is_same("version"))
      return now->origin;
  }
  const std::string label = cloud::without_keys(gone->label);
  const auto [first, last] = after.counts.equal_range(gone->type + label.substr(label.rfind('.')));
  const auto count = std::find_if(first, last, [&](const auto& one) {
    return folder_of(one.second.file, false) == folder_of(gone->origin.file, true);
  });
  return count == last ? std::nullopt : std::optional(count->second);
}

std::string RevisionPair::folder_of(const std::string& file, bool is_old) const {
  return std::filesystem::path(file)
      .lexically_normal()
      .lexically_proximate(is_old ? before.folder : after.folder)
      .parent_path();
}

std::set<std::string> identities_of(const Declaration& declaration) {
  std::set<std::string> names;
  any_field(declaration.value, "", [&](const std::string& field, const Json& value) {
    if (value.is_string() && !is_unknown_value(value) && !text(value).empty() &&
        cloud::matches(text(settings_table("identities")), field))
      names.insert(text(value).substr(0, text(value).find_last_of(":@")));
    return false;
  });
  return names;
}

std::vector<Change*> in_trial_order(std::vector<Change>& changes) {
  std::map<const Declaration*, std::size_t> counts;
  std::vector<Change*> order;
  for (Change& change : changes) {
    ++counts[&change.edits.front().owner()];
    order.push_back(&change);
  }
  std::ranges::stable_sort(order, {},
                           [&](Change* one) { return counts[&one->edits.front().owner()]; });
  return order;
}

void add_switched_off(const std::string& component, const Origin& origin, const Origin& line,
                      const std::string& name, const std::string& before, Change& change) {
  change.result.mutable_location()->set_file(line.file);
  change.result.mutable_location()->set_line(line.line);
  add_protection(component, {line.file, 0, origin.resource, origin.type}, name, {.text = before},
                 {.text = "0", .failure = "Terraform destroys all of them."}, true, change);
}

void add_protection(const std::string& component, const Origin& origin, const std::string& name,
                    const Level& before, const Level& after, bool is_worse, Change& change) {
  v1::SourceChange& result = change.result;
  v1::ProtectionChange& protection = *result.add_protections();
  protection.set_component(component);
  *protection.mutable_origin() = location_at(origin, origin.resource);
  protection.set_name(name);
  protection.set_before(before.text);
  protection.set_after(after.text);
  protection.set_is_worse(is_worse);
  if (!is_worse) return;
  protection.set_failure(after.failure.empty() ? std::string(protections::rule_of(name).failure)
                                               : after.failure);
  change.new_lines.insert(change.new_lines.end(), after.lines.begin(), after.lines.end());
  change.old_lines.insert(change.old_lines.end(), before.lines.begin(), before.lines.end());
}

}  // namespace chokepoint::import::changes
