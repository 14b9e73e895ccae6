// Lists Terraform source with all its arguments, also those that no reader uses. Values are
// evaluated, so a variable, a local and a literal with the same value are the same.
#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "import/changes/listing.h"
#include "import/cloud/pattern.h"
#include "import/hcl/limits.h"
#include "import/hcl/unknown.h"
#include "import/terraform/instance.h"
#include "import/terraform/roots.h"

namespace chokepoint::import::changes {
namespace {

using hcl::Expression;
using terraform::Module;
using Place = Json::json_pointer;

constexpr std::string_view kUnevaluated = "provider|providers|lifecycle|provisioner|connection";
constexpr std::string_view kLeftOut = "count|for_each|depends_on";
constexpr std::size_t kMostListedValues = 5'000'000;

// Equal for expressions that differ only in their layout.
std::string spelling_of(const Expression& expression) {
  if (expression.kind == Expression::Kind::literal)
    return expression.value.is_primitive() ? expression.value.as_text() : "null";
  std::string all = fmt::format("{}{}(", static_cast<int>(expression.kind), expression.name);
  for (const Expression& operand : expression.operands) all += spelling_of(operand) + ",";
  return all + ")";
}

Json syntax_of(const Expression& expression) {
  if (expression.kind != Expression::Kind::object) return spelling_of(expression);
  Json members = Json::object();
  for (std::size_t i = 0; i + 1 < expression.operands.size(); i += 2)
    members[spelling_of(expression.operands[i])] = syntax_of(expression.operands[i + 1]);
  return members;
}

std::uint32_t line_at(const hcl::Position& where) { return static_cast<std::uint32_t>(where.line); }

// The calls that lead to a module, the outermost first, with the keys of their instances.
std::vector<std::string> calls_to(const terraform::Caller& call) {
  if (call.module == nullptr) return {};
  std::vector<std::string> keys = calls_to(call.module->caller);
  const hcl::Value& key = call.repetition.key;
  keys.push_back(fmt::format("{}/module.{}[{}]", keys.empty() ? "" : keys.back(),
                             call.block->labels.front(), key.is_primitive() ? key.as_text() : ""));
  return keys;
}

class SourceLister {
 public:
  SourceLister(terraform::Evaluation& evaluation,
               const std::function<bool(const std::string&)>& is_secret, Revision& revision)
      : evaluation_(evaluation), is_secret_(is_secret), revision_(revision) {}

  void list(const std::vector<terraform::Instance*>& instances,
            const std::vector<cloud::Resource>& resources) {
    for (std::size_t id = 0; id < instances.size(); ++id)
      addresses_[instances[id]->number] = resources[id].origin.resource;
    for (std::size_t id = 0; id < instances.size(); ++id)
      add_resource(*instances[id], resources, id);
    std::set<std::pair<const terraform::RootModule*, std::string>> seen;
    // Evaluation may append to the calls and roots.
    for (const auto& [call, is_opaque] : decltype(evaluation_.calls)(evaluation_.calls)) {
      if (call->module->download() != nullptr) continue;
      if (seen.emplace(&call->module->root, calls_to(*call).back()).second)
        add_call(*call, is_opaque);
    }
    for (std::size_t i = 0, count = evaluation_.roots.size(); i < count; ++i)
      add_settings(*evaluation_.roots[i].module);
    for (const std::string& file : evaluation_.files) add_counts(file);
  }

 private:
  void add_counts(const std::string& file) {
    if (!terraform::is_source_file(file)) return;
    const Result<const hcl::Block*> parsed = evaluation_.sources.file(file);
    if (!parsed) return;
    for (const hcl::Block& block : (*parsed)->blocks) {
      if (block.labels.empty() || (block.type != "resource" && block.type != "module")) continue;
      const std::string& type = block.type == "module" ? block.type : block.labels.front();
      for (const char* name : {"count", "for_each"}) {
        if (const Expression* count = block.find(name))
          revision_.counts.emplace(type + "." + block.labels.back(),
                                   Origin{file, line_at(count->where)});
      }
    }
  }

