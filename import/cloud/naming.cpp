#include "import/cloud/naming.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cctype>

#include "base/split.h"
#include "import/cloud/catalog.h"
#include "import/cloud/pattern.h"
#include "import/facts.h"

namespace chokepoint::import::cloud {
namespace {

constexpr std::size_t kMostListed = 30;

// Separates the words in DBInstance and Web1Group, which `plain_name` takes for one.
std::string with_word_breaks(std::string_view name) {
  std::string spaced;
  for (std::size_t i = 0; i < name.size(); ++i) {
    const auto at_offset = [&](std::size_t index) {
      return static_cast<unsigned char>(name[index]);
    };
    if (i > 0 && i + 1 < name.size() && std::isupper(at_offset(i)) != 0 &&
        (std::isdigit(at_offset(i - 1)) != 0 ||
         (std::isupper(at_offset(i - 1)) != 0 && std::islower(at_offset(i + 1)) != 0))) {
      spaced += '-';
    }
    spaced += name[i];
  }
  return spaced;
}

std::string joined_words(std::string_view name, bool keeps_ordinals) {
  std::vector<std::string> words;
  for (const std::string_view part : split(name, ".[]\"")) {
    if (matches("module|this|0", part) || (!keeps_ordinals && part.starts_with("subnet-0")))
      continue;
    const std::string plain = plain_name(with_word_breaks(part));
    for (std::string_view word : split(plain, "-")) {
      if (!keeps_ordinals) {
        const std::size_t letters = word.find_last_not_of("0123456789") + 1;
        if (letters != 1 && word != "ec2") word = word.substr(0, letters);  // s3 and t2 are names
        const bool is_zone = word.size() == 2 && is_digits(word.substr(0, 1));
        if (word.empty() || is_zone || matches(pattern("ordinals"), word)) continue;
      }
      if (std::ranges::find(words, word) == words.end()) words.emplace_back(word);
    }
  }
  return fmt::format("{}", fmt::join(words, "-"));
}

}  // namespace

std::string readable_name(std::string_view name) { return joined_words(name, true); }

std::string stem_of(std::string_view name) { return joined_words(name, false); }

std::string listed(std::vector<std::string> names) {
  std::ranges::sort(names);
  names.erase(std::unique(names.begin(), names.end()), names.end());
  const std::size_t count = names.size();
  names.resize(std::min(count, kMostListed));
  return fmt::format("{}{}", fmt::join(names, ", "),
                     count > kMostListed ? fmt::format(" and {} more", count - kMostListed) : "");
}

}  // namespace chokepoint::import::cloud
