#include "import/call_list.h"

#include <fmt/format.h>
#include <re2/re2.h>

#include <algorithm>
#include <cstdint>
#include <filesystem>
#include <iterator>
#include <map>
#include <sstream>
#include <utility>

#include "import/files/border.h"
#include "import/files/decoded_input.h"
#include "scenarios/model/origins.h"

namespace chokepoint::import {
namespace {

namespace fs = std::filesystem;

constexpr std::size_t kLargestList = std::size_t{1} << 18U;
constexpr std::size_t kMostListedCalls = 20'000;
constexpr const char* kListSyntax =
    "write `web -> db`, `web -> mail (optional)`, `web -/> stats` or `complete`; # begins a "
    "comment";

struct ListedName {
  std::string name = {};
  bool is_optional = false;
};

// Takes names that commas separate. None if the text does not begin with a name.
std::vector<ListedName> take_names(re2::StringPiece& rest) {
  static const RE2 kName(R"(\s*(\w+(?:[-./]+\w+)*)\s*)");
  static const RE2 kOptional(R"((?i)\(\s*optional\s*\)\s*)");
  static const RE2 kComma(",");
  std::vector<ListedName> names;
  do {
    if (!RE2::Consume(&rest, kName, &names.emplace_back().name)) return {};
    names.back().is_optional = RE2::Consume(&rest, kOptional);
  } while (RE2::Consume(&rest, kComma));
  return names;
}

// Returns what is wrong with the statement; nothing if its calls were added.
std::string add_statement(const std::string& statement, const Line& place, CallList& list) {
  static const RE2 kArrow(R"(-+(/?)-*>)");
  re2::StringPiece rest = statement;
  std::vector<ListedName> callers = take_names(rest);
  if (callers.empty()) return "a line must begin with the name of a part";
  if (std::ranges::any_of(callers, &ListedName::is_optional))
    return "(optional) must follow the name of a part that is called";
  do {
    std::string slash;
    if (!RE2::Consume(&rest, kArrow, &slash)) return "an arrow must follow " + callers.back().name;
    std::vector<ListedName> callees = take_names(rest);
    if (callees.empty()) return "the name of a part must follow each arrow and each comma";
    if (!slash.empty() && std::ranges::any_of(callees, &ListedName::is_optional))
      return "a denied call cannot be optional";
    if (list.calls.size() + callers.size() * callees.size() > kMostListedCalls)
      return fmt::format("the list has more than {} calls", kMostListedCalls);
    const ListedCall::Kind kind =
        slash.empty() ? ListedCall::Kind::needed : ListedCall::Kind::denied;
    for (const ListedName& caller : callers) {
      for (const auto& [callee, is_optional] : callees) {
        Line line = place;
        line.setting = fmt::format("{} -{}> {}", caller.name, slash, callee);
        list.calls.push_back({caller.name, callee, is_optional ? ListedCall::Kind::optional : kind,
                              std::move(line)});
      }
    }
    callers = std::move(callees);
  } while (!rest.empty());
  return "";
}

Result<CallList> read_call_list(const std::string& file) {
  const Result<std::string> bytes = read_bytes(file, kLargestList);
  if (!bytes) return bytes.error();
  std::istringstream raw(*bytes);
  return parse_call_list(DecodedInput(raw).head(), file);
}

// As the user would spell them, by their real paths.
using Folders = std::map<fs::path, fs::path>;

void add_folders_above(fs::path path, Folders& folders) {
  if (!is_folder(path)) path = path.parent_path();
  path = (path / ".").lexically_normal();
  while (is_inside(path) && is_folder(path) && folders.try_emplace(real_path(path), path).second)
    path = (path / "..").lexically_normal();
}

}  // namespace

bool is_call_list(const std::string& path) { return fs::path(path).filename() == kCallListName; }

Result<CallList> parse_call_list(std::string_view text, const std::string& file) {
  static const RE2 kLineEnd(R"(\r\n?)", RE2::Latin1);
  static const RE2 kNoBreakSpace(R"(\xC2\xA0)", RE2::Latin1);
  static const RE2 kBlank(R"(\s*)");
  static const RE2 kComplete(R"((?i)\s*complete\s*)");
  std::string plain(text);
  RE2::GlobalReplace(&plain, kLineEnd, "\n");
  RE2::GlobalReplace(&plain, kNoBreakSpace, " ");
  std::istringstream lines(plain);
  CallList list;
  Line place{.file = file, .is_arrow = true};
  for (std::string line; std::getline(lines, line);) {
    ++place.line;
    line = in_ascii(line.substr(0, line.find('#')));
    if (RE2::FullMatch(line, kComplete)) {
      list.complete.push_back(place);
    } else if (!RE2::FullMatch(line, kBlank)) {
      if (std::string mistake = add_statement(line, place, list); !mistake.empty()) {
        return Error{.message = std::move(mistake),
                     .where = chokepoint::Span{.file = file, .line = static_cast<int>(place.line)},
                     .hint = kListSyntax};
      }
    }
  }
  return list;
}

void add_call_list(CallList list, Facts& facts) {
  std::ranges::move(list.calls, std::back_inserter(facts.listed.calls));
  std::ranges::move(list.complete, std::back_inserter(facts.listed.complete));
}

Result<std::set<fs::path>> read_call_lists(const std::vector<std::string>& named,
                                           const std::vector<std::string>& read, Facts& facts) {
  Folders folders;
  for (const std::string& path : named) {
    add_folders_above(path, folders);
    const fs::path beside = fs::path(path).parent_path();
    if (is_file(path)) folders.try_emplace(real_path(beside / "."), beside);
  }
  const Folders above_named = folders;
  for (const std::string& path : read) add_folders_above(path, folders);
  std::set<fs::path> done;
  for (const auto& entry : folders) {
    const fs::path& real = entry.first;
    const fs::path file = (entry.second / kCallListName).lexically_normal();
    if (!(is_link(file) ? admits(file) : is_inside(file) && is_file(file))) continue;
    Result<CallList> list = read_call_list(file);
    if (!list) return list.error();
    const auto is_in_it = [&](const std::string& path) { return is_below(real_path(path), real); };
    if (!above_named.contains(real) && !std::ranges::all_of(read, is_in_it)) {
      for (const Line& line : std::exchange(list->complete, {})) {
        facts.add_unapplied(line, "a list can be complete only for its own folder",
                            "review that folder, or move the list up");
      }
    }
    add_call_list(*std::move(list), facts);
    done.insert(real_path(file));
  }
  return done;
}

}  // namespace chokepoint::import
