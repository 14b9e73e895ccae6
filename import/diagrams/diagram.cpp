#include "import/diagrams/diagram.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <boost/algorithm/string/trim.hpp>
#include <cctype>
#include <set>
#include <tuple>
#include <utility>

#include "import/diagrams/drawing.h"
#include "import/diagrams/plantuml.h"
#include "scenarios/model/origins.h"

namespace chokepoint::import {
namespace {

constexpr std::size_t kLongestText = 1 << 20;
constexpr std::size_t kLongestLiteral = 4'000;  // in quotes or brackets, or on an arrow
constexpr int kDeepestFrame = 50;

enum class Language { none, arrows, mermaid, sequence, graphviz, plantuml };

struct Diagram {
  Language language = Language::none;
  std::string_view text = {};
};

std::string_view line_at(std::string_view text, std::size_t at) {
  return text.substr(at, text.find('\n', at) - at);
}

// Whether the text begins with this word.
bool begins_with(std::string_view text, std::string_view word) {
  if (!text.starts_with(word)) return false;
  const char next = text.size() > word.size() ? text[word.size()] : ' ';
  return std::isalnum(static_cast<unsigned char>(next)) == 0 &&
         std::string_view("_-.:=").find(next) == std::string_view::npos;
}

bool begins_with_arrow(std::string_view text) {
  static constexpr std::array<std::string_view, 6> kStrokes = {"->", "--", "-.", "=>", "==", "~~"};
  if (text.starts_with('<')) text.remove_prefix(1);
  return std::ranges::any_of(kStrokes, [&](auto stroke) { return text.starts_with(stroke); });
}

// Where the next statement begins, behind blanks and comments.
std::size_t next_statement(std::string_view text, std::size_t at) {
  while (true) {
    at = std::min(text.find_first_not_of(" \t\r\n;,&", at), text.size());
    const std::string_view rest = text.substr(at);
    std::string_view end = "\n";
    if (rest.starts_with("%%{")) {
      end = "}%%";
    } else if (rest.starts_with("/*")) {
      end = "*/";
    } else if (!rest.starts_with("%%") && !rest.starts_with("//") && !rest.starts_with('#')) {
      return at;
    }
    const std::size_t found = text.find(end, at);
    at = found == std::string_view::npos ? text.size() : found + end.size();
  }
}

// Numbers the lines of a text. It is quick if it is asked in their order.
class LineCounter {
 public:
  explicit LineCounter(const char* start) : at_(start) {}

  std::uint32_t line_of(const char* at) {
    line_ += at < at_ ? -std::count(at, at_, '\n') : std::count(at_, at, '\n');
    at_ = at;
    return static_cast<std::uint32_t>(line_);
  }

 private:
  const char* at_;
  std::ptrdiff_t line_ = 1;
};

// Reads one diagram. The languages differ little:
//
//   statement   nodes { arrow nodes }, until a new line or ';'
//   nodes       node { ('&' | ',') node }
//   node        name, with what it shows in brackets; or statements in braces
//
// Within braces, as Graphviz has them, names are single words, and brackets contain attributes.
class Reader {
 public:
  Reader(const Diagram& diagram, LineCounter& lines, Drawing& drawing)
      : text_(diagram.text), language_(diagram.language), lines_(lines), drawing_(drawing) {}

  void read() {
    if (language_ == Language::graphviz) {
      at_ = std::min(text_.find('{'), text_.size());
      (void)read_node();
    }
    while (language_ != Language::graphviz && begin_statement()) (void)read_statement();
  }

 private:
  using Ids = Drawing::Ids;

  std::string_view rest() const { return text_.substr(at_); }
  char next() const { return at_ < text_.size() ? text_[at_] : '\0'; }
  void skip(const char* characters) {
    at_ = std::min(text_.find_first_not_of(characters, at_), text_.size());
  }
  void skip_blanks() { skip(is_in_braces_ ? " \t\r\n" : " \t\r"); }
  std::string_view line() const { return line_at(rest().substr(0, kLongestLiteral), 0); }
  void skip_line() { at_ += line_at(text_, at_).size(); }
  bool begin_statement() {
    at_ = next_statement(text_, at_);
    return at_ < text_.size();
  }
  bool take(char character) {
    const bool is_next = next() == character && at_ < text_.size();
    at_ += is_next ? 1 : 0;
    return is_next;
  }
  bool take_word(std::string_view word) {
    const bool is_next = begins_with(rest(), word);
    at_ += is_next ? word.size() : 0;
    return is_next;
  }