  Declaration start(Form form, const Module& module, const std::string& name,
                    const std::string& type, const hcl::Position& where) const {
    const std::string root = module.root.folder.lexically_proximate(revision_.folder).string();
    return {.form = form,
            .key = name,
            .scope = root,
            .type = type,
            .label = name,
            .origin = {where.span().file, line_at(where), name, "terraform/" + type},
            .made_by = calls_to(module.caller)};
  }

  void add_resource(terraform::Instance& instance, const std::vector<cloud::Resource>& resources,
                    std::size_t id) {
    const cloud::Resource& resource = resources[id];
    Declaration one = start(Form::terraform, instance.module, resource.origin.resource,
                            resource.type, instance.block.where);
    // A lookup that has found a resource of these roots is empty.
    if (resource.type.empty()) one.type = instance.type();
    if (!resource.type.empty()) one.origin = resource.origin;
    one.index = id;
    has_own_lines_ = instance.module.download() == nullptr;
    one.value = members_of(instance, Place(), 0, one);
    if (instance.repetition.doubt.is_unknown()) {
      one.value["count"] = stable_text(instance.repetition.doubt.text(), one);
      revision_.released.insert(cloud::without_keys(one.key));  // any instance may remain
    }
    add_references(instance.module);
    // A name that the other resource states is known, so its value has no mark.
    for (const std::string& target : targets_[&instance.block]) {
      for (const char* key : {"", "[0]"})
        one.refers_to.insert((resource.module.empty() ? "" : resource.module + ".") + target + key);
    }
    revision_.declarations.push_back(std::move(one));
  }

  void add_call(const terraform::Caller& call, bool is_opaque) {
    const hcl::Block& block = *call.block;
    Declaration one = start(Form::module, *call.module,
                            call.module->path_of_calls() + "module." + block.labels.front(),
                            "module", block.where);
    one.key = calls_to(call).back();
    one.is_opaque = is_opaque;
    if (call.repetition.doubt.is_unknown()) revision_.released.insert(one.label);
    add_released(*call.module);
    has_own_lines_ = true;
    for (const hcl::Argument& argument : block.arguments) {
      const bool is_address =
          argument.name == "source" && !terraform::is_local_source(block.constant("source"));
      const bool is_listed = is_opaque
                                 ? !cloud::matches(kLeftOut, argument.name)
                                 : is_address || cloud::matches("providers|version", argument.name);
      if (is_listed) add_argument(argument, {call.module, &call.repetition.binding}, Place(), one);
    }
    revision_.declarations.push_back(std::move(one));
    add_references(*call.module);
  }

  // A `removed` block destroys its resources, unless it says otherwise. A `moved` block counts only
  // if its target may exist without being listed; the matching follows all others.
  void add_released(const Module& module) {
    std::map<std::string, std::string> moves;
    for (const std::string& file : module.source().files) {
      const Result<const hcl::Block*> parsed = evaluation_.sources.file(file);
      if (!parsed) continue;
      for (const hcl::Block& block : (*parsed)->blocks) {
        const bool is_kept = std::ranges::any_of(block.blocks, [](const hcl::Block& inner) {
          const Expression* destroys = inner.find("destroy");
          return destroys != nullptr && spelling_of(*destroys) == "false";
        });
        const Expression* from = block.find("from");
        if (from == nullptr) continue;
        const std::string address = module.path_of_calls() + hcl::dotted_name(*from);
        if (block.type == "removed" && is_kept) revision_.released.insert(address);
        if (const Expression* to = block.find("to"); to != nullptr && block.type == "moved")
          moves[address] = module.path_of_calls() + hcl::dotted_name(*to);
      }
    }
    const auto is_within = [](const std::string& part, const std::string& whole) {
      return (part + ".").starts_with(whole + ".");
    };
    const auto release = [&](const auto& move) {
      const auto has_target = [&](const std::string& one) { return is_within(move.second, one); };
      return !is_within(move.second, move.first) &&
             (has_target(module.path_of_calls() + "module") ||
              std::ranges::any_of(revision_.released, has_target)) &&
             revision_.released.insert(move.first).second;
    };
    // One move may lead to another.
    for (bool has_grown = true; has_grown;) has_grown = std::ranges::count_if(moves, release) > 0;
  }

