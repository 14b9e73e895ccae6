#include "import/repository/go_template.h"

#include <re2/re2.h>

#include <algorithm>
#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "import/charts/release.h"
#include "import/files/records.h"
#include "import/names/words.h"
#include "import/repository/environment.h"
#include "import/repository/tree.h"

namespace chokepoint::import::repository {
namespace {

constexpr int kMaxParentheses = 32;
constexpr std::size_t kMaxExpandedBytes = std::size_t{4} << 20U;
constexpr const char* kBlanks = " \t\r\n";

using Term = std::optional<Json>;  // nothing: it cannot be known

bool is_truthy(const Json& value) {
  return !value.empty() && value != false && value != 0 && value != "";
}

// JSON is YAML on one line, so it needs no indentation.
std::string printed(const Json& value) {
  return value.is_structured() ? value.dump(-1, ' ', false, Json::error_handler_t::replace)
                               : text(value);
}

Term call_function(const std::string& name, const std::vector<Term>& terms) {
  std::vector<Json> arguments;
  for (const Term& term : terms) {
    if (!term) return std::nullopt;
    arguments.push_back(*term);
  }
  if (arguments.empty()) return std::nullopt;
  const Json& first = arguments.front();
  const Json& last = arguments.back();
  if (name == "eq") return Json(std::count(arguments.begin() + 1, arguments.end(), first) > 0);
  if (name == "ne") return Json(first != last);
  if (name == "not") return Json(!is_truthy(last));
  if (name == "and") return Json(std::ranges::all_of(arguments, is_truthy));
  if (name == "or") {
    const auto found = std::ranges::find_if(arguments, is_truthy);
    return found == arguments.end() ? last : *found;
  }
  if (name == "default") return is_truthy(last) ? last : first;
  if (name == "ternary" && arguments.size() == 3) return is_truthy(last) ? first : arguments[1];
  if (name == "quote" || name == "squote" ||
      (last.is_string() && (name == "toYaml" || name == "toJson")))
    return Json(Json(text(last)).dump(-1, ' ', false, Json::error_handler_t::replace));
  if (name == "get" || name == "getOrNil") {
    const Json& found = charts::value_at(last, charts::split_at_dots(text(first)));
    return found.is_null() && arguments.size() == 3 ? arguments[1] : found;
  }
  if (name == "indent" || name == "nindent") {
    const auto width = static_cast<std::size_t>(std::clamp(number(first), 0.0, 100.0));
    return Json((name == "nindent" ? "\n" : "") + std::string(width, ' ') + printed(last));
  }
  if (words::is_one_of(name, {"toYaml", "toJson", "required", "int", "toString", "trim"}))
    return last;
  return std::nullopt;
}

class TemplateExpander {
 public:
  explicit TemplateExpander(const Json& context) : context_(context) {}

  Expansion expand(const std::string& content) && {
    static const RE2 kAction(R"((?s)(.*?)\{\{(-\s)?\s*((?:`[^`]*`|.)*?)\s*(\s-)?\}\})");
    re2::StringPiece rest(content);
    bool trims = false;
    for (std::string before, left, action, right;
         RE2::Consume(&rest, kAction, &before, &left, &action, &right);) {
      if (trims) before.erase(0, before.find_first_not_of(kBlanks));
      if (!left.empty()) before.erase(before.find_last_not_of(kBlanks) + 1);
      trims = !right.empty();
      if (is_printing()) result_.text += before;
      if (result_.text.size() > kMaxExpandedBytes) return {.is_complete = false};
      if (!action.starts_with("/*")) run(action);
    }
    std::string last(rest.data(), rest.size());
    if (trims) last.erase(0, last.find_first_not_of(kBlanks));
    result_.text += last;
    return std::move(result_);
  }

 private:
  struct Block {
    bool is_printing = false;
    bool is_done = false;  // no later branch applies
  };

  bool is_printing() const { return blocks_.empty() || blocks_.back().is_printing; }

  void choose_branch(const Term& condition) {
    Block& block = blocks_.back();
    block.is_printing = !block.is_done && condition && is_truthy(*condition);
    if (!block.is_done && !condition) result_.is_complete = false;
    block.is_done |= block.is_printing || !condition;
  }

