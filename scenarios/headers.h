#pragma once
// The precompiled headers. No file includes this one: each includes what it uses.

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <google/protobuf/descriptor.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <chrono>
#include <cmath>
#include <deque>
#include <filesystem>
#include <fstream>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <nlohmann/json.hpp>
#include <numeric>
#include <optional>
#include <ranges>
#include <set>
#include <span>
#include <sstream>
#include <string>
#include <string_view>
#include <thread>
#include <unordered_map>
#include <vector>

#include "base/result.h"
#include "base/sorted.h"
#include "chokepoint/v1/agent.pb.h"
#include "chokepoint/v1/agent_link.pb.h"
#include "chokepoint/v1/cluster.pb.h"
#include "chokepoint/v1/comparison.pb.h"
#include "chokepoint/v1/controller.pb.h"
#include "chokepoint/v1/game_day.pb.h"
#include "chokepoint/v1/game_days.pb.h"
#include "chokepoint/v1/record.pb.h"
#include "chokepoint/v1/scenario.pb.h"
#include "chokepoint/v1/search.pb.h"
#include "chokepoint/v1/sweep.pb.h"