  // Providers, their versions and the backend.
  void add_settings(Module& root) {
    std::map<std::string, Declaration> found;
    has_own_lines_ = true;
    add_released(root);
    for (const std::string& file : root.source().files) {
      const Result<const hcl::Block*> parsed = evaluation_.sources.file(file);
      if (!parsed) continue;
      for (const hcl::Block& block : (*parsed)->blocks) {
        if (block.type != "provider" && block.type != "terraform") continue;
        std::string name = block.type + (block.labels.empty() ? "" : "." + block.labels.front());
        if (!block.constant("alias").empty()) name += "." + block.constant("alias");
        Declaration& one =
            found.try_emplace(name, start(Form::setting, root, name, block.type, block.where))
                .first->second;
        has_own_lines_ = one.origin.file == block.where.span().file;
        add_block(block, block.type == "provider" ? &root : nullptr, Place(), one);
      }
    }
    for (auto& [name, one] : found) revision_.declarations.push_back(std::move(one));
  }

  // Without a module, nothing is evaluated.
  void add_block(const hcl::Block& block, Module* module, const Place& place, Declaration& one) {
    if (!one.value[place].is_object()) one.value[place] = Json::object();
    for (const hcl::Argument& argument : block.arguments)
      add_argument(argument, {module}, place, one);
    for (const hcl::Block& inner : block.blocks) {
      const Place below =
          place / (inner.type + (inner.labels.empty() ? "" : " " + inner.labels[0]));
      note_line(below, inner.where, one);
      add_block(inner, module, below, one);
    }
  }

  void add_argument(const hcl::Argument& argument, const hcl::Scope& scope, const Place& place,
                    Declaration& one) {
    const Place below = place / argument.name;
    note_lines(argument.value, below, one);
    note_line(below, argument.where, one);
    const auto evaluate = [&] {
      return json_of(evaluation_.evaluator.evaluate(argument.value, scope), below, 0, one);
    };
    const bool is_evaluated =
        scope.environment != nullptr && !cloud::matches(kUnevaluated, argument.name);
    Json value = is_evaluated ? guarded(evaluate, &argument.value) : syntax_of(argument.value);
    one.value[place][argument.name] = std::move(value);
  }

  // What cannot be evaluated is compared as it is written.
  static Json guarded(const std::function<Json()>& evaluate, const Expression* written) {
    const auto spelled = [&] {
      return Json(kOpenBegin + (written == nullptr ? "" : spelling_of(*written)) + kOpenEnd);
    };
    try {
      return evaluate();
    } catch (const terraform::Stop&) {
      return spelled();
    } catch (const hcl::Refusal&) {
      return spelled();
    } catch (const hcl::Failure&) {
      return spelled();
    }
  }

  void note_line(const Place& place, const hcl::Position& where, Declaration& one) const {
    if (has_own_lines_ && where.span().file == one.origin.file)
      one.lines[place.to_string()] = line_at(where);
  }

  void note_lines(const Expression& expression, const Place& place, Declaration& one) const {
    const std::vector<Expression>& parts = expression.operands;
    if (expression.kind == Expression::Kind::call && expression.name == "jsonencode" &&
        parts.size() == 1)
      return note_lines(parts[0], place, one);
    const bool is_object = expression.kind == Expression::Kind::object;
    if (!is_object && expression.kind != Expression::Kind::tuple) return;
    for (std::size_t i = 0; i + (is_object ? 1 : 0) < parts.size(); i += is_object ? 2 : 1) {
      const Place below = place / (is_object ? spelling_of(parts[i]) : std::to_string(i));
      note_line(below, parts[i].where, one);
      note_lines(parts[is_object ? i + 1 : i], below, one);
    }
  }

