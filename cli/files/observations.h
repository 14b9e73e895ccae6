#pragma once
// Recognises the stored results of game days, series and measurements. A simulation can be
// repeated, but these cannot. Damaged, half-written and older ones count too, so nothing is parsed.

#include <array>
#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace chokepoint::cli {

enum class Observed : std::uint8_t { game_day, series, measurement };
inline constexpr std::array kObservedKinds = {Observed::game_day, Observed::series,
                                              Observed::measurement};

// "game day"
std::string_view name_of(Observed kind);

// The names that its files can have.
std::vector<std::string> result_names(Observed kind);

// Whether a file with a common name, such as plan.json or junit.xml, is ours and not another
// tool's.
bool has_own_signature(const std::filesystem::path& file);

// The names of the files that it has in this folder; none if the folder holds no such observation.
// The days of a series are observations of their own.
std::vector<std::string> observation_files(const std::filesystem::path& folder, Observed kind);

std::optional<Observed> observation_in(const std::filesystem::path& folder);

// What the file is a part of, or a copy of. Follows links.
std::optional<Observed> observation_at(const std::filesystem::path& file);

}  // namespace chokepoint::cli
