#include "agents/faults/limits.h"

#include <fmt/format.h>
#include <google/protobuf/descriptor.h>

#include <algorithm>
#include <cctype>
#include <optional>
#include <vector>

#include "agents/system/network.h"
#include "scenarios/model/quantity.h"
#include "scenarios/model/readable.h"

namespace chokepoint::agents {
namespace {

using google::protobuf::FieldDescriptor;
using google::protobuf::Message;

// Values of a field, in a form that can be compared.
std::vector<std::string> texts_of(const Message& message, const FieldDescriptor* field) {
  const auto* all = message.GetReflection();
  if (!field->is_repeated()) return {all->GetString(message, field)};
  std::vector<std::string> texts;
  for (int i = 0; i < all->FieldSize(message, field); ++i) {
    texts.push_back(all->GetRepeatedString(message, field, i));
  }
  return texts;
}

double number_of(const Message& message, const FieldDescriptor* field) {
  const auto* all = message.GetReflection();
  switch (field->cpp_type()) {
    case FieldDescriptor::CPPTYPE_DOUBLE:
      // Without a share, a fault hits everything.
      if (field->name() == "share" && field->has_presence() && !all->HasField(message, field)) {
        return 1;
      }
      return all->GetDouble(message, field);
    case FieldDescriptor::CPPTYPE_UINT32:
      return all->GetUInt32(message, field);
    case FieldDescriptor::CPPTYPE_BOOL:
      return all->GetBool(message, field) ? 1 : 0;
    default:
      return all->GetEnumValue(message, field);
  }
}

bool is_part_of(const std::string& network, const std::string& limit) {
  const Result<Network> inner = parse_network(network);
  const Result<Network> outer = parse_network(limit);
  return inner && outer && outer->contains(*inner);
}

// An empty list stands for everything.
bool are_within(const std::vector<std::string>& texts, const std::vector<std::string>& limits,
                v1::Bound bound) {
  if (limits.empty()) return true;
  const auto is_allowed = [&](const std::string& text) {
    return std::any_of(limits.begin(), limits.end(), [&](const std::string& limit) {
      if (bound == v1::BOUND_NETWORKS) return is_part_of(text, limit);
      return bound == v1::BOUND_PREFIX ? text.starts_with(limit) : text == limit;
    });
  };
  return !texts.empty() && std::all_of(texts.begin(), texts.end(), is_allowed);
}

bool is_within(const Message& fault, const Message& limit, const FieldDescriptor* field) {
  const v1::Bound bound = field->options().GetExtension(v1::bound);
  if (bound == v1::BOUND_NONE || bound == v1::BOUND_TARGET) return true;
  if (field->cpp_type() == FieldDescriptor::CPPTYPE_STRING) {
    return are_within(texts_of(fault, field), texts_of(limit, field), bound);
  }
  const double asked = number_of(fault, field);
  const double allowed = number_of(limit, field);
  if (field->cpp_type() == FieldDescriptor::CPPTYPE_ENUM) {
    return asked == allowed || allowed == static_cast<int>(v1::DIRECTION_BOTH);
  }
  return bound == v1::BOUND_LEAST ? asked >= allowed : asked <= allowed;
}

std::string text_of(double value, const FieldDescriptor* field) {
  return readable_quantity(value, field->options().GetExtension(v1::rule).unit());
}

// The first field that exceeds the limit, with both values if it is a number.
std::optional<std::string> excess(const Message& fault, const Message& limit) {
  const auto* type = fault.GetDescriptor();
  for (int i = 0; i < type->field_count(); ++i) {
    const FieldDescriptor* field = type->field(i);
    if (field->cpp_type() == FieldDescriptor::CPPTYPE_MESSAGE) {
      const auto* all = fault.GetReflection();
      if (!all->HasField(fault, field)) continue;
      if (!all->HasField(limit, field)) return field->name();
      const auto deeper = excess(all->GetMessage(fault, field), all->GetMessage(limit, field));
      if (deeper) return field->name() + "." + *deeper;
    } else if (!is_within(fault, limit, field)) {
      if (field->cpp_type() != FieldDescriptor::CPPTYPE_DOUBLE || field->is_repeated())
        return field->name();
      const bool is_least = field->options().GetExtension(v1::bound) == v1::BOUND_LEAST;
      return fmt::format("{} is {}, {} {} is allowed", field->name(),
                         text_of(number_of(fault, field), field), is_least ? "at least" : "at most",
                         text_of(number_of(limit, field), field));
    }
  }
  return std::nullopt;
}

const Message& kind_of(const v1::PrimitiveFault& fault) {
  const auto* all = fault.GetReflection();
  return all->GetMessage(fault,
                         all->GetOneofFieldDescriptor(fault, fault.GetDescriptor()->oneof_decl(0)));
}

struct Target {
  std::string kind;  // "file"; for a fault without a target, its type
  std::string name;  // "features"

