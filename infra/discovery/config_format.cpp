#include "infra/discovery/config_format.h"

#include <algorithm>
#include <boost/algorithm/string/case_conv.hpp>
#include <cctype>
#include <cstddef>
#include <filesystem>
#include <map>
#include <nlohmann/json.hpp>
#include <vector>

#include "base/encoding.h"

namespace chokepoint::discovery {
namespace {

constexpr std::string_view kBlanks = " \t\r";

// Trimmed, and without empty lines and comments.
std::vector<std::string_view> significant_lines(std::string_view text) {
  std::vector<std::string_view> lines;
  while (!text.empty()) {
    const std::string_view line = text.substr(0, text.find('\n'));
    text.remove_prefix(std::min(text.size(), line.size() + 1));
    const std::size_t begin = line.find_first_not_of(kBlanks);
    if (begin == std::string_view::npos || line[begin] == '#' || line[begin] == ';') continue;
    lines.push_back(line.substr(begin, line.find_last_not_of(kBlanks) + 1 - begin));
  }
  return lines;
}

bool is_section_line(std::string_view line) { return line.starts_with('[') && line.ends_with(']'); }

bool is_ini_line(std::string_view line) {
  return is_section_line(line) ||
         (line.contains('=') && line.find_first_of("{};<") > line.find('='));
}

bool is_env_line(std::string_view line) {
  if (line.starts_with("export ")) line.remove_prefix(line.find(' ') + 1);
  const std::size_t end = line.find_first_not_of("ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_");
  return end != 0 && end != std::string_view::npos && line[end] == '=' && !line.ends_with(';');
}

// Addresses and numbers are not names: their readers would reject the added words.
bool is_name_line(std::string_view line) {
  return std::isalpha(static_cast<unsigned char>(line.front())) != 0 &&
         line.find_first_of(" \t=:;,{}<>") == std::string_view::npos;
}

std::string format_of_map(const std::vector<std::string_view>& lines) {
  if (lines.empty()) return "";
  const bool is_nginx = std::ranges::any_of(
      lines, [](std::string_view line) { return line.ends_with(';') || line.ends_with('{'); });
  return is_nginx ? "nginx-map" : "haproxy-map";
}

}  // namespace

std::string format_of_name(const std::string& path) {
  const std::map<std::string, std::string> formats = {{".json", "json"},
                                                      {".yaml", "yaml"},
                                                      {".yml", "yaml"},
                                                      {".toml", "toml"},
                                                      {".xml", "xml"},
                                                      {".csv", "csv"},
                                                      {".tsv", "csv"},
                                                      {".ini", "ini"},
                                                      {".cnf", "ini"},
                                                      {".env", "env"},
                                                      {".properties", "properties"}};
  std::string name = std::filesystem::path(path).filename();
  boost::to_lower(name);
  const auto known = formats.find(name.substr(std::min(name.rfind('.'), name.size())));
  if (known != formats.end()) return known->second;
  return name.starts_with(".env.") ? "env" : "";
}

std::string config_format(const std::string& path, std::string_view content) {
  if (std::string named = format_of_name(path); !named.empty()) return named;
  content = without_byte_order_mark(content);
  const std::vector<std::string_view> lines = significant_lines(content);
  if (path.ends_with(".map")) return format_of_map(lines);
  if (lines.empty()) return path.ends_with(".txt") || path.ends_with(".list") ? "lines" : "";
  if (lines.front().starts_with("<?xml")) return "xml";
  if (lines.front().find_first_of("{[") == 0 && nlohmann::json::accept(content)) return "json";
  if (std::ranges::all_of(lines, is_env_line)) return "env";
  if (std::ranges::any_of(lines, is_section_line) && std::ranges::all_of(lines, is_ini_line)) {
    return "ini";
  }
  return std::ranges::all_of(lines, is_name_line) ? "lines" : "";
}

}  // namespace chokepoint::discovery
