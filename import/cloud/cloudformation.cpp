#include "import/cloud/cloudformation.h"

#include <fmt/format.h>

#include <algorithm>
#include <deque>
#include <set>
#include <string>
#include <utility>

#include "base/split.h"
#include "import/cloud/catalog.h"
#include "import/cloud/intrinsics.h"
#include "import/cloud/lines.h"
#include "import/cloud/naming.h"
#include "import/cloud/pattern.h"
#include "import/cloud/template_lines.h"

namespace chokepoint::import::cloud {
namespace {

constexpr std::size_t kMostStacks = 500;
constexpr std::size_t kMostStackResources = 200'000;
constexpr std::size_t kCdkHashDigits = 8;
constexpr const char* kImplicitApi = "ServerlessRestApi";

bool is_nested_stack(const Json& definition) {
  return matches("AWS::CloudFormation::Stack|AWS::Serverless::Application",
                 text(at(definition, "Type")));
}

// The CDK appends a hash to each logical id.
std::string without_hash(const std::string& id) {
  if (id.size() <= kCdkHashDigits) return id;
  const std::size_t hash = id.size() - kCdkHashDigits;
  return id.find_first_not_of("0123456789ABCDEF", hash) == id.npos ? id.substr(0, hash) : id;
}

// The template whose path ends most like the location of a nested stack.
const Record* template_of(const Json& definition, const Record& parent,
                          const std::vector<Record>& templates) {
  Resource stack;
  stack.add_attributes(definition);
  const Record* best = nullptr;
  std::ptrdiff_t longest = 0;
  for (const std::string_view location :
       stack.values("properties.templateurl*|properties.location|metadata.awsassetpath")) {
    const auto wanted = split(location, "/}");
    for (const Record& one : templates) {
      const auto path = split(one.file, "/");
      const auto same = std::mismatch(path.rbegin(), path.rend(), wanted.rbegin(), wanted.rend());
      if (&one == &parent || same.first - path.rbegin() <= longest) continue;
      longest = same.first - path.rbegin();
      best = &one;
    }
  }
  return best;
}

class TemplateReader {
 public:
  TemplateReader(const std::vector<Record>& templates, std::vector<Resource>& resources)
      : templates_(templates), resources_(resources) {}

  void read(std::vector<Assumption>& assumptions) {
    declare_stacks();
    Evaluator evaluator(stacks_);
    std::set<const Stack*> disabled;
    for (const Stack& stack : stacks_) {
      for (const auto& [name, definition] : stack.section("Resources").items()) {
        if (!disabled.contains(&stack) &&
            evaluator.holds(text(at(definition, "Condition")), stack)) {
          define(name, definition, stack, evaluator);
        } else if (stack.children.contains(name)) {
          disabled.insert(stack.children.at(name));
        } else if (Kind(Resource{.type = terraform_type(text(at(definition, "Type")))}).role() !=
                   Role::none) {
          switched_off_.push_back(name);
        }
      }
    }
    report(evaluator, assumptions);
  }

 private:
  void declare_stacks() {
    std::set<const Record*> nested;
    for (const Record& one : templates_) {
      for (const Json& definition : at(one.value, "Resources")) {
        if (is_nested_stack(definition)) nested.insert(template_of(definition, one, templates_));
      }
    }
    for (const Record& one : templates_) {
      if (!nested.contains(&one)) stacks_.push_back({.source = &one});
    }
    for (std::size_t next = 0; next < stacks_.size(); ++next) declare(stacks_[next]);
  }

  // Reserves ids. A resource whose condition is false keeps an empty type.
  void declare(Stack& stack) {
    stack.resources[kImplicitApi] = resources_.size();
    resources_.emplace_back();
    for (const auto& [name, definition] : stack.section("Resources").items()) {
      stack.resources[name] = resources_.size();
      resources_.emplace_back();
      const bool has_room = stacks_.size() < kMostStacks && resources_.size() < kMostStackResources;
      if (!is_nested_stack(definition) || !has_room) continue;
      if (const Record* source = template_of(definition, *stack.source, templates_)) {
        stacks_.push_back({source, stack.name + without_hash(name) + ".", &stack,
                           &at(definition, {"Properties", "Parameters"})});
        stack.children[name] = &stacks_.back();
      }
    }
  }

  Resource described(const std::string& name, const std::string& type, const Json& properties,
                     const Stack& stack) {
    const Record& source = *stack.source;
    const bool names_stack = field_name(name).contains(field_name(stack.name));
    Resource resource{
        .origin = {source.file, source.line_of("Resources", name), name, "cloudformation/" + type},
        .type = terraform_type(type),
        .name = (names_stack ? "" : stack.name) + without_hash(name),
        .module = stack.name};
    resource.add_attributes(properties, [&](const KeyPath& path) {
      // The first item has the properties that the resource states itself.
      const bool is_own = properties.is_array() && path.size() > 1 && path.front() == "0";
      const Lines lines =
          is_own ? lines_.of_property(stack, name, {path.begin() + 1, path.end()}) : Lines();
      return lines.empty() ? object_lines(resource) : lines;
    });
    for (const Attribute& attribute : resource.attributes) {
      for (const Id other : references_in(attribute.value)) {
        if (other < resources_.size())
          resource.links.push_back({attribute.field, other, attribute.block, Evidence::exact,
                                    reference_lines(attribute.lines)});
      }
    }
    return resource;
  }