  // Reads from an opening bracket or quote to the closing one, or to the end of the line.
  std::string_view take_literal() {
    const std::size_t end = std::min(text_.size(), at_ + kLongestLiteral);
    const std::size_t start = at_;
    const bool has_tags = next() == '<';
    int open = 0;
    bool is_quoted = false;
    for (std::size_t at = start; at < end; ++at) {
      const char one = text_[at];
      if (one == '"' && (at == start || text_[at - 1] != '\\')) is_quoted = !is_quoted;
      if (!is_quoted && one != '"') {
        const bool opens = has_tags ? one == '<' : one == '[' || one == '(' || one == '{';
        const bool closes = has_tags ? one == '>' : one == ']' || one == ')' || one == '}';
        open += (opens || (at == start && one == '>') ? 1 : 0) - (closes ? 1 : 0);
      }
      if (open > 0 || is_quoted) continue;
      at_ = at + 1;
      return text_.substr(start, at_ - start);
    }
    skip_line();
    return text_.substr(start, at_ - start);
  }

  std::string read_name() {
    skip_blanks();
    if (next() == '"' || (is_in_braces_ && next() == '<')) {
      const std::string_view quoted = take_literal();
      return std::string(quoted.substr(1, std::max<std::size_t>(quoted.size(), 2) - 2));
    }
    const std::string_view ends = is_in_braces_ ? " \t\r\n;,[]{}=:<>\"" : "\n;&,[](){}>|";
    const std::size_t start = at_;
    while (at_ < text_.size() && ends.find(next()) == std::string_view::npos &&
           !begins_with_arrow(rest()) && !rest().starts_with(":::") && !rest().starts_with("@{")) {
      ++at_;
    }
    std::string name = boost::trim_copy(std::string(text_.substr(start, at_ - start)));
    // In `a e1@--> b`, e1 is the name of the arrow.
    if (language_ == Language::mermaid) name = name.substr(0, name.find_first_of(" \t"));
    return name;
  }

  // [label="PostgreSQL", shape=cylinder] or {shape: cyl}, with the bracket open.
  // Returns the label.
  std::string read_attributes(const std::string& id, char end) {
    const bool was_in_braces = std::exchange(is_in_braces_, true);
    std::string label;
    std::string shape;
    while (skip(" \t\r\n;,"), at_ < text_.size() && !take(end)) {
      const std::size_t before = at_;
      const std::string key = read_name();
      skip_blanks();
      std::string value = take('=') || take(':') ? read_name() : std::string();
      if (key == "label" || key == "shape") (key == "label" ? label : shape) = std::move(value);
      if (at_ == before) ++at_;
    }
    is_in_braces_ = was_in_braces;
    const bool is_store = shape.starts_with("cyl") || shape == "db" || shape == "database";
    if (!id.empty() && !(label.empty() && shape.empty())) {
      drawing_.describe(id, label, is_store);
    }
    return label;
  }

  Ids read_node() {
    if (is_in_braces_) {
      for (const char* word : {"subgraph", "graph", "node", "edge"}) (void)take_word(word);
    }
    std::string id = read_name();
    skip_blanks();
    if ((id.empty() || is_in_braces_) && take('{')) return read_frame(true);
    if (is_in_braces_) {
      while (take(':')) (void)read_name();  // where the arrow touches the node
      skip_blanks();
      if (!take('=')) return id.empty() ? Ids{} : Ids{id};
      (void)read_name();  // a setting of the whole diagram
      return {};
    }
    if (rest().starts_with("@{")) {
      at_ += 2;
      read_attributes(id, '}');
    } else if (!id.empty() && std::string_view("[({>").find(next()) != std::string_view::npos) {
      const std::string_view shown = take_literal();
      drawing_.describe(id, std::string(shown), shown.starts_with("[("));
    }
    if (rest().starts_with(":::")) {  // its style
      at_ += 3;
      (void)read_name();
    }
    return id.empty() ? Ids{} : Ids{id};
  }

