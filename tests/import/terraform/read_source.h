#pragma once
// Imports Terraform source, and looks values up in the result.

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "tests/import/terraform/source_folder.h"

namespace chokepoint::import::terraform {

class ReadSource {
 public:
  explicit ReadSource(const SourceFolder::Files& files, const Variables& variables = {},
                      const std::string& root = ".")
      : folder_(files),
        evaluated_(evaluate_roots({folder_.path() / root}, variables)),
        facts_(read_root(folder_.path() / root, variables)) {}

  // "FILE:LINE: MESSAGE; HINT", with paths from the folder.
  std::string error() const {
    const std::optional<Error> found = evaluated_ ? evaluated_->shortfall : evaluated_.error();
    if (!found) return "no error";
    const Error& error = *found;
    const chokepoint::Span where = error.where.value_or(chokepoint::Span());
    return local(where.file + ":" + std::to_string(where.line) + ": " + error.message + "; " +
                 error.hint);
  }

  // The values of a field, separated by spaces. "?" is an unknown one.
  std::string value(const std::string& address, const std::string& field) const {
    if (!evaluated_) return error();
    for (const cloud::Resource& resource : evaluated_->resources) {
      if (resource.origin.resource != address) continue;
      std::string all;
      for (const std::string_view one : resource.values(field)) {
        all += (all.empty() ? "" : " ") + std::string(cloud::is_unknown(one) ? "?" : one);
      }
      return all;
    }
    return "absent";
  }

  const Component& component(const std::string& name) const {
    EXPECT_TRUE(facts_) << error();
    EXPECT_THAT(facts_->components, testing::Contains(testing::Key(name))) << draft();
    return facts_->components.at(name);
  }
  std::string field(const std::string& name, const std::string& key) const {
    const Fields& fields = component(name).fields;
    return fields.contains(key) ? fields.at(key).value.yaml() : "absent";
  }
  std::string origin(const std::string& name) const {
    return local(component(name).origin.file) + ":" + std::to_string(component(name).origin.line);
  }

  // "TEXT [ABOUT] QUESTION" for each assumption with this topic and a question.
  std::vector<std::string> questions(v1::Topic topic) const {
    std::vector<std::string> all;
    for (const Assumption& one : facts_->assumptions) {
      if (one.topic != topic || one.question.empty()) continue;
      all.push_back(
          local(one.text + " [" + (one.about.empty() ? "" : one.about[0]) + "] " + one.question));
    }
    return all;
  }

  std::string draft() const {
    if (!facts_) return error();
    Facts facts = *facts_;
    settle(facts);
    return text_of(draft_of(facts, "shop").entries);
  }

 private:
  std::string local(std::string text) const {
    const std::string top = folder_.path().string();
    for (std::size_t at = 0; (at = text.find(top)) != std::string::npos;) {
      text.compare(at + top.size(), 1, "/") == 0 ? text.erase(at, top.size() + 1)
                                                 : text.replace(at, top.size(), "TOP");
    }
    return text;
  }

  SourceFolder folder_;
  Result<Evaluated> evaluated_;
  Result<Facts> facts_;
};

}  // namespace chokepoint::import::terraform