  bool operator==(const Target&) const = default;
};

Target target_of(const v1::PrimitiveFault& fault) {
  const Message& kind = kind_of(fault);
  const auto* type = kind.GetDescriptor();
  for (int i = 0; i < type->field_count(); ++i) {
    const FieldDescriptor* field = type->field(i);
    if (field->options().GetExtension(v1::bound) != v1::BOUND_TARGET) continue;
    std::string name = kind.GetReflection()->GetString(kind, field);
    if (!name.empty()) return {.kind = field->name(), .name = std::move(name)};
  }
  return {.kind = type->name(), .name = ""};
}

// Whether one of the maps, `files` for the kind "file", has this name.
bool has_target(const v1::AgentConfig& config, const Target& target) {
  const auto* all = config.GetReflection();
  for (int i = 0; i < config.GetDescriptor()->field_count(); ++i) {
    const FieldDescriptor* map = config.GetDescriptor()->field(i);
    if (!map->is_map() || !map->name().starts_with(target.kind)) continue;
    for (int at = 0; at < all->FieldSize(config, map); ++at) {
      const Message& entry = all->GetRepeatedMessage(config, map, at);
      const FieldDescriptor* key = map->message_type()->map_key();
      if (entry.GetReflection()->GetString(entry, key) == target.name) return true;
    }
  }
  return false;
}

// Only the limits of this target count.
Status check_limits_of(const Target& target, const v1::AgentConfig& config,
                       const v1::PrimitiveFault& fault) {
  std::string too_far;
  for (const v1::PrimitiveFault& limit : config.limits()) {
    if (target_of(limit) != target) continue;
    const auto field = excess(fault, limit);
    if (!field) return Ok{};
    too_far += (too_far.empty() ? "" : ", ") + *field;
  }
  if (too_far.empty()) return Ok{};
  return Error{.code = Code::denied,
               .message = fmt::format(
                   "the limits of {} do not allow this fault: {}",
                   target.name.empty() ? "this host" : target.kind + " " + target.name, too_far),
               .hint = "see 'limits' in the agent's configuration; nothing was changed"};
}

// They select packets, requests and names, and appear in plans and logs.
Status check_texts(const Message& kind) {
  constexpr std::size_t kLongestText = 253;  // letters of a DNS name
  const auto* type = kind.GetDescriptor();
  for (int i = 0; i < type->field_count(); ++i) {
    const FieldDescriptor* field = type->field(i);
    if (field->cpp_type() != FieldDescriptor::CPPTYPE_STRING) continue;
    for (const std::string& text : texts_of(kind, field)) {
      if (text.size() <= kLongestText &&
          std::all_of(text.begin(), text.end(),
                      [](unsigned char sign) { return std::isprint(sign) != 0; })) {
        continue;
      }
      return Error{
          .code = Code::invalid_input,
          .message = fmt::format("'{}' is too long or has unprintable characters", field->name()),
          .hint = fmt::format("use at most {} ASCII characters", kLongestText)};
    }
  }
  return Ok{};
}

}  // namespace

Status check_targets_of_limits(const v1::AgentConfig& config) {
  for (const v1::PrimitiveFault& limit : config.limits()) {
    const Target target = target_of(limit);
    if (target.name.empty() || has_target(config, target)) continue;
    return Error{.code = Code::invalid_input,
                 .message = fmt::format("a limit names the {} '{}', which this configuration lacks",
                                        target.kind, target.name),
                 .hint = "correct the name: a limit for another target allows everything"};
  }
  return Ok{};
}

v1::PrimitiveFault adapt_to_host(const v1::AgentConfig& config, const v1::PrimitiveFault& fault) {
  if (!fault.has_service_delay() || !fault.service_delay().callers().empty()) return fault;
  const std::string& name = fault.service_delay().service();
  const auto has_limit = [&](v1::PrimitiveFault::KindCase kind) {
    return std::ranges::any_of(config.limits(), [&](const v1::PrimitiveFault& limit) {
      return limit.kind_case() == kind && target_of(limit).name == name;
    });
  };
  const auto service = config.services().find(name);
  const bool has_proxy = service != config.services().end() && !service->second.proxy().empty();
  if (has_limit(v1::PrimitiveFault::kServiceDelay) ||
      !(has_proxy || has_limit(v1::PrimitiveFault::kStreamDelay))) {
    return fault;
  }
  v1::PrimitiveFault adapted = fault;
  v1::StreamDelay& delay = *adapted.mutable_stream_delay();
  delay.set_service(name);
  delay.set_direction(v1::DIRECTION_OUT);
  delay.set_delay(fault.service_delay().delay());
  delay.set_share(1);
  return adapted;
}

Status check_limits(const v1::AgentConfig& config, const v1::PrimitiveFault& fault) {
  if (Status checked = check_texts(kind_of(fault)); !checked) return checked;
  if (fault.duration() > config.longest()) {
    return Error{
        .code = Code::denied,
        .message = fmt::format("{} is longer than this agent allows ({})",
                               exact_duration(fault.duration()), exact_duration(config.longest())),
        .hint =
            "shorten the fault with --for or 'duration', or see 'longest' in its configuration; "
            "nothing was changed"};
  }
  if (Status within = check_limits_of(target_of(fault), config, fault); !within) return within;
  // What takes memory from a control group takes it from the host, too.
  return check_limits_of({.kind = kind_of(fault).GetDescriptor()->name(), .name = ""}, config,
                         fault);
}

}  // namespace chokepoint::agents
