// Reads comments of the form `# chokepoint:accept [until=2027-03-31] REASON`.
#include <re2/re2.h>

#include <sstream>

#include "base/encoding.h"
#include "base/secrets.h"
#include "import/changes/listing.h"
#include "import/changes/locations.h"
#include "import/files/border.h"

namespace chokepoint::import::changes {
namespace {

// The acceptance ends where one of these lines begins.
void add_later_namesakes(const std::set<std::string>& labels, const Revision& revision,
                         v1::Origin& location) {
  for (const Declaration& one : revision.declarations) {
    if (!labels.contains(one.label) || one.origin.file != location.file() ||
        one.origin.line <= location.line())
      continue;
    v1::SourceLine& line = *location.add_lines();
    line.set_of(one.label);
    line.set_file(one.origin.file);
    line.set_line(one.origin.line);
    line.set_meaning("another resource of this name, which is not accepted");
  }
}

// A comment on a line of its own is about the next line that is no comment.
void list_acceptances_in(const std::string& file, std::string content, Revision& revision) {
  static const RE2 kComment(
      R"((?:^|\s)(?:#|//)\s*chokepoint:\s*accept\b:?\s*(?:until[=: ]\s*(\d\S*?):?(?:\s+|$))?(.*?)\s*$)",
      RE2::Latin1);
  static const RE2 kLaterDay(R"((?i)(?:until|expires)\W{0,4}(\d{4}-\d+-\d+))", RE2::Latin1);
  static const RE2 kLineEnd(R"(\r\n?)", RE2::Latin1);
  static const RE2 kNoBreakSpace(R"(\xC2\xA0)", RE2::Latin1);
  content.erase(0, byte_order_mark_of(content).size());
  RE2::GlobalReplace(&content, kLineEnd, "\n");
  RE2::GlobalReplace(&content, kNoBreakSpace, " ");
  std::istringstream lines(content);
  std::size_t waiting = revision.accepted.size();
  std::uint32_t number = 0;
  for (std::string line; std::getline(lines, line);) {
    ++number;
    std::string until;
    std::string reason;
    if (RE2::PartialMatch(line, kComment, &until, &reason)) {
      if (until.empty()) RE2::PartialMatch(reason, kLaterDay, &until);
      v1::Acceptance& acceptance = revision.accepted.emplace_back();
      acceptance.set_reason(mask_secrets(reason));
      acceptance.set_until(until);
      acceptance.mutable_location()->set_file(file);
      acceptance.mutable_location()->set_line(number);
    }
    if (!has_code(line)) continue;
    for (; waiting < revision.accepted.size(); ++waiting) {
      v1::Acceptance& acceptance = revision.accepted[waiting];
      acceptance.mutable_location()->set_line(number);
      std::set<std::string> labels;
      for (const Declaration& one : revision.declarations) {
        if (one.origin.line == number && one.origin.file == file) labels.insert(one.label);
      }
      acceptance.mutable_about()->Assign(labels.begin(), labels.end());
      add_later_namesakes(labels, revision, *acceptance.mutable_location());
    }
  }
}

}  // namespace

void list_acceptances(Revision& revision) {
  constexpr std::size_t kMostBytes = std::size_t{16} << 20U;
  std::set<std::string> all = revision.files;
  for (const Declaration& one : revision.declarations) all.insert(one.origin.file);
  std::set<std::filesystem::path> seen;
  for (const std::string& file : all) {
    if (file.empty() || !is_file(file) || !seen.insert(real_path(file)).second) continue;
    const Result<std::string> content = read_bytes(file, kMostBytes);
    if (content && content->contains("chokepoint:")) list_acceptances_in(file, *content, revision);
  }
}

}  // namespace chokepoint::import::changes
