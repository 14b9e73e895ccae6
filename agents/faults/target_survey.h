#pragma once
// Which of the targets in the agent's configuration run and listen now, and since when.

#include "chokepoint/v1/agent.pb.h"
#include "chokepoint/v1/agent_link.pb.h"

namespace chokepoint::agents {

// Adds one part for each process, and one for each of its ports. Targets that the configuration
// does not name are left out, and so are services on other hosts. Thread rule: forks.
void survey_targets(const v1::AgentConfig& config, const v1::SurveyOrder& order,
                    v1::OrderOutcome& outcome);

}  // namespace chokepoint::agents