  Json members_of(terraform::Body& body, const Place& place, int depth, Declaration& one) {
    Json members = Json::object();
    note_line(place, body.block.where, one);
    for (const hcl::Argument& argument : body.block.arguments) {
      note_lines(argument.value, place / argument.name, one);
      note_line(place / argument.name, argument.where, one);
    }
    for (const std::string& name : body.terraform::Body::names()) {
      const Expression* written = body.block.find(name);
      if (depth == 0 && cloud::matches(kLeftOut, name)) continue;
      if (depth == 0 && cloud::matches(kUnevaluated, name)) {
        members[name] =
            written == nullptr ? blocks_as_written(body.block, name, one) : syntax_of(*written);
        continue;
      }
      has_failed_ = false;
      members[name] = guarded(
          [&] { return json_of(body.configured(name), place / name, depth + 1, one); }, written);
      if (has_failed_ && written != nullptr && members[name].is_string())
        members[name] = text(members[name]) + spelling_of(*written);
    }
    return members;
  }

  Json blocks_as_written(const hcl::Block& owner, const std::string& type, Declaration& one) {
    Json blocks = Json::array();
    for (const hcl::Block& block : owner.blocks) {
      if (block.type != type) continue;
      Declaration part{.origin = one.origin};
      add_block(block, nullptr, Place(), part);
      for (const auto& [place, line] : part.lines)
        one.lines[(Place() / type / blocks.size()).to_string() + place] = line;
      blocks.push_back(std::move(part.value));
    }
    return blocks;
  }

  Json json_of(const hcl::Value& value, const Place& place, int depth, Declaration& one) {
    if (depth > hcl::kDeepestValue || ++values_ > kMostListedValues)
      throw hcl::Refusal("too large");
    if (value.is_null()) return {};
    if (hcl::LazyObject* object = value.lazy()) {
      if (!object->marks().empty()) return stable_text(object->marks(), one);
      if (auto* body = dynamic_cast<terraform::Body*>(object))
        return members_of(*body, place, depth, one);
    }
    Json all = value.has_items() ? Json::array() : Json::object();
    if (value.has_items()) {
      for (const hcl::Value& item : value.items())
        all.push_back(json_of(item, place / all.size(), depth + 1, one));
    } else if (value.has_members()) {
      for (const auto& [key, member] : value.members()) {
        const std::string name = stable_text(key, one);
        all[name] = json_of(member, place / name, depth + 1, one);
      }
    } else if (const auto example = value.example(); example && !example->is_primitive()) {
      return json_of(*example, place, depth + 1, one);
    } else {
      return document_or_text(stable_text(value.is_unknown() ? value.text() : value.as_text(), one),
                              one);
    }
    return all;
  }

  // A policy or the definition of containers has attributes of its own.
  Json document_or_text(const std::string& value, Declaration& one) const {
    if (!value.starts_with('{') && !value.starts_with('[')) return value;
    std::string escaped;
    for (const char c : value)
      escaped += c == kOpenBegin ? "\\u0002" : c == kOpenEnd ? "\\u0004" : std::string(1, c);
    const auto is_shallow = [&](int depth, auto, const Json& part) {
      if (part.is_string() && is_secret_(text(part))) one.private_names.insert(text(part));
      return depth < hcl::kDeepestValue;
    };
    const Json document = Json::parse(escaped, is_shallow, false);
    return document.is_structured() ? document : Json(value);
  }

  // The numbers in marks depend on all other resources, so names take their place.
  std::string stable_text(const std::string& value, Declaration& one) {
    std::string stable = hcl::replace_marks(value, [&](hcl::Mark mark) {
      std::string name = std::to_string(mark.number);
      if (mark.kind == hcl::Mark::Kind::cause && mark.number < evaluation_.causes.size()) {
        const terraform::Cause& cause = evaluation_.causes[mark.number];
        const bool is_failure = cause.kind == terraform::Cause::Kind::failure;
        has_failed_ |= is_failure;
        name = is_failure ? "?" : cause.subject;
      } else if (mark.kind != hcl::Mark::Kind::digest) {
        name = addresses_[mark.number];
        one.refers_to.insert(name);
      }
      std::erase(name, '"');
      return kOpenBegin + name + kOpenEnd;
    });
    if (is_secret_(value)) one.private_names.insert(stable);
    return stable;
  }

