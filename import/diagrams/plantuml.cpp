#include "import/diagrams/plantuml.h"

#include <algorithm>
#include <boost/algorithm/string/trim.hpp>
#include <cctype>
#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <sstream>
#include <string>
#include <utility>
#include <vector>

namespace chokepoint::import {
namespace {

constexpr std::size_t kLongestStatement = 4000;
constexpr std::size_t kDeepestBoundary = 50;

bool is_word_character(char c) {
  return std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '_';
}

std::string leading_word(const std::string& line) {
  return {line.begin(), std::ranges::find_if_not(line, is_word_character)};
}

// What ends the comment, note or style that begins on this line; empty if none does.
std::string block_end(const std::string& line) {
  const std::string word = leading_word(line);
  if (line.starts_with("/'")) return !line.contains("'/") ? "'/" : "";
  if (word == "note" && line.find_first_of(":\"") == std::string::npos) return "endnote";
  if (word == "legend" || line == "title" || line == "header" || line == "footer")
    return "end" + word;
  if ((word == "skinparam" || word == "sprite") && line.ends_with('{')) return "}";
  return line == "<style>" ? "</style>" : "";
}

// The lines without comments, notes and styles. A macro call is one line.
std::vector<std::string> plantuml_statements(std::string_view text) {
  static const std::set<std::string> kLayout = {"title",  "note",    "skinparam", "header",
                                                "footer", "caption", "hide",      "alt",
                                                "else",   "loop",    "opt"};
  std::vector<std::string> statements;
  std::istringstream lines{std::string(text)};
  std::string end;
  for (std::string line; std::getline(lines, line);) {
    line = boost::trim_copy(line.substr(0, kLongestStatement));
    if (!end.empty()) {
      std::erase(line, ' ');
      if (line.ends_with(end)) end.clear();
      continue;
    }
    end = block_end(line);
    if (!end.empty() || line.empty() || line.find_first_of("'/!@%=") == 0 ||
        kLayout.contains(leading_word(line)))
      continue;
    const std::string last = statements.empty() ? "" : statements.back();
    const bool is_open =
        last.find('(') == leading_word(last).size() && (last.ends_with(',') || last.ends_with('('));
    if (!last.empty() && last.size() < kLongestStatement && (is_open || line == "{")) {
      statements.back() += line;
    } else {
      statements.push_back(line);
    }
  }
  return statements;
}

// The arguments of Rel(a, b, "reads, writes", $tags="x"), without names and quotes.
std::vector<std::string> macro_arguments(std::string_view text) {
  std::vector<std::string> arguments(1);
  bool is_quoted = false;
  int depth = 0;
  for (const char c : text.substr(text.find('(') + 1)) {
    if (c == '"') is_quoted = !is_quoted;
    if (!is_quoted && c == '(') ++depth;
    if (!is_quoted && c == ')' && depth-- == 0) break;
    if (!is_quoted && c == ',' && depth == 0) {
      arguments.emplace_back();
    } else {
      arguments.back() += c;
    }
  }
  // Named arguments may stand anywhere.
  std::ranges::stable_partition(arguments, [](const std::string& argument) {
    static const std::set<std::string> kLeading = {"$alias", "$from", "$to", "$label"};
    const std::string name = boost::trim_copy(argument.substr(0, argument.find('=')));
    return !name.starts_with('$') || kLeading.contains(name);
  });
  for (std::string& argument : arguments) {
    if (boost::trim_copy(argument).starts_with('$')) argument.erase(0, argument.find('=') + 1);
    argument = boost::trim_copy_if(argument, boost::is_any_of(" \t\""));
  }
  arguments.resize(std::max<std::size_t>(arguments.size(), 5));
  return arguments;
}

Drawing::Role role_of_macro(const std::string& macro) {
  const auto has = [&](const char* part) { return macro.contains(part); };
  if (macro.starts_with("Person") || macro == "User" || macro == "Users")
    return Drawing::Role::person;
  if (has("Queue")) return Drawing::Role::queue;
  if (has("Db") || has("DB") || has("Database")) return Drawing::Role::store;
  if (has("_Ext")) return Drawing::Role::external;
  return macro == "System" ? Drawing::Role::system : Drawing::Role::plain;
}

std::optional<Drawing::Role> role_of_keyword(const std::string& word) {
  static const std::set<std::string> kPlain = {
      "agent",     "artifact", "boundary", "card",        "collections", "component",
      "control",   "entity",   "file",     "folder",      "frame",       "hexagon",
      "interface", "node",     "package",  "participant", "rectangle",   "stack"};
  if (word == "actor" || word == "person") return Drawing::Role::person;
  if (word == "database" || word == "storage") return Drawing::Role::store;
  if (word == "queue") return Drawing::Role::queue;
  if (word == "cloud" || kPlain.contains(word)) return Drawing::Role::plain;
  return std::nullopt;
}

// Removes one name from the front: web, [Web app], "Web app" or :User:.
std::string take_element(std::string& rest) {
  if (rest.empty()) return {};
  std::size_t end = 0;
  if (const std::size_t kind = std::string_view("[\"(:").find(rest[0]); kind != std::string::npos) {
    end = std::min(rest.find("]\"):"[kind], 1), rest.size() - 1) + 1;
  } else {
    while (end < rest.size() && (is_word_character(rest[end]) ||
                                 (end > 0 && rest[end] == '.' && is_word_character(rest[end + 1]))))
      ++end;
  }
  std::string name = boost::trim_copy_if(rest.substr(0, end), boost::is_any_of(" []\"():"));
  rest = boost::trim_copy(rest.substr(end));
  return name;
}

// Removes an arrow from the front: ->, <.., -down->, -[#red]->, --(. Empty if there is none.
std::string take_connector(std::string& rest) {
  static const std::set<std::string> kDirections = {"u",  "up",   "d", "do", "down",  "l",
                                                    "le", "left", "r", "ri", "right", "0"};
  if (rest.find_first_of("-.=~<") != 0 || rest.find_first_of("-.=~") > 2) return {};
  const auto skip = [&](std::size_t from, const char* signs) {
    return std::min(rest.find_first_not_of(signs, from), rest.size());
  };
  std::size_t end = skip(0, "<|-.=~");
  for (int part = 0; part < 2; ++part) {  // a style and a direction, in any order
    const std::string word = leading_word(rest.substr(end));
    const std::size_t after = rest[end] == '['             ? rest.find(']', end) + 1
                              : kDirections.contains(word) ? end + word.size()
                                                           : 0;
    if (after > 0 && rest.find_first_of("-.=~>", after) == after) end = skip(after, "-.=~");
  }
  end = skip(end, "|>*\\/");
  if (rest.find_first_of("ox(", end) == end && rest[end + 1] == ' ') ++end;
  std::string connector = rest.substr(0, end);
  rest = boost::trim_copy(rest.substr(end));
  return connector;
}

class PlantUmlReader {
 public:
  explicit PlantUmlReader(Drawing& drawing) : drawing_(drawing) {}