  void define(const std::string& name, const Json& definition, const Stack& stack,
              Evaluator& evaluator) {
    const std::string type = text(at(definition, "Type"));
    if (type.empty() || (is_nested_stack(definition) && !stack.children.contains(name))) {
      unexpanded_.push_back(name);
      return;
    }
    const std::size_t missing = evaluator.missing_imports();
    Json written = Json::array({at(definition, "Properties")});
    written.push_back({{"UserData", at(definition, {"Metadata", "AWS::CloudFormation::Init"})}});
    const bool is_sam = type == "AWS::Serverless::Function";
    if (is_sam) written.push_back(at(stack.section("Globals"), "Function"));
    const Json properties = evaluator.evaluate(written, stack);

    const Id id = stack.resources.at(name);
    resources_[id] = described(name, type, properties, stack);
    if (evaluator.missing_imports() > missing && !resources_[id].satisfies("vpcid")) {
      importers_.push_back(name);
    }
    if (is_sam) link_implicit_api(id, stack);
    if (type != "AWS::Route53::RecordSetGroup") return;
    for (const Json& part : properties) {
      for (const Json& record : at(part, "RecordSets")) {
        resources_.push_back(described(name, "AWS::Route53::RecordSet", record, stack));
      }
    }
  }

  // SAM creates an API for the events that name none.
  void link_implicit_api(Id function, const Stack& stack) {
    if (!resources_[function].satisfies("events.*.type=api|httpapi !events.*apiid")) return;
    const Id api = stack.resources.at(kImplicitApi);
    if (resources_[api].type.empty()) {
      resources_[api] = described(kImplicitApi, "AWS::Serverless::Api", {}, stack);
    }
    resources_[function].links.push_back({.field = "events.apiid", .other = api});
  }

  void report(const Evaluator& evaluator, std::vector<Assumption>& assumptions) const {
    const auto add = [&](const auto& names, std::string_view message, v1::Topic topic,
                         std::string_view question = {}) {
      if (names.empty()) return;
      const std::string all = listed({names.begin(), names.end()});
      assumptions.push_back(
          {.text = fmt::format("{}: {}", message, all),
           .topic = topic,
           .question = question.empty() ? "" : fmt::format("{} {}?", question, all)});
    };
    add(unexpanded_, "nested stacks and macros are left out until you add their templates",
        v1::TOPIC_UNREAD, "Which templates define");
    add(switched_off_, "left out, because their conditions are false with the default parameters",
        v1::TOPIC_REMARK);
    add(importers_, "these resources import values that no template, or more than one, exports",
        v1::TOPIC_CALLS, "Which stacks export the values for");
    add(evaluator.undecided_conditions(),
        "conditions on the region, or on parameters without a default, are assumed to hold",
        v1::TOPIC_REPLICAS, "Do these conditions hold:");
    const auto has_choices = [](const Record& one) {
      const Json& parameters = at(one.value, "Parameters");
      return parameters.size() > parameters.count("BootstrapVersion");
    };
    if (std::ranges::any_of(templates_, has_choices)) {
      assumptions.push_back({.text = "template parameters are assumed to have their default values",
                             .topic = v1::TOPIC_REMARK});
    }
    if (evaluator.is_exhausted()) {
      assumptions.push_back(
          {.text = "the templates refer to each other in a circle or expand too far, so "
                   "properties are missing; import fewer templates at a time",
           .topic = v1::TOPIC_UNREAD,
           .question = "Import fewer templates at a time."});
    }
  }

  const std::vector<Record>& templates_;
  std::vector<Resource>& resources_;
  std::deque<Stack> stacks_ = {};
  TemplateLines lines_ = {};
  std::vector<std::string> unexpanded_ = {};
  std::vector<std::string> importers_ = {};
  std::vector<std::string> switched_off_ = {};
};

}  // namespace

bool is_cloudformation(const Json& document) {
  const Json& resources = at(document, "Resources");
  return resources.is_object() &&
         std::any_of(resources.begin(), resources.end(),
                     [](const Json& one) { return matches("*::*", text(at(one, "Type"))); });
}

void read_cloudformation(const std::vector<Record>& templates, std::vector<Resource>& resources,
                         std::vector<Assumption>& assumptions) {
  TemplateReader(templates, resources).read(assumptions);
}

}  // namespace chokepoint::import::cloud
