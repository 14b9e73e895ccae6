#include "import/repository/chart_lines.h"

#include <fmt/format.h>
#include <re2/re2.h>

#include <algorithm>
#include <cstddef>
#include <iterator>

#include "import/charts/release.h"
#include "import/names/words.h"
#include "import/passes/addresses.h"
#include "import/repository/render.h"

namespace chokepoint::import::repository {
namespace {

// Marked counts stay small, because templates loop over them. They lie apart, so that a sum is not
// taken for another mark.
constexpr int kFirstCountMark = 101;
constexpr int kCountMarkDistance = 3;
constexpr std::size_t kMaxMarks = 300;

const RE2& text_mark() {
  static const RE2 kMark(R"((zq\d+zq))");
  return kMark;
}

bool is_count_value(const Steps& path, const Json& value) {
  return value.is_number_integer() && value > 0 && value < kFirstCountMark &&
         (words::has_word(path.back().key, {"replica", "replicas", "count", "instances", "min",
                                            "members", "nodes", "scale", "size"}));
}

bool is_address_value(const Steps& path, const Json& value) {
  const Step& named = path[path.size() - (path.size() > 1 && path.back().key == "value" ? 2 : 1)];
  const std::string written = text(value);
  return value.is_string() && !written.empty() && !written.contains('\n') &&
         (passes::is_address_name(named.is_item ? named.name : named.key) ||
          written.contains("://"));
}

// Sets a value of a further layer. That replaces lists whole, so it gets their other items too.
void set_marked(Json& layer, const Json& merged, const Steps& path, Json mark) {
  Json* value = &layer;
  const Json* original = &merged;
  for (const Step& step : path) {
    if (step.is_item && value->is_null()) *value = *original;
    value = step.is_item ? &(*value)[std::stoul(step.key)] : &(*value)[step.key];
    original = step.is_item ? &(*original)[std::stoul(step.key)] : &at(*original, step.key);
  }
  *value = std::move(mark);
}

std::vector<std::string> values_named_in(std::string_view source) {
  static const RE2 kValue(R"((?:^|[^\w)]|\$\w*)\.Values\.([\w.]+))");
  std::vector<std::string> paths;
  re2::StringPiece rest(source.data(), source.size());
  for (std::string path; RE2::FindAndConsume(&rest, kValue, &path);) {
    if (!std::ranges::contains(paths, path)) paths.push_back(path);
  }
  return paths;
}

}  // namespace

class ChartLines::ObjectLocator : public Locator {
 public:
  ObjectLocator(std::shared_ptr<ChartLines> chart, const OutlinedFile& file, const Record& object,
                std::vector<std::string> scope)
      : chart_(std::move(chart)),
        file_(file),
        identity_(kind_of(object), name_of(object)),
        scope_(std::move(scope)) {}

  Line home() const override {
    const std::vector<const Outline*> all = documents();
    return {file_.name(), all.size() == 1 ? file_.line_at(all[0]->find("kind")->key_begin) : 0};
  }

  Found find(const Steps& path, const Json& value) const override {
    if (value.is_null()) return find_empty(path);
    if (Found found = find_in_template(path, value); !found.lines.empty()) return found;
    const std::vector<const Outline*> nodes = nodes_at(path);
    const std::string printed = text(value);
    const bool is_number = number(value, -1) >= 0;
    const std::vector<Steps> copies =
        is_number || printed.empty() ? std::vector<Steps>() : values().copies_of(path, printed);
    const Found in_helper = nodes.empty() ? find_in_helpers(path, printed) : Found();
    if (copies.size() == 1 && in_helper.lines.empty() && !has_literal(printed))
      return used_at(values().find(copies.front()), nodes);
    bool is_unmarked = false;
    if (Found found = find_by_mark(path, printed, is_unmarked); !found.lines.empty())
      return used_at(std::move(found), nodes);
    std::vector<const Outline*> fitting;
    std::ranges::copy_if(nodes, std::back_inserter(fitting), [&](const Outline* node) {
      return is_number && is_unmarked && nodes.size() > 1 ? node->text == printed
                                                          : fits_template(node->text, printed);
    });
    if (fitting.size() == 1) return literal_at(*fitting.front());
    return copies.empty() ? in_helper : Found();
  }