  void run(const std::string& action) {
    static const RE2 kToken(R"re(\s*("(?:[^"\\]|\\.)*"|`[^`]*`|[()|]|[^\s()|]+))re");
    tokens_.clear();
    re2::StringPiece rest(action);
    for (std::string token; RE2::Consume(&rest, kToken, &token);) tokens_.push_back(token);
    if (tokens_.empty()) return;
    const std::string first = tokens_.front();
    if (words::is_one_of(first, {"if", "range", "with", "define", "block"})) {
      blocks_.push_back({.is_done = !is_printing()});
      choose_branch(first == "if" ? evaluate(1) : Term());
    } else if (first == "else" && !blocks_.empty()) {
      choose_branch(tokens_.size() == 1 ? Term(Json(true)) : evaluate(2));
    } else if (first == "end" && !blocks_.empty()) {
      blocks_.pop_back();
    } else if (is_printing() && tokens_.size() > 2 && words::is_one_of(tokens_[1], {":=", "="})) {
      variables_[first] = evaluate(2);
    } else if (is_printing()) {
      print(evaluate(0));
    }
  }

  // What stands alone on its line is a block of keys, not a value.
  void print(const Term& value) {
    const std::size_t last = result_.text.find_last_not_of(" \t");
    const bool is_block = last == std::string::npos || result_.text[last] == '\n' ||
                          std::ranges::contains(tokens_, "nindent");
    if (value) {
      result_.text += printed(*value);
    } else if (is_block) {
      result_.is_complete = false;
    } else {
      const auto named =
          std::ranges::find_if(tokens_, [](const auto& one) { return one.starts_with('.'); });
      const std::string name = named == tokens_.end() ? tokens_.front() : *named;
      result_.text += "$UNSET_" + letters_of(name.substr(name.rfind('.') + 1));
    }
  }

  Term evaluate(std::size_t first) {
    next_ = first;
    return pipeline(0);
  }

  bool is_at_operand() const {
    return next_ < tokens_.size() && tokens_[next_] != "|" && tokens_[next_] != ")";
  }

  // Each `quote` can double a text, so all values together have a limit.
  Term within_budget(Term term) {
    if (term && spent_ <= kMaxExpandedBytes) spent_ += printed(*term).size();
    if (spent_ <= kMaxExpandedBytes) return term;
    result_.is_complete = false;
    return std::nullopt;
  }

  Term pipeline(int depth) {
    Term value;
    for (bool is_first = true; is_at_operand() && depth < kMaxParentheses; is_first = false) {
      const std::string name = tokens_[next_];
      std::vector<Term> terms;
      while (is_at_operand()) terms.push_back(within_budget(operand(depth)));
      if (!is_first) terms.push_back(value);
      value = terms.size() == 1
                  ? terms.front()
                  : within_budget(call_function(name, {terms.begin() + 1, terms.end()}));
      if (next_ >= tokens_.size()) break;
      if (tokens_[next_++] == ")") break;
    }
    return value;
  }

  Term operand(int depth) {
    const std::string token = tokens_[next_++];
    if (token == "(") return pipeline(depth + 1);
    if (token.starts_with('"') || token.starts_with('`'))
      return Json(token.substr(1, token.size() - 2));
    const charts::Keys keys = charts::split_at_dots(token);
    if (token.starts_with('.') || token.starts_with('$')) {
      const Json* top = &context_;
      if (keys.front().size() > 1) {
        const Term& variable = variables_[keys.front()];
        if (!variable) return std::nullopt;
        top = &*variable;
      }
      // A missing value may come from a secret or from the command line.
      const Json& found = charts::value_at(*top, {keys.begin() + 1, keys.end()});
      return found.is_null() ? Term() : Term(found);
    }
    const Json literal = with_guessed_types(token);
    return literal.is_string() ? Term() : Term(literal);
  }

  const Json& context_;
  Expansion result_;
  std::vector<Block> blocks_;
  std::map<std::string, Term> variables_;
  std::vector<std::string> tokens_;  // of the current action
  std::size_t next_ = 0;
  std::size_t spent_ = 0;  // bytes
};

}  // namespace

Expansion expand_template(const std::string& content, const Json& context) {
  return TemplateExpander(context).expand(content);
}

}  // namespace chokepoint::import::repository
