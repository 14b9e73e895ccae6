#include "analysis/judge/record/plain_words.h"

#include <algorithm>
#include <cctype>
#include <sstream>
#include <utility>
#include <vector>

#include "analysis/judge/record/reading.h"
#include "scenarios/model/design_name.h"
#include "scenarios/model/incident.h"

namespace chokepoint::stories {

std::string title_or(std::string_view title, const std::string& otherwise) {
  std::istringstream words{std::string(title)};
  std::string line;
  for (std::string word; words >> word;) line += (line.empty() ? "" : " ") + word;
  return line.empty() ? otherwise : line;
}

std::string with_capital(std::string text) {
  if (!text.empty())
    text.front() = static_cast<char>(std::toupper(static_cast<unsigned char>(text.front())));
  return text;
}

std::string as_sentence(std::string text) {
  if (text.find_last_of(".!?") + 1 != text.size()) text += '.';
  return with_capital(std::move(text));
}

std::string design_title(const v1::RunRecord& record) {
  const v1::Scenario& design = record.design();
  const DesignName name = DesignName::parse(record.variant());
  std::vector<std::string> parts;
  if (!name.variant.empty()) parts.push_back(title_or(design.variant_title(), name.variant));
  for (const v1::Switch& one : design.switches()) {
    if (std::ranges::contains(name.switches, one.name()))
      parts.push_back(title_or(one.title(), one.name()));
  }
  if (!parts.empty()) return findings::listed(parts);
  // An incident without a date is made up.
  return is_incident(design) && findings::is_stated_start(record.start()) ? "as it was"
                                                                          : "as it is";
}

}  // namespace chokepoint::stories
