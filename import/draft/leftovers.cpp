#include "import/draft/leftovers.h"

#include <re2/re2.h>

#include <algorithm>
#include <cstddef>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/encoding.h"
#include "base/split.h"
#include "scenarios/model/places.h"

namespace chokepoint::import {
namespace {

using DraftPath = YamlEditor::Path;
using Mentions = std::set<std::string>;  // names and paths: web, web/db, aws/eu-west-1

DraftPath first_keys(DraftPath path, std::size_t count) {
  path.resize(std::min(path.size(), count));
  return path;
}

void add_mentions(const std::string& text, Mentions& mentions) {
  for (const std::string_view word : split(text, " .,:=()[]{}<>\n")) {
    mentions.emplace(word);
  }
}

void add_mentions(const chokepoint::Node& node, Mentions& mentions) {
  add_mentions(node.text, mentions);
  for (const NodePtr& item : node.items) add_mentions(*item, mentions);
  for (const chokepoint::Entry& entry : node.entries) {
    add_mentions(entry.key, mentions);
    add_mentions(*entry.value, mentions);
  }
}

// A key, or a whole value that the editor cannot divide.
struct DraftLine {
  DraftPath path = {};
  Mentions mentions = {};
  bool is_imported = false;  // its value is that of an import
  bool is_edited = false;    // its value or a comment is the user's
  bool is_observed = false;  // in traces or metrics
};

// An entry that the new draft lacks.
struct Leftover {
  std::string obstacle = {};          // why it stays; empty if it goes
  std::set<DraftPath> subjects = {};  // it goes only with one of these, if it has any
};

class Leftovers {
 public:
  Leftovers(const YamlEditor& earlier, const Draft& draft, const Reread& reread, Marks& marks,
            const std::string& text)
      : earlier_(earlier),
        editor_(text),
        marks_(marks),
        origins_(origins_in(earlier)),
        reread_(reread_components(earlier, marks, draft, reread)) {
    for (const Entry& entry : draft.entries) {
      for (DraftPath path = entry.path; !path.empty(); path.pop_back()) current_.insert(path);
    }
    // The editor's offsets do not count a byte order mark.
    const std::string_view body = without_byte_order_mark(text);
    for (const DraftPath& path : editor_.paths()) {
      if (path.size() > 1 || !editor_.find(path)->child_indent) read_line(path, body);
    }
  }

  void remove(Updated& updated) {
    find_components();
    find_dependents();
    find_places();
    while (keep_needed()) {
    }
    report(updated);
    erase_lines();
    updated.text = editor_.text();
  }

 private:
  void read_line(const DraftPath& path, std::string_view text) {
    static const RE2 configured(
        "|# (assumed|start order|at least|configured)(, n = \\d+)?|"
        "# an example; `chokepoint search` finds the worst ones");
    static const RE2 observed("# (traces|metrics)(, n = \\d+)?|.*; median response time \\S+");
    static const RE2 comment_line("[\\r\\n][ \\t]*#");
    const YamlEditor::Field& field = *editor_.find(path);
    const bool is_leaf = field.is_one_line || !field.child_indent;
    DraftLine line{.path = path};
    line.is_imported = field.is_one_line && marks_.has(dotted_path(path), field.value);
    line.is_observed = RE2::FullMatch(std::string(field.comment), observed);
    // An import leaves `{}` where it removes the last field.
    const bool is_empty = field.value == "{}" && !marks_.has(dotted_path(path)) &&
                          (path.size() == 2 || path.back() == "needs") && path[0] == "components";
    line.is_edited =
        (is_leaf && !line.is_imported && !is_empty) ||
        (!line.is_observed && !RE2::FullMatch(std::string(field.comment), configured)) ||
        RE2::PartialMatch(std::string(text.substr(field.begin, field.end - field.begin)),
                          comment_line);
    if (path[0] == "assumptions" && path.size() > 1 && path.back() != "about") {
      const chokepoint::Entry* about = field.node->find("about");
      if (about != nullptr) add_mentions(*about->value, line.mentions);
    } else if (path[0] != "origins" && path[0] != "scenario") {
      if (path.size() > 2) add_mentions(path.back(), line.mentions);
      if (is_leaf) add_mentions(*field.node, line.mentions);
    }
    if (marks_.has(dotted_path(path))) imported_.insert(first_keys(path, 2));
    lines_[path] = std::move(line);
  }

  bool is_outdated(const DraftPath& path) const {
    return !current_.contains(path) && imported_.contains(first_keys(path, 2));
  }

