#include "import/changes/reverts.h"

#include <fmt/format.h>
#include <re2/re2.h>

#include <algorithm>
#include <cstdint>
#include <cstdlib>
#include <ranges>
#include <tuple>
#include <utility>

#include "base/encoding.h"
#include "import/changes/locations.h"
#include "import/changes/settings.h"
#include "import/files/border.h"
#include "import/patch/diff.h"
#include "import/paths.h"

namespace chokepoint::import::changes {
namespace {

std::string key_in_line(const std::string& line) {
  static const RE2 kKey(R"re(^[\s"-]*([\w./-]+)"?\s*[:=])re");
  std::string key;
  RE2::PartialMatch(line, kKey, &key);
  return key;
}

// Without its comment and its layout.
std::string code_in_line(std::string line) {
  static const RE2 kMargins(R"((?s)(^|\s)(#|//).*|^\s*|\s+$)", RE2::Latin1);
  static const RE2 kBlanks(R"(\s+)", RE2::Latin1);
  line.erase(0, byte_order_mark_of(line).size());
  for (int round = 0; round < 2; ++round) RE2::GlobalReplace(&line, kMargins, "");
  RE2::GlobalReplace(&line, kBlanks, " ");
  return line;
}

// The hunk itself, and each of its settings alone: a hunk may join edits of neighbours.
std::vector<v1::Hunk> parts_of(const v1::Hunk& hunk) {
  std::vector<v1::Hunk> parts = {hunk};
  const auto add = [&](int offset) -> v1::Hunk& {
    v1::Hunk& part = parts.emplace_back();
    part.set_file(hunk.file());
    part.set_line(hunk.line() + static_cast<std::uint32_t>(offset));
    return part;
  };
  for (int i = 0; i < hunk.removed_size() && hunk.removed_size() + hunk.added_size() > 1; ++i) {
    const std::string key = key_in_line(hunk.removed(i));
    const auto old = std::ranges::find(hunk.added(), key, key_in_line);
    const bool was_there = old != hunk.added().end();
    if (key.empty() || (was_there && code_in_line(*old) == code_in_line(hunk.removed(i)))) continue;
    v1::Hunk& part = add(i);
    part.add_removed(hunk.removed(i));
    if (was_there) part.add_added(*old);
  }
  for (const std::string& old : hunk.added()) {
    const std::string key = key_in_line(old);
    if (!key.empty() && !hunk.removed().empty() &&
        !std::ranges::contains(hunk.removed(), key, key_in_line))
      add(0).add_added(old);
  }
  if (parts.size() == 2 && parts[0].SerializeAsString() == parts[1].SerializeAsString())
    parts.pop_back();
  return parts;
}

bool has_private_name(const std::string& code, const Revision& revision) {
  const auto is_within = [&](const std::string& name) { return code.contains(name); };
  return std::ranges::any_of(revision.declarations, [&](const Declaration& one) {
    return std::ranges::any_of(one.private_names, is_within);
  });
}

// Without comments, and without the lines that are only aligned anew. Nothing if it may be secret.
std::optional<v1::Hunk> printable_hunk(const v1::Hunk& hunk, const Revision& before,
                                       const Revision& after) {
  // A longer number may be a PIN or an account.
  static const RE2 kSetting(
      R"re("?[A-Za-z][\w./-]*"?(?:: | ?= ?)["']?(?i:\d{1,3}%?|true|false|)re" +
      text(settings_table("keywords")) + R"re()["']?([,} ]|$))re");
  static const RE2 kOpening(R"([A-Za-z][\w./-]*(?::$|(?::| ?=)? ?[{\[]))");
  v1::Hunk shown;
  shown.set_file(hunk.file());
  shown.set_line(hunk.line());
  for (const bool is_added : {false, true}) {
    for (const std::string& line : is_added ? hunk.added() : hunk.removed()) {
      const std::string code = code_in_line(line);
      if (code.empty() ||
          std::ranges::contains(is_added ? hunk.removed() : hunk.added(), code, code_in_line))
        continue;
      std::string rest = code;
      RE2::GlobalReplace(&rest, kSetting, "\\1");
      RE2::GlobalReplace(&rest, kOpening, "");
      if (rest.find_first_not_of(" {}[],-") != std::string::npos || may_have_secret(code) ||
          has_private_name(code, before) || has_private_name(code, after))
        return std::nullopt;
      is_added ? shown.add_added(code) : shown.add_removed(code);
    }
  }
  return shown;
}

// Lower for the hunks that are more likely to undo the setting at this line.
auto distance_of(const v1::Hunk& hunk, const v1::SourceLine& place) {
  const std::int64_t offset = std::int64_t{place.line()} - hunk.line();
  const bool is_within = offset >= 0 && offset < hunk.removed_size();
  const auto names_it = [&](const std::string& line) {
    const std::string key = key_in_line(line);
    return !key.empty() && place.setting().ends_with(key);
  };
  return std::tuple(hunk.file() != place.file(),
                    std::ranges::none_of(hunk.removed(), names_it) &&
                        std::ranges::none_of(hunk.added(), names_it),
                    is_within ? 0 : std::abs(offset), hunk.removed_size() + hunk.added_size());
}

bool overlap(const v1::Hunk& one, const v1::Hunk& other) {
  const auto end_of = [](const v1::Hunk& hunk) {
    return hunk.line() + static_cast<std::uint32_t>(std::max(hunk.removed_size(), 1));
  };
  return one.file() == other.file() && one.line() < end_of(other) && other.line() < end_of(one);
}

Revert revert_with(std::vector<v1::Hunk> hunks, const std::map<std::string, std::string>& texts) {
  std::ranges::sort(hunks, {},
                    [](const v1::Hunk& one) { return std::pair(one.file(), one.line()); });
  Revert revert{hunks};
  for (const v1::Hunk& hunk : std::views::reverse(hunks)) {
    const std::string& text = texts.at(hunk.file());
    PatchedFile& file =
        revert.files.try_emplace(hunk.file(), PatchedFile{text, text, real_path(hunk.file())})
            .first->second;
    file.after = with_hunk(file.after, hunk);
  }
  return revert;
}

}  // namespace

std::vector<Revert> reverts_of(const v1::SourceChange& change, const Revision& before,
                               const Revision& after, std::size_t most) {
  constexpr std::size_t kMostEditedLines = 300;  // the time of a diff grows with their cube
  const v1::Origin& place = change.location();
  std::set<std::string> names = after.files;
  names.insert(place.file());
  for (const Declaration& one : after.declarations) {
    names.insert(one.origin.file);
    for (const auto& [words, line] : one.text) names.insert(line.file);
  }
  std::map<std::string, std::string> texts;
  std::vector<v1::Hunk> hunks;
  for (const std::string& name : names) {
    const auto [old, now] = versions_of_file(name, before, after);
    if (now.empty() || old.empty() || now == old) continue;
    texts[name] = now;
    for (const v1::Hunk& hunk : hunks_between(name, now, old, kMostEditedLines))
      std::ranges::move(parts_of(hunk), std::back_inserter(hunks));
  }
  const auto sorted_for = [&](const v1::SourceLine& line) {
    std::vector<v1::Hunk> nearest = hunks;
    std::ranges::stable_sort(nearest, {},
                             [&](const auto& hunk) { return distance_of(hunk, line); });
    nearest.resize(std::min(nearest.size(), most));
    return nearest;
  };
  std::vector<v1::Hunk> others;
  for (const v1::SourceLine& line : place.lines()) {
    if (!line.setting().empty() && !hunks.empty()) others.push_back(sorted_for(line).front());
  }
  v1::SourceLine own;
  own.set_file(place.file());
  own.set_line(place.line());
  own.set_setting(change.attribute());
  std::vector<Revert> reverts;
  for (const v1::Hunk& hunk : sorted_for(own)) {
    std::vector<v1::Hunk> all = {hunk};
    for (const v1::Hunk& other : others) {
      if (std::ranges::none_of(all, [&](const v1::Hunk& one) { return overlap(one, other); }))
        all.push_back(other);
    }
    reverts.push_back(revert_with(std::move(all), texts));
  }
  return reverts;
}

v1::Patch patch_of_revert(const Revert& revert, const Revision& before, const Revision& after,
                          const std::string& baseline) {
  constexpr int kMostShownLines = 6;
  v1::Patch patch;
  std::vector<std::string> places;
  int removed = 0;
  int added = 0;
  for (const v1::Hunk& hunk : revert.hunks) {
    const std::optional<v1::Hunk> shown = printable_hunk(hunk, before, after);
    if (shown && shown->removed_size() + shown->added_size() <= kMostShownLines)
      *patch.add_hunks() = *shown;
    places.push_back(fmt::format("{}:{}", hunk.file(), hunk.line()));
    removed += hunk.removed_size();
    added += hunk.added_size();
  }
  if (patch.hunks_size() < std::ssize(revert.hunks)) patch.clear_hunks();
  const int count = added == 0 ? removed : added;
  const std::string lines = count == 1 ? "the line" : fmt::format("the {} lines", count);
  patch.set_result(added == 0
                       ? fmt::format("Delete {} at {}.", lines, abridged(places))
                       : fmt::format("Restore {} of {} at {}.", lines, baseline, abridged(places)));
  return patch;
}

}  // namespace chokepoint::import::changes
