#pragma once
// The ways in which a design protects each component, as ordered values.

#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "chokepoint/v1/scenario.pb.h"
#include "chokepoint/v1/search.pb.h"

namespace chokepoint::sim {

// Values of Protection.name. Stored results contain them, and their levels.
namespace protections {
inline constexpr std::string_view kBackupAge = "backup_age";
inline constexpr std::string_view kBudget = "budget";
inline constexpr std::string_view kReadiness = "readiness";
inline constexpr std::string_view kRunning = "running";
inline constexpr std::string_view kSpread = "spread";
inline constexpr std::string_view kStrategy = "strategy";
inline constexpr std::string_view kTargets = "targets";
inline constexpr std::string_view kZones = "zones";

// Levels of kBackupAge. That of a stated backup is its negative age.
inline constexpr double kNoBackup = -3e15;
inline constexpr double kUnknownBackup = -2e15;
inline constexpr double kBackupOfAnyAge = -1e15;

// Levels of kTargets.
inline constexpr double kNoTargets = 0;
inline constexpr double kNoRules = 1;
inline constexpr double kHasTargets = 2;
}  // namespace protections

// Sorted by component and name. A protection that cannot apply to a component is left out.
std::vector<v1::Protection> protections_of(const v1::Scenario& design);

// Those of a stored result. For versions that stored none, what its findings show.
std::vector<v1::Protection> protections_of(const v1::SearchReport& stored);

// The components that any capability needs.
std::set<std::string> needed_components(const v1::Scenario& design);

}  // namespace chokepoint::sim
