#pragma once
// Hides the secrets of a configuration in what programs and servers answer, and in the arguments
// that we print. Such text is often cut, wrapped or escaped, so any eight bytes of a secret count.
//
//   SecretMask mask;
//   mask.add_variable("DATABASE_URL=postgres://admin:k7Qw2mZp9x@db/shop");
//   mask.masked("bad password k7Qw2mZp9x");  // "bad password ***"

#include <functional>
#include <set>
#include <span>
#include <string>
#include <string_view>

namespace chokepoint {

class SecretMask {
 public:
  // Texts of under four bytes are never hidden, because they occur by chance.
  void add_secret(std::string_view secret);
  // A text that may be harmless, such as a header. It is hidden only as a whole, and the
  // credentials within it as secrets.
  void add_private(std::string_view text);
  // NAME=VALUE. The value is secret, except for the host of a URL, and for PATH, HOME and USER.
  void add_variable(std::string_view variable);
  // Only the credentials in these words: those of URLs, values with names like `password`, the
  // password flags of well-known clients, and words that look generated.
  void add_credentials(std::span<const std::string> words);
  void add_credentials(std::string_view text);

  // The text with *** for each secret.
  std::string masked(std::string_view text) const;
  // The same for the output of a program, which may also show credentials that we were never given.
  std::string masked_output(std::string_view text) const;

 private:
  void add_whole(std::string_view text);
  void add_url_credentials(std::string_view word);
  void add_field_credentials(std::string_view word);

  std::set<std::string, std::less<>> wholes_;
  std::set<std::string, std::less<>> fragments_;
};

}  // namespace chokepoint
