#pragma once
// The table of protections, for the gate on files, the gate on designs and the test of patches.

#include <algorithm>
#include <array>
#include <cstdint>
#include <string>
#include <string_view>

#include "base/assert.h"
#include "chokepoint/v1/source_change.pb.h"

namespace chokepoint {

namespace protections {

// Values of Protection.name. Stored results contain them, and their levels.
inline constexpr std::string_view kBackupAge = "backup_age";
inline constexpr std::string_view kBudget = "budget";
inline constexpr std::string_view kReadiness = "readiness";
inline constexpr std::string_view kRetention = "retention";
inline constexpr std::string_view kRunning = "running";
inline constexpr std::string_view kSpread = "spread";
inline constexpr std::string_view kStrategy = "strategy";
inline constexpr std::string_view kTargets = "targets";
inline constexpr std::string_view kZones = "zones";

// Levels of kBackupAge. That of a stated backup is its negative age.
inline constexpr double kNoBackup = -3e15;
inline constexpr double kUnknownBackup = -2e15;

// Levels of kTargets.
inline constexpr double kNoTargets = 0;
inline constexpr double kNoRules = 1;
inline constexpr double kHasTargets = 2;

// When a lower level fails the gate.
enum class Fails : std::uint8_t {
  always,
  at_one,       // it is a count, and falls to one or none
  with_copies,  // the component has several replicas
  by_removal,   // something is removed; another value may lead to what was not read
};

struct Rule {
  std::string_view name;  // as in ProtectionChange
  Fails fails;
  std::string_view failure;   // what can happen to a component without the protection
  std::string_view key = {};  // as in Protection; empty if no design states it
};

inline constexpr auto kRules = std::to_array<Rule>({
    {"alternative targets", Fails::at_one, "The loss of one target stops it."},
    {"automatic failover", Fails::always, "It is down until somebody promotes a replica."},
    {"automatic repair", Fails::always, "A broken replica may stay broken until somebody acts."},
    {"backup", Fails::always, "Its data may not be restorable.", kBackupAge},
    {"backup plan", Fails::always, "No plan in these files saves its data."},
    {"backup retention", Fails::always, "Its older data cannot be restored.", kRetention},
    {"backup schedules", Fails::always, "What it saved is no longer backed up."},
    {"choice of zones", Fails::always, "The loss of one zone stops it."},
    {"clusters", Fails::always, "All that runs in it stops."},
    {"copies", Fails::always, "The store is removed."},
    {"copy in another region", Fails::always, "The loss of its region can take its data along."},
    {"dead-letter queue", Fails::always, "A message that fails is lost."},
    {"deletion protection", Fails::always, "One wrong command can delete it."},
    {"disruption budget", Fails::with_copies, "A drain may stop all its pods at once.", kBudget},
    {"entries for users", Fails::always, "Users who come this way get no answer."},
    {"final snapshot", Fails::always, "Its deletion leaves no snapshot."},
    {"live migration", Fails::always, "Maintenance of its host stops it."},
    {"message retention", Fails::always, "A shorter outage of its readers loses messages."},
    {"minimum replicas", Fails::at_one,
     "It may shrink so far that the loss of one replica stops it."},
    {"NAT gateway in each zone", Fails::always,
     "The loss of one zone cuts all its subnets off from the internet."},
    {"NAT gateways", Fails::at_one,
     "The loss of its zone cuts all its subnets off from the internet."},
    {"point-in-time recovery", Fails::always, "A wrong write cannot be undone."},
    {"read replica", Fails::always, "Its primary is its only readable copy."},
    {"readiness probe", Fails::always, "A pod gets requests before it is ready.", kReadiness},
    {"regions", Fails::at_one, "The loss of one region stops it."},
    {"replicas", Fails::at_one, "The loss of one replica stops it.", kRunning},
    {"reserved machine", Fails::always, "The provider can stop it at any time."},
    {"rolling release", Fails::always, "A release stops all its pods at once.", kStrategy},
    {"second instance", Fails::always, "The loss of one instance stops it."},
    {"spread over nodes", Fails::with_copies, "All its pods may be on one node.", kSpread},
    {"spread over zones", Fails::with_copies, "All its pods may be in one zone."},
    {"standby", Fails::always, "The loss of its machine or its zone stops it."},
    {"standby in another zone", Fails::always, "The loss of one zone stops it."},
    {"targets", Fails::by_removal, "These files lead its requests nowhere.", kTargets},
    {"versioning", Fails::always, "An object that is overwritten or deleted is gone."},
    {"volume", Fails::always, "A new pod starts without its data."},
    {"zones", Fails::at_one, "The loss of one zone stops it.", kZones},
});

// The row with this name or key.
inline const Rule& rule_of(std::string_view name) {
  const auto* rule = std::ranges::find_if(
      kRules, [&](const Rule& one) { return one.name == name || one.key == name; });
  CHOKEPOINT_ASSERT(rule != kRules.end(), "each protection has a row");
  return *rule;
}

// Whether this change of a level fails the gate. If it does, so does each lower `after`.
inline bool is_worse(std::string_view name, double before, double after, bool has_copies = true) {
  const Fails fails = rule_of(name).fails;
  return after < before && (fails != Fails::at_one || after <= 1) &&
         (fails != Fails::with_copies || has_copies);
}

}  // namespace protections

// "replicas 4 → 1"
inline std::string protection_text(const v1::ProtectionChange& protection) {
  return protection.name() + " " + protection.before() + " → " + protection.after();
}

}  // namespace chokepoint
