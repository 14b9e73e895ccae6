// Turns evaluated instances into the resources that the reader of states also makes.
#include <fmt/format.h>
#include <re2/re2.h>

#include <algorithm>
#include <array>
#include <memory>
#include <utility>

#include "base/secrets.h"
#include "import/changes/listing.h"
#include "import/cloud/cloud.h"
#include "import/cloud/identities.h"
#include "import/cloud/lines.h"
#include "import/cloud/pattern.h"
#include "import/cloud/terraform.h"
#include "import/hcl/limits.h"
#include "import/hcl/unknown.h"
#include "import/names/private_values.h"
#include "import/terraform/instance.h"
#include "import/terraform/lines.h"
#include "import/terraform/lookups.h"
#include "import/terraform/moves.h"
#include "import/terraform/open_values.h"
#include "import/terraform/roots.h"

namespace chokepoint::import::terraform {
namespace {

using hcl::Mark;
using hcl::Value;

constexpr std::size_t kComparedSecretBytes = 64;
constexpr std::size_t kLongestInstanceKey = 200;
constexpr std::size_t kStepsPerAttribute = 5;
constexpr cloud::Id kNoResource = ~cloud::Id{0};
constexpr std::string_view kListsOfPlaces =
    "*subnetids|*subnets|vpczoneidentifier|*zones|*azs|nodelocations";

// Finds the values of secret variables in other texts.
class SecretFinder {
 public:
  explicit SecretFinder(const std::set<std::string>& secrets) {
    if (secrets.empty()) return;
    std::string pattern;
    for (const std::string& secret : secrets) {
      pattern +=
          (pattern.empty() ? "" : "|") + RE2::QuoteMeta(secret.substr(0, kComparedSecretBytes));
    }
    RE2::Options options(RE2::Latin1);
    options.set_log_errors(false);
    options.set_max_mem(std::int64_t{1} << 28U);
    pattern_ = std::make_unique<RE2>(pattern, options);
  }

  bool finds_one_in(const std::string& text) const {
    return pattern_ && (!pattern_->ok() || RE2::PartialMatch(text, *pattern_));
  }

 private:
  std::unique_ptr<RE2> pattern_ = {};
};

// Whether the text is more than the computed attributes of resources, and so may be a name.
bool may_be_name(const std::string& text) {
  const std::vector<Mark> marks = hcl::marks_in(text);
  return std::ranges::none_of(marks,
                              [](Mark mark) { return mark.kind == Mark::Kind::reference; }) ||
         !hcl::replace_marks(text, [](Mark) { return ""; }).empty();
}

// Whether an argument has a list where providers expect a string: in a list, or as one id.
bool has_misplaced_list(const Json& value, std::string_view name) {
  if (value.is_array()) {
    return name.ends_with("_id") || name == "availability_zone" ||
           std::ranges::any_of(value, [](const Json& item) {
             return item.is_array() || has_misplaced_list(item, "");
           });
  }
  if (!value.is_object()) return false;
  for (const auto& [key, member] : value.items()) {
    if (has_misplaced_list(member, key)) return true;
  }
  return false;
}

bool has_own_provider(const Instance& instance) {
  for (Module* module = &instance.module; module->caller.module != nullptr;
       module = module->caller.module) {
    if (module->caller.block->find("providers") != nullptr) return true;
  }
  return instance.block.find("provider") != nullptr;
}

class ResourceWriter {
 public:
  ResourceWriter(Evaluation& evaluation, std::vector<Instance*> instances)
      : evaluation_(evaluation), instances_(std::move(instances)), open_(evaluation) {}

  Result<Evaluated> write(const Variables& variables, changes::Revision* listing) {
    for (Instance* instance : instances_) add(*instance);
    ids_.assign(evaluation_.resources, kNoResource);
    for (cloud::Id id = 0; id < instances_.size(); ++id) ids_[instances_[id]->number] = id;
    redirect_lookups();
    // Only now are all variables evaluated.
    const SecretFinder secrets(evaluation_.secrets);
    for (cloud::Id id = 0; id < instances_.size(); ++id) {
      name(id, secrets);
      resolve_marks(id, secrets);
    }
    link_by_unknown_names();
    result_.files.assign(evaluation_.files.begin(), evaluation_.files.end());
    if (Status described = open_.describe(variables, result_); !described) return described.error();
    const auto is_secret = [&](const std::string& text) { return secrets.finds_one_in(text); };
    if (listing != nullptr)
      changes::list_terraform(evaluation_, instances_, result_.resources, is_secret, *listing);
    return std::move(result_);
  }

