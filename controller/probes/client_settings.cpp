#include "controller/probes/client_settings.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <boost/algorithm/string/trim.hpp>
#include <cerrno>
#include <string_view>
#include <system_error>

#include "base/descriptor.h"
#include "base/encoding.h"
#include "base/secrets.h"
#include "controller/probes/known_secrets.h"
#include "scenarios/loader/trusted_file.h"

namespace chokepoint::controller {
namespace {

constexpr off_t kLargestSettingsFile = off_t{1} << 20U;
constexpr std::size_t kLongestHeaderValue = std::size_t{16} << 10U;

bool is_printable_ascii(std::string_view text) {
  return std::ranges::all_of(text, [](char c) { return c >= ' ' && c <= '~'; });
}

Result<std::string> header_text(const std::string& name, const v1::HeaderValue& header) {
  Result<std::string> value = header.has_file() ? read_secret_line(header.file()) : header.value();
  if (!value) return value;
  if (header.has_file() || !header.scheme().empty() || is_credential_name(name)) {
    remember_secret(value->substr(value->rfind(' ') + 1));  // without its scheme
  }
  remember_private(*value);
  const std::string text = header.scheme().empty() ? *value : header.scheme() + " " + *value;
  if (is_printable_ascii(text) && text.size() <= kLongestHeaderValue) return text;
  return Error{.message = fmt::format("the value of the header '{}' is invalid", name),
               .hint = "write one line of printable ASCII characters, at most 16 kB"};
}

}  // namespace

Result<std::string> read_small_file(const std::string& path) {
  const auto unreadable = [&] {
    return Error{
        .code = Code::not_found,
        .message = fmt::format("cannot read {}: {}", path, std::generic_category().message(errno)),
        .hint = "create the file, or correct its path in the configuration of the controller"};
  };
  // O_NONBLOCK: opening a named pipe must not wait for a writer.
  const Descriptor file(::open(path.c_str(), O_RDONLY | O_CLOEXEC | O_NONBLOCK));
  struct stat status = {};
  if (!file.is_open() || ::fstat(file.number(), &status) != 0) return unreadable();
  if (!S_ISREG(status.st_mode) || status.st_size > kLargestSettingsFile) {
    return Error{.message = fmt::format("{} must be a regular file of at most 1 MiB", path),
                 .hint = "correct its path in the configuration of the controller"};
  }
  std::string content(static_cast<std::size_t>(status.st_size), '\0');
  const ssize_t size = ::read(file.number(), content.data(), content.size());
  if (size < 0) return unreadable();
  content.resize(static_cast<std::size_t>(size));
  return content;
}

Result<std::string> read_secret_line(const std::string& path) {
  Result<std::string> content = read_small_file(path);
  if (!content) return content;
  std::string line = boost::trim_copy(std::string(without_byte_order_mark(*content)));
  if (!line.empty() && is_printable_ascii(line)) return line;
  return Error{
      .message = fmt::format("{} must contain one line of printable ASCII characters", path),
      .hint = "write only the value to it, and save it as UTF-8"};
}

Result<std::vector<Header>> read_headers(const ClientSettings& settings) {
  std::vector<Header> headers;
  for (const auto& [name, header] : settings.headers) {
    Result<std::string> text = header_text(name, header);
    if (!text) return text.error();
    headers.emplace_back(name, *std::move(text));
  }
  return headers;
}

Status check_settings(const ClientSettings& settings) {
  const v1::ClientTls& tls = settings.tls;
  if (tls.certificate().empty() != tls.key().empty()) {
    return Error{.message = "'certificate' and 'key' of 'tls' come together",
                 .hint = "write both, or none"};
  }
  std::vector<std::string> files = {tls.authority(), tls.certificate(), tls.key()};
  for (const auto& [name, header] : settings.headers) {
    if (name == "content-length" || name == "transfer-encoding" || name == "connection") {
      return Error{.message = fmt::format("the controller sets the header '{}' itself", name),
                   .hint = "remove it"};
    }
    files.push_back(header.file());
  }
  std::erase(files, "");
  for (const std::string& path : files) {
    if (Status trusted = check_trusted(path); !trusted) return trusted;
    if (const auto content = read_small_file(path); !content) return content.error();
  }
  if (const auto headers = read_headers(settings); !headers) return headers.error();
  return Ok{};
}

}  // namespace chokepoint::controller
