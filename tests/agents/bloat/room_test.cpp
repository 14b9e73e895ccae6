#include "agents/bloat/room.h"

#include <gtest/gtest.h>

namespace chokepoint::agents {
namespace {

std::string written(const Room& room, std::uint64_t entries) {
  std::string text;
  room.write(entries, [&](std::string_view piece) {
    text += piece;
    return true;
  });
  EXPECT_EQ(room.size(entries), static_cast<double>(text.size()));
  return text;
}

std::string grown(const std::string& original, const std::string& format, std::uint64_t entries,
                  const std::string& entry = "", const std::string& under = "",
                  bool is_nested = false) {
  v1::FileTarget file;
  file.set_format(format);
  file.set_entry(entry);
  file.set_under(under);
  const Result<Room> room = room_in(original, file, is_nested);
  return room ? written(*room, entries) : "error: " + room.error().message;
}

TEST(Room, IsBehindTheLastLine) {
  EXPECT_EQ(grown("a\nb", "lines", 2), "a\nb\nchokepoint-0\nchokepoint-1\n");
  EXPECT_EQ(grown("", "haproxy-map", 1, "key-{n} x"), "key-0 x\n");
}

TEST(Room, IsInsideTheBracesOfAnNginxMap) {
  EXPECT_EQ(grown("map $a $b {\n    x 1;\n}\n", "nginx-map", 1),
            "map $a $b {\n    x 1;\n    chokepoint-0 0;\n}\n");
  EXPECT_EQ(grown("x 1;\n", "nginx-map", 1), "x 1;\nchokepoint-0 0;\n");
}

TEST(Room, HasRowsLikeTheFirst) {
  EXPECT_EQ(grown("a,\"b,c\",d\n", "csv", 1),
            "a,\"b,c\",d\nchokepoint-0,chokepoint-0,chokepoint-0\n");
  EXPECT_EQ(grown("a;b\n", "csv", 1), "a;b\nchokepoint-0;chokepoint-0\n");
}

TEST(Room, IsInTheLastSectionOrTheOneNamed) {
  const std::string text = "[one]\na = 1\n[two]\nb = 2\n";
  EXPECT_EQ(grown(text, "ini", 1), text + "chokepoint-0 = 0\n");
  EXPECT_EQ(grown(text, "ini", 1, "", "one"), "[one]\na = 1\nchokepoint-0 = 0\n[two]\nb = 2\n");
  EXPECT_EQ(grown(text, "ini", 1, "", "three"), "error: the file has no section [three]");
}

TEST(Room, IsInAMappingOrAListOfJson) {
  EXPECT_EQ(grown(R"({"a": 1})", "json", 2),
            "{\n  \"a\": 1,\n  \"chokepoint-0\": 0,\n\"chokepoint-1\": 0\n}");
  EXPECT_EQ(grown(R"({"a": {"b": [1]}})", "json", 1, "", "a.b"),
            "{\n  \"a\": {\n    \"b\": [\n      1,\n      \"chokepoint-0\"\n    ]\n  }\n}");
  EXPECT_TRUE(grown("{", "json", 1).starts_with("error"));
  EXPECT_TRUE(grown("7", "json", 1).starts_with("error"));
  EXPECT_TRUE(grown("{}", "json", 1, "no entry").starts_with("error"));
  EXPECT_TRUE(grown("{}", "json", 1, "", "nowhere").starts_with("error"));
}

TEST(Room, IsInAMappingOrAListOfYaml) {
  EXPECT_EQ(grown("a: 1\nb:\n  - x\n", "yaml", 2),
            "a: 1\nb:\n  - x\nchokepoint-0: 0\nchokepoint-1: 0\n");
  EXPECT_EQ(grown("a: 1\nb:\n  - x\n", "yaml", 2, "", "b"),
            "a: 1\nb:\n  - x\n  - chokepoint-0\n  - chokepoint-1\n");
  EXPECT_EQ(grown("a: {c: 1}\n", "yaml", 2, "", "a"),
            "a: {c: 1, chokepoint-0: 0, chokepoint-1: 0}\n");
  EXPECT_TRUE(grown("a: [", "yaml", 1).starts_with("error"));
}

TEST(Room, KeepsEveryByteOfYaml) {
  EXPECT_EQ(grown("a: &a\r\n- '1'  # one\r\nb: *a\r\n---\r\nc: 2\r\n", "yaml", 1, "", "b"),
            "a: &a\r\n- '1'  # one\r\n- chokepoint-0\r\nb: *a\r\n---\r\nc: 2\r\n");
  EXPECT_EQ(grown("a:\n  b: |\n    c\nd: []", "yaml", 2, "", "a"),
            "a:\n  b: |\n    c\n  chokepoint-0: 0\n  chokepoint-1: 0\nd: []");
  EXPECT_EQ(grown("d: []", "yaml", 2, "", "d"), "d: [chokepoint-0, chokepoint-1]");
}

TEST(Room, IsInATableOfToml) {
  const std::string text = "[one]\na = [\n[1],\n]\n[two]\nb = 2";
  EXPECT_EQ(grown(text, "toml", 1), text + "\nchokepoint-0 = 0\n");
  EXPECT_EQ(grown(text, "toml", 1, "", "one"), "[one]\nchokepoint-0 = 0\n" + text.substr(6) + "\n");
}

TEST(Room, EndsAContinuedLineAndKeepsLineBreaks) {
  EXPECT_EQ(grown("a=1\\\n", "properties", 1), "a=1\\\n\nchokepoint.0=0\n");
  EXPECT_EQ(grown("A=1\r\nB=2", "env", 1), "A=1\r\nB=2\r\nCHOKEPOINT_0=0\r\n");
  EXPECT_TRUE(grown(std::string("\xFF\xFEz\0", 4), "ini", 1).starts_with("error"));
}

TEST(Room, IsInAnElementOfXml) {
  const std::string head = R"(<!DOCTYPE r [<!ENTITY e "</r>">]><r a=">"><![CDATA[</r>]]>)";
  const std::string added = "<chokepoint id=\"0\"/>\n";
  EXPECT_EQ(grown(head + "</r><!-- </r> -->", "xml", 1), head + added + "</r><!-- </r> -->");
  EXPECT_EQ(grown("<r><a><b /></a></r>", "xml", 1, "", "a.b"),
            "<r><a><b >" + added + "</b></a></r>");
  for (const char* broken : {"", "<r>", "<r></s>", "<r><!-- </r>", "</r>", "<"}) {
    EXPECT_TRUE(grown(broken, "xml", 1).starts_with("error")) << broken;
  }
  EXPECT_TRUE(grown("<r/>", "xml", 1, "<open>").starts_with("error"));
  EXPECT_TRUE(grown("<r/>", "xml", 1, "", "nowhere").starts_with("error"));
}

// The text that one entry adds at the end.
std::string appended(const std::string& path, const std::string& original,
                     const std::string& format = "auto", const std::string& entry = "") {
  v1::FileTarget file;
  file.set_path(path);
  file.set_format(format);
  file.set_entry(entry);
  const Result<Room> room = room_in(original, file, false);
  return room ? written(*room, 1).substr(original.size()) : "refused";
}

TEST(Room, FollowsTheNameOrTheContentOfTheFile) {
  EXPECT_EQ(appended("/a/Flags.TOML", "a = 1\n"), "chokepoint-0 = 0\n");
  EXPECT_EQ(appended("/a/flags.toml", "a = 1\n", "lines"), "chokepoint-0 = 0\n");
  EXPECT_EQ(appended("/a/.env.staging", ""), "CHOKEPOINT_0=0\n");
  EXPECT_EQ(appended("/etc/default/app", "# c\nexport A=1\n"), "CHOKEPOINT_0=0\n");
  EXPECT_EQ(appended("/a/app.conf", "[s]\na = 1\n"), "chokepoint-0 = 0\n");
  EXPECT_EQ(appended("/a/hosts.map", "a b\n"), "chokepoint-0 0\n");
  EXPECT_EQ(appended("/a/hosts.map", "a b;\n"), "chokepoint-0 0;\n");
  EXPECT_EQ(appended("/a/features", "search\ncart\n"), "chokepoint-0\n");
}

TEST(Room, IsRefusedInAnUnknownFormatWithoutAnEntry) {
  for (const char* text :
       {"events {}\n", "maxmemory 1gb\n", "10.0.0.1\n", "<?php\n$a = 1;\n", ""}) {
    EXPECT_EQ(appended("/a/app.conf", text), "refused") << text;
  }
  EXPECT_EQ(appended("/a/app.conf", "events {}\n", "auto", "env A{n};"), "env A0;\n");
}

TEST(Room, HoldsEntriesThatStandInEachOther) {
  EXPECT_EQ(grown(R"({"a": 1})", "json", 2, "", "", true),
            "{\n  \"a\": 1,\n  \"chokepoint\": {\"d\": {\"d\": 0}}\n}");
  EXPECT_EQ(grown("a: 1\n", "yaml", 2, "", "", true),
            "a: 1\n\"chokepoint\": {\"d\": {\"d\": 0}}\n");
  EXPECT_TRUE(grown("a", "lines", 2, "", "", true).starts_with("error"));
}

TEST(Room, KnowsHowManyEntriesMakeASize) {
  v1::FileTarget file;
  file.set_format("lines");
  const Result<Room> room = room_in("a\n", file, false);
  for (const double bytes : {10.0, 100.0, 1'000.0, 54'321.0, 1'000'000.0}) {
    const std::uint64_t entries = room->entries_for(bytes);
    EXPECT_GE(static_cast<double>(written(*room, entries).size()), bytes);
    if (entries > 1) {
      EXPECT_LT(static_cast<double>(written(*room, entries - 1).size()), bytes);
    }
  }
}

TEST(Room, StopsWhenNobodyTakesTheText) {
  v1::FileTarget file;
  file.set_format("lines");
  const Result<Room> room = room_in("a\n", file, false);
  int pieces = 0;

  EXPECT_FALSE(room->write(10'000'000, [&](std::string_view) { return ++pieces < 3; }));

  EXPECT_EQ(pieces, 3);
}

}  // namespace
}  // namespace chokepoint::agents