 private:
  struct OpenField {
    std::string field;
    std::string marks;
  };

  Json json_of(const Value& value, const std::string& field, int depth, bool is_item = false) {
    evaluation_.evaluator.spend(kStepsPerAttribute + value.text().size() / hcl::kBytesPerWeight);
    if (depth > hcl::kDeepestValue) return {};
    if (value.is_unknown()) return json_of_unknown(value, field, depth, is_item);
    if (hcl::LazyObject* object = value.lazy(); object != nullptr && !object->marks().empty()) {
      return object->marks();
    }
    if (value.has_items()) {
      Json items = Json::array();
      for (const Value& item : value.items())
        items.push_back(json_of(item, field, depth + 1, true));
      return items;
    }
    if (!value.has_members()) return value.is_null() ? Json() : Json(value.as_text());
    Json members = Json::object();
    const auto add_member = [&](const std::string& key, const Value& member) {
      if (!member.is_null())
        members[key] = json_of(member, field + "." + cloud::field_name(key), depth + 1);
    };
    if (auto* body = dynamic_cast<Body*>(value.lazy())) {
      for (const std::string& key : body->names()) add_member(key, body->configured(key));
    } else {
      for (const auto& [key, member] : value.members()) add_member(key, member);
    }
    return members;
  }

  bool is_only_region_open(const Value& value) const {
    return std::ranges::all_of(hcl::marks_in(value.text()), [&](Mark mark) {
      if (mark.kind != Mark::Kind::cause || mark.number >= evaluation_.causes.size())
        return mark.kind == Mark::Kind::digest;
      const Cause& cause = evaluation_.causes[mark.number];
      return cause.kind == Cause::Kind::variable &&
             cloud::matches("region|aws_region|gcp_region|google_region", cause.subject);
    });
  }

  // An unknown list of subnets or zones is taken to have two, which is no proof of a single zone.
  Json json_of_unknown(const Value& value, const std::string& field, int depth, bool is_item) {
    const bool is_explained = hcl::has_cause(value);
    const bool is_text = value.certainty() == Value::Certainty::text;
    // The name of the region changes no answer: "${var.region}a" is a zone, and var.region is none.
    if (is_explained && is_only_region_open(value) &&
        cloud::matches("location|*zone|*zones|*azs|nodelocations", field)) {
      const bool is_region = hcl::replace_marks(value.text(), [](Mark) { return ""; }).empty();
      if (!is_region) return value.text();
      if (field == "location") return {};
    }
    if (is_explained || !is_text) open_fields_.push_back({field, value.text()});
    const std::optional<Value> example = value.example();
    const bool has_several = example && example->has_items() && example->items().size() > 1;
    if (is_explained && !has_several && !is_item && !is_text &&
        cloud::matches(kListsOfPlaces, field)) {
      const std::string marks = hcl::causes_of(value).text();
      return Json::array({marks + "#0", marks + "#1"});
    }
    if (example && !example->is_primitive()) return json_of(*example, field, depth + 1);
    return value.text();
  }

