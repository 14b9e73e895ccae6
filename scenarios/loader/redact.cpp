#include "scenarios/loader/redact.h"

#include <algorithm>
#include <string>

#include "base/encoding.h"
#include "base/secrets.h"
#include "scenarios/loader/file_kinds.h"

namespace chokepoint {
namespace {

bool has_chokepoint_key(std::string_view line) {
  line = without_byte_order_mark(line);
  for (const std::string_view prefix : {"- ", "{"}) {
    if (line.starts_with(prefix)) line.remove_prefix(prefix.size());
  }
  for (const char* key :
       {"scenario:", "about:", "components:", "capabilities:", "places:", "faults:"}) {
    if (line.starts_with(key)) return true;
  }
  // Helm values have such keys too, but with mappings below them.
  for (const FileKind& kind : file_kinds()) {
    const bool is_fault = kind.id == FileKind::Id::primitive_fault;  // it has no name
    const std::string key = std::string(is_fault ? "duration" : kind.name) + ":";
    if (kind.id == FileKind::Id::plan || !line.starts_with(key)) continue;
    const std::size_t value = line.find_first_not_of(" \t\r", key.size());
    return value != line.npos && line[value] != '#' && line[value] != '{';
  }
  return false;
}

// Whether the line is part of a secret that an enclosing key names, as below `password: |`.
bool continues_secret(const Source& source, std::string_view line) {
  const bool has_key = line.find(": ") != line.npos || line.ends_with(':');
  const std::size_t indent = line.find_first_not_of(" \t-");
  while (indent > 0 && line.data() != source.text().data()) {
    line = source.line_at(static_cast<std::size_t>(line.data() - source.text().data()) - 1);
    if (line.find_first_not_of(" \t-") >= indent) continue;
    const std::string joined = std::string(line) + (has_key ? " {}" : " value");
    return mask_secrets(joined).ends_with('*');
  }
  return false;
}

// Hides each quotation of the message that comes from the secret, and the secret itself.
void hide_secret(std::string_view secret, std::string& message) {
  constexpr std::string_view kMask = "***";
  if (secret.size() <= kMask.size()) return;
  for (std::size_t at = 0; (at = message.find(secret, at)) != message.npos; at += kMask.size()) {
    message.replace(at, secret.size(), kMask);
  }
  for (std::size_t open = message.find('\''); open != message.npos;) {
    const std::size_t close = message.find('\'', open + 1);
    if (close == message.npos) break;
    const std::string quoted = message.substr(open + 1, close - open - 1);
    const bool is_key = secret.find(quoted + ": ") != secret.npos;
    if (quoted.size() > kMask.size() && !is_key && secret.find(quoted) != secret.npos) {
      message.replace(open + 1, quoted.size(), kMask);
    }
    open = message.find('\'', message.find('\'', open + 1) + 1);
  }
}

}  // namespace

bool is_chokepoint_yaml(std::string_view text) {
  // A list of bad days may be indented or JSON, or still lack its name.
  const auto has = [&](const char* part) { return text.find(part) != text.npos; };
  if ((has("\"bad_days\":") && has("\"phases\":")) ||
      (has(" phases:") && (has("bad_days:") || has("\ndays:") || text.starts_with("days:"))))
    return true;
  while (!text.empty()) {
    const std::string_view line = text.substr(0, text.find('\n'));
    if (has_chokepoint_key(line)) return true;
    text.remove_prefix(std::min(line.size() + 1, text.size()));
  }
  return false;
}

Error redacted(Error error, const Position& at) {
  const Source& source = *at.source;
  if (source.rank() != 0) return error;  // a flag, not a file
  const std::string_view text = source.text();
  const std::string_view line = source.line_at(at.offset);
  std::vector<std::string_view> secrets = find_secrets(line);
  const bool is_foreign = !is_chokepoint_yaml(text) && text.find("\"scenario\":") == text.npos;
  if (is_foreign || continues_secret(source, line)) {
    error.source_line.clear();
    const std::string_view rest = text.substr(std::min<std::size_t>(at.offset, text.size()));
    const bool is_key = at.length < rest.size() && rest[at.length] == ':';
    secrets.clear();
    if (!is_key) secrets.push_back(rest.substr(0, at.length));
  } else {
    error.source_line = mask_secrets(line);
  }
  for (const std::string_view secret : secrets) {
    hide_secret(secret, error.message);
    hide_secret(secret, error.hint);
  }
  return error;
}

}  // namespace chokepoint
