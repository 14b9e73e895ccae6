#include "infra/bloat/room.h"

#include <gtest/gtest.h>

namespace chokepoint::bloat {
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
  EXPECT_EQ(grown("", "lines", 2), "chokepoint-0\nchokepoint-1\n");
  EXPECT_EQ(grown("a b", "haproxy-map", 1, "key-{n} x"), "a b\nkey-0 x\n");
}

TEST(Room, IsInsideTheBracesOfAnNginxMap) {
  EXPECT_EQ(grown("map $a $b {\n    default 1;\n}\n", "nginx-map", 1),
            "map $a $b {\n    default 1;\n    chokepoint-0 0;\n}\n");
  EXPECT_EQ(grown("x 1;\n", "nginx-map", 1), "x 1;\nchokepoint-0 0;\n");
}

TEST(Room, HasRowsLikeTheFirst) {
  EXPECT_EQ(grown("a,\"b,c\",d\n", "csv", 1),
            "a,\"b,c\",d\nchokepoint-0,chokepoint-0,chokepoint-0\n");
  EXPECT_EQ(grown("a;b\n", "csv", 1), "a;b\nchokepoint-0;chokepoint-0\n");
}

std::string described(const std::string& original, const std::string& format,
                      const std::string& under = "") {
  v1::FileTarget file;
  file.set_format(format);
  file.set_under(under);
  const Result<Room> room = room_in(original, file, false);
  return room ? room->description : "error: " + room.error().message;
}

TEST(OwnList, IsTheLargestAtAnyDepth) {
  const std::string text = R"({"tags": ["a", "b"], "db": {"host": "h", "user": "u", "pass": "p",
      "name": "n"}, "shop": [{"markets": [1, 2, 3]}]})";
  EXPECT_EQ(described(text, "json"), "like its own in shop.0.markets (3 now)");
  EXPECT_EQ(described(text, "yaml"), "like its own in shop.0.markets (3 now)");
  EXPECT_EQ(described(text, "json", "tags"), "like its own in tags (2 now)");
  EXPECT_EQ(described(text, "json", "shop.0.markets"), "like its own in shop.0.markets (3 now)");
  EXPECT_EQ(described("{a: [x], flags: {b: on, c: off}}", "yaml"), "like its own in flags (2 now)");
  EXPECT_EQ(described("[{a: on, b: on, c: on}, {a: on}]", "yaml"), "equal to its own (2 now)");
  EXPECT_TRUE(described(R"({"port": 1, "host": "h"})", "json").find("no list") !=
              std::string::npos);
}

TEST(Room, IsAStandInIfItsEntriesAreRepeatsOrMadeUp) {
  const auto is_stand_in = [](const std::string& text, const std::string& entry = "") {
    v1::FileTarget file;
    file.set_format("json");
    file.set_entry(entry);
    return room_in(text, file, false)->is_stand_in;
  };
  EXPECT_FALSE(is_stand_in(R"({"markets": [{"name": "a"}, {"name": "b"}]})"));
  EXPECT_TRUE(is_stand_in(R"({"allow": ["10.0.0.1", "10.0.0.2"]})"));
  EXPECT_TRUE(is_stand_in(R"({"allow": []})"));
  EXPECT_FALSE(is_stand_in("[]", R"("10.0.0.{n}")"));
}

