#include "import/files/encrypted.h"

#include <cstddef>
#include <string>

#include "import/files/border.h"

namespace chokepoint::import {

namespace {

std::string bytes_or_nothing(const std::filesystem::path& file) {
  constexpr std::size_t kLargestProbedFile = std::size_t{16} << 20U;
  if (!is_file(file)) return {};
  const Result<std::string> content = read_bytes(file, kLargestProbedFile);
  return content ? *content : std::string();
}

}  // namespace

bool is_locked(std::string_view content) {
  return content.starts_with(std::string_view("\0GITCRYPT\0", 10));
}

bool is_locked_file(const std::filesystem::path& file) { return is_locked(bytes_or_nothing(file)); }

bool is_encrypted(const std::filesystem::path& file) {
  const std::string content = bytes_or_nothing(file);
  return is_locked(content) || content.contains("ENC[AES256_GCM,");
}

Error with_encryption_as_cause(Error error) {
  if (!error.where) return error;
  // What SOPS makes of YAML or JSON is still valid, so an error in that has another cause.
  const std::filesystem::path file = error.where->file;
  if (file.extension() == ".tfvars" ? !is_encrypted(file) : !is_locked_file(file)) return error;
  return {.message = kEncrypted, .where = chokepoint::Span{.file = file}, .hint = kDecrypt};
}

}  // namespace chokepoint::import
