#include "import/patch/diff.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <cstddef>
#include <random>
#include <string>
#include <vector>

namespace chokepoint::import {
namespace {

// The expected texts are those of `git diff`, without its line "index".
TEST(Diff, JoinsHunksWhoseContextsTouch) {
  EXPECT_EQ(unified_diff("a.tf", "1\n2\n3\n4\n5\n6\n7\n8\n9\n10\n11\n12\n13\n14\n15\n16\n17\n",
                         "one\n2\n3\n4\n5\n6\n7\nmore\n8\n9\n10\n11\n12\n13\n14\n15\n17\n"),
            "diff --git a/a.tf b/a.tf\n--- a/a.tf\n+++ b/a.tf\n"
            "@@ -1,10 +1,11 @@\n-1\n+one\n 2\n 3\n 4\n 5\n 6\n 7\n+more\n 8\n 9\n 10\n"
            "@@ -13,5 +14,4 @@\n 13\n 14\n 15\n-16\n 17\n");
}

TEST(Diff, MarksALastLineWithoutAnEnd) {
  EXPECT_EQ(unified_diff("a", "x = 1", "x = 1\ny = 2\n"),
            "diff --git a/a b/a\n--- a/a\n+++ b/a\n"
            "@@ -1,1 +1,2 @@\n-x = 1\n\\ No newline at end of file\n+x = 1\n+y = 2\n");
  EXPECT_EQ(unified_diff("a", "same\n", "same\n"), "");
}

std::size_t common_lines(const std::string& one, const std::string& other) {
  std::vector<std::vector<std::size_t>> longest(one.size() + 1,
                                                std::vector<std::size_t>(other.size() + 1));
  for (std::size_t i = 0; i < one.size(); ++i) {
    for (std::size_t k = 0; k < other.size(); ++k) {
      longest[i + 1][k + 1] =
          one[i] == other[k] ? longest[i][k] + 1 : std::max(longest[i][k + 1], longest[i + 1][k]);
    }
  }
  return longest.back().back();
}

TEST(Diff, GivesTheFewestEditsThatTurnOneTextIntoTheOther) {
  std::seed_seq seed{1};
  std::mt19937 random(seed);
  const auto letters = [&] {
    std::string text(random() % 12, ' ');
    for (char& letter : text) letter = static_cast<char>('a' + random() % 3);
    return text;
  };
  const auto as_lines = [](const std::string& text) {
    std::string lines;
    for (const char letter : text) lines += {letter, '\n'};
    return lines;
  };
  for (int round = 0; round < 500; ++round) {
    const std::string before = letters();
    const std::string after = letters();
    const std::vector<v1::Hunk> hunks = hunks_between("a", as_lines(before), as_lines(after));
    std::string patched = before;
    std::size_t edits = 0;
    for (auto hunk = hunks.rbegin(); hunk != hunks.rend(); ++hunk) {
      std::string added;
      for (const std::string& line : hunk->added()) added += line.front();
      patched.replace(hunk->line() - 1, static_cast<std::size_t>(hunk->removed_size()), added);
      edits += added.size() + static_cast<std::size_t>(hunk->removed_size());
    }
    EXPECT_EQ(patched, after) << before;
    EXPECT_EQ(edits, before.size() + after.size() - 2 * common_lines(before, after)) << before;
  }
}

}  // namespace
}  // namespace chokepoint::import