  void add_references(const Module& module) {
    const terraform::ModuleSource& source = module.source();
    if (module.download() != nullptr || source.form != terraform::ModuleSource::Form::files ||
        !sources_.insert(&source).second)
      return;
    const auto add = [&](const std::string& name, const std::string& type,
                         const hcl::Block& block) {
      const Declaration owner =
          start(Form::setting, module, module.path_of_calls() + name, type, block.where);
      const std::size_t first = revision_.references.size();
      add_references(block, source, owner, {});
      for (std::size_t i = first; type != "local" && i < revision_.references.size(); ++i)
        targets_[&block].insert(revision_.references[i].target);
    };
    for (const auto& [type, blocks] : source.resources) {
      for (const auto& [name, block] : blocks) add(type + "." + name, type, block);
    }
    for (const auto& [name, block] : source.calls) add("module." + name, "module", block);
    for (const auto& [name, block] : source.outputs) add("output." + name, "output", block);
    for (const auto& [name, argument] : source.locals)
      add("local." + name, "local", {.where = argument.where, .arguments = {argument}});
  }

  void add_references(const hcl::Block& block, const terraform::ModuleSource& source,
                      const Declaration& owner, const std::string& path) {
    for (const hcl::Argument& argument : block.arguments)
      add_references(argument.value, source, owner, path + argument.name);
    for (const hcl::Block& inner : block.blocks)
      add_references(inner, source, owner, path + inner.type + ".");
  }

  void add_references(const Expression& expression, const terraform::ModuleSource& source,
                      const Declaration& owner, const std::string& attribute) {
    for (const Expression& operand : expression.operands)
      add_references(operand, source, owner, attribute);
    const std::vector<Expression>& parts = expression.operands;
    if (expression.kind != Expression::Kind::index || parts[0].kind != Expression::Kind::name ||
        parts[1].kind != Expression::Kind::literal)
      return;
    const std::string& first = parts[0].name;
    const std::string& second = parts[1].value.text();
    const auto resources = source.resources.find(first);
    const bool is_declared =
        (first == "var" && source.variables.contains(second)) ||
        (first == "local" && source.locals.contains(second)) ||
        (first == "module" && source.calls.contains(second)) ||
        (resources != source.resources.end() && resources->second.contains(second));
    // Any other name may be the variable of a loop.
    if (!is_declared && !cloud::matches("var|local|module|aws_*|azurerm_*|google_*", first)) return;
    Reference use{owner.key,    owner.scope, owner.label,
                  owner.origin, attribute,   first + "." + second};
    use.origin.file = expression.where.span().file;
    use.origin.line = line_at(expression.where);
    if (is_declared) use.found = {use.target};
    use.lack = "the module does not declare " + use.target;
    revision_.references.push_back(std::move(use));
  }

  terraform::Evaluation& evaluation_;
  const std::function<bool(const std::string&)>& is_secret_;
  Revision& revision_;
  std::map<std::uint64_t, std::string> addresses_;  // by the number of an instance
  std::set<const terraform::ModuleSource*> sources_;
  std::map<const hcl::Block*, std::set<std::string>> targets_;  // as the block names them
  std::size_t values_ = 0;
  bool has_own_lines_ = true;  // the current block is in a file of the user
  bool has_failed_ = false;    // the current argument has a value that could not be computed
};

}  // namespace

void list_terraform(terraform::Evaluation& evaluation,
                    const std::vector<terraform::Instance*>& instances,
                    const std::vector<cloud::Resource>& resources,
                    const std::function<bool(const std::string&)>& is_secret, Revision& revision) {
  // Source of an unclear version is evaluated more than once.
  std::erase_if(revision.declarations,
                [](const Declaration& one) { return one.origin.type.starts_with("terraform/"); });
  revision.references.clear();
  revision.released.clear();
  revision.counts.clear();
  revision.filtered_keys = evaluation.evaluator.filtered_keys;
  revision.inputs.resources = resources;
  SourceLister(evaluation, is_secret, revision).list(instances, resources);
  list_module_references(evaluation, instances, revision);
}

}  // namespace chokepoint::import::changes
