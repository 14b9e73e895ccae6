#include "import/changes/templates.h"

#include <re2/re2.h>

#include <algorithm>
#include <filesystem>
#include <string>
#include <tuple>

#include "import/changes/settings.h"
#include "import/cloud/pattern.h"
#include "import/lines/locator.h"

namespace chokepoint::import::changes {
namespace {

namespace fs = std::filesystem;

// The name of a file within the templates, which is the same in both revisions.
fs::path template_name(const std::string& file, const Declaration& templates) {
  return fs::path(file).lexically_proximate(templates.origin.file);
}

// Whether the difference has this key, at its place or within its values.
bool has_key(const Difference& difference, const std::string& key) {
  const auto is_within = [&](const Json* value) {
    return value != nullptr && dumped(*value).contains('"' + key + "\":");
  };
  return std::ranges::contains(difference.steps, key) || is_within(difference.before) ||
         is_within(difference.after);
}

// A difference of an object, and the template that makes that object.
struct RenderedEdit {
  fs::path name;
  const Edit* edit = nullptr;
};

std::vector<RenderedEdit> rendered_edits(const Edit& templates, const std::vector<Edit>& edits,
                                         const Revision& before, const Revision& after) {
  std::vector<RenderedEdit> rendered;
  for (const Edit& edit : edits) {
    const auto add = [&](const Declaration* one, const Revision& side, const Declaration& chart) {
      if (one == nullptr || one->form != Form::kubernetes) return;
      const fs::path name = template_name(home_of(side.inputs.cluster[one->index]).file, chart);
      if (!name.empty() && *name.begin() != "..") rendered.push_back({name, &edit});
    };
    add(edit.before, before, *templates.before);
    add(edit.after, after, *templates.after);
  }
  return rendered;
}

// Whether an object of this template differs in the key of the line. Any relevant difference
// counts for a line without a key, and any object of the chart for a file of helpers.
bool is_rendered(const std::string& words, const fs::path& name,
                 const std::vector<RenderedEdit>& edits) {
  static const RE2 kKey(R"(^(?:- )?([\w./-]+) ?:(?: |$))");
  std::string key;
  RE2::PartialMatch(words, kKey, &key);
  return std::ranges::any_of(edits, [&](const RenderedEdit& one) {
    return (one.name == name || name.filename().string().starts_with('_')) &&
           (key.empty() ? !is_irrelevant(one.edit->owner(), one.edit->difference)
                        : has_key(one.edit->difference, key));
  });
}

// Whether any difference has the value of this line of a values file. A switch or a section shows
// in any difference at all, and the version of an image is irrelevant. A new image or checksum
// shows no switch, and has digits by chance.
bool is_value_rendered(const std::string& words, const std::vector<Edit>& edits) {
  static const RE2 kSetting(R"(^(?:- )?(?:([\w./-]+) ?:(?: |$))?([\w./-]*))");
  std::string key;
  std::string value;
  RE2::PartialMatch(words, kSetting, &key, &value);
  if (key == "tag" || key == "digest" || key == "image") return true;
  const bool is_switch = value == "true" || value == "false";
  const bool is_plain = is_switch || cloud::is_digits(value);
  if (is_switch) value.clear();
  const auto has_it = [&](const Json* side) {
    return side != nullptr && dumped(*side).contains(value);
  };
  const auto ends_in_it = [&](const Json& side) {
    return !is_switch && (":" + text(side)).ends_with(":" + value);
  };
  return std::ranges::any_of(edits, [&](const Edit& edit) {
    const Difference& one = edit.difference;
    if (edit.owner().form == Form::unread) return false;
    if (has_key(one, key)) return true;
    if (is_plain && one.before != nullptr && one.after != nullptr &&
        is_irrelevant(edit.owner(), one))
      return ends_in_it(*one.before) || ends_in_it(*one.after);
    return has_it(one.before) || has_it(one.after);
  });
}

}  // namespace

std::optional<Origin> unrendered_edit(const Edit& templates, const std::vector<Edit>& edits,
                                      const Revision& before, const Revision& after) {
  const std::vector<RenderedEdit> rendered = rendered_edits(templates, edits, before, after);
  const Declaration& now = *templates.after;
  std::vector<std::tuple<bool, std::string, std::uint32_t>> unrendered;
  bool has_other_lines = false;
  for (const Declaration* side : {templates.after, templates.before}) {
    const Declaration& other = side == &now ? *templates.before : now;
    for (const auto& [words, place] : side->text) {
      const fs::path name = template_name(place.file, *side);
      const auto count_in = [&](const Declaration& chart) {
        const auto [first, last] = chart.text.equal_range(words);
        return std::count_if(first, last, [&](const auto& one) {
          return template_name(one.second.file, chart) == name;
        });
      };
      // A line that has only moved to another file is no edit.
      if (side->text.count(words) <= other.text.count(words) || count_in(*side) <= count_in(other))
        continue;
      has_other_lines = true;
      if (*name.begin() == ".." ? !is_value_rendered(words, edits)
                                : !is_rendered(words, name, rendered))
        unrendered.emplace_back(side != &now, (now.origin.file / name).lexically_normal(),
                                side == &now ? place.line : 0);
    }
  }
  if (!unrendered.empty()) {
    const auto [is_removed, file, line] = std::ranges::min(unrendered);
    return Origin{.file = file, .line = line};
  }
  // Lines have only changed their order or their indentation.
  if (has_other_lines || is_rendered("", "_", rendered)) return std::nullopt;
  return now.origin;
}

}  // namespace chokepoint::import::changes
