#include "analysis/compare/outages/catalog.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <string_view>
#include <vector>

#include "base/assert.h"
#include "scenarios/loader/load_message.h"
#include "scenarios/model/nearest.h"

namespace chokepoint {
std::string_view outage_catalog_text();  // embedded by the build
}  // namespace chokepoint

namespace chokepoint::sim {

const v1::OutageCatalog& outage_catalog() {
  static const v1::OutageCatalog catalog = [] {
    v1::OutageCatalog loaded;
    const Errors errors = load_message_text(outage_catalog_text(), "outages.yaml", loaded, "");
    CHOKEPOINT_ASSERT(errors.empty(), format_errors(errors).c_str());
    return loaded;
  }();
  return catalog;
}

std::string date_of(const v1::RealOutage& outage) {
  return outage.start().substr(0, outage.start().find('T'));
}

Result<v1::RealOutage> find_outage(const std::string& name) {
  std::vector<std::string> names;
  std::vector<std::string> similar;
  for (const v1::RealOutage& outage : outage_catalog().outages()) {
    if (outage.name() == name || date_of(outage) == name) return outage;
    names.push_back(outage.name());
    if (outage.name().contains(name)) similar.push_back(outage.name());
  }
  if (similar.size() == 1) return find_outage(similar.front());
  if (const std::string close = nearest(name, names); similar.empty() && !close.empty())
    similar = {close};
  return Error{.code = Code::not_found,
               .message = fmt::format("there is no outage '{}'", name),
               .hint = similar.empty()
                           ? "`chokepoint outages` lists them"
                           : fmt::format("did you mean '{}'?", fmt::join(similar, "' or '"))};
}

}  // namespace chokepoint::sim
