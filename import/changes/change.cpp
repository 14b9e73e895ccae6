#include "import/changes/change.h"

#include <algorithm>

#include "import/changes/breakage.h"

namespace chokepoint::import::changes {

RevisionPair::RevisionPair(const Revision& old_revision, const Revision& new_revision)
    : before(old_revision), after(new_revision), matching(before, after) {
  for (const Declaration& one : after.declarations) {
    if ((one.is_opaque || one.form == Form::unread) && matching.is_added(one))
      folders_with_gaps_.insert(folder_of(one.origin.file, false));
  }
}

bool RevisionPair::may_have_moved(const std::string& old_file) const {
  return folders_with_gaps_.contains(folder_of(old_file, true));
}

std::string RevisionPair::folder_of(const std::string& file, bool is_old) const {
  return std::filesystem::path(file)
      .lexically_normal()
      .lexically_proximate(is_old ? before.folder : after.folder)
      .parent_path();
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
  protection.set_failure(after.failure);
  change.new_lines.insert(change.new_lines.end(), after.lines.begin(), after.lines.end());
  change.old_lines.insert(change.old_lines.end(), before.lines.begin(), before.lines.end());
}

}  // namespace chokepoint::import::changes
