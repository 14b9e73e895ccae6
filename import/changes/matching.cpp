#include "import/changes/matching.h"

#include <algorithm>
#include <filesystem>
#include <set>
#include <utility>

#include "import/changes/listing.h"
#include "import/changes/settings.h"
#include "import/cloud/pattern.h"

namespace chokepoint::import::changes {
namespace {

std::string without_quotes(std::string address) {
  std::erase(address, '"');
  return address;
}

void rename_addresses(Json& value, const std::map<std::string, std::string>& moves) {
  if (value.is_structured()) {
    for (Json& member : value) rename_addresses(member, moves);
  }
  if (!value.is_string()) return;
  auto& written = value.get_ref<std::string&>();
  for (std::size_t at = 0; (at = written.find(kOpenBegin, at)) != std::string::npos;) {
    const std::size_t length = written.find(kOpenEnd, at) - at - 1;
    const auto move = moves.find(written.substr(++at, length));
    if (move != moves.end()) written.replace(at, length, move->second);
  }
}

// Whether the other revision lacks these unread files. If not, it reads them.
bool is_missing(const Declaration& unread, const Revision& own, const Revision& other) {
  if (unread.origin.file.empty()) return false;
  const auto name = std::filesystem::path(unread.origin.file).lexically_proximate(own.folder);
  std::error_code ignored;
  return !std::filesystem::exists(other.folder / name, ignored);
}

template <class Index>
const Declaration* find_declaration(const Index& index, const std::string& key,
                                    const std::string& scope) {
  const auto found = index.find(key);
  if (found == index.end()) return nullptr;
  const auto same = std::ranges::find(found->second, scope, &Declaration::scope);
  return same != found->second.end() ? *same : found->second.front();
}

}  // namespace

Matching::Matching(const Revision& before, const Revision& after) {
  for (const Declaration& one : before.declarations) old_[one.key].push_back(&one);
  for (const Declaration& one : after.declarations) new_[one.key].push_back(&one);
  // A stack that shares resources with another is its copy, and nothing has moved between them.
  std::set<std::pair<std::string, std::string>> copies;
  for (const auto& [key, news] : new_) {
    if (news.front()->form != Form::terraform || is_lookup(*news.front())) continue;
    for (const Declaration* one : news) {
      for (const Declaration* other : news) copies.emplace(one->scope, other->scope);
    }
  }
  for (const auto& [key, olds] : old_) {
    const auto news = new_.find(key);
    if (news == new_.end()) continue;
    // Unchanged ones first, so that their order does not matter. Then those in the same scope; the
    // rest have moved to another one.
    enum class Equal { value, scope, key };
    const bool has_choice = olds.size() > 1 || news->second.size() > 1;
    for (const Equal wanted : {Equal::value, Equal::scope, Equal::key}) {
      if (wanted == Equal::value && !has_choice) continue;
      for (const Declaration* old : olds) {
        const auto same = std::ranges::find_if(news->second, [&](const Declaration* one) {
          return is_added(*one) &&
                 (one->scope == old->scope ||
                  (wanted == Equal::key && !copies.contains({old->scope, one->scope}))) &&
                 (wanted != Equal::value || one->value == old->value);
        });
        if (!successors_.contains(old) && same != news->second.end()) join(*old, **same);
      }
    }
  }
  join_moved(before, after);
  for (const auto& [key, olds] : old_) {
    for (const Declaration* old : olds) {
      if (const Declaration* now = successor(*old)) {
        add_edits(*old, *now);
      } else if (old->form != Form::unread || is_missing(*old, before, after)) {
        edits_.push_back({.before = old, .difference = {.before = &old->value}});
      }
    }
  }
  for (const auto& [key, news] : new_) {
    for (const Declaration* now : news) {
      if (is_added(*now) && (now->type != kOtherUnitType || is_missing(*now, after, before)))
        edits_.push_back({.after = now, .difference = {.after = &now->value}});
    }
  }
}

void Matching::join(const Declaration& old, const Declaration& now) {
  successors_[&old] = &now;
  predecessors_[&now] = &old;
  if (old.form == Form::terraform && now.form == Form::terraform) ids_[old.index] = now.index;
}

// Follows `moved` blocks. Terraform also moves a resource that gets or loses `count` by itself.
void Matching::join_moved(const Revision& before, const Revision& after) {
  std::map<std::string, const Declaration*> removed;
  for (const Declaration& old : before.declarations) {
    if (old.form == Form::terraform && !successors_.contains(&old))
      removed[cloud::dotted_address(old.key)] = &old;
  }
  for (const Declaration& now : after.declarations) {
    if (now.form != Form::terraform || !is_added(now)) continue;
    std::set<std::string> former = now.origin.moved_from;
    former.insert(cloud::dotted_address(now.key) + ".0");
    if (now.key.ends_with("[0]"))
      former.insert(cloud::dotted_address(now.key.substr(0, now.key.rfind('['))));
    for (const std::string& address : former) {
      const auto old = removed.extract(address);
      if (old.empty()) continue;
      join(*old.mapped(), now);
      moves_[without_quotes(old.mapped()->key)] = without_quotes(now.key);
      break;
    }
  }
}

void Matching::add_edits(const Declaration& old, const Declaration& now) {
  if (old.value == now.value) return;
  const Json* value = &old.value;
  if (!moves_.empty()) {
    rename_addresses(renamed_.emplace_back(old.value), moves_);
    value = &renamed_.back();
  }
  for (Difference& difference : differences(*value, now.value))
    edits_.push_back({&old, &now, std::move(difference)});
}

const Declaration* Matching::successor(const Declaration& old) const {
  const auto found = successors_.find(&old);
  return found == successors_.end() ? nullptr : found->second;
}

const Declaration* Matching::find_old(const std::string& key, const std::string& scope) const {
  return find_declaration(old_, key, scope);
}

const Declaration* Matching::find_new(const std::string& key, const std::string& scope) const {
  return find_declaration(new_, key, scope);
}

}  // namespace chokepoint::import::changes
