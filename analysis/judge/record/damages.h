#pragma once
// Damage: harm to a component's data that no objective allows, however briefly. The judge, the
// search, the register and all screens read this table, so a new kind is a row in it.

#include <algorithm>
#include <array>
#include <string_view>

#include "chokepoint/v1/bad_days.pb.h"
#include "chokepoint/v1/findings.pb.h"
#include "chokepoint/v1/judge.pb.h"
#include "chokepoint/v1/ledger.pb.h"
#include "chokepoint/v1/risk.pb.h"

namespace chokepoint::sim {

// A field of a message that holds a time.
template <class Message>
struct SecondsField {
  double (Message::*getter)() const;
  void (Message::*setter)(double);

  double get(const Message& message) const { return (message.*getter)(); }
  // An optional field stays absent while it is 0.
  void set(Message& message, double seconds) const {
    if (seconds != get(message)) (message.*setter)(seconds);
  }
};

struct Damage {
  std::string_view measure;  // of a component: how long the damage lasts
  const char* title;         // in cells
  const char* noun;          // in sentences
  const char* cause;         // in a risk register
  // A sentence has the component between these two, and then the time.
  const char* prefix;
  const char* verb;
  v1::Statement::Kind statement;
  SecondsField<v1::RunFindings> found;
  SecondsField<v1::Ledger> ledger;
  SecondsField<v1::Harm> harm;
  // It usually lasts for the rest of the run, so ranges and accounts count only how often it comes.
  v1::HarmRange::Kind range;
  v1::AccountLine::Kind line;
};

inline constexpr std::array kDamages = {
    Damage{.measure = "split_brain",
           .title = "split brain",
           .noun = "a split brain",
           .cause = "no fencing",
           .prefix = "Both copies of ",
           .verb = " accept writes for ",
           .statement = v1::Statement::KIND_SPLIT_BRAIN,
           .found = {&v1::RunFindings::split_brain_s, &v1::RunFindings::set_split_brain_s},
           .ledger = {&v1::Ledger::split_brain_s, &v1::Ledger::set_split_brain_s},
           .harm = {&v1::Harm::split_brain_s, &v1::Harm::set_split_brain_s},
           .range = v1::HarmRange::KIND_SPLIT_BRAIN,
           .line = v1::AccountLine::KIND_SPLIT_BRAIN},
    Damage{.measure = "duplicate_time",
           .title = "duplicate execution",
           .noun = "duplicate execution",
           .cause = "no idempotency key",
           .prefix = "",
           .verb = " executes retried calls again for ",
           .statement = v1::Statement::KIND_DUPLICATES,
           .found = {&v1::RunFindings::duplicate_time_s, &v1::RunFindings::set_duplicate_time_s},
           .ledger = {&v1::Ledger::duplicate_time_s, &v1::Ledger::set_duplicate_time_s},
           .harm = {&v1::Harm::duplicate_time_s, &v1::Harm::set_duplicate_time_s},
           .range = v1::HarmRange::KIND_DUPLICATES,
           .line = v1::AccountLine::KIND_DUPLICATES},
};

// The row whose `key` has this value, as in damage_with(&Damage::line, line). May be null.
template <class Key, class Value>
const Damage* damage_with(Key Damage::*key, const Value& value) {
  const auto found = std::ranges::find(kDamages, value, key);
  return found == kDamages.end() ? nullptr : &*found;
}

// The time of all damages together.
inline double damaged_s(const v1::Harm& harm) {
  double seconds = 0;
  for (const Damage& damage : kDamages) seconds += damage.harm.get(harm);
  return seconds;
}

// Whether `harm` has a damage that `other` lacks.
inline bool adds_damage(const v1::Harm& harm, const v1::Harm& other) {
  return std::ranges::any_of(kDamages, [&](const Damage& damage) {
    return damage.harm.get(harm) > 0 && damage.harm.get(other) <= 0;
  });
}

}  // namespace chokepoint::sim