  // The lines of an entry, its key first.
  std::vector<const DraftLine*> lines_of(const DraftPath& entry) const {
    std::vector<const DraftLine*> lines;
    for (auto line = lines_.lower_bound(entry);
         line != lines_.end() && first_keys(line->first, entry.size()) == entry; ++line)
      lines.push_back(&line->second);
    return lines;
  }

  static bool mentions_name(const DraftLine& line, const std::string& name) {
    return std::ranges::any_of(line.mentions, [&](const std::string& mention) {
      return ("/" + mention + "/").contains("/" + name + "/");
    });
  }

  // A region stands for its zones, unless the new draft has others in it.
  bool mentions_place(const DraftLine& line, const std::string& place) const {
    return std::ranges::any_of(line.mentions, [&](const std::string& mention) {
      if (is_within(mention, place)) return true;
      const auto below = current_.lower_bound({"places", mention + "/"});
      return is_within(place, mention) &&
             (below == current_.end() || !is_within(below->back(), mention));
    });
  }

  bool refers_to(const DraftLine& line, const DraftPath& entry) const {
    if (entry[0] == "places") return mentions_place(line, entry[1]);
    // `type: cache` in a new value does not mean the component `cache`.
    if (line.is_imported && current_.contains(line.path)) return false;
    return mentions_name(line, entry[1]);
  }

  Leftover& add(const DraftPath& entry) {
    const auto [found, is_new] = leftovers_.try_emplace(entry);
    if (!is_new) return found->second;
    for (const DraftLine* line : lines_of(entry)) {
      if (line->is_edited) {
        found->second.obstacle = "you edited " + dotted_path(line->path);
      } else if (line->is_observed && found->second.obstacle.empty()) {
        found->second.obstacle = "traces or metrics showed it";
      }
    }
    return found->second;
  }

  static bool is_need(const DraftPath& path) {
    return path.size() == 4 && path[0] == "components" && path[2] == "needs";
  }

  // A component without an origin, such as an outside service, comes from the files of its callers.
  void find_components() {
    for (const std::string& name : reread_) {
      if (is_outdated({"components", name}) && !current_.contains({"origins", name}))
        add({"components", name});
    }
    for (const auto& [path, line] : lines_) {
      if (!is_need(path) || !line.is_imported || line.is_observed || current_.contains(path) ||
          !reread_.contains(path[1]))
        continue;
      const DraftPath callee = {"components", path[3]};
      if (is_outdated(callee) && !origins_.contains(path[3])) add(callee);
    }
  }

  // What an import writes for a component outside of its entry.
  void find_dependents() {
    std::vector<DraftPath> components;
    for (const auto& [entry, leftover] : leftovers_) components.push_back(entry);
    for (const auto& [path, line] : lines_) {
      const bool is_named_after = path[0] == "origins" || path[0] == "capabilities";
      const bool may_mention =
          path[0] == "capabilities" || path[0] == "faults" || path[0] == "assumptions";
      const DraftPath entry = is_need(path) ? path : first_keys(path, 2);
      if (path.size() < 2 || !is_outdated(entry)) continue;
      for (const DraftPath& component : components) {
        const std::string& name = component[1];
        const bool is_dependent =
            is_need(path) ? path[3] == name && marks_.has(dotted_path(path))
                          : (is_named_after && (path[1] == name || path[1] == "use-" + name)) ||
                                (may_mention && mentions_name(line, name));
        if (is_dependent) add(entry).subjects.insert(component);
      }
    }
  }

  // A place has no origin. It comes from the sources of the components in its region.
  void find_places() {
    if (reread_.empty()) return;
    std::map<bool, Mentions> used;  // by whether the component was read again
    for (const auto& [name, origin] : origins_) {
      const YamlEditor::Field* component = earlier_.find({"components", name});
      if (component != nullptr && marks_.has("origins." + name))
        add_mentions(*component->node, used[reread_.contains(name)]);
    }
    for (const auto& [path, line] : lines_) {
      if (path.size() != 2 || path[0] != "places" || !is_outdated(path)) continue;
      const std::string& place = path[1];
      const std::string region = !place.contains('/') ? place : parent_place(place);
      const auto is_in_region = [&](const std::string& one) { return places_overlap(one, region); };
      if (std::ranges::any_of(used[false], is_in_region)) continue;
      if (!used[false].empty() && std::ranges::none_of(used[true], is_in_region)) continue;
      add(path);
      for (const auto& [other, assumption] : lines_) {
        if (other.size() == 2 && other[0] == "assumptions" && is_outdated(other) &&
            mentions_place(assumption, path[1]))
          add(other).subjects.insert(path);
      }
    }
  }

