// Laws of the changes between two revisions, on the repositories that the project ships.
#include "import/changes/changes.h"

#include <gmock/gmock.h>
#include <unistd.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <map>
#include <random>
#include <regex>

#include "base/subprocess.h"
#include "import/changes/difference.h"
#include "import/paths.h"
#include "tests/paths.h"

namespace chokepoint::import::changes {
namespace {

namespace fs = std::filesystem;
using Texts = std::vector<std::string>;

constexpr int kMutationsPerFile = 25;

Texts lines_in(const fs::path& path) {
  Texts lines;
  std::ifstream file(path);
  for (std::string line; std::getline(file, line);) lines.push_back(line + "\n");
  return lines;
}

void write_lines(const fs::path& path, const Texts& lines) {
  std::ofstream file(path);
  for (const std::string& line : lines) file << line;
}

// Null if the files cannot be imported.
std::shared_ptr<Revision> revision_in(const fs::path& folder) {
  const repository::Options options{.is_gate = true, .listing = std::make_shared<Revision>()};
  return read_paths({folder}, {}, options) ? options.listing : nullptr;
}

// Changes the value of one setting. Returns false if the line has none.
bool mutate(std::string& line, bool is_terraform, std::mt19937& random) {
  static const std::regex kSetting(R"re(([\w./-]+)(?:(?: +=|:) +|=)"?([A-Za-z0-9][\w.-]*))re");
  // They declare nothing that is deployed, or only the type of a value.
  static const std::regex kNoAttribute(R"(^\s*(#|(type|value|sensitive) +=)|^(name|version):)");
  const std::string original = line;
  const std::vector<std::smatch> settings(
      std::sregex_iterator(original.begin(), original.end(), kSetting), {});
  if (settings.empty() || std::regex_search(original, kNoAttribute)) return false;
  const std::smatch& found = settings[random() % settings.size()];
  const std::string value = found[2];
  const auto position = static_cast<std::size_t>(found.position(2));
  const bool is_number = std::ranges::all_of(value, ::isdigit);
  const bool is_flag = value == "true" || value == "false";
  if (original.find('#') < position ||
      (is_terraform && !is_number && !is_flag && original[position - 1] != '"'))
    return false;
  line.replace(position, value.size(),
               is_flag     ? (value == "true" ? "false" : "true")
               : is_number ? std::to_string(std::stol(value) + 1)
                           : "q7" + value);
  return true;
}

void expect_account(const std::string& line, const Revision& before, const Revision& after) {
  static const std::regex kMayBeIrrelevant(
      "image|ami|description|tags|[Ll]abels|Name|version|build");
  const std::vector<v1::SourceChange> changes = changes_between(before, after);
  ASSERT_FALSE(changes.empty()) << line;
  const auto is_listed = [](const v1::SourceChange& one) {
    return one.change_class() != v1::CHANGE_CLASS_IRRELEVANT;
  };
  EXPECT_TRUE(std::ranges::any_of(changes, is_listed) ||
              std::regex_search(changes.front().attribute(), kMayBeIrrelevant))
      << line << changes.front().attribute();
}

class ChangeLaws : public ::testing::TestWithParam<const char*> {
 protected:
  void SetUp() override {
    lines_ = lines_in(source_path(GetParam()));
    ASSERT_FALSE(lines_.empty());
    before_ = revision_of("old", {lines_});
    ASSERT_NE(before_, nullptr);
  }
  void TearDown() override { fs::remove_all(folder_); }

  static bool is_terraform() { return fs::path(GetParam()).extension() == ".tf"; }

  // Null if the files cannot be imported.
  std::shared_ptr<Revision> revision_of(const std::string& side, const std::vector<Texts>& files) {
    const fs::path folder = folder_ / side / "shop";
    fs::remove_all(folder);
    fs::create_directories(folder);
    for (std::size_t i = 0; i < files.size(); ++i) {
      const std::string name = fs::path(GetParam()).filename();
      write_lines(folder / (i == 0 ? name : "more-" + name), files[i]);
    }
    return revision_in(folder);
  }

