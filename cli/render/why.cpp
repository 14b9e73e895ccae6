#include "cli/render/why.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "cli/render/clock.h"
#include "cli/render/table.h"
#include "cli/render/words.h"

namespace chokepoint::cli {
namespace {

constexpr std::size_t kMostChains = 3;
constexpr int kMostLoops = 3;

std::string name_of(const v1::Link& link) {
  return link.scope() == "place" ? shortened(link.subject(), 24) : link.subject();
}

std::string name_in_chain(const v1::Link& link) {
  std::string name = name_of(link);
  if (link.scope() == "place" && link.off() > 0) {
    name += fmt::format(" ({} rack{} off)", link.off(), link.off() == 1 ? "" : "s");
  } else if (link.scope() == "component" && link.state() != "down") {
    name += fmt::format(" ({})", link.state());
  }
  return name;
}

using Way = std::vector<const v1::Link*>;  // causes first

// From a fault to this link, by the most important cause of each.
Way way_to(const v1::Link& link, const v1::Outage& outage) {
  Way way = {&link};
  while (!way.back()->causes().empty()) {
    way.push_back(&outage.links(static_cast<int>(way.back()->causes(0))));
  }
  std::ranges::reverse(way);
  return way;
}

std::string chain(const Way& way) {
  std::vector<std::string> names;
  for (const v1::Link* link : way) {
    if (link->scope() != "capability") names.push_back(name_in_chain(*link));
  }
  return fmt::format("{}", fmt::join(names, " → "));
}

// What began the outage, where its longest cause came later.
std::string at_first(const Way& way, const v1::Outage& outage, double least_s) {
  for (std::size_t i = 1; i < way.size(); ++i) {
    const double begins = std::max(way[i]->from_s(), outage.from_s());
    if (way[i - 1]->from_s() < begins + least_s) continue;
    for (const auto position : way[i]->causes()) {
      const v1::Link& other = outage.links(static_cast<int>(position));
      if (other.from_s() < begins + least_s) {
        return "at first because of " + chain(way_to(other, outage));
      }
    }
  }
  return "";
}

// The other failure, where the first one would not have been enough.
std::string together_with(const Way& way, const v1::Outage& outage) {
  if (!outage.chokepoint().empty()) return "";
  const double half = (outage.to_s() - outage.from_s()) / 2;
  for (auto link = way.rbegin(); link != way.rend(); ++link) {
    for (int i = 1; i < (*link)->causes_size(); ++i) {
      const v1::Link& other = outage.links(static_cast<int>((*link)->causes(i)));
      if (std::ranges::find(way, &other) != way.end()) continue;
      const double overlap =
          std::min(other.to_s(), outage.to_s()) - std::max(other.from_s(), outage.from_s());
      if (overlap >= half) return "together with " + chain(way_to(other, outage));
    }
  }
  return "";
}

// What still keeps the capability down for long when one of its causes is over.
std::string aftermath(const Way& way, const v1::Outage& outage, double least_s) {
  double most = std::max(least_s, (outage.to_s() - outage.from_s()) / 5);
  std::string text;
  for (std::size_t i = 1; i < way.size(); ++i) {
    const v1::Link& over = *way[i - 1];
    const double more = std::min(way[i]->to_s(), outage.to_s()) - over.to_s();
    if (more < most || over.to_s() <= outage.from_s()) continue;
    const v1::Link* lasting = way[i];  // by itself, unless it has another cause
    for (const auto position : way[i]->causes()) {
      const v1::Link& other = outage.links(static_cast<int>(position));
      const bool is_new = std::ranges::find(way, &other) == way.end();
      if (is_new && other.to_s() >= over.to_s() + more / 2) lasting = &other;
    }
    if (lasting->scope() == "capability") continue;
    most = more;
    text = fmt::format("{} later, {} is {}; {} ", length_of(over.to_s() - outage.from_s()),
                       name_of(over), over.scope() == "fault" ? "over" : "up again",
                       name_of(*lasting));
    text += outage.is_lasting()
                ? "is not up again at the end"
                : fmt::format("{} {} more", lasting->scope() == "fault" ? "lasts" : "takes",
                              length_of(more));
  }
  return text;
}

// For an outage whose requests do not show their cause.
std::string faults_during(const v1::Outage& outage, const v1::RunRecord& record) {
  std::vector<std::string> names;
  for (const v1::Interval& one : record.intervals()) {
    const bool overlaps = one.from_s() <= outage.from_s() && one.to_s() > outage.from_s();
    if (one.scope() == "fault" && overlaps) names.push_back(one.subject());
  }
  if (names.empty()) return "too many requests that fail";
  return fmt::format("{}, which {} active at that time", listed(names),
                     names.size() == 1 ? "was" : "were");
}

const v1::Outage* longest_outage(const v1::RunRecord& record, const std::string& capability) {
  const v1::Outage* longest = nullptr;
  for (const v1::Outage& outage : record.outages()) {
    if (outage.capability() != capability || outage.links().empty()) continue;
    const auto length = [](const v1::Outage& one) { return one.to_s() - one.from_s(); };
    if (longest == nullptr || length(outage) > length(*longest)) longest = &outage;
  }
  return longest;
}

// When the capability was first down for the same reason.
double first_from(const v1::Outage& outage, const v1::RunRecord& record) {
  const std::string reason = chain(way_to(*outage.links().rbegin(), outage));
  for (const v1::Outage& one : record.outages()) {  // in order of time
    if (one.capability() != outage.capability() || one.links().empty()) continue;
    if (chain(way_to(*one.links().rbegin(), one)) == reason) return one.from_s();
  }
  return outage.from_s();
}

// What the same failures take down is told once.
struct Reason {
  std::vector<std::string> capabilities;
  double from_s;
  std::string chain;
  std::string at_first;
  std::string together_with;
  std::string aftermath;
  std::string chokepoint;
  const v1::Outage* outage;
};

std::vector<Reason> reasons(const v1::RunRecord& record, const std::vector<Loss>& losses) {
  std::vector<Reason> reasons;
  for (const Loss& loss : losses) {
    const v1::Outage* outage = longest_outage(record, loss.capability);
    if (outage == nullptr || loss.all_s < shortest_outage(record)) continue;
    const Way way = way_to(*outage->links().rbegin(), *outage);
    std::string text = chain(way);
    if (text.empty()) text = faults_during(*outage, record);
    const std::string first = at_first(way, *outage, shortest_outage(record));
    const std::string after = aftermath(way, *outage, shortest_outage(record));
    const auto same = std::ranges::find_if(reasons, [&](const Reason& one) {
      return one.chain == text && one.at_first == first && one.aftermath == after;
    });
    if (same == reasons.end()) {
      reasons.push_back({.capabilities = {loss.capability},
                         .from_s = first_from(*outage, record),
                         .chain = text,
                         .at_first = first,
                         .together_with = together_with(way, *outage),
                         .aftermath = after,
                         .chokepoint = outage->chokepoint(),
                         .outage = outage});
    } else {
      same->capabilities.push_back(loss.capability);
      same->from_s = std::min(same->from_s, first_from(*outage, record));
    }
  }
  return reasons;
}

}  // namespace

std::string why(const v1::RunRecord& record, const std::vector<Loss>& losses, Colour colour) {
  const Clock clock(record);
  std::vector<Reason> all = reasons(record, losses);
  if (all.size() > kMostChains) all.resize(kMostChains);
  std::string text;
  for (const Reason& reason : all) {
    const std::string down =
        fmt::format("{} {} down from {} ({}) because of", listed(reason.capabilities),
                    reason.capabilities.size() == 1 ? "is" : "are", clock.instant(reason.from_s),
                    offset_of(reason.from_s));
    for (const std::string& line : wrap(down, kLineWidth - 2)) text += "  " + line + "\n";
    for (const std::string& part :
         {reason.chain, reason.at_first, reason.together_with, reason.aftermath}) {
      if (part.empty()) continue;
      for (const std::string& line : wrap(part, kLineWidth - 4)) text += "    " + line + "\n";
    }
    const auto& loops = reason.outage->loops();
    for (int number = 0; number < std::min(loops.size(), kMostLoops); ++number) {
      for (const std::string& line : wrap("loop: " + loops[number].text(), kLineWidth - 4))
        text += "    " + line + "\n";
    }
    if (reason.chokepoint.empty()) continue;
    text += fmt::format("    {} {}\n", paint("chokepoint:", Tone::dim, colour),
                        paint(reason.chokepoint, Tone::strong, colour));
  }
  return text.empty() ? "" : "\n" + paint("Why", Tone::strong, colour) + "\n" + text;
}

}  // namespace chokepoint::cli
