#include "scenarios/loader/explain.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <boost/algorithm/string/case_conv.hpp>
#include <initializer_list>
#include <set>
#include <utility>
#include <vector>

#include "chokepoint/v1/scenario.pb.h"
#include "scenarios/loader/explain_services.h"
#include "scenarios/loader/field_words.h"
#include "scenarios/loader/types.h"
#include "scenarios/model/measures.h"
#include "scenarios/model/nearest.h"
#include "scenarios/model/services.h"
#include "scenarios/model/spellings.h"

namespace chokepoint {

std::string_view glossary();  // docs/reference/glossary.md, as it was when this was built

namespace {

using google::protobuf::Descriptor;
using google::protobuf::FieldDescriptor;

std::string first_sentence(const std::string& text) {
  const std::size_t stop = text.find(". ");
  return stop == std::string::npos ? text : text.substr(0, stop + 1);
}

// What a review assumes where a design does not state the field; empty if it assumes nothing.
std::string plausible_text(const FieldDescriptor* field) {
  if (!rule_of(field).has_plausible()) return "";
  const v1::Plausible& plausible = rule_of(field).plausible();
  return fmt::format("Plausible{}: {}, {}. Source: {}",
                     plausible.of_peak()          ? " use at the peak"
                     : plausible.is_typed_limit() ? " for a database"
                                                  : "",
                     plausible.range(),
                     plausible.is_usual() ? "assumed to suffice" : "unknown until stated",
                     plausible.source());
}

// The line of a built-in component type, or all lines for the field; empty if there is no such
// type.
std::string type_text(std::string_view name) {
  const std::string_view all = built_in_types();
  if (name == "type" || name == "types")
    return "built-in component " + std::string(all.substr(all.find("types:\n")));
  const std::size_t begin = all.find(fmt::format("\n  {}: ", name));
  if (begin == std::string_view::npos) return "";
  const std::string_view line = all.substr(begin + 3, all.find('\n', begin + 1) - begin - 2);
  return fmt::format(
      "component type {}  Write 'type: {}'. A component can change each of these defaults.\n", line,
      name);
}

std::string_view unit_of(const MeasureInfo& measure) {
  if (measure.unit == v1::UNIT_NONE) return "number";
  return without_article(name_of(measure.unit));
}

std::string owner_of(const MeasureInfo& measure) {
  return measure.scope == "users" ? "users" : fmt::format("a {}", measure.scope);
}

// All measures of this name; empty if there is none.
std::string measure_text(std::string_view name) {
  std::string text;
  for (const MeasureInfo& measure : known_measures()) {
    if (measure.name != name) continue;
    text += fmt::format("{}{}: measure of {}, {}\n  {}\n", text.empty() ? "" : "\n", name,
                        owner_of(measure), unit_of(measure), measure.meaning);
  }
  return text;
}

// The texts that are not empty, with an empty line between them.
std::string as_paragraphs(std::initializer_list<std::string> texts) {
  std::string all;
  for (const std::string& text : texts) {
    if (!text.empty()) all += (all.empty() ? "" : "\n") + text;
  }
  return all;
}

// A term in the spelling of a field: "Health check" becomes health_check.
std::string as_field_name(std::string_view term) {
  std::string name(term);
  std::ranges::replace(name, ' ', '_');
  return boost::to_lower_copy(name);
}

// The row of docs/reference/glossary.md for a term; empty if there is none.
std::string term_text(std::string_view word) {
  const std::string_view all = glossary();
  const std::string wanted = as_field_name(fmt::format(", {}, ", word));
  for (std::size_t row = all.find("\n| ", all.find("\n|---")); row != std::string_view::npos;
       row = all.find("\n| ", row + 1)) {
    const std::size_t meaning = all.find(" | ", row + 3);
    const std::string_view terms = all.substr(row + 3, meaning - row - 3);
    if (as_field_name(fmt::format(", {}, ", terms)).find(wanted) == std::string::npos) continue;
    return fmt::format("{}: {}\n", terms,
                       all.substr(meaning + 3, all.find(" |", meaning + 3) - meaning - 3));
  }
  return "";
}

// All messages of a kind of file, each once: the sections of the reference.
std::vector<const Descriptor*> sections(const Descriptor* root = v1::Scenario::descriptor()) {
  std::vector<const Descriptor*> open = {root};
  std::set<const Descriptor*> seen(open.begin(), open.end());
  for (std::size_t next = 0; next < open.size(); ++next) {
    for (const FieldDescriptor* field : rules_of(open[next]).fields) {
      const Descriptor* settings = FieldWords::settings_of(field);
      if (settings != nullptr && seen.insert(settings).second) open.push_back(settings);
    }
  }
  return open;
}

// Its title as people write it in a path: health_check.
const Descriptor* section_named(std::string_view name) {
  for (const Descriptor* type : sections()) {
    std::string title = in_words(type);
    std::ranges::replace(title, ' ', '_');
    if (title == name) return type;
  }
  return nullptr;
}

// Whether the path ends in these whole steps, which leave out the names of entries.
bool ends_with_steps(std::string path, std::string_view steps) {
  constexpr std::string_view kEntry = ".NAME";
  for (std::size_t at = path.find(kEntry); at != std::string::npos; at = path.find(kEntry))
    path.erase(at, kEntry.size());
  return path == steps || path.ends_with(fmt::format(".{}", steps));
}

class Explanation {
 public:
  // The first `from` letters of the path lead to `type`.
  Result<std::string> of(std::string_view path, const Descriptor* type = v1::Scenario::descriptor(),
                         std::size_t from = 0) {
    const FieldDescriptor* field = nullptr;
    bool wants_name = false;
    while (from < path.size()) {
      const std::size_t dot = std::min(path.find('.', from), path.size());
      const std::string_view step = path.substr(from, dot - from);
      const std::string_view before = path.substr(0, from == 0 ? 0 : from - 1);
      from = dot + 1;
      if (std::exchange(wants_name, false)) {
        // The name can be left out, as in components.needs.
        if (type == nullptr || step.empty()) continue;
        if (Result<std::string> unnamed = of(path, type, dot - step.size())) return unnamed;
        continue;
      }
      if (type == nullptr) {
        return Error{.code = Code::not_found, .message = fmt::format("'{}' has no fields", before)};
      }
      const MessageRules& rules = rules_of(type);
      field = rules.find(step);
      if (field == nullptr) {
        return Error{.code = Code::not_found,
                     .message = fmt::format("a {} has no '{}'", in_words(type), step),
                     .hint = hint_for_unknown(step, rules.names, "its fields are")};
      }
      type = words_.settings_of(field);
      wants_name = has_names(field);
    }
    // The name of an entry: its settings are asked for, and not the field with all entries.
    const bool is_entry = field != nullptr && has_names(field) && !wants_name;
    std::string text = field == nullptr || is_entry ? "" : field_text(field, path);
    if (type != nullptr) text += (text.empty() ? "" : "\n") + settings_text(type);
    return text;
  }