  const fs::path folder_ = fs::temp_directory_path() / ("changes-" + std::to_string(::getpid()));
  Texts lines_;
  std::shared_ptr<Revision> before_;
  std::mt19937 random_{66};
};

TEST_P(ChangeLaws, EachMutationIsAccountedFor) {
  int mutations = 0;
  for (int attempt = 0; attempt < 2000 && mutations < kMutationsPerFile; ++attempt) {
    Texts lines = lines_;
    std::string& line = lines[random_() % lines.size()];
    if (!mutate(line, is_terraform(), random_)) continue;
    const std::shared_ptr<Revision> after = revision_of("new", {lines});
    if (after == nullptr) continue;
    ++mutations;
    expect_account(line, *before_, *after);
  }
  EXPECT_EQ(mutations, kMutationsPerFile);
}

TEST_P(ChangeLaws, LayoutOrderAndFilesGiveNoLine) {
  const bool is_one_document = fs::path(GetParam()).stem() == "compose";
  std::vector<std::string> blocks(1, is_terraform() || is_one_document ? "" : "---\n");
  for (std::string line : lines_) {
    if (is_terraform()) line = std::regex_replace(line, std::regex(" +="), " =");
    const bool ends_block = is_terraform() ? line == "}\n" : line == "---\n";
    if (line != "---\n") blocks.back() += line.substr(0, line.size() - 1) + "\r\n";
    if (ends_block) blocks.emplace_back(is_terraform() ? "\n# moved\n" : "---\n# moved\n");
  }
  for (int round = 0; round < 3; ++round) {
    for (std::size_t i = blocks.size(); i > 1; --i) std::swap(blocks[i - 1], blocks[random_() % i]);
    const auto middle = blocks.begin() + std::ssize(blocks) / 2;
    std::vector<Texts> files = {{middle, blocks.end()}, {blocks.begin(), middle}};
    if (files.back().empty()) files.pop_back();
    const std::shared_ptr<Revision> after = revision_of("new", files);
    ASSERT_NE(after, nullptr);
    for (const v1::SourceChange& change : changes_between(*before_, *after))
      ADD_FAILURE() << change.DebugString();
  }
}

INSTANTIATE_TEST_SUITE_P(Repositories, ChangeLaws,
                         ::testing::Values("scenarios/cloud/shop/main.tf",
                                           "lab/staging/kubernetes/shop.yaml",
                                           "lab/staging/compose/compose.yaml",
                                           "lab/staging/shop/compose.yaml"),
                         [](const auto& one) { return std::to_string(one.index); });

// The same laws on repositories with several files.
class RepositoryLaws : public ::testing::TestWithParam<const char*> {
 protected:
  void SetUp() override {
    const std::string name = fs::path(GetParam()).filename();
    if ((name == "chart" && !find_on_path("helm")) ||
        (name == "overlays" && !find_on_path("kustomize")))
      GTEST_SKIP() << "its tool is not installed";
    for (const fs::path& copy : {old_, new_}) {
      fs::create_directories(copy);
      fs::copy(source_path(GetParam()), copy, fs::copy_options::recursive);
    }
    for (const fs::directory_entry& entry : fs::recursive_directory_iterator(new_)) {
      if (entry.is_regular_file()) files_[entry.path()] = lines_in(entry.path());
    }
    before_ = revision_in(old_);
    ASSERT_NE(before_, nullptr);
  }
  void TearDown() override { fs::remove_all(folder_); }

  const fs::path folder_ = fs::temp_directory_path() / ("changes-" + std::to_string(::getpid()));
  const fs::path old_ = folder_ / "old/shop";
  const fs::path new_ = folder_ / "new/shop";
  std::map<fs::path, Texts> files_;
  std::shared_ptr<Revision> before_;
};

TEST_P(RepositoryLaws, AMutationOfEachLineIsAccountedFor) {
  std::mt19937 random(66);
  int mutations = 0;
  for (const auto& [path, original] : files_) {
    for (std::size_t index = 0; index < original.size(); ++index) {
      Texts lines = original;
      if (!mutate(lines[index], path.extension().string().starts_with(".tf"), random)) continue;
      write_lines(path, lines);
      const std::shared_ptr<Revision> after = revision_in(new_);
      if (after == nullptr) continue;
      ++mutations;
      expect_account(path.string() + ": " + lines[index], *before_, *after);
    }
    write_lines(path, original);
  }
  EXPECT_GE(mutations, 10);
}

TEST_P(RepositoryLaws, CommentsAndLineEndsGiveNoLine) {
  for (auto [path, lines] : files_) {
    for (std::string& line : lines) line.insert(line.size() - 1, "\r");
    lines.insert(lines.begin(), "# A remark\r\n\r\n");
    write_lines(path, lines);
  }
  const std::shared_ptr<Revision> after = revision_in(new_);
  ASSERT_NE(after, nullptr);
  for (const v1::SourceChange& change : changes_between(*before_, *after))
    ADD_FAILURE() << change.DebugString();
}

INSTANTIATE_TEST_SUITE_P(Folders, RepositoryLaws,
                         ::testing::Values("tests/import/repositories/modules",
                                           "tests/import/repositories/compose",
                                           "tests/import/repositories/overlays",
                                           "tests/import/repositories/chart"),
                         [](const auto& one) { return fs::path(one.param).filename().string(); });

Texts paths_between(const char* before, const char* after) {
  const Json old = Json::parse(before);
  const Json now = Json::parse(after);
  Texts paths;
  for (const Difference& one : differences(old, now)) {
    paths.push_back(one.field + " " + one.element);
    Json restored = now;
    undo(one, restored);
    EXPECT_EQ(differences(old, restored).size(), differences(old, now).size() - 1) << one.field;
  }
  return paths;
}

TEST(Differences, IgnoreTheOrderOfListsExceptCommands) {
  EXPECT_THAT(paths_between(R"({"zones": [1, 2], "args": ["a", "b"], "port": 80, "x": []})",
                            R"({"zones": [2, 1], "args": ["b", "a"], "port": "80"})"),
              ::testing::ElementsAre("args "));
}

TEST(Differences, PairElementsByNameOrLikeness) {
  EXPECT_THAT(paths_between(R"({"env": [{"name": "A", "value": 1}, {"name": "B", "value": 2}],
                                "rule": [{"port": 1, "from": "a"}, {"port": 2, "from": "b"}]})",
                            R"({"env": [{"name": "B", "value": 3}],
                                "rule": [{"port": 2, "from": "c"}, {"port": 1, "from": "a"}]})"),
              ::testing::ElementsAre("env.value B", "env A", "rule.from "));
}

}  // namespace
}  // namespace chokepoint::import::changes