  Ids read_nodes() {
    Ids nodes;
    do {
      std::ranges::move(read_node(), std::back_inserter(nodes));
      skip_blanks();
    } while (take('&') || take(','));
    return nodes;
  }

  // Until the end of a subgraph, which may be a closing brace: its nodes.
  Ids read_frame(bool has_braces) {
    if (depth_ == kDeepestFrame) {
      at_ = text_.size();
      drawing_.mark_incomplete();
    }
    ++depth_;
    const bool was_in_braces = std::exchange(is_in_braces_, has_braces);
    Ids members;
    while (begin_statement() && !(has_braces ? take('}') : take_word("end"))) {
      std::ranges::move(read_statement(), std::back_inserter(members));
    }
    for (const std::string& member : members) drawing_.add(member);
    is_in_braces_ = was_in_braces;
    --depth_;
    return members;
  }

  // A statement of Mermaid about the layout.
  bool skip_layout() {
    static constexpr std::array<std::string_view, 10> kLayout = {
        "graph", "flowchart", "direction", "style",    "class",
        "click", "classDef",  "linkStyle", "accTitle", "accDescr"};
    if (std::ranges::none_of(kLayout, [&](auto word) { return begins_with(rest(), word); })) {
      return false;
    }
    at_ = std::min(text_.find_first_of("\n;", at_), text_.size());
    return true;
  }

  // Gives the nodes in it. Takes at least one character.
  Ids read_statement() {
    if (language_ == Language::mermaid && !is_in_braces_) {
      if (skip_layout()) return {};
      if (take_word("subgraph")) {
        const std::string_view title = line_at(text_, at_);
        skip_line();
        Ids members = read_frame(false);
        drawing_.frame(boost::trim_copy(std::string(title.substr(0, title.find('[')))), members);
        return members;
      }
    }
    const std::size_t start = at_;
    Ids nodes = read_nodes();
    Ids callers = nodes;
    bool has_arrow = false;
    std::vector<std::tuple<Ids, Ids, std::string, std::uint32_t>> links;
    for (std::size_t begin = at_; const char arrow = take_arrow(); begin = at_) {
      has_arrow = true;
      const std::string label(text_.substr(begin, at_ - begin));
      const std::uint32_t number = lines_.line_of(text_.data() + at_);
      skip(" \t\r\n");
      Ids callees = read_nodes();
      if (arrow == '>') links.emplace_back(callers, callees, label, number);
      if (arrow == '<') links.emplace_back(callees, callers, label, number);
      nodes.insert(nodes.end(), callees.begin(), callees.end());
      callers = std::move(callees);
    }
    std::string shared_label;
    while (is_in_braces_ && take('[')) {  // of the arrows, or of the node
      shared_label +=
          read_attributes(has_arrow || nodes.size() != 1 ? std::string() : nodes.front(), ']');
      skip_blanks();
    }
    for (const auto& [from, to, label, number] : links)
      drawing_.connect(from, to, label + shared_label, number);
    if (at_ == start) ++at_;
    return nodes;
  }

  // The direction of -->, ->, ==>, -.->, ---, <--, -- text -->, or -->|text|; '~' for an arrow that
  // nobody sees, and 0 where there is none.
  char take_arrow() {
    skip_blanks();
    if (!begins_with_arrow(rest())) return '\0';
    const bool has_tail = take('<');
    const std::size_t start = at_;
    bool has_head = take_stroke();
    const std::string_view stroke = text_.substr(start, at_ - start);
    if (stroke.size() == 2 && !has_head && !is_in_braces_) {
      const std::size_t after_stroke = at_;
      skip_blanks();
      if (next() == '"') (void)take_literal();
      const std::string_view other_half = stroke == "-." ? ".-" : stroke;
      const std::size_t found = line().find(other_half);
      at_ = found == std::string_view::npos ? after_stroke : at_ + found;
      if (found != std::string_view::npos) has_head = take_stroke();
    }
    skip_blanks();
    if (take('|')) {
      if (next() == '"') (void)take_literal();
      at_ += std::min(line().find('|') + 1, line().size());
    }
    if (stroke.starts_with('~')) return '~';
    return has_tail && !has_head ? '<' : '>';
  }