  // Every field whose path ends in `word`.
  std::string named(std::string_view word, const Descriptor* root = v1::Scenario::descriptor(),
                    const std::string& prefix = "") {
    std::string text;
    std::set<const Descriptor*> seen;
    std::vector<std::pair<const Descriptor*, std::string>> open = {{root, prefix}};
    for (std::size_t next = 0; next < open.size(); ++next) {
      const auto [type, path] = open[next];
      if (!seen.insert(type).second) continue;
      for (const FieldDescriptor* field : rules_of(type).fields) {
        const std::string& name = field->name();
        // These repeat the fields of components and of the scenario.
        if (type == v1::Scenario::descriptor() && (name == "types" || name == "variants")) continue;
        const std::string here = path + name;
        if (ends_with_steps(here, word))
          text += (text.empty() ? "" : "\n") + field_text(field, here);
        if (const Descriptor* settings = words_.settings_of(field)) {
          open.emplace_back(settings, here + (has_names(field) ? ".NAME." : "."));
        }
      }
    }
    return text;
  }

 private:
  std::string field_text(const FieldDescriptor* field, std::string_view path) {
    std::string text = fmt::format("{}: {}", path, words_.values_of(field));
    const std::string usual = FieldWords::default_of(field);
    if (rule_of(field).required()) {
      text += "; required";
    } else if (!usual.empty()) {
      text += "; default " + usual;
    }
    text += "\n";
    if (const std::string about = words_.about(field); !about.empty()) text += "  " + about + "\n";
    if (const std::string range = plausible_text(field); !range.empty())
      text += "  " + range + "\n";
    for (const v1::Neutral& neutral : rule_of(field).neutral()) {
      if (!neutral.value().empty())
        text += fmt::format("  To test it as a cause, a review tries: {}\n", neutral.value());
    }
    if (!rule_of(field).example().empty()) {
      text += fmt::format("  Example: {}: {}\n", field->name(), rule_of(field).example());
    }
    return text;
  }