  Slot slot(const Steps& path) const override {
    const std::vector<const Outline*> nodes = nodes_at(path);
    const std::vector<const Outline*> all = documents();
    if (nodes.empty() && all.size() == 1 && !values().has_own_values()) {
      const std::shared_ptr<const OutlinedFile> file(chart_, &file_);
      return document_locator(file, file_.line_at(all.front()->begin))->slot(path);
    }
    const std::vector<Steps> used =
        nodes.size() == 1 ? plain_values(*nodes[0]) : std::vector<Steps>();
    // If the value is set and was not printed, a condition keeps it out.
    const bool is_unset = used.size() == 1 && value_at(values().merged(), used[0]).is_null();
    return is_unset ? values().slot(used[0]) : Slot();
  }

  // Whether the template takes it straight from the values.
  bool prints_values(const Steps& path) const {
    const std::vector<const Outline*> nodes = nodes_at(path);
    return nodes.size() == 1 && !plain_values(*nodes.front()).empty();
  }

 private:
  // A patch of a template would change all environments.
  Found literal_at(const Outline& node) const {
    Found found = found_at(file_, node);
    if (values().has_own_values()) {
      for (Line& line : found.lines) line.slot = {};
    }
    return found;
  }

  // Runs no tool.
  Found find_in_template(const Steps& path, const Json& value) const {
    const std::vector<const Outline*> nodes = nodes_at(path);
    if (nodes.size() != 1) return {};
    const Outline& node = *nodes.front();
    const std::string printed = text(value);
    if (value.is_structured() || node.text == printed) return literal_at(node);
    const std::vector<Steps> used = plain_values(node);
    std::vector<Steps> equal;
    bool is_any_set = false;
    for (const Steps& one : used) {
      const Json& set = value_at(values().merged(), one);
      is_any_set |= !text(set).empty();
      if (text(set) == printed && !printed.empty()) equal.push_back(one);
    }
    const bool has_branch =
        node.text.contains(printed) &&
        RE2::PartialMatch(node.text, RE2(R"(\b)" + RE2::QuoteMeta(printed) + R"(\b)", RE2::Quiet));
    if (equal.size() == 1 && !has_branch) return used_at(values().find(equal.front()), nodes);
    // The template has the default.
    if (used.empty() || is_any_set || number(value, -1) < 0) return {};
    const RE2 fallback(R"(default\s+"?)" + RE2::QuoteMeta(printed) + R"(\b)", RE2::Quiet);
    if (!RE2::PartialMatch(std::string(file_.source_of(node)), fallback)) return {};
    Found found = found_at(file_, node);
    found.lines.front().value = printed;
    found.lines.front().meaning = "the default of " + used.front().back().key;
    found.lines.front().slot = values().slot(used.front());
    return found;
  }

  const ValueLines& values() const { return chart_->values_; }

  bool has_literal(const std::string& value) const {
    return file_.text().contains(value) &&
           RE2::PartialMatch(file_.text(), RE2(R"((?m): +["']?)" + RE2::QuoteMeta(value) +
                                                   R"(["']? *($|[\r#,}]))",
                                               RE2::Quiet));
  }