  void add(Instance& instance) {
    const cloud::Id id = result_.resources.size();
    const hcl::Block* download = instance.module.download();
    const chokepoint::Span where = (download != nullptr ? *download : instance.block).where.span();
    open_fields_.clear();
    Json values = Json::object();
    for (const std::string& name : instance.names()) {
      if (name == "description" || name == "egress") continue;
      const Value value = instance.configured(name);
      evaluation_.evaluator.move_to(instance.block.where);
      if (value.is_null()) continue;
      values[name] = json_of(value, cloud::field_name(name), 0);
      if (has_misplaced_list(values[name], name))
        evaluation_.dialects[instance.module.root.folder].needs_0_11 = true;
    }
    std::set<std::string> defaulted;
    for (const std::string& name : defaulted_names(instance.type())) {
      if (instance.is_data() || values.contains(name)) continue;
      defaulted.insert(cloud::field_name(name));
      values[name] = json_of(provided_value(instance, name), cloud::field_name(name), 0);
    }
    const auto find_lines = [&](const cloud::KeyPath& path) {
      Lines lines = attribute_lines(instance, path);
      if (lines.empty()) lines.push_back({where.file, static_cast<std::uint32_t>(where.line)});
      return lines;
    };
    cloud::Resource& resource = result_.resources.emplace_back(
        cloud::terraform_resource(instance.type(), values, find_lines));
    add_resource_lines(instance, resource);
    resource.origin.file = where.file;
    resource.origin.line = static_cast<std::uint32_t>(where.line);
    resource.root = instance.module.root.folder.string();
    resource.origin.root = resource.root;
    resource.is_data = instance.is_data();
    resource.ignored = instance.ignored_fields();
    for (cloud::Attribute& attribute : resource.attributes) {
      if (!defaulted.contains(attribute.field)) continue;
      const bool is_plain =
          cloud::matches("true|false", attribute.value) || cloud::is_digits(attribute.value);
      attribute.lines =
          cloud::default_lines(resource, attribute.key + (is_plain ? "=" + attribute.value : ""));
    }
    const Value region = instance.provider_setting("region");
    if (region.kind() == Value::Kind::string) resource.region = region.text();
    resource.has_own_provider = has_own_provider(instance);
    if (resource.has_own_provider && region.is_unknown()) resource.region = cloud::kUnknownRegion;
    if (!resource.is_data) note_open_values(id, instance, region);
  }

  void note_open_values(cloud::Id id, const Instance& instance, const Value& region) {
    const RootModule& root = instance.module.root;
    std::string doubts = instance.repetition.doubt.text();
    for (Module* module = &instance.module; module->caller.module != nullptr;
         module = module->caller.module) {
      doubts += module->caller.repetition.doubt.text() + module->doubt().text();
    }
    result_.resources[id].has_open_number = !doubts.empty();
    // One unknown region changes no answer, but a second one may be the same or another.
    const bool is_region_open = result_.resources[id].has_own_provider && region.is_unknown();
    if (doubts.empty() && open_fields_.empty() && !is_region_open) return;
    const Decisions& decisions = decisions_of(result_.resources[id]);
    if (decisions.is_structural()) {
      if (!doubts.empty()) open_.add(id, root, v1::TOPIC_REPLICAS, doubts);
      // Each of an unknown number of instances may be in another region.
      const bool may_be_anywhere = std::ranges::any_of(open_fields_, [](const OpenField& one) {
        return one.field == "location" || one.field == "region";
      });
      if (!doubts.empty() && may_be_anywhere) open_.add(id, root, v1::TOPIC_PLACEMENT, doubts);
      if (is_region_open) open_.add(id, root, v1::TOPIC_PLACEMENT, region.text());
    }
    for (const auto& [field, marks] : open_fields_) {
      const bool is_explained = hcl::has_cause(Value::of_text(marks));
      const std::optional<v1::Topic> topic = decisions.topic_of(field);
      if (topic && (is_explained || decisions.is_count(field))) {
        open_.add(id, root, *topic, marks);
      } else if (is_explained && cloud::matches(cloud::pattern("settings"), field)) {
        open_.add(id, root, v1::TOPIC_CALLS, marks);
      }
    }
  }

  // A data source that finds a resource of these roots is that resource, and needs no account.
  void redirect_lookups() {
    const std::map<cloud::Id, cloud::Id> found = resolve_lookups(result_.resources);
    std::map<std::pair<const RootModule*, std::string>, bool> is_settled;
    for (cloud::Id id = 0; id < instances_.size(); ++id) {
      const Instance& instance = *instances_[id];
      if (!instance.is_data()) continue;
      is_settled.try_emplace({&instance.module.root, instance.address()}, true).first->second &=
          found.contains(id);
      if (!found.contains(id)) continue;
      ids_[instance.number] = found.at(id);
      result_.resources[id] = {.is_data = true};
    }
    for (const auto& [source, is_found] : is_settled) {
      if (is_found) open_.forget(*source.first, source.second);
    }
  }

  const Decisions& decisions_of(const cloud::Resource& resource) {
    return decisions_.try_emplace(resource.type, resource.type).first->second;
  }

