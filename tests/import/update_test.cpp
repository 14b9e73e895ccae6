#include <gmock/gmock.h>

#include "tests/import/imported.h"

namespace chokepoint::import {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::Not;

Draft draft(const std::string& takes, bool has_ads = false) {
  Draft draft;
  draft.entries = {{{"scenario"}, "shop", {}},
                   {{"components", "web", "replicas"}, "2", "configured"},
                   {{"components", "web", "takes"}, takes, "traces, n = 9"}};
  if (has_ads) draft.entries.push_back({{"components", "ads", "takes"}, "1ms", "assumed"});
  return draft;
}

std::string replaced(std::string text, const std::string& from, const std::string& to) {
  const std::size_t at = text.find(from);
  EXPECT_NE(at, std::string::npos) << from;
  return at == std::string::npos ? text : text.replace(at, from.size(), to);
}

TEST(ImportAgain, ChangesItsOwnValues) {
  const std::string first = update("", draft("5ms")).text;
  const Updated second = update(first, draft("8ms"));
  EXPECT_THAT(second.text, HasSubstr("    takes: 8ms  # traces, n = 9\n"));
  EXPECT_THAT(second.changed, ElementsAre("components.web.takes: 8ms, was 5ms"));
  EXPECT_EQ(update(second.text, draft("8ms")).text, second.text) << "nothing is new";
}

TEST(ImportAgain, KeepsWhatAPersonChanged) {
  const std::string edited = replaced(update("", draft("5ms")).text, "takes: 5ms", "takes: 30ms");
  Updated again = update(edited, draft("8ms"));
  EXPECT_THAT(again.text, HasSubstr("takes: 30ms"));
  EXPECT_THAT(again.kept, ElementsAre("components.web.takes"));
  again = update(again.text, draft("9ms"));
  EXPECT_THAT(again.text, HasSubstr("takes: 30ms")) << "and the time after that";
}

TEST(ImportAgain, KeepsWhatAPersonAddedAndRemoved) {
  std::string edited = update("", draft("5ms")).text;
  edited = replaced(edited, "    takes: 5ms  # traces, n = 9\n", "    capacity: 50/s\n");
  edited = replaced(edited, "components:\n", "# our shop\ncomponents:\n");
  const std::string again = update(edited, draft("8ms")).text;
  EXPECT_THAT(again, HasSubstr("    capacity: 50/s\n"));
  EXPECT_THAT(again, HasSubstr("# our shop\n"));
  EXPECT_THAT(again, Not(HasSubstr("takes")));
}

TEST(ImportAgain, AddsWhatIsNewWhereItBelongs) {
  std::string first = update("", draft("5ms")).text;
  first = replaced(first, "# What", "users:\n  all: {rate: 5/s, uses: buy}\n# What");
  const Updated second = update(first, draft("5ms", true));
  EXPECT_THAT(second.added, ElementsAre("components.ads.takes"));
  EXPECT_THAT(second.text, HasSubstr("  ads:\n    takes: 1ms  # assumed\nusers:\n"));
}

TEST(ImportAgain, KeepsAPersonsValueThatOneImportAgreedWith) {
  const std::string edited = replaced(update("", draft("5ms")).text, "takes: 5ms", "takes: 8ms");
  EXPECT_THAT(update(update(edited, draft("8ms")).text, draft("9ms")).text,
              HasSubstr("takes: 8ms"));
}

TEST(ImportAgain, UpdatesItsOwnComments) {
  Draft later = draft("5ms", true);
  later.entries[2].origin = later.entries[3].origin = "traces, n = 70";
  EXPECT_EQ(update(update("", draft("5ms", true)).text, later).text, update("", later).text);
}

// A database from a file, with further fields.
Draft database(std::vector<Entry> fields) {
  Draft draft;
  draft.entries = {{{"components", "db", "type"}, "database", "configured"}};
  for (Entry& field : fields) {
    field.path.insert(field.path.begin(), {"components", "db"});
    field.origin = "configured";
    draft.entries.push_back(field);
  }
  draft.entries.push_back({{"origins", "db"}, "{file: \"main.tf\"}"});
  return draft;
}

// The draft of a database with a standby and a call, after the user has rewritten its entry.
std::string rewritten(const std::string& entry) {
  const std::string text =
      update("", database({{{"standby"}, "{in: b}"}, {{"needs", "disk"}, "{}"}})).text;
  return "components:\n" + entry + text.substr(text.find("origins:"));
}

TEST(ImportAgain, UpdatesItsOwnValuesInAnyLayout) {
  const Draft same = database({{{"standby"}, "{in: b}"}, {{"needs", "disk"}, "{}"}});
  const Draft later = database({{{"needs", "disk"}, "{}"}, {{"needs", "keys"}, "{}"}});
  for (const char* entry :
       {"  db: {type: database, standby: {in: b}, needs: disk, data: 2GB}  # mine\n",
        "  db: {title: 'A &co', type: database, standby: {in: b}, needs: disk, data: 2GB} # mine\n",
        "  db: {\n    type: database, standby: { in: b },\n    # mine\n    needs: [disk], data: "
        "2GB}\n",
        "  db:\n    type: database\n    standby:\n      in: b\n    needs:\n    - disk  # mine\n"
        "    data: 2GB\n"}) {
    SCOPED_TRACE(entry);
    const Updated unchanged = update(rewritten(entry), same);
    EXPECT_EQ(unchanged.text, rewritten(entry));
    EXPECT_THAT(unchanged.kept, ElementsAre());
    const Updated again = update(rewritten(entry), later);
    EXPECT_THAT(again.removed, ElementsAre("components.db.standby"));
    EXPECT_THAT(again.added, ElementsAre("components.db.needs.keys"));
    EXPECT_THAT(again.text, testing::AllOf(Not(HasSubstr("standby")), HasSubstr("# mine\n"),
                                           HasSubstr("data: 2GB"), HasSubstr("disk: {}")));
    EXPECT_EQ(update(again.text, later).text, again.text);
  }
}

TEST(ImportAgain, ListsAnEditedFieldThatHasLeftTheFiles) {
  const std::string edited = rewritten("  db: {type: database, standby: {in: c}, needs: disk}\n");
  const Updated again = update(edited, database({{{"needs", "disk"}, "{}"}}));
  EXPECT_EQ(again.text, edited);
  EXPECT_THAT(again.kept, ElementsAre("components.db.standby"));
}

TEST(ImportAgain, DoubtsAnOutdatedValueThatAnAliasShares) {
  const std::string shared =
      "  db: &db {type: database, standby: {in: b}, needs: disk}\n  other: *db\n";
  const Draft later = database({{{"needs", "disk"}, "{}"}});
  const Updated again = update(rewritten(shared), later);
  EXPECT_THAT(again.text, HasSubstr(shared));
  EXPECT_THAT(again.text, HasSubstr("about: [db], topic: unread"));
  EXPECT_EQ(update(again.text, later).text, again.text);
  const std::string corrected = replaced(again.text, " standby: {in: b},", "");
  EXPECT_THAT(update(corrected, later).text, Not(HasSubstr("unread")));
}

TEST(ImportAgain, FindsAnAnchorBetweenApostrophes) {
  const std::string shared =
      "  db: {title: mid-'90s, type: database, standby: &s {in: b}, needs: disk, about: Bob's}\n"
      "  other: {standby: *s}\n";
  EXPECT_THAT(update(rewritten(shared), database({{{"needs", "disk"}, "{}"}})).text,
              HasSubstr(shared));
}

TEST(ImportAgain, KnowsADraft) {
  EXPECT_TRUE(is_draft(update("", draft("5ms")).text));
  EXPECT_FALSE(is_draft("scenario: shop\n"));
}

}  // namespace
}  // namespace chokepoint::import