  // Those of the template that may have made the object.
  std::vector<const Outline*> documents() const {
    std::vector<const Outline*> found;
    std::vector<const Outline*> named;
    for (const Outline& document : file_.documents()) {
      const auto fits = [&](const Steps& path, const std::string& value) {
        return std::ranges::any_of(file_.nodes_at(document, path), [&](const Outline* node) {
          return fits_template(node->text, value);
        });
      };
      if (!fits({{"kind"}}, identity_.first)) continue;
      found.push_back(&document);
      if (fits({{"metadata"}, {"name"}}, identity_.second)) named.push_back(&document);
    }
    // Of `NAME` and `NAME-worker`, the longer text explains more of the name.
    const auto fixed = [&](const Outline* document) {
      const std::string name = document->find("metadata")->text_at("name");
      return std::ssize(name) - std::ranges::count(name, kActionMask);
    };
    if (named.empty()) return found;
    const auto most = fixed(std::ranges::max(named, {}, fixed));
    std::erase_if(named, [&](const Outline* one) { return fixed(one) < most; });
    return named;
  }

  std::vector<const Outline*> nodes_at(const Steps& path) const {
    std::vector<const Outline*> nodes;
    for (const Outline* document : documents())
      std::ranges::copy(file_.nodes_at(*document, path), std::back_inserter(nodes));
    return nodes;
  }

  Steps scoped(const std::string& dotted) const {
    const charts::Keys own = charts::split_at_dots(dotted);
    if (own.front() == "global" && !charts::value_at(values().merged(), own).is_null())
      return steps_of(own);
    charts::Keys keys = scope_;
    keys.insert(keys.end(), own.begin(), own.end());
    return steps_of(keys);
  }

  // The values of a node that only prints one of them, or else a constant. Otherwise none.
  std::vector<Steps> plain_values(const Outline& node) const {
    static const RE2 kPlain(
        R"("?(?:\d|\{\{-?(?:[\s|()]|\$?\.Values\.[\w.]+|default|int64|int|quote|if|else|end|\d|)"
        R"("[^"]*")*-?\}\})+"?)");
    const std::string source(file_.source_of(node));
    std::vector<Steps> paths;
    if (!RE2::FullMatch(source, kPlain)) return paths;
    for (const std::string& path : values_named_in(source)) paths.push_back(scoped(path));
    return paths;
  }

  Found used_at(Found found, const std::vector<const Outline*>& nodes) const {
    if (found.lines.empty() || nodes.size() != 1) return found;
    const Outline& node = *nodes.front();
    if (node.text.contains(kActionMask)) add_lines(found.lines, found_at(file_, node).lines);
    return found;
  }

  // Such as `affinity: {}`, which the template prints only if it has content.
  Found find_empty(const Steps& path) const {
    std::vector<Steps> empty;
    for (const std::string& dotted : values_named_in(file_.text())) {
      const Steps one = scoped(dotted);
      const Json& value = value_at(values().merged(), one);
      if (one.back().key != path.back().key) continue;
      if (!value.is_structured() || !value.empty()) return {};
      empty.push_back(one);
    }
    return empty.size() == 1 && !nodes_at(path).empty() ? values().find(empty.front()) : Found();
  }

  // `is_unmarked` tells that no count or address of the values decides it.
  Found find_by_mark(const Steps& path, const std::string& printed, bool& is_unmarked) const {
    const bool is_number = number(printed, -1) >= 0;
    const auto may_decide = [&](const auto& mark) {
      const Json& value = value_at(values().merged(), mark.second);
      return is_number ? value.is_number() && text(value) == printed
                       : value.is_string() && printed.contains(text(value));
    };
    const std::map<std::string, Steps>& marks = chart_->marks().values;
    is_unmarked = std::ranges::none_of(marks, may_decide);
    if (is_unmarked) return {};
    const std::string marked = text(value_at(chart_->marked_object(identity_), path));
    is_unmarked = marked == printed;
    std::vector<std::string> seen;
    re2::StringPiece rest(marked);
    for (std::string mark; RE2::FindAndConsume(&rest, text_mark(), &mark);) seen.push_back(mark);
    if (is_number) seen = {marked};
    // A file with several addresses has no single line.
    const auto mark =
        seen.size() == 1 && !printed.contains('\n') ? marks.find(seen.front()) : marks.end();
    return mark != marks.end() && may_decide(*mark) ? values().find(mark->second) : Found();
  }

