#include "cli/render/source_review.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstddef>
#include <filesystem>
#include <limits>
#include <ranges>
#include <string_view>
#include <utility>
#include <vector>

#include "base/escape.h"
#include "cli/render/table.h"

namespace chokepoint::cli {
namespace {

constexpr std::ptrdiff_t kSourceScreenLines = 26;
constexpr std::size_t kAllLines = std::numeric_limits<std::size_t>::max();
constexpr std::size_t kLinesWithNextStep = 5;
constexpr std::string_view kChainIndent = "     ";

// One row of a chain.
struct QuotedLine {
  std::string place;
  char mark = ' ';  // - and + for the lines of a patch
  std::string code = {};
  std::string meaning = {};
};

std::string labelled(std::string label, std::string_view text, Tone tone, Colour colour,
                     std::size_t most_lines = kAllLines) {
  std::string lines;
  for (const std::string& line : wrap(escape_line(text), kLineWidth - label.size(), most_lines)) {
    lines += paint(label, Tone::dim, colour) + paint(line, tone, colour) + "\n";
    label.assign(label.size(), ' ');
  }
  return lines;
}

std::string place_in(const std::string& folder, const std::string& file, unsigned line) {
  const std::filesystem::path inner =
      std::filesystem::path(file).lexically_normal().lexically_relative(
          std::filesystem::path(folder).lexically_normal());
  const bool is_inside = !inner.empty() && inner != "." && *inner.begin() != "..";
  const std::string name = escape_line(is_inside ? inner.string() : file);
  return line > 0 ? fmt::format("{}:{}", name, line) : name;
}

// Leaves out the lines that are empty, or only aligned anew.
void add_hunk_rows(const v1::Hunk& hunk, const std::string& folder, std::vector<QuotedLine>& rows) {
  bool has_place = false;
  const auto add = [&](char mark, const auto& lines, const auto& others) {
    for (int index = 0; index < lines.size(); ++index) {
      const std::string code = bare_code(lines[index]);
      if (code.empty() || std::ranges::count(others, code, bare_code) > 0) continue;
      const unsigned line = hunk.line() + static_cast<unsigned>(index);
      rows.push_back(
          {std::exchange(has_place, true) ? "" : place_in(folder, hunk.file(), line), mark, code});
    }
  };
  add('-', hunk.removed(), hunk.added());
  add('+', hunk.added(), hunk.removed());
}

std::vector<QuotedLine> rows_of_chain(const v1::WeakPart& part, const std::string& folder) {
  std::vector<QuotedLine> patch;
  for (const v1::Hunk& hunk : part.patch().hunks()) add_hunk_rows(hunk, folder, patch);
  std::vector<QuotedLine> rows;
  for (const v1::SourceLine& line : part.lines()) {
    const std::string place = place_in(folder, line.file(), line.line());
    const auto replaces_it = [&](const QuotedLine& one) {
      return one.place == place && one.mark == '-';
    };
    if (std::ranges::none_of(patch, replaces_it))
      rows.push_back({place, ' ', quoted_setting(line), escape_line(line.meaning())});
  }
  rows.insert(rows.end(), patch.begin(), patch.end());
  return rows;
}

std::string aligned_rows(const std::vector<QuotedLine>& rows, Colour colour) {
  constexpr std::size_t kWidestCode = 36;  // a wider one moves its meaning
  std::size_t place_width = 0;
  std::size_t code_width = 0;
  for (const QuotedLine& row : rows) {
    place_width = std::max(place_width, width_of(row.place));
    code_width = std::max(code_width, std::min(kWidestCode, width_of(row.code)));
  }
  std::string text;
  for (const QuotedLine& row : rows) {
    const std::size_t used = kChainIndent.size() + place_width + 3;
    const std::size_t room = std::max(kWidestCode, kLineWidth - std::min(kLineWidth, used));
    const std::string code = wrap(row.code, room, 1).front();
    const Tone tone = row.mark == '-' ? Tone::bad : row.mark == '+' ? Tone::good : Tone::plain;
    text += std::string(kChainIndent) + paint(row.place, Tone::dim, colour);
    if (!code.empty() || !row.meaning.empty()) {
      text += std::string(place_width - width_of(row.place) + 1, ' ') +
              paint(fmt::format("{} {}", row.mark, code), tone, colour);
    }
    const std::size_t gap = 2 + std::max(code_width, width_of(code)) - width_of(code);
    if (row.meaning.empty()) {
      text += "\n";
    } else if (width_of(code) + 2 + width_of(row.meaning) <= room) {
      const bool is_aligned = width_of(code) + gap + width_of(row.meaning) <= room;
      text += std::string(is_aligned ? gap : 2, ' ') + paint(row.meaning, Tone::dim, colour) + "\n";
    } else {
      text += "\n" + labelled(std::string(kChainIndent) + "  ", row.meaning, Tone::dim, colour);
    }
  }
  return text;
}

class SourceScreen {
 public:
  SourceScreen(const v1::SourceReview& review, const std::string& folder, bool offers_patch,
               Colour colour)
      : review_(review), folder_(folder), offers_patch_(offers_patch), colour_(colour) {
    for (const v1::WeakPart& part : review.parts())
      (part.bearing() == v1::BEARING_SINGLE ? singles_ : items_).push_back(&part);
  }

