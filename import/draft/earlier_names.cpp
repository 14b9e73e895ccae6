#include "import/draft/earlier_names.h"

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "import/cloud/pattern.h"
#include "import/draft/marks.h"
#include "import/draft/reread.h"
#include "import/names/private_values.h"
#include "scenarios/text/yaml_editor.h"

namespace chokepoint::import {
namespace {

std::set<std::string> names_in_section(const YamlEditor& editor, const std::string& section) {
  std::set<std::string> names;
  for (const YamlEditor::Path& path : editor.paths()) {
    if (path.size() == 2 && path[0] == section) names.insert(path[1]);
  }
  return names;
}

std::string without_private_words(std::string name) {
  std::ranges::replace(name, '-', '.');
  return plain_name(public_topic(name));
}

bool is_same_resource(const Origin& now, const Origin& old) {
  if (!now.type.starts_with("terraform/") || now.type != old.type) return false;
  return (now.resource == old.resource && now.file == old.file) ||
         now.moved_from.contains(cloud::dotted_address(old.resource));
}

// The components whose Terraform resource the draft has under another name.
Renames moved_components(const Facts& facts, const YamlEditor& editor) {
  const std::set<std::string> earlier = names_in_section(editor, "components");
  std::multimap<std::string, std::string> successors;  // by the earlier name
  std::map<std::string, int> predecessors;
  for (const auto& [old_name, origin] : origins_in(editor)) {
    if (!earlier.contains(old_name) || facts.components.contains(old_name) ||
        facts.journeys.contains(old_name))
      continue;
    for (const auto& [name, component] : facts.components) {
      if (earlier.contains(name) || !is_same_resource(component.origin, origin)) continue;
      successors.emplace(old_name, name);
      ++predecessors[name];
    }
  }
  Renames renames;
  for (const auto& [old_name, name] : successors) {
    if (successors.count(old_name) == 1 && predecessors[name] == 1) renames[name] = old_name;
  }
  return renames;
}

void rename_in_prose(std::string& text, const std::string& from, const std::string& to) {
  for (std::size_t at = text.find(from); at != std::string::npos; at = text.find(from, at + 1)) {
    const std::string after = (text.substr(at + from.size(), 2) + "  ").substr(0, 2);
    const bool ends_word = after == ". " || after.find_first_of(" ,;:?'") == 0;
    if (!ends_word || (at > 0 && text[at - 1] != ' ')) continue;
    text.replace(at, from.size(), to);
    at += to.size();
  }
}

// Capabilities and assumptions have the names of components in them. An assumption with another
// text would return after the user has removed it.
void keep_names_of_moved(Facts& facts, const Renames& moved) {
  Renames journeys;
  for (const auto& [name, old_name] : moved) {
    for (Assumption& assumption : facts.assumptions) {
      const auto is_about_it = [&key = name](const std::string& subject) {
        return ("/" + subject + "/").contains("/" + key + "/");
      };
      if (std::ranges::none_of(assumption.about, is_about_it)) continue;
      rename_in_prose(assumption.text, name, old_name);
      rename_in_prose(assumption.question, name, old_name);
    }
    const std::string journey = "use-" + old_name;
    if (!facts.journeys.contains(journey) && !facts.components.contains(journey))
      journeys["use-" + name] = journey;
  }
  rename_components(facts, moved);
  rename_capabilities(facts, journeys);
}

Renames earlier_components(const Facts& facts, const YamlEditor& editor) {
  const std::set<std::string> earlier = names_in_section(editor, "components");
  std::map<std::string, std::string> unclaimed;  // by key
  for (const std::string& name : earlier) {
    if (facts.components.contains(name) || facts.journeys.contains(name)) continue;
    // Up to 0.3, a name could contain a token or an id.
    std::string key = key_of(name);
    for (const std::string& now : {public_host(name), without_private_words(name)}) {
      if (now != name && facts.components.contains(now)) key = key_of(now);
    }
    unclaimed.emplace(key, name);
  }
  Renames renames;
  for (const auto& [name, component] : facts.components) {
    if (earlier.contains(name)) continue;
    std::vector<std::string> candidates = {name};
    candidates.insert(candidates.end(), component.aliases.begin(), component.aliases.end());
    for (const std::string& candidate : candidates) {
      const auto found = unclaimed.extract(key_of(candidate));
      if (found.empty()) continue;
      renames[name] = found.mapped();
      break;
    }
  }
  return renames;
}

struct EarlierJourney {
  std::string enters;
  std::string about;  // from its comment
};

// The capabilities that an import wrote, also those of these journeys that the user removed.
std::map<std::string, EarlierJourney> imported_capabilities(const Facts& facts,
                                                            const YamlEditor& editor,
                                                            std::string text) {
  std::set<std::string> names = names_in_section(editor, "capabilities");
  for (const auto& [name, journey] : facts.journeys) names.insert({name, journey.former_name});
  std::vector<std::string> paths;
  for (const std::string& name : names) paths.push_back("capabilities." + name + ".needs");
  const Marks marks = Marks::extract(text, paths);
  std::map<std::string, EarlierJourney> imported;
  for (const std::string& name : names) {
    if (!marks.has("capabilities." + name + ".needs") || facts.components.contains(name)) continue;
    EarlierJourney& journey = imported[name];
    if (const YamlEditor::Field* needs = editor.find({"capabilities", name, "needs"})) {
      journey = {needs->node->text,
                 std::string(needs->comment.substr(0, needs->comment.find("; median")))};
    }
  }
  return imported;
}

// Numbered names depend on how frequent each journey is, so its description decides first.
Renames earlier_journeys(const Facts& facts, std::map<std::string, EarlierJourney> unclaimed) {
  Renames renames;
  std::set<std::string> taken;
  const auto claim = [&](const auto& matches) {
    for (const auto& now : facts.journeys) {
      std::erase_if(unclaimed, [&](const auto& old) {
        return matches(now, old) && renames.emplace(now.first, old.first).second &&
               taken.insert(old.first).second;
      });
    }
  };
  const auto same_description = [](const auto& now, const auto& old) {
    return now.second.enters == old.second.enters && "# " + now.second.about == old.second.about;
  };
  claim([&](const auto& now, const auto& old) {
    return now.first == old.first && same_description(now, old);
  });
  claim(same_description);
  claim([](const auto& now, const auto& old) { return now.first == old.first; });
  claim([](const auto& now, const auto& old) {  // up to 0.3, descriptions had private values
    return now.second.enters == old.second.enters && old.second.about.starts_with("# ") &&
           now.second.about == public_operation(old.second.about.substr(2));
  });
  claim([](const auto& now, const auto& old) { return now.second.former_name == old.first; });
  claim([](const auto& now, const auto& old) {
    return now.second.samples == 0 && old.first == "use-" + now.second.enters;
  });
  for (const auto& [name, journey] : facts.journeys) {
    if (renames.contains(name)) continue;
    std::string unique = name;
    for (int next = 2; !taken.insert(unique).second; ++next)
      unique = name + "-" + std::to_string(next);
    renames[name] = unique;
  }
  return renames;
}

}  // namespace

void keep_earlier_names(Facts& facts, std::string_view earlier) {
  const YamlEditor editor(earlier);
  keep_names_of_moved(facts, moved_components(facts, editor));
  rename_components(facts, earlier_components(facts, editor));
  const Renames renames =
      earlier_journeys(facts, imported_capabilities(facts, editor, std::string(earlier)));
  rename_capabilities(facts, renames);
}

}  // namespace chokepoint::import
