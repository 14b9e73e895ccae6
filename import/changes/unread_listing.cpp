// Lists files of which only a digest is compared. It ignores their layout, the order of siblings
// and the file that a block is in, but not the block that a line is in.
#include <algorithm>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <span>
#include <sstream>
#include <string_view>
#include <utility>

#include "base/encoding.h"
#include "base/split.h"
#include "import/changes/listing.h"
#include "import/cloud/pattern.h"
#include "import/files/border.h"
#include "import/files/encrypted.h"

namespace chokepoint::import::changes {
namespace {

// A line without its comment, quotes and commas.
struct WordLine {
  std::string words;
  std::size_t depth = 0;
  std::uint32_t number = 0;
};

using WordLines = std::vector<WordLine>;

// The lines of each YAML document; a file of another format is one.
std::vector<WordLines> word_lines_of(const std::string& content) {
  std::vector<WordLines> documents(1);
  std::istringstream lines(decode_text(content, Decoding::lenient));
  std::uint32_t number = 0;
  for (std::string text; std::getline(lines, text);) {
    WordLine line{.words = {}, .depth = 2 * text.find_first_not_of(" \t"), .number = ++number};
    if (text.starts_with("---")) documents.emplace_back();
    for (const std::string_view word : split(text, " \t\r\"',")) {
      if (word.starts_with('#') || word == "//" || word == "---") break;
      line.words += (line.words.empty() ? "" : " ") + std::string(word);
    }
    if (line.words.starts_with("- ")) ++line.depth;  // an item need not be indented
    if (!line.words.empty()) documents.back().push_back(std::move(line));
  }
  return documents;
}

std::uint64_t mixed_with(std::uint64_t hash, std::string_view words) {
  for (const char c : words) {
    if (c != ' ') hash = (hash ^ static_cast<unsigned char>(c)) * 0x100000001b3U;
    hash ^= hash >> 29U;
  }
  return hash;
}

// The sum of its blocks, each of which includes the lines that are indented below it.
std::uint64_t digest_of_blocks(const WordLines& lines) {
  std::vector<std::pair<std::size_t, std::uint64_t>> below;  // depths and digests
  for (auto line = lines.rbegin(); line != lines.rend(); ++line) {
    std::uint64_t sum = 0;
    for (; !below.empty() && below.back().first > line->depth; below.pop_back())
      sum += below.back().second;
    below.emplace_back(line->depth, mixed_with(sum, line->words));
  }
  std::uint64_t sum = 0;
  for (const auto& [depth, digest] : below) sum += digest;
  return sum;
}

std::uint64_t digest_of_document(const WordLines& lines, bool is_yaml) {
  std::uint64_t digest = digest_of_blocks(lines);
  const auto is_action = [](const WordLine& line) { return line.words.starts_with("{{"); };
  // The order decides which conditions of a template apply to a line.
  if (std::ranges::any_of(lines, is_action)) {
    for (const WordLine& line : lines) digest = mixed_with(digest, line.words);
  }
  return is_yaml && !lines.empty() ? mixed_with(digest, "---") : digest;
}

// Appends the sections of each line as a comment, so that equal settings of two sections differ.
WordLines with_sections(const WordLines& lines) {
  WordLines named;
  std::vector<const WordLine*> sections;
  for (const WordLine& line : lines) {
    while (!sections.empty() && sections.back()->depth >= line.depth) sections.pop_back();
    std::string& words = named.emplace_back(line).words;
    for (const WordLine* section : sections) words += " #" + section->words;
    if (line.words.ends_with(':')) sections.push_back(&line);
  }
  return named;
}

void add_files(const std::filesystem::path& path, std::set<std::filesystem::path>& files) {
  if (!is_folder(path)) files.insert(path);
  for (const std::filesystem::path& entry : entries_of(path)) {
    if (!entry.filename().string().starts_with('.') && !is_link(entry)) add_files(entry, files);
  }
}

void add_unread(const std::string& name, const std::vector<std::string>& paths,
                const std::string& reason, const char* type, Revision& revision) {
  constexpr std::size_t kMostBytes = std::size_t{16} << 20U;
  std::set<std::filesystem::path> files;
  for (const std::string& path : paths) add_files(path, files);
  Declaration one{.form = Form::unread,
                  .key = "unread " + name,
                  .type = type,
                  .label = name,
                  .origin = {.file = paths.empty() ? "" : paths.front(), .type = "unread"},
                  .reason = reason};
  std::uint64_t digest = 0;
  for (const std::filesystem::path& file : files) {
    if (file.extension() == ".md" || !is_file(file)) continue;
    const Result<std::string> content = read_bytes(file, kMostBytes);
    if (!content) continue;
    if (is_locked(*content)) {
      digest += mixed_with(0, *content);
      continue;
    }
    const bool is_yaml = cloud::matches(".yaml|.yml", file.extension().string());
    for (const WordLines& lines : word_lines_of(*content)) {
      digest += digest_of_document(lines, is_yaml);
      if (one.type != kTemplatesType) continue;
      const bool has_values = std::ranges::contains(paths, file.string());
      for (const WordLine& line : has_values ? with_sections(lines) : lines)
        one.text.emplace(line.words, Origin{.file = file.string(), .line = line.number});
    }
  }
  one.value = digest;
  revision.declarations.push_back(std::move(one));
}

}  // namespace

void list_unread(const std::string& name, const std::vector<std::string>& paths,
                 const std::string& reason, Revision& revision) {
  add_unread(name, paths, reason, "unread", revision);
}

void list_encrypted(const std::set<std::string>& files, Revision& revision) {
  revision.encrypted = files;
  for (const std::filesystem::path file : files)
    list_unread(file.lexically_proximate(revision.folder), {file}, kEncrypted, revision);
}

void list_invalid(const std::map<std::string, Error>& files, Revision& revision) {
  for (const auto& [file, error] : files) {
    if (!revision.invalid.try_emplace(file, error).second) continue;
    list_unread(std::filesystem::path(file).lexically_proximate(revision.folder), {file},
                "it is not valid", revision);
  }
}

void list_other_unit(const std::string& name, const std::vector<std::string>& paths,
                     Revision& revision) {
  add_unread(name, paths, "another unit is reviewed; choose this with --unit", kOtherUnitType,
             revision);
}

void list_templates(const std::string& name, const std::vector<std::string>& paths,
                    Revision& revision) {
  add_unread(name, paths, "the reviewed values do not render this edit", kTemplatesType, revision);
}

}  // namespace chokepoint::import::changes