  // A key that is unknown or private becomes the position of its instance.
  static std::string key_text(const Repetition& repetition, const SecretFinder& secrets) {
    const Value& key = repetition.key;
    if (key.is_null()) return {};
    if (key.kind() == Value::Kind::number) return "[" + key.as_text() + "]";
    const std::string& text = key.text();
    if (key.is_unknown() || secrets.finds_one_in(text) || text.size() > kLongestInstanceKey ||
        text.contains('@')) {
      return fmt::format("[{}]", repetition.position);
    }
    return "[\"" + public_host(text) + "\"]";
  }

  const std::string& address_of(const Module& module, const SecretFinder& secrets) {
    const auto [entry, is_new] = addresses_.try_emplace(&module);
    if (is_new && module.caller.module != nullptr) {
      const std::string& outer = address_of(*module.caller.module, secrets);
      entry->second = outer + (outer.empty() ? "module." : ".module.") +
                      module.caller.block->labels.front() +
                      key_text(module.caller.repetition, secrets);
    }
    return entry->second;
  }

  void name(cloud::Id id, const SecretFinder& secrets) {
    const Instance& instance = *instances_[id];
    cloud::name_terraform_resource(
        address_of(instance.module, secrets), instance.type(),
        instance.block.labels.back() + key_text(instance.repetition, secrets),
        result_.resources[id]);
    Moves moves;
    for (const Module* module = &instance.module; module != nullptr; module = module->caller.module)
      moves.add(address_of(*module, secrets), module->moves());
    Origin& origin = result_.resources[id].origin;
    origin.moved_from = moves.former_addresses(origin.resource);
  }

  static void hide_secret_lines(cloud::Attribute& attribute, const SecretFinder& secrets) {
    for (Line& line : attribute.lines) {
      if (secrets.finds_one_in(line.setting)) line = {line.file, line.line};
      if (line.value.empty() || line.value == "true" || line.value == "false") continue;
      if (is_credential_name(attribute.key) || is_credential_name(line.setting) ||
          is_credential_name(attribute.lines.back().setting) || secrets.finds_one_in(line.value)) {
        line.value.clear();
        line.slot = {};
      }
    }
  }

  // Replaces marks by links, and secrets by unknown values.
  void resolve_marks(cloud::Id id, const SecretFinder& secrets) {
    cloud::Resource& resource = result_.resources[id];
    for (cloud::Attribute& attribute : resource.attributes) {
      hide_secret_lines(attribute, secrets);
      if (hcl::has_marks(attribute.key) || secrets.finds_one_in(attribute.key)) {
        attribute.key = cloud::kUnknownMark;
      }
      if (secrets.finds_one_in(attribute.value) &&
          !decisions_of(resource).topic_of(attribute.field)) {
        attribute.value += Mark().text();
      }
      if (!hcl::has_marks(attribute.value)) continue;
      if (may_be_name(attribute.value)) {
        const auto word = [](Mark mark) {
          return fmt::format("x{}x", mark.number) + static_cast<char>(mark.kind);
        };
        named_[id].push_back({attribute.field,
                              {},
                              hcl::replace_marks(attribute.value, word),
                              attribute.block,
                              cloud::reference_lines(attribute.lines)});
      }
      attribute.value = hcl::replace_marks(attribute.value, [&](Mark mark) {
        const bool is_link =
            mark.kind == Mark::Kind::reference || mark.kind == Mark::Kind::candidate;
        const cloud::Id other =
            is_link && mark.number < ids_.size() ? ids_[mark.number] : kNoResource;
        if (other == kNoResource) {
          return fmt::format("{0}{1}{2}{0}", cloud::kUnknownMark, static_cast<char>(mark.kind),
                             mark.number);
        }
        if (other != id && !attribute.field.starts_with("tags.")) {
          resource.links.push_back({attribute.field, other, attribute.block,
                                    mark.kind == Mark::Kind::reference ? cloud::Evidence::exact
                                                                       : cloud::Evidence::guessed,
                                    cloud::reference_lines(attribute.lines)});
        }
        return fmt::format("{0}{1}{2}{0}", cloud::kUnknownMark, cloud::kReferenceMark, other);
      });
    }
  }