  bool goes(const DraftPath& entry) const {
    const auto found = leftovers_.find(entry);
    return found != leftovers_.end() && found->second.obstacle.empty();
  }

  bool line_goes(const DraftPath& path) const {
    return goes(first_keys(path, 2)) || goes(first_keys(path, 4));
  }

  std::string obstacle_to(const DraftPath& entry, const Leftover& leftover) const {
    const auto subject_goes = [&](const DraftPath& subject) { return goes(subject); };
    if (!leftover.subjects.empty() && std::ranges::none_of(leftover.subjects, subject_goes))
      return "its subject stays";
    if (const DraftPath caller = first_keys(entry, 2);
        is_need(entry) && leftovers_.contains(caller) && !goes(caller))
      return "its caller stays";
    if (entry.size() != 2 || entry[0] == "assumptions" || entry[0] == "origins") return {};
    if (const auto origin = leftovers_.find({"origins", entry[1]});
        origin != leftovers_.end() && !goes(origin->first))
      return origin->second.obstacle;
    for (const auto& [path, line] : lines_) {
      if (first_keys(path, 2) != entry && !line_goes(path) && refers_to(line, entry))
        return dotted_path(path) + " refers to it";
    }
    return {};
  }

  // Returns whether another entry must stay.
  bool keep_needed() {
    bool has_changed = false;
    for (auto& [entry, leftover] : leftovers_) {
      if (!leftover.obstacle.empty()) continue;
      leftover.obstacle = obstacle_to(entry, leftover);
      has_changed = has_changed || !leftover.obstacle.empty();
    }
    return has_changed;
  }

  void report(Updated& updated) const {
    const auto subject_goes = [&](const DraftPath& subject) { return goes(subject); };
    for (const auto& [entry, leftover] : leftovers_) {
      if (!goes(entry)) {
        if (leftover.subjects.empty() || std::ranges::any_of(leftover.subjects, subject_goes))
          updated.left_over.push_back(dotted_path(entry) + ": " + leftover.obstacle);
      } else if (entry[0] != "origins" && !(is_need(entry) && goes(first_keys(entry, 2)))) {
        updated.removed.push_back(dotted_path(entry));
      }
    }
    for (const auto& [path, line] : lines_) {
      if (path[0] != "components" || current_.contains(path) || leftovers_.contains(path)) continue;
      if (path.size() == 2 && is_outdated(path)) {
        updated.absent.push_back(path[1]);
      } else if (is_need(path) && line.is_imported && !line.is_observed &&
                 reread_.contains(path[1]) && current_.contains({"components", path[1]}) &&
                 current_.contains({"components", path[3]})) {
        updated.absent.push_back(dotted_path(path));  // another import may have found this call
      }
    }
  }

  void erase_lines() {
    std::map<DraftPath, bool> is_emptied;
    for (const DraftPath& path : editor_.paths()) {
      const YamlEditor::Field& field = *editor_.find(path);
      bool is_removed = line_goes(path);
      if (!is_removed && is_emptied[path]) {
        is_removed = path.size() != 2 && field.comment.empty();
        if (!is_removed) editor_.set(path, Yaml::map());
      }
      if (is_removed) {
        editor_.remove(path);
        marks_.erase(dotted_path(path));
        if (path.size() == 2 && path[0] == "components") mark_removed(path[1], marks_);
      }
      is_emptied.try_emplace(first_keys(path, path.size() - 1), true).first->second &= is_removed;
    }
  }

  const YamlEditor& earlier_;
  YamlEditor editor_;
  Marks& marks_;
  std::map<std::string, Origin> origins_;  // of the earlier draft
  std::set<std::string> reread_;           // components
  std::set<DraftPath> current_;            // the paths of the new draft, with their prefixes
  std::set<DraftPath> imported_;           // entries of which an import wrote a line
  std::map<DraftPath, DraftLine> lines_;
  std::map<DraftPath, Leftover> leftovers_;
};

}  // namespace

void remove_leftovers(const YamlEditor& earlier, const Draft& draft, const Reread& reread,
                      Marks& marks, Updated& updated) {
  if (!earlier.paths().empty()) {
    const std::string text = updated.text;
    Leftovers(earlier, draft, reread, marks, text).remove(updated);
  }
  mark_sources(draft, reread, marks);
}

}  // namespace chokepoint::import
