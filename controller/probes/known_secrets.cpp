#include "controller/probes/known_secrets.h"

#include <unistd.h>

#include <mutex>
#include <vector>

#include "base/secret_mask.h"
#include "base/secrets.h"

namespace chokepoint::controller {
namespace {

struct KnownSecrets {
  std::mutex mutex;
  SecretMask mask;
};

KnownSecrets& known_secrets() {
  static KnownSecrets known;
  return known;
}

template <class Use>
auto with_known_secrets(Use use) {
  const std::scoped_lock lock(known_secrets().mutex);
  return use(known_secrets().mask);
}

// By reflection, so that a new kind of probe is covered too. A list of texts is a command line.
void add_texts_of(const google::protobuf::Message& message, SecretMask& mask) {
  using Field = google::protobuf::FieldDescriptor;
  const google::protobuf::Reflection& reflection = *message.GetReflection();
  std::vector<const Field*> fields;
  reflection.ListFields(message, &fields);
  for (const Field* field : fields) {
    const int count = field->is_repeated() ? reflection.FieldSize(message, field) : 0;
    if (field->cpp_type() == Field::CPPTYPE_MESSAGE) {
      if (!field->is_repeated()) add_texts_of(reflection.GetMessage(message, field), mask);
      for (int i = 0; i < count; ++i)
        add_texts_of(reflection.GetRepeatedMessage(message, field, i), mask);
    } else if (field->cpp_type() == Field::CPPTYPE_STRING) {
      std::vector<std::string> words;
      if (!field->is_repeated()) words.push_back(reflection.GetString(message, field));
      for (int i = 0; i < count; ++i)
        words.push_back(reflection.GetRepeatedString(message, field, i));
      mask.add_credentials(words);
    }
  }
}

}  // namespace

void remember_secrets(const v1::ControllerConfig& config) {
  with_known_secrets([&](SecretMask& mask) {
    add_texts_of(config, mask);
    if (config.webhook().has_url()) mask.add_variable("URL=" + config.webhook().url());
    for (char* const* entry = environ; *entry != nullptr; ++entry) {
      const std::string_view variable = *entry;
      const std::string_view name = variable.substr(0, variable.find('='));
      if (name.ends_with("PWD") && variable.substr(name.size()).starts_with("=/")) continue;
      if (is_credential_name(name) || name.ends_with("_AUTH")) {
        mask.add_variable(variable);
      } else if (variable.find("=/") != name.size()) {
        mask.add_credentials(variable.substr(name.size()));
      }
    }
  });
}

void remember_secret(std::string_view secret) {
  with_known_secrets([&](SecretMask& mask) { mask.add_secret(secret); });
}

void remember_private(std::string_view text) {
  with_known_secrets([&](SecretMask& mask) { mask.add_private(text); });
}

std::string without_secrets(std::string_view text) {
  return with_known_secrets([&](const SecretMask& mask) { return mask.masked_output(text); });
}

}  // namespace chokepoint::controller