  // A variable that only one line of the chart's named templates defines.
  Found find_in_helpers(const Steps& path, const std::string& printed) const {
    if (path.size() < 2 || path[path.size() - 2].name.empty() || printed.empty()) return {};
    const std::string& name = path[path.size() - 2].name;
    const RE2 definition(R"(^\s*- name:\s*["']?)" + RE2::QuoteMeta(name) + R"(["']?\s*$)",
                         RE2::Quiet);
    Found found;
    for (const Path& helper : entries_of(Path(file_.name()).parent_path())) {
      if (!helper.filename().string().starts_with('_')) continue;
      const std::string content = content_of(helper);
      std::size_t begin = 0;
      for (std::uint32_t line = 1; begin < content.size(); ++line) {
        const std::size_t end = std::min(content.find('\n', begin), content.size());
        const std::string one = content.substr(begin, end - begin);
        if (one.contains(name) && RE2::PartialMatch(one, definition))
          found.lines.push_back({helper.string(), line, name});
        begin = end + 1;
      }
    }
    return found.lines.size() == 1 ? found : Found();
  }

  std::shared_ptr<ChartLines> chart_;
  const OutlinedFile& file_;  // of the chart
  Identity identity_;
  std::vector<std::string> scope_;
};

ChartLines::ChartLines(ChartCopy copy, Path tool, std::string release, const Source& source)
    : copy_(std::move(copy)),
      tool_(std::move(tool)),
      release_(std::move(release)),
      source_(source),
      values_(source) {}

void ChartLines::attach(Record& object, const std::vector<std::string>& scope) {
  const OutlinedFile& file = templates_.try_emplace(object.file, object.file, true).first->second;
  const auto locator = std::make_shared<ObjectLocator>(shared_from_this(), file, object, scope);
  object.locator = locator;
  const Json& replicas = at(object.value, {"spec", "replicas"});
  const Steps path = {{"spec"}, {"replicas"}};
  if (replicas.is_null() || !locator->prints_values(path)) return;
  const Lines lines = locator->find(path, replicas).lines;
  if (lines.empty() || lines.front().file == object.file) return;
  object.file = lines.front().file;
  object.line = lines.front().line;
}

ChartLines::Marks& ChartLines::marks() {
  if (marks_) return *marks_;
  Marks& marks = marks_.emplace(Marks{});
  Json layer = Json::object();
  int count = kFirstCountMark;
  values_.visit([&](const Steps& path, const Json& value) {
    if (marks.values.size() == kMaxMarks) return;
    if (is_count_value(path, value)) {
      marks.values[std::to_string(count)] = path;
      set_marked(layer, values_.merged(), path, std::exchange(count, count + kCountMarkDistance));
    } else if (is_address_value(path, value)) {
      const std::string mark = fmt::format("zq{}zq", marks.values.size());
      marks.values[mark] = path;
      set_marked(layer, values_.merged(), path, text(value) + mark);
    }
  });
  source_.values.push_back({layer.dump(1, ' ', false, Json::error_handler_t::replace)});
  return marks;
}

const Json& ChartLines::marked_object(const Identity& identity) {
  std::optional<std::map<Identity, Json>>& objects = marks().objects;
  if (!objects) {
    objects.emplace();
    const Result<std::string> output = copy_.render(tool_, release_, source_);
    Result<std::vector<Record>> records = parse_documents(output ? *output : "");
    if (!records) records = std::vector<Record>();
    for (Record& record : *records) {
      std::string name = name_of(record);
      RE2::GlobalReplace(&name, text_mark(), "");
      const auto [entry, is_new] = objects->try_emplace({kind_of(record), name});
      entry->second = is_new ? std::move(record.value) : Json();  // a namesake makes it unclear
    }
  }
  return (*objects)[identity];
}

}  // namespace chokepoint::import::repository
