#include "infra/discovery/bundle.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <boost/algorithm/string/trim.hpp>
#include <cctype>
#include <sstream>

#include "base/sorted.h"
#include "infra/discovery/choose.h"
#include "scenarios/loader/read_message.h"
#include "scenarios/text/yaml.h"

namespace chokepoint::discovery {
namespace {

constexpr const char* kCopyAgain =
    "copy the bundle again from the folder of: chokepoint init --host";

// Text that was copied from a terminal often has spaces at the ends of its lines.
std::string strip_line_ends(const std::string& text) {
  std::string stripped;
  std::istringstream lines(text);
  for (std::string line; std::getline(lines, line);) {
    stripped += boost::trim_right_copy(line) + "\n";
  }
  return stripped;
}

// Agents link no TLS library, so this checks only the form: markers around whole lines of Base64.
bool is_pem(const std::string& text, std::string_view label) {
  constexpr std::size_t kLineLength = 64;
  std::istringstream lines(text);
  std::string line;
  std::getline(lines, line);
  if (line != fmt::format("-----BEGIN {}-----", label)) return false;
  std::size_t length = 0;
  while (std::getline(lines, line) && !line.starts_with("-----")) {
    const bool is_base64 = std::ranges::all_of(line, [](unsigned char letter) {
      return std::isalnum(letter) != 0 || letter == '+' || letter == '/' || letter == '=';
    });
    if (!is_base64 || length % kLineLength != 0) return false;
    length += line.size();
  }
  return length > 0 && length % 4 == 0 && line == fmt::format("-----END {}-----", label);
}

}  // namespace

std::string bundle_text(const v1::Bundle& bundle) {
  Yaml components = Yaml::block();
  for (const std::string& name : sorted_names(bundle.components())) {
    const v1::ExpectedComponent& component = bundle.components().at(name);
    components.add(name, Yaml::non_empty({{"kind", component.kind()},
                                          {"expected", component.expected()},
                                          {"product", component.product()},
                                          {"needs", Yaml::list(component.needs())},
                                          {"worker", component.worker() ? Yaml(true) : Yaml()}}));
  }
  const auto pem = [](const std::string& text) -> Yaml {
    return Yaml(text).style(Yaml::Style::block);
  };
  const Yaml yaml = Yaml::block({{"bundle", bundle.bundle()},
                                 {"place", bundle.place()},
                                 {"address", bundle.address()},
                                 {"components", components},
                                 {"authority", pem(bundle.authority())},
                                 {"certificate", pem(bundle.certificate())},
                                 {"key", pem(bundle.key())}});
  return fmt::format(
      "# Contains a private key. On its host, as root: chokepoint-agent enrol {}.bundle\n{}",
      bundle.bundle(), yaml.lines());
}

Errors load_bundle(std::string_view text, const std::string& name, v1::Bundle& bundle) {
  const Source source(name, text, 0);
  Problems problems;
  if (const auto read = read_source(source, bundle, kCopyAgain, problems)) {
    const auto check_pem = [&](std::string_view field, std::string& pem, const char* label) {
      pem = strip_line_ends(pem);
      if (pem.empty() || is_pem(pem, label)) return;
      read->refuse(Path(), {field}, {fmt::format("'{}' is damaged or cut off", field), kCopyAgain});
    };
    check_pem("authority", *bundle.mutable_authority(), "CERTIFICATE");
    check_pem("certificate", *bundle.mutable_certificate(), "CERTIFICATE");
    check_pem("key", *bundle.mutable_key(), "PRIVATE KEY");
    const std::size_t colon = bundle.address().rfind(':');
    if (colon == 0 || colon == std::string::npos ||
        parse_port(bundle.address().substr(colon + 1)) == 0) {
      read->refuse(Path(), {"address"}, {"'address' must be HOST:PORT", kCopyAgain});
    }
  }
  Errors errors = problems.take();
  // The lines of a key are misread as fields if they lose their indentation.
  const std::size_t key_begin = std::min(text.find("PRIVATE KEY-----"), text.size());
  const auto key_line = 1 + std::ranges::count(text.substr(0, key_begin), '\n');
  for (Error& error : errors) {
    error.source_line.clear();
    if (!error.where || error.where->line <= key_line) continue;
    error.message = "unexpected text in or after the private key";
    error.hint = kCopyAgain;
  }
  return errors;
}

}  // namespace chokepoint::discovery
