#pragma once
// Compares what runs in staging after a game day with what ran before it. A verified revert shows
// only that a fault is gone, and not that its victims are back. Thread rule: one thread.

#include <map>
#include <string>
#include <utility>
#include <vector>

#include "chokepoint/v1/agent_link.pb.h"
#include "chokepoint/v1/census.pb.h"
#include "chokepoint/v1/deployment.pb.h"
#include "chokepoint/v1/game_day.pb.h"
#include "controller/registry/registry.h"

namespace chokepoint::controller {

struct Survey {
  using Key = std::pair<std::string, std::string>;  // the agent and the name of a part

  std::vector<v1::SurveyedPart> parts = {};
  std::map<Key, std::vector<v1::PartStart>> starts = {};
};

// Asks the agents of the plan, and waits for them. An agent that gives no answer has one part
// without a name, whose problem says why.
Survey survey_staging(Registry& registry, const v1::GameDayPlan& plan);
// Those that it leaves out, because they are not connected.
std::vector<std::string> unsurveyed_agents(const Registry& registry,
                                           const v1::Deployment& deployment);

// A part is back if as many of its pods are ready as before, or as it asks for now, and no more
// are unready. What is new or was broken before does not count.
v1::Aftermath compare_surveys(const Survey& before, const Survey& after);

}  // namespace chokepoint::controller
