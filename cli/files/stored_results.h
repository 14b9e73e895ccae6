#pragma once
// How every command reads results: through the migration, with its step that needs the judge.

#include <filesystem>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "base/result.h"
#include "scenarios/loader/text_file.h"
#include "scenarios/upgrade/results/migration.h"

namespace chokepoint::cli {

// As upgrade::read_results.
Result<std::vector<upgrade::StoredResult>> stored_results(
    const std::string& json, const std::string& name,
    const google::protobuf::Descriptor* expected = nullptr);

// The one result of a file. Absent if the file has another kind, or is damaged.
// Errors: cannot be read (as read_text_file), a newer format (Code::conflict).
template <class Message>
Result<std::optional<Message>> stored_result_in(const std::filesystem::path& file) {
  const Result<std::string> text = read_text_file(file);
  if (!text) return text.error();
  const auto results = stored_results(*text, file, Message::descriptor());
  if (!results && results.error().code == Code::conflict) return results.error();
  Message* only =
      results && results->size() == 1 ? results->front().template as<Message>() : nullptr;
  return only != nullptr ? std::optional(std::move(*only)) : std::nullopt;
}

}  // namespace chokepoint::cli
