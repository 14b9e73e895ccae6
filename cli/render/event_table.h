#pragma once
// The table of events of a review, for one design or several side by side.

#include <cstddef>
#include <string>
#include <vector>

#include "chokepoint/v1/search.pb.h"
#include "cli/render/paint.h"

namespace chokepoint::cli {

struct EventColumn {
  std::string design;
  const google::protobuf::RepeatedPtrField<v1::EventVerdict>* events;
  // The review that has these events and their findings; null if it is not at hand.
  const v1::SearchReport* report = nullptr;

  // The gate seeks none, so those of a stored baseline would look like a change.
  bool shows_conditions() const { return report != nullptr; }
};

struct EventRow {
  std::string title;
  std::vector<const v1::EventVerdict*> cells;  // one for each column; null where it does not apply
};

// The report alone, or beside its baseline if that has a table.
std::vector<EventColumn> event_columns(const v1::SearchReport& report);
std::vector<EventColumn> event_columns(const std::vector<v1::SearchReport>& reports);

// Without the rows that say nothing new for any of the designs.
std::vector<EventRow> event_rows(const std::vector<EventColumn>& columns);

// The reason or question of a row, with its file and line.
std::string located_reason(const v1::EventVerdict& row);

// One design also gets its questions, and with `shows_all` its conditions. Several get only
// outcomes.
std::string event_table_text(const std::vector<EventColumn>& columns, bool shows_all,
                             Colour colour);

}  // namespace chokepoint::cli
