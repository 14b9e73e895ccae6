#include "cli/render/annotations.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <string_view>

#include "analysis/gate/baseline.h"
#include "analysis/gate/edits.h"
#include "base/escape.h"
#include "cli/render/changes.h"

namespace chokepoint::cli {
namespace {

// GitHub shows no more for one job.
constexpr std::size_t kMostAnnotations = 50;

std::string percent_encoded(std::string_view text, std::string_view special) {
  std::string result;
  for (const char c : escape_line(text)) {
    if (!special.contains(c)) {
      result += c;
    } else {
      result += fmt::format("%{:02X}", c);
    }
  }
  return result;
}

std::string annotation(const v1::Origin& place, const std::string& message,
                       const std::filesystem::path& root) {
  const std::string file = (root / place.file()).lexically_normal().lexically_proximate(root);
  return fmt::format("::error file={},line={},title=Chokepoint::{}\n", percent_encoded(file, "%:,"),
                     std::max(1U, place.line()), percent_encoded(message, "%"));
}

}  // namespace

std::string gate_annotations(const std::vector<v1::SearchReport>& reports,
                             const std::filesystem::path& root) {
  std::vector<std::string> lines;
  for (const v1::SearchReport& report : reports) {
    std::set<std::string> explained;  // ids of findings
    for (const sim::SharedEdit& edit : sim::edits_of(report.baseline())) {
      for (const v1::SourceChange* one : edit)
        explained.insert(one->findings().begin(), one->findings().end());
      const v1::SourceChange& change = *edit.front();
      if (change.is_worse() && !change.has_acceptance() && !change.location().file().empty())
        lines.push_back(annotation(change.location(), edit_message(report, edit), root));
    }
    for (const v1::Finding& finding : report.findings()) {
      if (!sim::is_regression(finding) || finding.has_acceptance() ||
          explained.contains(finding.id()))
        continue;
      lines.push_back(annotation(finding.location(), finding.summary(), root));
    }
  }
  lines.resize(std::min(lines.size(), kMostAnnotations));
  std::string text;
  for (const std::string& line : lines) text += line;
  return text;
}

}  // namespace chokepoint::cli