TEST(OwnList, GetsCopiesWithNamesAndIdsOfTheirOwn) {
  EXPECT_EQ(grown(R"({"m": [{"id": 7, "name": "A-B", "t": 1}, {"id": 9, "name": "c2", "t": 2}]})",
                  "json", 3),
            R"({"m": [{"id": 7, "name": "A-B", "t": 1}, {"id": 9, "name": "c2", "t": 2}, )"
            R"({"id": 10, "name": "A-B-3", "t": 1}, {"id": 11, "name": "c2x4", "t": 2}, )"
            R"({"id": 12, "name": "A-B-5", "t": 1}]})");
  EXPECT_EQ(
      grown(R"([{"path": "/a", "key": "k"}, {"path": "/b", "key": "k"}])", "json", 1),
      R"([{"path": "/a", "key": "k"}, {"path": "/b", "key": "k"}, {"path": "/a0", "key": "k"}])");
  EXPECT_EQ(grown(R"([{"name": null}, {"name": "a"}])", "json", 2),
            R"([{"name": null}, {"name": "a"}, {"name": null}, {"name": "a1"}])");
  EXPECT_EQ(grown("- 123e4567-e89b-12d3-a456-42661417400a", "yaml", 1),
            "- 123e4567-e89b-12d3-a456-42661417400a\n- 123e4567-e89b-12d3-a456-100000000000");
  EXPECT_EQ(grown("10.0.0.1\n10.0.0.2\n", "lines", 1), "10.0.0.1\n10.0.0.2\n10.0.0.1\n");
}

TEST(OwnList, KeepsTheLayoutOfYaml) {
  EXPECT_EQ(grown("m:\r\n-   &x\r\n    name: a\r\n    t: |\r\n      u\r\nz: *x\r\n", "yaml", 1),
            "m:\r\n-   &x\r\n    name: a\r\n    t: |\r\n      u\r\n"
            "-   &x0\r\n    name: a0\r\n    t: |\r\n      u\r\nz: *x\r\n");
  EXPECT_EQ(grown("f:\n  a:\n    on: 1\n  'b': {on: 2} # c\ng: 1\n", "yaml", 2),
            "f:\n  a:\n    on: 1\n  'b': {on: 2} # c\n  a0:\n    on: 1\n  'b1': {on: 2}\ng: 1\n");
}

TEST(OwnList, IsAnArrayOrTablesOfToml) {
  EXPECT_EQ(grown("a = [\n  'x', # c\n  'y',\n]\n", "toml", 1),
            "a = [\n  'x', # c\n  'y',\n  'x0',\n]\n");
  const std::string items = "[[m]]\nname = \"a\"\n[m.fee]\nb = 1\n\n[[m]]\nname = \"c\"\n";
  EXPECT_EQ(grown(items + "[z]\n", "toml", 1),
            items + "[[m]]\nname = \"a0\"\n[m.fee]\nb = 1\n[z]\n");
  const std::string named = "[f.a]\nx = 1\n[f.a.y]\n[f.b]\nx = 2\n";
  EXPECT_EQ(grown(named, "toml", 1), named + "[f.a0]\nx = 1\n[f.a0.y]\n");
}

TEST(OwnList, IsARepeatedElementOfXml) {
  const std::string head =
      "<r><v>1</v><m>\n <e k='1'><name>a</name></e>\n <e k='1'><name>b</name></e>";
  EXPECT_EQ(grown(head + "\n</m></r>", "xml", 1),
            head + "\n <e k='1'><name>a0</name></e>\n</m></r>");
  EXPECT_EQ(described(head + "</m></r>", "xml", "m"), "like its own in m.e (2 now)");
  EXPECT_EQ(grown("<flags><flag id=\"4\"/></flags>", "xml", 1),
            "<flags><flag id=\"4\"/><flag id=\"5\"/></flags>");
}

TEST(OwnList, IsTheRowsOrLinesOfAFlatFile) {
  const std::string table = "Markets\r\ntick;name\r\n0,5;\"a\r\nb\"\r\n0,5;c\r\n";
  EXPECT_EQ(grown(table, "csv", 1), table + "0,5;\"a\r\nb0\"\r\n");
  EXPECT_EQ(grown("a\nb", "lines", 2), "a\nb\na0\nb1");
  EXPECT_EQ(grown("a.example web\n", "haproxy-map", 1), "a.example web\na.example0 web\n");
  EXPECT_EQ(grown("map $a $b {\n default 0;\n x 1;\n y z;\n}\n", "nginx-map", 1),
            "map $a $b {\n default 0;\n x 1;\n y z;\n x0 1;\n}\n");
  EXPECT_EQ(grown("export F_A=on\nF_B=off\nPORT=1\n", "env", 1),
            "export F_A=on\nF_B=off\nexport F_A_0=on\nPORT=1\n");
  EXPECT_EQ(grown("[f]\na = on\nb = off\n[s]\nport = 1\n", "ini", 1),
            "[f]\na = on\nb = off\na0 = on\n[s]\nport = 1\n");
}

