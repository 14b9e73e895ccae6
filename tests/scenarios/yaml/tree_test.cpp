#include "scenarios/yaml/tree.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <utility>

namespace chokepoint::yaml {
namespace {

std::string spelled(const Value& value) {
  if (value.kind == Kind::null) return "~";
  if (value.kind == Kind::scalar) return "<" + std::string(value.text()) + ">";
  std::string text = value.kind == Kind::list ? "[" : "{";
  for (const Value& child : value.children()) text += spelled(child);
  return text + (value.kind == Kind::list ? "]" : "}");
}

// All documents, then the mistake and its offset.
std::string outcome_of(const std::string& text, bool repairs_invalid = true) {
  std::string all;
  const auto mistake =
      read_documents(text, {.allows_several_documents = true, .repairs_invalid = repairs_invalid},
                     [&](const Value& root) { all += spelled(root); });
  return mistake ? all + mistake->message + " at " + std::to_string(mistake->offset) : all;
}

using TextsAndTrees = std::initializer_list<std::pair<std::string, std::string>>;

TEST(YamlTree, ReadsValidYamlThatLibyamlRefuses) {
  for (const auto& [text, tree] :
       TextsAndTrees{{"{a:, b:}", "{<a>~<b>~}"},
                     {"[a:, b:]", "[{<a>~}{<b>~}]"},
                     {"[a:b, :80, ::1, c: {d: e}]", "[<a:b><:80><::1>{<c>{<d><e>}}]"},
                     {"a:\n\t# b\n-\tc\n", "{<a>[<c>]}"},
                     {"a:\n \tb\n", "{<a><b>}"},
                     {"\t{\"a\": 1}", "{<a><1>}"},
                     {"a: |\n  \tb\n  c\n", "{<a><\tb\nc\n>}"},
                     {"a: >\n  \tb\n  c\n  d\n", "{<a><\tb\nc d\n>}"},
                     {"[&a.b 1, &a:b 2, &a@b 3, *a.b, *a:b, *a@b]", "[<1><2><3><1><2><3>]"},
                     {"%YAML 1.3\n%FOO\n---\na", "<a>"},
                     {"a: 1\n...\nb: 2\n", "{<a><1>}{<b><2>}"},
                     {"a: b\u2028c\u0085d # \u2029e", "{<a><b\u2028c\u0085d>}"}}) {
    EXPECT_EQ(outcome_of(text, false), tree) << text;
  }
}

TEST(YamlTree, RepairsInvalidYamlOnlyOnRequest) {
  for (const auto& [text, tree] : TextsAndTrees{{"[a, , b]", "[<a>~<b>]"},
                                                {"{a: 1, , b: 2}", "{<a><1><b><2>}"},
                                                {"a: [b,\n\tc\n\t]", "{<a>[<b><c>]}"},
                                                {"a:\n\tb\n", "{<a><b>}"},
                                                {"a:\n[b, c]\nd:\n'e'\n", "{<a>[<b><c>]<d><e>}"},
                                                {"a: &b\n{}\nc: *b\n", "{<a>{}<c>{}}"},
                                                {"a: 1\n%", "{<a><1>}"},
                                                {"a: 1\nb\n", "{<a><1><b>~}"},
                                                {"a: 1\nb\n---\nc: 1\n", "{<a><1><b>~}{<c><1>}"},
                                                {"%YAML 1.2\na: 1\n", "{<a><1>}"},
                                                {"%FOO\na: 1\n", "{<a><1>}"},
                                                {"{a: 1}\n{b: 2}", "{<a><1>}{<b><2>}"},
                                                {"!If[a, b]", "[<a><b>]"},
                                                {"a: b\x1B", "{<a><b\x1B>}"}}) {
    EXPECT_EQ(outcome_of(text), tree) << text;
    EXPECT_THAT(outcome_of(text, false), ::testing::HasSubstr(" at ")) << text;
  }
}

TEST(YamlTree, ReadsAnEscapedApostropheAsKubectlDoes) {
  EXPECT_EQ(outcome_of(R"(["it\'s", "a\\'b"])", false), R"([<it's><a\'b>])");
}

TEST(YamlTree, PointsAtALastKeyWithoutAColon) {
  EXPECT_EQ(outcome_of("a: 1\nb\n# c\n---\nd: 1\n", false), "a key without a colon at 5");
}

TEST(YamlTree, RepairsNothingInTexts) {
  EXPECT_EQ(outcome_of("a: {b:}\nc: 'd:, e'\nf: |\n  {g:}\n  \th\ni: j:, k\n"),
            "{<a>{<b>~}<c><d:, e><f><{g:}\n\th\n><i><j:, k>}");
}

TEST(YamlTree, TakesEachDocumentOnceDespiteRepairs) {
  EXPECT_EQ(outcome_of("a\n---\n{b:}\n---\n[c:]\n"), "<a>{<b>~}[{<c>~}]");
}

TEST(YamlTree, GuessesNoStructure) {
  EXPECT_EQ(outcome_of("a:\n\tb: 1\n"), "a tab in the indentation at 3");
  EXPECT_EQ(outcome_of("a:\n\t- b\n"), "a tab in the indentation at 3");
  EXPECT_EQ(outcome_of("a: 1\nb:2\nc: 3\n"), "a colon in the wrong place at 10");
  EXPECT_THAT(outcome_of("a: 1\n%b: 2\nc: 3\n"), ::testing::HasSubstr(" at "));
  EXPECT_EQ(outcome_of(" a: 1\nb: 2\n"),
            "{<a><1>}this does not line up with the lines before it at 6");
}

TEST(YamlTree, CountsOffsetsInBytesOfTheOriginal) {
  const std::string text = "\u00e4\U0001F525: {a:, b: [:1, \"\\ud83d\\ude00\"]}\r\n\xFC: end\r\n";
  const auto mistake = read_documents(text, {}, [&](const Value& root) {
    const Value& last = root.children().back();
    EXPECT_EQ(text.substr(last.begin, last.end - last.begin), "end");
    EXPECT_EQ(spelled(root), "{<\u00e4\U0001F525>{<a>~<b>[<:1><\U0001F600>]}<\u00fc><end>}");
  });
  EXPECT_FALSE(mistake);
}

TEST(YamlTree, IgnoresLineEndsAndByteOrderMarks) {
  const std::string tree = "{<a><b\nc\n>}{<d><e>}";
  EXPECT_EQ(outcome_of("a: |\r  b\r  c\r---\rd: e\r"), tree);
  EXPECT_EQ(outcome_of("a: |\r\n  b\r\n  c\r\n---\r\nd: e\r\n"), tree);
  EXPECT_EQ(outcome_of("\uFEFFa: |\n  b\n  c\n\uFEFF---\nd: e\n"), tree);
}

TEST(YamlTree, LimitsTheTextThatAliasesAdd) {
  std::string text = "- &a " + std::string(100'000, 'x') + "\n";
  for (int i = 0; i < 700; ++i) text += "- *a\n";
  EXPECT_THAT(outcome_of(text), ::testing::StartsWith("aliases expand to more than 64 MiB"));
}

}  // namespace
}  // namespace chokepoint::yaml
