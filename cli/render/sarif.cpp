#include "cli/render/sarif.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cctype>
#include <map>
#include <nlohmann/json.hpp>
#include <set>
#include <string_view>
#include <vector>

#include "analysis/briefing/finding.h"
#include "analysis/search/review/identity.h"
#include "base/escape.h"
#include "cli/render/briefing_markdown.h"
#include "cli/render/changes.h"
#include "cli/render/source_review.h"

namespace chokepoint::cli {
namespace {

using SarifJson = nlohmann::json;

constexpr const char* kSarifSchema =
    "https://docs.oasis-open.org/sarif/sarif/v2.1.0/errata01/os/schemas/sarif-schema-2.1.0.json";

// In a message, braces start placeholders (section 3.11.5) and brackets start links (3.11.6).
std::string sarif_literal(std::string_view text) {
  std::string result;
  for (const char c : escape_line(text)) {
    if (c == '[' || c == ']' || c == '\\') result += '\\';
    if (c == '{' || c == '}') result += c;
    result += c;
  }
  return result;
}

std::string sarif_uri(const std::string& file, const std::filesystem::path& root) {
  std::filesystem::path path = (root / file).lexically_normal();
  const std::filesystem::path relative = path.lexically_relative(root);
  if (!relative.empty() && *relative.begin() != "..") path = relative;
  std::string uri = path.is_absolute() ? "file://" : "";
  for (const char c : path.generic_string()) {
    const auto byte = static_cast<unsigned char>(c);
    const bool is_safe = std::isalnum(byte) != 0 || std::string_view("/-._~").contains(c);
    uri += is_safe ? std::string(1, c) : fmt::format("%{:02X}", byte);
  }
  return uri;
}

// There is one rule for each kind of failure.
std::string sarif_rule_id(const v1::Finding& finding) {
  if (finding.has_game_day()) return finding.kind();
  std::string id = finding.failures_size() == 1 ? finding.failures(0).kind() : "combination";
  std::ranges::replace(id, ' ', '-');
  return id;
}

SarifJson sarif_rule(const std::string& id) {
  SarifJson rule;
  rule["id"] = id;
  rule["shortDescription"]["text"] = fmt::format("The design does not tolerate a failure ({})", id);
  rule["fullDescription"]["text"] = "This kind of failure harms users, their data or their money.";
  rule["help"]["text"] = "'chokepoint search FILE --fix NAME' tests remedies by simulation.";
  rule["properties"]["tags"].push_back("reliability");
  if (id == sim::weaknesses::kGameDay) {
    rule["shortDescription"]["text"] = "The staging system failed a game day";
    rule["help"]["text"] = "Repair the system, and play the same fault again.";
  }
  return rule;
}

SarifJson sarif_location(const v1::Origin& origin, const SarifContext& context) {
  SarifJson location;
  location["physicalLocation"]["artifactLocation"]["uri"] =
      sarif_uri(origin.file().empty() ? context.input : origin.file(), context.root);
  location["physicalLocation"]["region"]["startLine"] = std::max(1U, origin.line());
  if (!origin.resource().empty()) {
    location["logicalLocations"][0]["fullyQualifiedName"] = origin.resource();
  }
  return location;
}

// One replacement for each hunk. An empty region inserts.
SarifJson sarif_fix(const v1::Patch& patch, const SarifContext& context) {
  std::map<std::string, SarifJson> by_file;
  for (const v1::Hunk& hunk : patch.hunks()) {
    SarifJson& replacement = by_file[hunk.file()].emplace_back();
    replacement["deletedRegion"] = {
        {"startLine", hunk.line()},
        {"startColumn", 1},
        {"endLine", hunk.line() + static_cast<unsigned>(hunk.removed_size())},
        {"endColumn", 1}};
    // The last line of a file may have no end.
    if (!hunk.removed().empty() && !hunk.removed().rbegin()->ends_with('\n')) {
      replacement["deletedRegion"].erase("endColumn");
      replacement["deletedRegion"]["endLine"] =
          hunk.line() + static_cast<unsigned>(hunk.removed_size()) - 1;
    }
    replacement["insertedContent"]["text"] = fmt::format("{}", fmt::join(hunk.added(), ""));
  }
  SarifJson fix;
  fix["description"]["text"] = sarif_literal("Tested: " + patch.result() + ".");
  for (const auto& [file, replacements] : by_file) {
    SarifJson& change = fix["artifactChanges"].emplace_back();
    change["artifactLocation"]["uri"] = sarif_uri(file, context.root);
    change["replacements"] = replacements;
  }
  return fix;
}

// The lines and patches of the parts that cause the finding.
void add_sarif_parts(const v1::Finding& finding, const v1::SourceReview& review,
                     const SarifContext& context, SarifJson& result) {
  for (const v1::WeakPart& part : review.parts()) {
    if (!std::ranges::contains(part.findings(), finding.id())) continue;
    for (const v1::SourceLine& line : part.lines()) {
      if (line.setting().empty()) continue;
      v1::Origin origin;
      origin.set_file(line.file());
      origin.set_line(line.line());
      SarifJson location = sarif_location(origin, context);
      location["id"] = result["relatedLocations"].size();
      location["message"]["text"] = sarif_literal(
          quoted_setting(line) + (line.meaning().empty() ? "" : ": " + line.meaning()));
      result["relatedLocations"].push_back(std::move(location));
    }
    if (!part.has_patch()) continue;
    SarifJson fix = sarif_fix(part.patch(), context);
    SarifJson& fixes = result["fixes"];
    if (std::find(fixes.begin(), fixes.end(), fix) == fixes.end()) fixes.push_back(std::move(fix));
  }
}

// Section 3.35. Only a comment in the user's own files has a line.
void add_suppression(const v1::Acceptance& acceptance, SarifJson& result) {
  SarifJson& suppression = result["suppressions"].emplace_back();
  suppression["kind"] = acceptance.location().line() > 0 ? "inSource" : "external";
  suppression["status"] = "accepted";
  suppression["justification"] = escape_line(briefing::acceptance_text(acceptance));
}

// Each stands at its own line, which is where a pull request is annotated.
void add_sarif_changes(const v1::SearchReport& report, const SarifContext& context,
                       SarifJson& run) {
  std::set<std::string> rules;
  for (const v1::SourceChange& change : report.baseline().changes()) {
    const bool is_open = change.change_class() == v1::CHANGE_CLASS_NOT_JUDGED;
    const bool is_broken = change.change_class() == v1::CHANGE_CLASS_BROKEN;
    if (change.location().type().empty() || (!is_open && !change.is_worse())) continue;
    const std::string id = is_open ? "not-judged" : is_broken ? "broken" : "weaker-protection";
    SarifJson& result = run["results"].emplace_back();
    result["ruleId"] = id;
    result["level"] = change.is_worse() ? "error" : "note";
    result["message"]["text"] = sarif_literal(edit_message(report, {&change}));
    result["locations"].push_back(sarif_location(change.location(), context));
    result["partialFingerprints"]["changeId/v1"] =
        change.location().resource() + " " + change.attribute();
    result["baselineState"] = "new";
    if (change.has_acceptance()) add_suppression(change.acceptance(), result);
    if (!rules.insert(id).second) continue;
    SarifJson& rule = run["tool"]["driver"]["rules"].emplace_back();
    rule["id"] = id;
    rule["shortDescription"]["text"] = is_open     ? "The effect of a change is unknown"
                                       : is_broken ? "A change breaks the deployment"
                                                   : "A change weakens a protection";
    rule["fullDescription"] = rule["shortDescription"];
    rule["help"]["text"] = "To accept it, add the comment 'chokepoint:accept REASON' at its line.";
    rule["properties"]["tags"].push_back("reliability");
  }
}

SarifJson sarif_result(const v1::Finding& finding, const v1::SearchReport& report,
                       const SarifContext& context) {
  const bool is_new = finding.baseline().state() == v1::BASELINE_STATE_NEW;
  const bool is_worse = finding.baseline().state() == v1::BASELINE_STATE_WORSE;
  SarifJson result;
  result["ruleId"] = sarif_rule_id(finding);
  // The error of a change stands at its line.
  const auto causes_it = [&](const v1::SourceChange& change) {
    return std::ranges::contains(change.findings(), finding.id());
  };
  const bool fails =
      (is_new || is_worse) && std::ranges::none_of(report.baseline().changes(), causes_it);
  result["level"] = fails || finding.has_game_day() ? "error"
                    : finding.question().empty()    ? "warning"
                                                    : "note";
  result["message"]["text"] =
      section_lines(briefing::finding_section(report, finding), sarif_literal);
  result["locations"].push_back(sarif_location(finding.location(), context));
  result["partialFingerprints"]["findingId/v1"] = finding.id();
  add_sarif_parts(finding, report.source_review(), context, result);
  if (finding.has_acceptance()) add_suppression(finding.acceptance(), result);
  if (finding.has_baseline()) {
    const char* known = briefing::change_label(finding).empty() ? "unchanged" : "updated";
    result["baselineState"] = is_new ? "new" : known;
  }
  return result;
}

SarifJson sarif_invocation(const v1::SearchReport& report) {
  SarifJson invocation;
  invocation["executionSuccessful"] = true;
  for (const auto* list : {&report.baseline().caveats(), &report.caveats()}) {
    for (const std::string& caveat : *list) {
      SarifJson& note = invocation["toolExecutionNotifications"].emplace_back();
      note["level"] = "note";
      note["message"]["text"] = sarif_literal(caveat);
    }
  }
  return invocation;
}

SarifJson sarif_run(const v1::SearchReport& report, const SarifContext& context) {
  SarifJson run;
  run["automationDetails"]["id"] = fmt::format(
      "chokepoint/{}/{}/", report.scenario(), report.variant().empty() ? "base" : report.variant());
  run["invocations"].push_back(sarif_invocation(report));
  run["results"] = SarifJson::array();
  SarifJson& driver = run["tool"]["driver"];
  driver["name"] = "Chokepoint";
  driver["version"] = context.version;
  driver["rules"] = SarifJson::array();
  std::set<std::string> rules;
  for (const v1::Finding& finding : report.findings()) {
    if (finding.is_inherent()) continue;
    run["results"].push_back(sarif_result(finding, report, context));
    rules.insert(sarif_rule_id(finding));
  }
  for (const std::string& id : rules) driver["rules"].push_back(sarif_rule(id));
  add_sarif_changes(report, context, run);
  return run;
}

}  // namespace

std::string findings_sarif(const std::vector<v1::SearchReport>& reports,
                           const SarifContext& context) {
  SarifJson log;
  log["$schema"] = kSarifSchema;
  log["version"] = "2.1.0";
  for (const v1::SearchReport& report : reports) log["runs"].push_back(sarif_run(report, context));
  return log.dump(2, ' ', true, SarifJson::error_handler_t::replace) + "\n";
}

}  // namespace chokepoint::cli
