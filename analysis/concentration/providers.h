#pragma once
// What a design gets from others, by the names under which other designs know it too.

#include <map>
#include <set>
#include <string>
#include <string_view>

#include "analysis/failures/failures.h"
#include "chokepoint/v1/scenario.pb.h"

namespace chokepoint::sim {

// Values of ProviderReach.kind beside those of places.
namespace provider_kinds {
inline constexpr std::string_view kVendor = "vendor";
inline constexpr std::string_view kService = "service";
inline constexpr std::string_view kSoftware = "software";
}  // namespace provider_kinds

// Places of all levels share one group, because two designs may give one place different levels.
struct ProviderKey {
  std::string group;  // "place", or a kind above
  std::string name;

  bool is_place() const { return group == kinds::kPlace; }
  auto operator<=>(const ProviderKey&) const = default;
};

struct Provider {
  std::string kind;
  Failures failures = {};  // that take all of it away in this design
};

using Providers = std::map<ProviderKey, Provider>;

// For the path of a zone, the same with its id. Empty if the designs give it several ids.
using ZonePaths = std::map<std::string, std::string>;
void add_zone_paths(const v1::Scenario& design, ZonePaths& zones);

// The start of the path, without what an import has made up; may be empty.
std::string stated_part(const v1::Scenario& design, const std::string& place);

// Its stated places at each level, its vendors, the services of its clouds, and its software.
Providers providers_of(const v1::Scenario& design, const ZonePaths& zones);

// The vendors that need nothing of the design's own, so that they fail alike for all their
// customers.
std::set<std::string> independent_vendors(const v1::Scenario& design);

// The design says neither where this component runs, nor what it needs or runs.
bool is_bare(const v1::Component& spec);

}  // namespace chokepoint::sim