  // One line of an arrow: whether it has a head.
  bool take_stroke() {
    skip("-=.~");
    if (take('>')) return true;
    const std::string_view after = rest().substr(0, 2);
    const bool has_head = after == "x " || after == "o " || after == "x|" || after == "o|";
    at_ += has_head ? 1 : 0;
    return has_head;
  }

  std::string_view text_;
  Language language_;
  LineCounter& lines_;
  Drawing& drawing_;
  std::size_t at_ = 0;
  bool is_in_braces_ = false;
  int depth_ = 0;
};

// A sequence diagram of Mermaid, line by line: `Web->>Orders: text`, `participant W as Web`.
void read_sequence(std::string_view text, Drawing& drawing) {
  std::set<std::pair<std::string, std::string>> asked;
  for (std::size_t at = 0; at < text.size(); at += line_at(text, at).size() + 1) {
    const std::string trimmed = boost::trim_copy(std::string(line_at(text, at)));
    const std::string_view line = trimmed;
    const std::string_view ends = line.substr(0, line.find(':'));
    const std::size_t arrow = std::min(ends.find("->"), ends.find("-)"));
    const std::size_t alias = line.find(" as ");
    if (begins_with(line, "participant") || begins_with(line, "actor")) {
      std::string_view name = line.substr(0, alias);
      name.remove_prefix(std::min(name.find(' '), name.size()));
      const bool is_actor = begins_with(line, "actor");
      if (alias == std::string_view::npos && !is_actor) continue;
      drawing.declare(boost::trim_copy(std::string(name)),
                      std::string(alias == std::string_view::npos ? name : line.substr(alias + 4)),
                      is_actor ? Drawing::Role::person : Drawing::Role::plain);
    } else if (arrow != std::string_view::npos && !line.starts_with("%%")) {
      std::string caller = boost::trim_copy(std::string(ends.substr(0, arrow)));
      const std::size_t to = std::min(ends.find_first_not_of("->)+ ", arrow), ends.size());
      std::string callee = boost::trim_copy(std::string(ends.substr(to)));
      // A dotted arrow is an answer, and so is what the called one sends back.
      const bool is_answer = caller.ends_with('-') || asked.contains({callee, caller});
      if (is_answer || caller.empty() || callee.empty()) continue;
      drawing.connect({caller}, {callee}, std::string(line.substr(ends.size())));
      asked.emplace(std::move(caller), std::move(callee));
    }
  }
}

Diagram plantuml_diagram(std::string_view text) {
  return {has_plantuml_calls(text) ? Language::plantuml : Language::none, text};
}

Diagram recognize(std::string_view text) {
  text.remove_prefix(next_statement(text, 0));
  if (text.starts_with('\'') || text.starts_with("/'")) {  // a comment of PlantUML
    text.remove_prefix(text.find("\n@startuml") + 1);
  }
  if (text.starts_with("@startuml")) return plantuml_diagram(text);
  const std::size_t settings_end = text.starts_with("---") ? text.find("\n---", 3) : 0;
  if (settings_end == std::string_view::npos) return {};
  if (settings_end > 0) text.remove_prefix(next_statement(text, settings_end + 4));

  const std::string_view line = line_at(text, 0);
  const std::size_t name_end = std::min(line.find_first_of("{;"), line.size());
  const bool has_braces = line.substr(name_end).starts_with('{');
  const bool is_graph = begins_with(line, "graph");
  if (begins_with(line, "digraph") || begins_with(line, "strict") || (is_graph && has_braces)) {
    return {Language::graphviz, text};
  }
  if (is_graph || begins_with(line, "flowchart") || begins_with(line, "flowchart-elk")) {
    return {Language::mermaid, text};
  }
  if (begins_with(line, "sequenceDiagram")) return {Language::sequence, text};
  for (const char* level :
       {"C4Context", "C4Container", "C4Component", "C4Dynamic", "C4Deployment"}) {
    if (begins_with(line, level)) return {Language::plantuml, text};
  }
  const bool is_data = line.starts_with('{') || line.starts_with('[') || line.starts_with('-') ||
                       line.starts_with('<') || line.find(": ") != std::string_view::npos;
  const bool has_arrow = std::ranges::any_of(std::array{"->", "=>", "→"}, [&](const char* arrow) {
    return line.find(arrow) != std::string_view::npos;
  });
  return {!is_data && has_arrow ? Language::arrows : Language::none, text};
}

// Those of a Markdown page, or the whole text.
std::vector<Diagram> diagrams_in(std::string_view text) {
  std::vector<Diagram> diagrams;
  for (const std::string_view opening : {"```mermaid", "```dot", "```graphviz", "``` mermaid",
                                         "```{mermaid}", "```plantuml", "```puml"}) {
    for (std::size_t at = 0; (at = text.find(opening, at)) != std::string_view::npos;) {
      const bool begins_line = at == 0 || text[at - 1] == '\n';
      at += opening.size();
      if (!begins_line) continue;
      const std::size_t end = std::min(text.find("\n```", at), text.size());
      const std::string_view block = text.substr(at, end - at);
      diagrams.push_back(opening.ends_with("uml") ? plantuml_diagram(block) : recognize(block));
      at = end;
    }
  }
  if (diagrams.empty()) diagrams.push_back(recognize(text));
  std::erase_if(diagrams, [](const Diagram& one) { return one.language == Language::none; });
  return diagrams;
}

std::string read_text(std::istream& input) {
  std::string text(kLongestText, '\0');
  input.read(text.data(), static_cast<std::streamsize>(text.size()));
  text.resize(static_cast<std::size_t>(input.gcount()));
  if (text.find('\n') == std::string::npos) std::ranges::replace(text, '\r', '\n');
  return text;
}

}  // namespace

bool is_diagram(std::istream& input) {
  const auto start = input.tellg();
  if (start == std::istream::pos_type(-1)) return false;
  const std::string text = read_text(input);
  input.clear();
  input.seekg(start);
  return !diagrams_in(text).empty();
}

Facts read_diagram(std::istream& input, const std::string& file) {
  const std::string text = in_ascii(read_text(input));
  const std::vector<Diagram> diagrams = diagrams_in(text);
  Drawing page;
  LineCounter lines(text.data());
  for (const Diagram& diagram : diagrams) {
    Drawing drawing;
    if (diagram.language == Language::sequence) {
      read_sequence(diagram.text, drawing);
    } else if (diagram.language == Language::plantuml) {
      read_plantuml(diagram.text, drawing);
    } else {
      Reader(diagram, lines, drawing).read();
    }
    page.append(drawing);
  }
  Facts facts = page.facts();
  if (diagrams.size() > 1) {
    facts.notes.push_back(fmt::format(
        "the page contains {} diagrams: they are taken for one system", diagrams.size()));
  }
  if (input.peek() != std::istream::traits_type::eof())
    facts.add_unread(fmt::format("only the first megabyte of {} is read", file),
                     "split the diagram into several files");
  if (const std::size_t denial = text.find("-/>"); denial != std::string::npos) {
    facts.add_unapplied({.file = file, .line = lines.line_of(text.data() + denial)},
                        "a diagram cannot deny a call",
                        fmt::format("name the file {}", kCallListName));
  }
  for (auto& [name, component] : facts.components) {
    component.origin = {.file = file, .type = "diagram"};
    for (auto& [callee, call] : component.calls) {
      for (Line& arrow : call.arrows) arrow.file = file;
    }
  }
  return facts;
}

}  // namespace chokepoint::import
