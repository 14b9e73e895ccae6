#include "scenarios/loader/format_version.h"
#include "scenarios/loader/read_message.h"
#include "scenarios/loader/spell_out.h"

namespace chokepoint {
namespace {

// A single value is shown itself, a list or mapping by the key in front of it.
Position shown_at(const Located& located) {
  const bool is_single = located.value != nullptr && !located.value->text.empty();
  return is_single ? located.value->at : located.key;
}

}  // namespace

void Reading::refuse(const Path& path, std::initializer_list<std::string_view> fields,
                     const Mistake& mistake) const {
  Position at = shown_at(locate(*tree, path));
  bool is_shown = false;
  for (const std::string_view name : fields) {
    const Path field = path / name;
    if (unread.touches(field)) return;
    const Located located = locate(*tree, field);
    if (is_shown || located.value == nullptr) continue;
    at = shown_at(located);
    is_shown = true;
  }
  problems.add({at, mistake.message, mistake.hint, mistake.code});
}

void Reading::refuse_key(const Path& path, const Mistake& mistake) const {
  problems.add({locate(*tree, path).key, mistake.message, mistake.hint});
}

bool Reading::wants(const Path& path) const { return problems.wants(locate(*tree, path).key); }

bool Reading::is_written(const Path& path) const { return locate(*tree, path).value != nullptr; }

std::optional<Reading> read_source(const Source& source, google::protobuf::Message& message,
                                   std::string_view hint, Problems& problems) {
  const NodePtr root = accept_format(parse_document(source, problems), problems);
  if (root == nullptr) return std::nullopt;
  if (root->kind != Node::Kind::map) {
    problems.add({root->at, "expected a mapping", std::string(hint)});
    return std::nullopt;
  }
  return read_message(spelt_out(root, message.GetDescriptor()), message, problems);
}

}  // namespace chokepoint