  // So many parts get their chain, and so many their sentence. One line names the others.
  std::string write(std::size_t with_chain, std::size_t with_text, int gaps) const {
    std::string text = labelled("", review_.headline(), Tone::strong, colour_);
    for (std::size_t index = 0; index < std::min(with_text, items_.size()); ++index) {
      const v1::WeakPart& part = *items_[index];
      const bool is_question = part.bearing() == v1::BEARING_QUESTION;
      if (index <= with_chain) text += "\n";
      text += labelled(fmt::format("{}. {}", index + 1, is_question ? "ask  " : ""),
                       is_question ? part.text() + " " + part.question() : part.text(),
                       is_question ? Tone::warning : Tone::strong, colour_);
      if (index < with_chain) text += chain_lines(part, folder_, colour_);
    }
    text += "\n" + other_items(with_text);
    if (review_.redundant().empty()) text += single_rows(with_text);
    for (const std::string& line : review_.summary())
      text += labelled("", line, Tone::plain, colour_, 3);
    const int all_gaps = review_.unread_size();
    for (int gap = 0; gap < std::min(gaps, all_gaps); ++gap) {
      const std::string count = all_gaps > 1 ? fmt::format(" ({} of {})", gap + 1, all_gaps) : "";
      text += labelled("", fmt::format("Incomplete{}: {}", count, review_.unread(gap)),
                       Tone::warning, colour_, gap == 0 ? kLinesWithNextStep : 2);
    }
    const bool has_patch = offers_patch_ && std::ranges::any_of(items_, &v1::WeakPart::has_patch);
    return text +
           paint(fmt::format("{}--all shows every finding and assumption.",
                             has_patch ? "--patch FILE writes the tested changes. " : ""),
                 Tone::dim, colour_) +
           "\n";
  }

  std::size_t parts() const {
    return review_.redundant().empty() ? singles_.size() : items_.size();
  }

 private:
  std::string other_items(std::size_t shown) const {
    std::string text;
    const auto add = [&](const char* label, v1::Bearing bearing, bool has_copies) {
      std::vector<std::string> names;
      for (const v1::WeakPart* part : items_ | std::views::drop(shown)) {
        if (part->bearing() != bearing ||
            has_copies != (std::ranges::count(part->defeats(), part->component()) > 0))
          continue;
        const auto listed = has_copies ? std::vector(part->defeats().begin(), part->defeats().end())
                                       : std::vector{part->component()};
        for (const std::string& name : listed) {
          if (std::ranges::count(names, name) == 0) names.push_back(name);
        }
      }
      if (!names.empty())
        text += labelled("", fmt::format("{}: {}.", label, fmt::join(names, ", ")), Tone::plain,
                         colour_, 2);
    };
    add("Also single, and needed", v1::BEARING_DEFEATS, false);
    add("Also with copies that fail together", v1::BEARING_DEFEATS, true);
    add("Also single as far as these files show, and perhaps needed", v1::BEARING_QUESTION, false);
    add("Also with copies that may fail together", v1::BEARING_QUESTION, true);
    return text;
  }

