#pragma once
// The faults of a run and its parts, for readers.

#include <string>
#include <string_view>
#include <vector>

#include "chokepoint/v1/record.pb.h"

namespace chokepoint::findings {

// "move partitions" for move-partitions.
std::string spoken(std::string name);

// The one name of a component, a capability or a place on all screens.
std::string title_of_part(const v1::Scenario& design, const std::string& name);
// The same for the start of a sentence. A name stays as it is written.
std::string subject_of_part(const v1::Scenario& design, const std::string& name);

// Replaces each word that is the name of a component by its title.
std::string with_titles(const v1::Scenario& design, const std::string& text);

// The occurrences of the faults that a reader should hear of, by their start. Where some faults
// have a title, the others are details of the design, unless an outage has only those.
std::vector<const v1::Interval*> told_faults(const v1::RunRecord& record);

// The later phases of a bad day are faults that are named after the first: zone-lost-2.
bool is_later_phase(std::string_view fault, std::string_view first);

// Its title, or else what it does to its targets. It names only the trigger.
std::string fault_sentence(const v1::RunRecord& record, const v1::Interval& fault);

// "fault in Kafka" for one with a title, which is a whole sentence. Otherwise "fault NAME".
std::string fault_noun(const v1::RunRecord& record, const std::string& fault);

// For a row of a picture: "first bad file", "zone lost, phase 2".
std::string label_of_fault(const v1::Scenario& design, const std::string& fault);

// "has no quorum", "is halted".
std::string predicate_of(const std::string& state);

}  // namespace chokepoint::findings