  void read(const std::string& line) {
    const std::string word = leading_word(line);
    const std::string rest = boost::trim_copy(line.substr(word.size()));
    if (line.starts_with('}')) {
      close_frame();
    } else if (!word.empty() && std::isupper(static_cast<unsigned char>(word[0])) != 0 &&
               rest.starts_with('(')) {
      read_macro(word, macro_arguments(rest), line.ends_with('{'));
    } else if (!read_arrow(line)) {
      const auto role = role_of_keyword(word);
      if (word == "interface" || line.starts_with("()")) {
        interfaces_.insert(
            read_declaration(role ? rest : boost::trim_copy(line.substr(2)), Drawing::Role::plain));
      } else if (role || line.find_first_of("[:") == 0 || line.ends_with('{')) {
        read_declaration(
            rest, role.value_or(line[0] == ':' ? Drawing::Role::person : Drawing::Role::plain));
      }
    }
  }

 private:
  struct Frame {
    std::string id;
    std::string title;
    Drawing::Role role = Drawing::Role::plain;
    Drawing::Ids members = {};
  };

  void declare(const std::string& id, const std::string& label, Drawing::Role role,
               const std::string& details = {}) {
    if (id.empty()) return;
    const bool is_in_store = !frames_.empty() && frames_.back().role == Drawing::Role::store;
    drawing_.declare(id, label, is_in_store ? Drawing::Role::store : role, details);
    ids_[id] = id;
    ids_.try_emplace(label, id);
    for (Frame& frame : frames_) frame.members.push_back(id);
  }

  void open_frame(Frame frame) {
    ids_[frame.id] = frame.id;
    if (frames_.size() == kDeepestBoundary) drawing_.mark_incomplete();
    if (frames_.size() < kDeepestBoundary) frames_.push_back(std::move(frame));
  }

  void close_frame() {
    if (frames_.empty()) return;
    const Frame frame = std::move(frames_.back());
    frames_.pop_back();
    if (frame.members.empty()) {
      declare(frame.id, frame.title, frame.role);
    } else if (std::ranges::find(frame.members, frame.id) == frame.members.end()) {
      drawing_.frame(frame.id, frame.members, frame.title);
    }
  }