TEST(OwnList, HasTheSizeThatItPredicts) {
  for (const std::uint64_t entries : {1, 2, 3, 4, 905, 12'345}) {
    grown(R"([{"id": 97, "name": "a8"}, {"id": 3}, {"id": 5, "name": "bb"}])", "json", entries);
  }
}

TEST(Room, IsInTheLastSectionOrTheOneNamed) {
  const std::string text = "[one]\na = 1\n[two]\nb = 2\n";
  EXPECT_EQ(grown(text, "ini", 1), text + "chokepoint-0 = 0\n");
  EXPECT_EQ(grown(text, "ini", 1, "k{n} = 0", "one"), "[one]\na = 1\nk0 = 0\n[two]\nb = 2\n");
  EXPECT_EQ(grown(text, "ini", 1, "", "three"), "error: the file has no section [three]");
}

TEST(Room, IsInAMappingOrAListOfJson) {
  EXPECT_EQ(grown(R"({"a": 1})", "json", 2),
            "{\n  \"a\": 1,\n  \"chokepoint-0\": 0,\n\"chokepoint-1\": 0\n}");
  EXPECT_EQ(grown(R"({"a": {"b": [1]}})", "json", 1, "\"chokepoint-{n}\"", "a.b"),
            "{\n  \"a\": {\n    \"b\": [\n      1,\n      \"chokepoint-0\"\n    ]\n  }\n}");
  EXPECT_TRUE(grown("{", "json", 1).starts_with("error"));
  EXPECT_TRUE(grown("7", "json", 1).starts_with("error"));
  EXPECT_TRUE(grown("{}", "json", 1, "no entry").starts_with("error"));
  EXPECT_TRUE(grown("{}", "json", 1, "", "nowhere").starts_with("error"));
}

TEST(Room, IsInAMappingOrAListOfYaml) {
  EXPECT_EQ(grown("a: 1\nb:\n  - x\n", "yaml", 2, "chokepoint-{n}: 0"),
            "a: 1\nb:\n  - x\nchokepoint-0: 0\nchokepoint-1: 0\n");
  EXPECT_EQ(grown("a: 1\nb:\n  - x\n", "yaml", 2, "", "b"), "a: 1\nb:\n  - x\n  - x0\n  - x1\n");
  EXPECT_EQ(grown("a: {c: 1}\n", "yaml", 2, "", "a"), "a: {c: 1, c0: 1, c1: 1}\n");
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
  EXPECT_EQ(grown(text, "toml", 1, "chokepoint-{n} = 0"), text + "\nchokepoint-0 = 0\n");
  EXPECT_EQ(grown(text, "toml", 1, "chokepoint-{n} = 0", "one"),
            "[one]\nchokepoint-0 = 0\n" + text.substr(6) + "\n");
}

TEST(Room, EndsAContinuedLineAndKeepsLineBreaks) {
  EXPECT_EQ(grown("a=1\\\n", "properties", 1), "a=1\\\n\nchokepoint.0=0\n");
  EXPECT_EQ(grown("A=1\r\nB=x", "env", 1), "A=1\r\nB=x\r\nCHOKEPOINT_0=0\r\n");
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
  EXPECT_EQ(appended("/a/hosts.map", "a b\n"), "a0 b\n");
  EXPECT_EQ(appended("/a/hosts.map", "a b;\n"), "chokepoint-0 0;\n");
  EXPECT_EQ(appended("/a/features", "search\ncart\n"), "search0\n");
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
}  // namespace chokepoint::bloat