  std::string settings_text(const Descriptor* type) {
    std::string text = fmt::format("{}\n\n", words_.about(type));
    for (const FieldDescriptor* field : rules_of(type).fields) {
      text += fmt::format("  {:<15} {:<10} {}\n", field->name(), FieldWords::default_of(field),
                          first_sentence(words_.about(field)));
    }
    return text;
  }

  FieldWords words_;
};

constexpr std::string_view kIntroduction =
    R"(# Scenario reference

Generated by `chokepoint explain --all`. `chokepoint explain timeout` explains one field.

## How to write values

| you write | meaning |
|---|---|
| `250ms`, `30s`, `5min`, `1 min 30 s`, `2h`, `3 days`, `2w`, `6mo`, `2y` | a duration; `m` also means minutes, and a month is a twelfth of 365.25 days |
| `100/s`, `10k/s`, `5/min`, `3 per hour` | a rate |
| `99.9%`, `2x` | a share or a factor |
| `80EUR`, `$7bn`, `1.5 million USD` | an amount of money; each file has one currency |
| `42kUSD`, `8000USD/month` | a `price`, which is yearly unless it names its period |
| `"100,000 USD"`, `"1,200/s"` | thousands, in money and rates; inside `{}` and `[]` they need quotes, and decimals always follow a point |
| `64kB`, `200GB`, `10Gbit/s`, `40degC`, `0.6degC/min` | a size, a bandwidth, a temperature, and its rate of change |
| `1s..30s`, `1s..`, `..30s`, `0s..never` | a value that you know only as a range; for a random duration or `replicas`, see their sections |
| `between 1s and 30s`, `at least 1s`, `at most 30s` | the same in words, also for a random duration or `replicas` |
| `true`, `yes`, `on`; `false`, `no`, `off` | a boolean, in upper or lower case |
| `2026-05-08 01:20:00 +02:00`, `2026-05-08` | a time, in UTC without an offset; a date alone is its midnight, and fractions of a second are dropped |
| `[postgres, payment: {timeout: 2s}]` | a list of names, with settings where you need them |
| `standby: zone-b` | short for `standby: {in: zone-b}`; sections say which field their short form sets |

## Component types

A type only sets defaults. `types` in a scenario changes these types and adds your own.

```yaml
)";

constexpr std::string_view kMeasures = R"(
## Measures

A measure is a number about a whole run. `chokepoint run --details` shows them, and expectations can test them:
`slow-buy: {outage: buy, is: ..5min}`. A measure that does not apply to a run is absent, not zero. Some measures need a field of the
component, which is named in brackets.
)";

std::string measures_section() {
  std::string text(kMeasures);
  std::string_view scope;
  for (const MeasureInfo& measure : known_measures()) {
    if (measure.scope != std::exchange(scope, measure.scope)) {
      text += fmt::format("\n### Measures of {}\n\n| name | value | meaning |\n|---|---|---|\n",
                          owner_of(measure));
    }
    text += fmt::format("| `{}` | {} | {} |\n", measure.name, unit_of(measure), measure.meaning);
  }
  return text;
}

// Formulas are indented lines of a comment.
std::string in_markdown(std::string text) {
  const std::size_t formula = text.find("\n  ");
  if (formula == std::string::npos) return text;
  const std::size_t end = text.find('\n', formula + 1);
  if (end != std::string::npos) text.insert(end, "\n");
  return text.insert(formula, "\n").insert(formula + 2, "  ");
}

std::string section_text(const Descriptor* type, const FieldWords& words) {
  const MessageRules& rules = rules_of(type);
  std::string title = in_words(type);
  title.front() = static_cast<char>(title.front() - 'a' + 'A');
  std::string text = fmt::format("\n## {}\n\n{}\n", title, in_markdown(words.about(type)));
  if (rules.shorthand != nullptr) {
    text += fmt::format("\nShort form: a single value sets `{}`.\n", rules.shorthand->name());
  }
  text += "\n| field | value | default | meaning |\n|---|---|---|---|\n";
  for (const FieldDescriptor* field : rules.fields) {
    const std::string range = plausible_text(field);
    text += fmt::format("| `{}` | {} | {} | {}{}{} |\n", field->name(), words.values_of(field),
                        FieldWords::default_of(field), words.about(field), range.empty() ? "" : " ",
                        range);
  }
  return text;
}

std::string page() {
  const FieldWords words(true);
  std::string text = fmt::format("{}{}```\n", kIntroduction, built_in_types());
  std::set<const Descriptor*> written;
  for (const FileKind& kind : file_kinds()) {
    if (kind.id == FileKind::Id::plan || kind.id == FileKind::Id::baseline) continue;
    for (const Descriptor* type : sections(kind.type)) {
      if (written.insert(type).second) text += section_text(type, words);
    }
    if (kind.id != FileKind::Id::scenario) continue;
    text += measures_section() +
            "\n# Other files\n\nThe following sections describe deployments, the "
            "configurations of agents and controllers, sweeps, bundles and primitive faults.\n";
  }
  return text;
}

Result<std::string> explain_in_scenario(std::string_view path, Explanation& explanation) {
  Result<std::string> found = explanation.of(path);
  if (found) return found;
  const std::size_t dot = std::min(path.find('.'), path.size());
  // component.threads: the name of a section instead of a path from the top.
  if (const Descriptor* section = section_named(path.substr(0, dot))) {
    found = explanation.of(path, section, std::min(dot + 1, path.size()));
  }
  if (dot < path.size() && found) return found;
  std::string meanings =
      as_paragraphs({type_text(path), explanation.named(path), found ? *found : "",
                     measure_text(path), service_text(path)});
  if (!meanings.empty()) return meanings;
  const std::string meant = similar_service(path);
  if (meant.empty() && !path.contains('/')) return found;
  return Error{.code = Code::not_found,
               .message = fmt::format("the service '{}' brings no defaults", path),
               .hint = meant.empty() ? "'chokepoint explain service' lists those that do"
                                     : fmt::format("did you mean '{}'?", meant)};
}

// A path from the top of the file, or the name of any of its fields.
Result<std::string> explain_in(const FileKind& kind, std::string_view path,
                               Explanation& explanation) {
  const std::string whole = fmt::format("{}.{}", kind.name, path);
  Result<std::string> found = explanation.of(whole, kind.type, kind.name.size() + 1);
  if (found) return found;
  const std::string fields = explanation.named(path, kind.type, fmt::format("{}.", kind.name));
  return fields.empty() ? found : fields;
}

Result<std::string> explain_in_any_file(std::string_view path) {
  Explanation explanation;
  const std::size_t dot = std::min(path.find('.'), path.size());
  const Result<const FileKind*> named = file_kind_named(path.substr(0, dot));
  Result<std::string> found = explain_in_scenario(path, explanation);
  if (named && (*named)->id != FileKind::Id::scenario) {
    Result<std::string> fields =
        explain_in(**named, path.substr(std::min(dot + 1, path.size())), explanation);
    return found && fields ? *found + "\n" + *fields : fields;
  }
  if (path.empty()) {
    std::vector<std::string_view> names;
    for (const FileKind& kind : file_kinds().subspan(1)) names.push_back(kind.name);
    return fmt::format("{}\nOther files: {}\n", *found, fmt::join(names, ", "));
  }
  std::string text;
  std::vector<std::string> elsewhere;
  for (const FileKind& kind : file_kinds().subspan(1)) {
    if (kind.id == FileKind::Id::plan || kind.id == FileKind::Id::baseline) continue;
    const Result<std::string> other = explain_in(kind, path, explanation);
    if (!other) continue;
    elsewhere.push_back(fmt::format("{}.{}", kind.name, path));
    // The `limits` of an agent repeat the fields of primitive faults.
    if (kind.id == FileKind::Id::primitive_fault && !text.empty()) continue;
    text += (text.empty() ? "" : "\n") + *other;
  }
  if (elsewhere.empty()) return found;
  if (!found) return text;
  return fmt::format("{}\nIn other files: {}\n", *found, fmt::join(elsewhere, ", "));
}

// The glossary's term, if `path` is one, and then what `explain_fields` says about that word.
Result<std::string> with_term(std::string_view path, const auto& explain_fields) {
  const std::string term = term_text(path);
  if (term.empty()) return explain_fields(path);
  const Result<std::string> fields = explain_fields(as_field_name(path));
  return as_paragraphs({term, fields ? *fields : ""});
}

}  // namespace

Result<std::string> explain(std::string_view path, const FileKind& kind) {
  return with_term(path, [&kind](std::string_view word) {
    Explanation explanation;
    return kind.id == FileKind::Id::scenario ? explain_in_scenario(word, explanation)
                                             : explain_in(kind, word, explanation);
  });
}

Result<std::string> explain(std::string_view path) { return with_term(path, explain_in_any_file); }

std::string reference_page() { return page(); }

}  // namespace chokepoint