  void read_macro(const std::string& macro, std::vector<std::string> arguments, bool opens_frame) {
    if (macro.starts_with("RelIndex")) arguments.erase(arguments.begin());
    if (opens_frame) {
      open_frame({arguments[0], arguments[1]});
    } else if (macro == "Rel" || macro.starts_with("Rel_") || macro.starts_with("RelIndex") ||
               macro.starts_with("BiRel")) {
      has_relations_ = true;
      if (macro.contains("_Back")) std::swap(arguments[0], arguments[1]);
      if (!arguments[0].empty() && !arguments[1].empty())
        drawing_.connect({arguments[0]}, {arguments[1]}, arguments[2] + " " + arguments[3]);
    } else if (!is_style_macro(macro) && !arguments[1].empty()) {
      declare(arguments[0], arguments[1], role_of_macro(macro), arguments[2] + " " + arguments[3]);
    }
  }

  static bool is_style_macro(const std::string& macro) {
    static const std::vector<std::string> kPrefixes = {"Update", "Add",   "Lay_",  "Set",
                                                       "SET_",   "SHOW_", "HIDE_", "LAYOUT_"};
    return macro.ends_with("Boundary") ||
           std::ranges::any_of(kPrefixes, [&](const auto& one) { return macro.starts_with(one); });
  }

  // `"Web app" as web` or `web as "Web app"`. Returns the id.
  std::string read_declaration(std::string rest, Drawing::Role role) {
    std::string label = take_element(rest);
    std::string id = label;
    if (const std::size_t alias = (" " + rest).find(" as "); alias != std::string::npos) {
      rest = boost::trim_copy(rest.substr(alias + 3));
      std::string& second = rest.find_first_of("\"[") == 0 ? label : id;
      second = take_element(rest);
    }
    if (rest.ends_with('{')) {
      open_frame({id, label, role});
    } else {
      declare(id, label, role);
    }
    return id;
  }

  std::string id_of(const std::string& name, Drawing::Role role) {
    if (!ids_.contains(name)) declare(name, name, role);
    return ids_.at(name);
  }

  bool read_arrow(std::string rest) {
    const bool is_actor = rest.starts_with(':');
    std::string from = take_element(rest);
    if (rest.starts_with('"')) take_element(rest);  // a cardinality
    const std::string connector = take_connector(rest);
    if (from.empty() || connector.empty()) return false;
    const bool is_quoted = rest.starts_with('"');
    std::string to = take_element(rest);
    if (is_quoted && rest.starts_with("as ")) {
      to =
          read_declaration('"' + to + "\" " + rest.substr(0, rest.find(':')), Drawing::Role::plain);
    } else if (is_quoted && (rest.starts_with('[') || !leading_word(rest).empty())) {
      to = take_element(rest);
    }
    if (to.empty() || connector.contains("hidden")) return true;
    from = id_of(from, is_actor ? Drawing::Role::person : Drawing::Role::plain);
    to = id_of(to, Drawing::Role::plain);
    // A line without a head joins an interface to the component that provides it.
    const bool has_head = connector.find_first_of(">(") != std::string::npos;
    // Beside the relations of C4, "a -left- b" only arranges the boxes.
    if (has_relations_ && !has_head && !connector.starts_with('<') && rest.empty() &&
        std::ranges::any_of(connector, is_word_character) && !connector.contains('[')) {
      return true;
    }
    if (!has_head && (connector.starts_with('<') || interfaces_.contains(to))) std::swap(from, to);
    if (calls_.contains({to, from})) return true;  // the reply
    calls_.emplace(from, to);
    drawing_.connect({from}, {to}, rest);
    return true;
  }

  Drawing& drawing_;
  std::vector<Frame> frames_;
  std::map<std::string, std::string> ids_;  // by id and by label
  std::set<std::string> interfaces_;
  std::set<std::pair<std::string, std::string>> calls_;
  bool has_relations_ = false;
};

}  // namespace

bool has_plantuml_calls(std::string_view text) {
  return std::ranges::none_of(plantuml_statements(text), [](const std::string& line) {
    return line.starts_with("class ") || line.starts_with("abstract ") || line.starts_with("[*]") ||
           line.starts_with("(*)") || line == "start";
  });
}

void read_plantuml(std::string_view text, Drawing& drawing) {
  PlantUmlReader reader(drawing);
  for (const std::string& line : plantuml_statements(text)) reader.read(line);
}

}  // namespace chokepoint::import
