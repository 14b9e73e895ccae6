#include "import/marks.h"

#include <fmt/format.h>

namespace chokepoint::import {
namespace {

constexpr std::string_view kBegin =
    "# What was imported, for the next import: it keeps all values that you change.\n";
constexpr std::string_view kLetters =
    "0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ+-";
constexpr int kPathLetters = 5;
constexpr int kValueLetters = 3;
constexpr std::size_t kWidth = 14;  // marks in a line

// FNV-1a, cut to six bits for each letter.
std::uint32_t hash_of(std::string_view text, int letters) {
  std::uint64_t hash = 0xcbf29ce484222325;
  for (const char character : text) {
    hash = (hash ^ static_cast<unsigned char>(character)) * 0x100000001b3;
  }
  return static_cast<std::uint32_t>((hash ^ (hash >> 32)) & ((1ULL << (6 * letters)) - 1));
}

std::string letters_of(std::uint32_t hash, int letters) {
  std::string text;
  for (int left = letters; left > 0; --left) text += kLetters[(hash >> (6 * (left - 1))) & 63];
  return text;
}

std::optional<std::uint32_t> hash_in(std::string_view text) {
  std::uint32_t hash = 0;
  for (const char letter : text) {
    const std::size_t bits = kLetters.find(letter);
    if (bits == std::string_view::npos) return {};
    hash = hash << 6 | static_cast<std::uint32_t>(bits);
  }
  return hash;
}

}  // namespace

std::optional<Marks> Marks::find(std::string_view text) {
  const std::size_t begin = text.rfind(kBegin);
  if (begin == std::string_view::npos) return {};
  Marks marks;
  std::string_view left = text.substr(begin + kBegin.size());
  constexpr std::size_t kLength = kPathLetters + kValueLetters;
  while (left.size() >= kLength) {
    const auto path = hash_in(left.substr(0, kPathLetters));
    const auto value = hash_in(left.substr(kPathLetters, kValueLetters));
    if (path && value) marks.values_[*path] = *value;
    left.remove_prefix(path && value ? kLength : 1);
  }
  return marks;
}

std::string_view Marks::without(std::string_view text) {
  return text.substr(0, std::min(text.rfind(kBegin), text.size()));
}

void Marks::set(std::string_view path, std::string_view value) {
  values_[hash_of(path, kPathLetters)] = hash_of(value, kValueLetters);
}

bool Marks::has(std::string_view path) const {
  return values_.contains(hash_of(path, kPathLetters));
}

bool Marks::has(std::string_view path, std::string_view value) const {
  const auto found = values_.find(hash_of(path, kPathLetters));
  return found != values_.end() && found->second == hash_of(value, kValueLetters);
}

std::string Marks::text() const {
  std::string text(kBegin);
  std::size_t count = 0;
  for (const auto& [path, value] : values_) {
    text += count % kWidth == 0 ? (count == 0 ? "# " : "\n# ") : " ";
    text += letters_of(path, kPathLetters) + letters_of(value, kValueLetters);
    ++count;
  }
  return text + '\n';
}

}  // namespace chokepoint::import