  std::string single_rows(std::size_t most) const {
    Table table({Align::left, Align::left, Align::left});
    std::vector<std::string> others;
    std::size_t count = 0;
    for (const v1::WeakPart* part : singles_) {
      const v1::SourceLine& line = part->lines(0);
      if (line.is_guess()) continue;  // the summary names it
      if (++count > most) {
        others.push_back(part->component());
        continue;
      }
      table.add({{part->component()},
                 {place_in(folder_, line.file(), line.line()), Tone::dim},
                 {part->text()}});
    }
    if (count == 0) return "";
    std::string text = "Single, as you wrote:\n" + table.text(colour_);
    if (!others.empty())
      text +=
          labelled("  and ", fmt::format("{}", fmt::join(others, ", ")), Tone::plain, colour_, 4);
    return text + "\n";
  }

  const v1::SourceReview& review_;
  const std::string& folder_;
  bool offers_patch_;
  Colour colour_;
  std::vector<const v1::WeakPart*> items_;
  std::vector<const v1::WeakPart*> singles_;
};

}  // namespace

std::string bare_code(std::string_view line) {
  std::string code;
  for (const char c : line) {
    const bool is_blank = c == ' ' || c == '\t' || c == '\r' || c == '\n';
    if (!is_blank || (!code.empty() && code.back() != ' ')) code += is_blank ? ' ' : c;
  }
  if (code.ends_with(' ')) code.pop_back();
  return escape_line(code);
}

std::string quoted_setting(const v1::SourceLine& line) {
  std::string setting = escape_line(line.setting());
  if (line.is_default() && !setting.empty())
    return "no " + setting + (line.value().empty() ? "" : ", so " + escape_line(line.value()));
  if (setting.empty() || line.value().empty()) return setting;
  const std::string extension = std::filesystem::path(line.file()).extension().string();
  const bool is_hcl =
      extension == ".tf" || extension == ".tfvars" || extension == ".hcl" || extension == ".tofu";
  return fmt::format("{}{} {}", setting, is_hcl ? " =" : ":", escape_line(line.value()));
}

std::string chain_lines(const v1::WeakPart& part, const std::string& folder, Colour colour) {
  std::string text = aligned_rows(rows_of_chain(part, folder), colour);
  if (part.has_patch())
    return text + labelled("   tested  ", part.patch().result(), Tone::good, colour);
  return part.advice().empty()
             ? text
             : text + labelled("   untested  ", part.advice(), Tone::plain, colour);
}

std::string source_review_text(const v1::SourceReview& review, const std::string& folder,
                               bool offers_patch, Colour colour) {
  constexpr std::size_t kMostRows = 12;
  constexpr std::size_t kMostChains = 4;
  const SourceScreen screen(review, folder, offers_patch, colour);
  std::size_t with_text = std::min(screen.parts(), kMostRows);
  std::size_t with_chain = std::min(with_text, kMostChains);
  const auto fits = [&](int gaps) {
    return std::ranges::count(screen.write(with_chain, with_text, gaps), '\n') <=
           kSourceScreenLines;
  };
  while (!fits(1) && with_text > 1) {
    // The first two chains matter more than further sentences.
    if (with_text > with_chain + 2 || (with_chain <= 2 && with_text > with_chain)) {
      --with_text;
    } else if (--with_chain == 0) {
      with_chain = with_text = 1;
    }
  }
  int gaps = 1;
  while (gaps < review.unread_size() && fits(gaps + 1)) ++gaps;
  return screen.write(with_chain, with_text, gaps);
}

}  // namespace chokepoint::cli