  // The collector links only known values. With a word for each mark, the same search finds the
  // known names in a partly unknown text, and equal unknown names.
  void link_by_unknown_names() {
    if (named_.empty()) return;
    std::vector<cloud::Resource> copies;
    for (cloud::Id id = 0; id < result_.resources.size(); ++id) {
      const cloud::Resource& resource = result_.resources[id];
      cloud::Resource& copy = copies.emplace_back(cloud::Resource{.origin = resource.origin,
                                                                  .type = resource.type,
                                                                  .module = resource.module,
                                                                  .region = resource.region,
                                                                  .is_data = resource.is_data,
                                                                  .root = resource.root});
      if (const auto named = named_.find(id); named != named_.end())
        copy.attributes = named->second;
      for (const std::string_view name : resource.values(cloud::pattern("names"))) {
        if (!cloud::is_unknown(name)) copy.attributes.push_back({"name", {}, std::string(name)});
      }
    }
    cloud::link_by_values(copies, cloud::IdentityIndex(copies));
    for (const auto& [id, attributes] : named_) {
      std::ranges::move(copies[id].links, std::back_inserter(result_.resources[id].links));
    }
  }

  Evaluation& evaluation_;
  std::vector<Instance*> instances_;
  OpenValues open_;
  Evaluated result_ = {};
  std::vector<cloud::Id> ids_ = {};          // by the number of an instance
  std::vector<OpenField> open_fields_ = {};  // of the current resource
  std::map<std::string, Decisions> decisions_ = {};
  std::map<const Module*, std::string> addresses_ = {};
  std::map<cloud::Id, std::vector<cloud::Attribute>> named_ = {};
};

Result<Evaluated> resources_of(Evaluation& evaluation, const Variables& variables,
                               changes::Revision* listing) {
  const auto error_at = [&](const char* message, const char* hint) {
    return Error{.message = message, .where = evaluation.evaluator.position().span(), .hint = hint};
  };
  try {
    return ResourceWriter(evaluation, evaluation.expand()).write(variables, listing);
  } catch (const Stop& stop) {
    return stop.error;
  } catch (const hcl::Refusal& refusal) {
    return error_at(refusal.what(),
                    "make it smaller, or import the output of `terraform show -json`");
  } catch (const hcl::Failure& failure) {
    return error_at(failure.what(), "correct it; `terraform validate` says more");
  }
}

std::vector<std::string> values_in_root(const Evaluated& all, const std::filesystem::path& root) {
  std::vector<std::string> values;
  for (const cloud::Resource& resource : all.resources) {
    if (resource.root != root.string()) continue;
    values.push_back(resource.origin.resource);
    for (const cloud::Attribute& one : resource.attributes)
      values.push_back(one.field + "=" + one.value);
  }
  return values;
}

}  // namespace

// Only an evaluation shows the version of a root. One that may be 0.11 is evaluated again with flat
// lists. If its version is unclear and the results differ, these lists are unknown.
Result<Evaluated> evaluate_roots(const std::vector<std::filesystem::path>& folders,
                                 const Variables& variables, const std::filesystem::path& top,
                                 changes::Revision* listing) {
  std::map<std::filesystem::path, ListReading> readings;
  std::map<std::filesystem::path, Dialect> dialects;
  const auto evaluate = [&] {
    Evaluation evaluation(folders, variables, top);
    evaluation.readings = readings;
    Result<Evaluated> result = resources_of(evaluation, variables, listing);
    if (readings.empty()) dialects = evaluation.dialects;
    return result;
  };
  Result<Evaluated> nested = evaluate();
  for (const auto& [root, dialect] : dialects) {
    if (dialect.has_interpolated_list && !dialect.needs_0_12) readings[root] = ListReading::flat;
  }
  if (!nested || readings.empty()) return nested;
  Result<Evaluated> flat = evaluate();
  if (!flat) return flat;
  bool is_open = false;
  for (auto& [root, reading] : readings) {
    if (dialects[root].needs_0_11 || values_in_root(*nested, root) == values_in_root(*flat, root))
      continue;
    reading = ListReading::open;
    is_open = true;
  }
  if (is_open) return evaluate();
  return flat;
}

Result<Facts> read_root(const std::filesystem::path& folder, const Variables& variables) {
  Result<Evaluated> evaluated = evaluate_roots({folder}, variables);
  if (!evaluated) return evaluated.error();
  if (const std::optional<Error>& shortfall = evaluated->shortfall) return *shortfall;
  cloud::Collector collector;
  collector.add(std::move(evaluated->resources), std::move(evaluated->assumptions));
  Facts facts;
  collector.merge_into(facts);
  return facts;
}

}  // namespace chokepoint::import::terraform
