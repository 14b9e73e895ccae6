#include "cli/render/search.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "cli/render/briefing.h"
#include "cli/render/reading.h"
#include "cli/render/review.h"
#include "cli/render/table.h"
#include "scenarios/model/user_share.h"

namespace chokepoint::cli {
namespace {

constexpr int kMostSets = 40;  // of a capability

std::string count_of(std::uint64_t number) {
  return reading(static_cast<double>(number), v1::UNIT_NONE);
}

// The longest path that all innermost places have in common, up to a slash: "aws/us-east-1/".
std::string common_path(const v1::SearchReport& report) {
  std::vector<std::string> innermost;
  for (const v1::Candidate& one : report.candidates()) {
    if (one.kind() != "place") continue;
    const bool holds_another = std::any_of(
        report.candidates().begin(), report.candidates().end(), [&](const v1::Candidate& other) {
          return other.kind() == "place" && other.name().starts_with(one.name() + "/");
        });
    if (!holds_another) innermost.push_back(one.name());
  }
  if (innermost.size() < 2) return "";
  std::string common = innermost.front();
  for (const std::string& name : innermost) {
    const auto end = std::mismatch(common.begin(), common.end(), name.begin(), name.end());
    common.erase(end.first, common.end());
  }
  const std::size_t slash = common.rfind('/');
  return slash == std::string::npos ? "" : common.substr(0, slash + 1);
}

std::string failures_text(const v1::CutSet& set, const std::string& path) {
  std::vector<std::string> texts;
  for (const v1::Candidate& one : set.failures()) {
    const bool is_short = one.kind() == "place" && one.name().starts_with(path);
    texts.push_back(
        fmt::format("{} {}", one.kind(), is_short ? one.name().substr(path.size()) : one.name()));
  }
  return fmt::format("{}", fmt::join(texts, " + "));
}

std::string outage_text(const v1::CutSet& set, const v1::SearchReport& report) {
  if (!set.is_simulated()) return "as long as they last" + for_users_hit(set);
  std::string text = reading(set.longest_outage_s(), v1::UNIT_DURATION) + for_users_hit(set);
  if (set.is_lasting()) text += ", to the end";
  if (set.only_for_good()) text += ", if never repaired";
  if (set.runs_down() < report.seeds()) {
    text += fmt::format(", in {} of {} runs", set.runs_down(), report.seeds());
  }
  return text;
}

const char* size_name(int size) {
  switch (size) {
    case 1:
      return "alone";
    case 2:
      return "two together";
    case 3:
      return "three together";
    default:
      return "more together";
  }
}

std::string capability_text(const v1::CapabilityCuts& cuts, const v1::SearchReport& report,
                            const std::string& path, Colour colour) {
  const std::string name = paint(cuts.capability(), Tone::strong, colour);
  if (cuts.sets().empty()) {
    return fmt::format("\n{} survives every set of up to {} crashes that was tried\n", name,
                       report.max_failures());
  }
  Table table({Align::left, Align::left, Align::left, Align::left});
  table.add(
      {{"", Tone::dim}, {"failures", Tone::dim}, {"outage", Tone::dim}, {"through", Tone::dim}});
  int before = 0;
  for (int i = 0; i < std::min(cuts.sets_size(), kMostSets); ++i) {
    const v1::CutSet& set = cuts.sets(i);
    const int size = set.failures_size();
    table.add({{size == before ? "" : size_name(size), Tone::dim},
               {failures_text(set, path), size == 1 ? Tone::bad : Tone::warning},
               {outage_text(set, report)},
               {set.cause(), Tone::dim}});
    before = size;
  }
  std::string text = fmt::format("\n{} is taken down by\n", name) + table.text(colour);
  if (cuts.sets_size() > kMostSets) {
    text += fmt::format("  … and {} more sets; --json prints all of them\n",
                        count_of(static_cast<std::uint64_t>(cuts.sets_size() - kMostSets)));
  }
  return text;
}

std::string full_review(const v1::SearchReport& report, Screen screen, const ReviewedFile& file) {
  std::string text = review_text(report, true, screen, file);
  text += fmt::format(
      "\n{} possible failure{} at peak load, {} runs. The tables list outages over {}.\n",
      report.candidates_size(), report.candidates_size() == 1 ? "" : "s", count_of(report.runs()),
      reading(report.min_outage_s(), v1::UNIT_DURATION));
  const std::string path = common_path(report);
  if (!path.empty()) text += fmt::format("Places are below {}\n", path);
  for (const v1::CapabilityCuts& one : report.capabilities())
    text += capability_text(one, report, path, screen.colour);
  return text;
}

}  // namespace

std::string cuts(const std::vector<v1::SearchReport>& reports, Screen screen, bool shows_all,
                 const ReviewedFile& file) {
  if (reports.size() == 1 && !shows_all) return review_text(reports.front(), false, screen, file);
  BriefingView view;
  if (!shows_all) view.flags = {"One design's weaknesses: --variant NAME", "Those of all: --all"};
  std::string text =
      reports.size() > 1 ? briefing_text(briefing::designs_review(reports), view, screen) : "";
  if (!shows_all) return text;
  for (const v1::SearchReport& report : reports)
    text += (text.empty() ? "" : "\n") + full_review(report, screen, file);
  return text;
}

}  // namespace chokepoint::cli
