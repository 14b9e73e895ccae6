// To add a state that faults cause:
// - Give it the same name and number in state.proto, fault.proto and condition.proto. The number
//   must be free in all three.
// - Add it to is_fault (sim/world/states.h), and add a row here that says what can be in this
//   state.
// - Read it in a feature of components.
// - Say in gameday/plan/faults/primitives.cpp how agents inject it, or why they cannot. Say the
//   same for other tools in gameday/export.
// - Add its words to pages/records/states.ts, or the report will not show what the fault hits.
//
// An action of teams is a state too, so a runbook needs no code of its own. Give it the same name
// and number in state.proto and team.proto, add a row here, and read it in a feature. Team::act
// applies the effect, and waits until the component is ready.
#include <fmt/format.h>

#include <algorithm>
#include <cctype>

#include "scenarios/loader/rules.h"
#include "scenarios/loader/validation.h"
#include "scenarios/model/caches.h"
#include "scenarios/model/nearest.h"
#include "scenarios/model/pilot_light.h"
#include "scenarios/model/places.h"
#include "scenarios/model/replicas.h"
#include "scenarios/model/scheduling.h"

namespace chokepoint {
namespace {

using google::protobuf::FieldDescriptor;
using google::protobuf::Message;

// Sets of kinds, one bit for each.
using Kinds = std::uint32_t;
constexpr Kinds only(Kind kind) { return 1U << static_cast<Kinds>(kind); }
constexpr Kinds kParts = only(Kind::need) | only(Kind::standby) | only(Kind::control_plane) |
                         only(Kind::member) | only(Kind::replica);
constexpr Kinds kWorks =
    only(Kind::place) | only(Kind::rack) | only(Kind::component) | only(Kind::software) | kParts;
constexpr Kinds kVersioned = only(Kind::component) | only(Kind::replica) | only(Kind::software);
constexpr Kinds kCompromised = only(Kind::component) | only(Kind::replica) | only(Kind::member) |
                               only(Kind::software) | only(Kind::place);
constexpr Kinds kAsked = kWorks | only(Kind::capability);  // by conditions

bool keeps_something(const v1::Component& c) {
  return is_cache(c) || c.ttl() > 0 || c.has_queue() || c.has_leases();
}
bool has_money(const v1::Component& c) { return c.has_funds() || c.has_lending(); }
bool has_queue(const v1::Component& c) { return c.has_queue(); }
bool can_store(const v1::Component& c) { return has_replicas(c) && !c.has_queue(); }
bool can_fail_back(const v1::Component& c) { return c.has_standby() || !c.one_of().empty(); }
bool can_lag(const v1::Component& c) { return c.has_queue() || c.has_standby(); }
bool can_be_promoted(const v1::Component& c) {
  return c.has_standby() || starts_without_replicas(c);
}
bool has_members(const v1::Component& c) { return !c.members().empty(); }

// These are one thing, which a fault hits as a whole.
constexpr Kinds kWhole = only(Kind::rack) | only(Kind::replica) | only(Kind::standby) |
                         only(Kind::control_plane) | only(Kind::team);

// What can be in a state, by the number of the field that names it.
struct Fit {
  v1::State state;
  Kinds hit;    // by a fault
  Kinds asked;  // of in a condition, or acted on by a step
  std::string_view words;
  bool (*has)(const v1::Component&) = nullptr;  // if it is a component
};

constexpr std::string_view kAnythingThatWorks = "a place, a component or a part of one";
constexpr std::string_view kWithMoney = "a component with 'funds' or 'lending'";
constexpr std::string_view kWithScheduling = "a component with replicas and 'scheduling'";
constexpr Fit kFits[] = {
    {v1::STATE_DOWN, kWorks | only(Kind::users) | only(Kind::team), kAsked,
     "a place, a component, a part of one, users or a team"},
    {v1::STATE_SLOW, kWorks, kAsked, kAnythingThatWorks},
    {v1::STATE_FAILING, kWorks, kAsked, kAnythingThatWorks},
    {v1::STATE_CUT_OFF, kWorks, kWorks, kAnythingThatWorks},
    {v1::STATE_HOT, only(Kind::place), only(Kind::place), "a place with 'cooling'"},
    {v1::STATE_BUSY, only(Kind::users), only(Kind::users), "users"},
    {v1::STATE_EMPTY, only(Kind::component), only(Kind::component),
     "a component with 'hits', 'ttl', 'queue' or 'leases'", keeps_something},
    {v1::STATE_BAD_VERSION, kVersioned, kVersioned,
     "a component, one of its replicas, or software"},
    {v1::STATE_LYING, kCompromised, kCompromised,
     "a component, a replica, a member, software or a place"},
    {v1::STATE_ROBBED, only(Kind::component), only(Kind::component), kWithMoney, has_money},
    {v1::STATE_NODE_DOWN, only(Kind::component), 0, kWithScheduling, is_scheduled},
    {v1::STATE_NODE_DRAIN, only(Kind::component), 0, kWithScheduling, is_scheduled},
    {v1::STATE_NEW_VERSION, only(Kind::component), 0, "a component with replicas", has_replicas},
    {v1::STATE_DESTROYED, only(Kind::component), only(Kind::component),
     "a component with replicas; for the messages of a queue, write 'empty'", can_store},
    {v1::STATE_STARVED,
     only(Kind::component) | only(Kind::replica) | only(Kind::standby) | only(Kind::need), 0,
     "a component, a replica, a standby or a need"},
    {v1::STATE_UP, 0, kAsked, "a capability, a place, a component or a part of one"},
    {v1::STATE_DEGRADED, 0, kAsked, "a capability, a place, a component or a part of one"},
    {v1::STATE_STARTED, 0, only(Kind::fault) | only(Kind::step), "a fault, or a step: TEAM/STEP"},
    {v1::STATE_DONE, 0, only(Kind::fault) | only(Kind::step), "a fault, or a step: TEAM/STEP"},
    {v1::STATE_PROMOTED, 0, only(Kind::component) | only(Kind::standby),
     "a component with 'standby', or one of its standbys", can_be_promoted},
    {v1::STATE_DRAINED, 0, only(Kind::component) | only(Kind::place),
     "a component with 'queue', or a place", has_queue},
    {v1::STATE_BEHIND, 0, only(Kind::component), "a component with 'queue' or 'standby'", can_lag},
    {v1::STATE_PAUSED, 0, only(Kind::component), "a component"},
    {v1::STATE_PENDING, 0, only(Kind::component), "a component with 'members'", has_members},
    {v1::STATE_DECEIVED, 0, only(Kind::component), "a component"},
    {v1::STATE_REPAIRED, 0, kWorks | only(Kind::fault) | only(Kind::users) | only(Kind::team),
     "a fault, a component or a part of one"},
    {v1::STATE_RESTARTED, 0, only(Kind::component), "a component"},
    {v1::STATE_REBUILT, 0, only(Kind::component), "a component"},
    {v1::STATE_FAILED_BACK, 0, only(Kind::component) | only(Kind::place),
     "a component with 'standby' or 'one_of', or a place", can_fail_back},
    {v1::STATE_SCALED, 0, only(Kind::component), "a component"},
    {v1::STATE_THROTTLED, 0, only(Kind::component), "a component"},
    {v1::STATE_BYPASSED, 0, only(Kind::need), "a need: COMPONENT/NEED"},
};

bool is_cooled(const Validation& v, const std::string& place) {
  const auto& places = v.scenario.places();
  return std::any_of(places.begin(), places.end(), [&](const auto& entry) {
    return is_within(entry.first, place) && entry.second.has_cooling();
  });
}

bool fits(const Validation& v, const Fit& fit, Kinds allowed, const Named& named) {
  if ((allowed & only(named.kind)) == 0) return false;
  if (fit.state == v1::STATE_HOT) return is_cooled(v, named.whole);
  if (fit.has == nullptr || named.kind != Kind::component) return true;
  const v1::Component* component = v.component(named.whole);
  return component == nullptr || fit.has(*component);
}

void check_name(const Validation& v, const Fit& fit, Kinds allowed, const std::string& name,
                const FieldDescriptor& field, const Path& path) {
  const auto named = v.names.find(name);
  if (!named || fits(v, fit, allowed, *named)) return;
  const bool is_reported = rule_of(&field).refers_to() != v1::REFERENT_ANYTHING &&
                           message_of(&field) == nullptr && (allowed & only(named->kind)) == 0;
  const bool lacks_place =
      rule_of(&field).refers_to() == v1::REFERENT_PLACE && named->kind != Kind::place;
  if (is_reported || lacks_place) return;  // it refers to another kind of thing
  if (named->kind == Kind::capability) {
    return v.read.refuse(
        path, {},
        {fmt::format("'{}' is a capability, and fails only when what it needs does", name),
         fmt::format("write {}", fit.words)});
  }
  v.read.refuse(path, {}, {fmt::format("'{}' must be followed by {}", field.name(), fit.words)});
}

// Of answers, only those of replicas and racks can be slow in part.
void check_share(const Validation& v, v1::State state, const std::string& name,
                 const FieldDescriptor& field, const Path& path) {
  const auto named = v.names.find(name);
  if (!named) return;
  bool is_whole = (kWhole & only(named->kind)) != 0;
  is_whole |= state == v1::STATE_NODE_DOWN || state == v1::STATE_NODE_DRAIN ||
              state == v1::STATE_NEW_VERSION || state == v1::STATE_STARVED;
  is_whole |= state == v1::STATE_LYING && named->kind == Kind::place;
  if (state == v1::STATE_FAILING) is_whole = named->kind == Kind::control_plane;
  if (state == v1::STATE_SLOW) {
    const v1::Component* component = v.component(named->whole);
    is_whole |= named->kind == Kind::need || named->kind == Kind::member ||
                (component != nullptr && !(component->called() && has_replicas(*component)));
  }
  if (!is_whole) return;
  v.read.refuse(path, {"share"},
                {fmt::format("'{}: {}' can have no 'share'", field.name(), name),
                 fmt::format("leave it out, and the fault hits all of '{}'", name)});
}

// An alternative is no part that anything else can name, so `switch_to` has no row above.
void check_alternative(const Validation& v, const std::string& target, const Path& path) {
  const auto refuse = [&](const std::string& message, const std::string& hint) {
    v.read.refuse(path, {}, {message, hint});
  };
  const std::string whole = target.substr(0, target.find('/'));
  std::vector<std::string> all;
  for (const std::string& name : v.names.of(Kind::component)) {
    for (const v1::Choice& choice : v.scenario.components().at(name).one_of())
      all.push_back(name + "/" + choice.name());
  }
  const v1::Component* component = v.component(whole);
  if (component == nullptr && v.read.unread.touches(Path() / "components" / whole)) return;
  if (!std::ranges::contains(all, target)) {
    refuse("'switch_to' must be followed by an alternative: COMPONENT/ALTERNATIVE",
           all.empty()
               ? "first add a component that chooses, such as 'dns: {one_of: [cdn, origin]}'"
               : hint_for_unknown(target, all, "there are"));
  } else if (component->has_shard_size()) {
    refuse(fmt::format("the users of '{}' are tied to their shards", whole),
           "remove its 'shard_size', or write 'drain' and a place");
  }
}

}  // namespace

void check_states(const Validation& v, const Message& message, const Path& path) {
  const google::protobuf::Reflection& fields = *message.GetReflection();
  const FieldDescriptor* field =
      fields.GetOneofFieldDescriptor(message, message.GetDescriptor()->oneof_decl(0));
  if (field == nullptr) return;
  if (field->name() == "switch_to")
    return check_alternative(v, fields.GetString(message, field), path / field->name());
  const auto* fit = std::find_if(std::begin(kFits), std::end(kFits), [&](const Fit& one) {
    return static_cast<int>(one.state) == field->number();
  });
  if (fit == std::end(kFits)) return;  // a condition that joins others
  const Path inside = path / field->name();
  if (message_of(field) == nullptr) {
    return check_name(v, *fit, fit->asked, fields.GetString(message, field), *field, inside);
  }
  const auto& names = static_cast<const v1::Names&>(fields.GetMessage(message, field));
  for (int i = 0; i < names.of_size(); ++i) {
    check_name(v, *fit, fit->hit, names.of(i), *field, inside / "of" / i);
    const bool hits_part = static_cast<const v1::Fault&>(message).share() < 1;
    if (hits_part) check_share(v, fit->state, names.of(i), *field, path);
  }
}

}  // namespace chokepoint
