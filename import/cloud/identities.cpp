#include "import/cloud/identities.h"

#include <google/protobuf/stubs/strutil.h>

#include <algorithm>
#include <boost/algorithm/string/case_conv.hpp>
#include <iterator>
#include <set>
#include <utility>

#include "base/split.h"
#include "import/cloud/catalog.h"
#include "import/cloud/lines.h"
#include "import/cloud/pattern.h"

namespace chokepoint::import::cloud {
namespace {

constexpr std::size_t kMostOwners = 40;  // more resources with one name: it identifies none
constexpr std::size_t kLongestIdentity = 600;
constexpr std::string_view kBetweenTokens = " \t\r\n\"'`,;=()[]{}<>|\\?&";

// Google's self links have several prefixes.
std::string_view without_api_prefix(std::string_view path) {
  const std::size_t projects = path.find("/projects/");
  return path.starts_with("https://") && projects != path.npos ? path.substr(projects + 1) : path;
}

// Ids that the provider generates, unlike those that repeat a name.
bool is_generated(const Resource& resource, std::string_view id) {
  const auto names = resource.values(pattern("names"));
  return std::ranges::find(names, id) == names.end();
}

std::string searchable(const Attribute& attribute) {
  std::string decoded;
  const bool is_encoded = matches(pattern("scripts"), attribute.field) &&
                          google::protobuf::Base64Unescape(attribute.value, &decoded);
  return is_encoded ? decoded : attribute.value;
}

// Of namesakes with one type, keeps those in the same region, file and module, if there are any.
void keep_nearest(const Resource& from, const std::vector<Resource>& resources,
                  std::vector<Link>& links) {
  if (links.size() < 2) return;
  const auto closeness = [&](const Resource& to) {
    if (to.is_data) return 0;
    return 1 + 4 * int{to.region == from.region} + 2 * int{to.deployment() == from.deployment()} +
           int{to.module == from.module};
  };
  std::map<std::string_view, int> best;
  for (const Link& link : links) {
    const Resource& to = resources[link.other];
    best[to.type] = std::max(best[to.type], closeness(to));
  }
  std::erase_if(links, [&](const Link& link) {
    return closeness(resources[link.other]) < best[resources[link.other].type];
  });
}

std::vector<Link> links_in(const Attribute& attribute, const Resource& resource,
                           const std::vector<Resource>& resources, const IdentityIndex& index) {
  std::vector<Link> links;
  const std::string value = searchable(attribute);
  for (const std::string_view token : split(value, kBetweenTokens)) {
    // An ordinary word of a script is a name only as the value of an assignment.
    const std::size_t before = std::string_view(value)
                                   .substr(0, static_cast<std::size_t>(token.data() - value.data()))
                                   .find_last_not_of("\"'");
    const bool is_value =
        token.size() == value.size() || (before != value.npos && value[before] == '=');
    if (!is_value && token.find_first_of("-_.:/") == token.npos) continue;
    std::vector<Link> found = index.find(token);
    keep_nearest(resource, resources, found);
    for (const Link& link : found) {
      if (&resources[link.other] == &resource) continue;
      links.push_back({attribute.field, link.other, attribute.block, link.evidence,
                       reference_lines(attribute.lines)});
    }
  }
  return links;
}

}  // namespace

std::vector<std::string> hosts_of(const Resource& resource) {
  std::vector<std::string> hosts;
  const Kind kind(resource);
  const std::string_view fields = kind.get("hosts");
  for (const std::string_view domain : split(kind.get("domain"), "|")) {
    const std::string name = boost::to_lower_copy(std::string(resource.value("name")));
    if (!name.empty() && !is_unknown(name)) hosts.push_back(name + "." + std::string(domain));
  }
  for (const Attribute& attribute : resource.attributes) {
    std::string_view value = attribute.value;
    if (!matches(fields, attribute.field) || is_unknown(value) ||
        matches(pattern("settings"), attribute.field) ||
        matches(pattern("foreign_hosts"), attribute.field))
      continue;
    if (const auto scheme = value.find("://"); scheme != value.npos)
      value.remove_prefix(scheme + 3);
    for (std::string_view host : split(value, ",")) {
      host = host.substr(0, host.find_first_of(":/"));
      if (host.ends_with('.')) host.remove_suffix(1);
      if (host.find('.') != host.npos) hosts.push_back(boost::to_lower_copy(std::string(host)));
    }
  }
  return hosts;
}

IdentityIndex::IdentityIndex(const std::vector<Resource>& resources) {
  for (Id id = 0; id < resources.size(); ++id) {
    const Resource& resource = resources[id];
    const auto add = [&](std::string_view identity, Evidence evidence) {
      if (is_unknown(identity)) return;
      std::vector<Link>& owners =
          owners_[boost::to_lower_copy(std::string(without_api_prefix(identity)))];
      if (owners.empty() || owners.back().other != id) {
        owners.push_back({.other = id, .evidence = evidence});
      }
    };
    if (matches(pattern("anonymous"), resource.type)) continue;
    for (const std::string& host : hosts_of(resource)) add(host, Evidence::exact);
    for (const std::string_view one : resource.values(pattern("ids"))) {
      if (is_generated(resource, one)) add(one, Evidence::exact);
    }
    for (const std::string_view one : resource.values(pattern("names"))) add(one, Evidence::name);
  }
}

bool IdentityIndex::add_matches(std::string_view identity, std::vector<Link>& links) const {
  const auto found = owners_.find(std::string(identity));
  if (found == owners_.end() || found->second.size() > kMostOwners) return false;
  std::ranges::copy(found->second, std::back_inserter(links));
  return true;
}

// The longest known prefix: an object belongs to its bucket, and a version to its function.
bool IdentityIndex::add_path_matches(std::string_view path, std::vector<Link>& links) const {
  while (!add_matches(path, links)) {
    const std::size_t last = path.find_last_of("/:");
    if (last == path.npos) return false;
    path = path.substr(0, last);
  }
  return true;
}

void IdentityIndex::add_word_matches(std::string_view word, std::vector<Link>& links) const {
  if (word.ends_with('.')) word.remove_suffix(1);
  if (word.starts_with("dualstack.")) word.remove_prefix(word.find('.') + 1);
  if (add_matches(word, links)) return;
  // These hosts begin with the name or id of their resource.
  for (const std::string_view service : {".s3", ".execute-api.", ".efs."}) {
    if (const auto end = word.rfind(service); end != word.npos) {
      add_matches(word.substr(0, end), links);
    }
  }
}

std::vector<Link> IdentityIndex::find(std::string_view value) const {
  std::vector<Link> links;
  if (value.size() > kLongestIdentity) return links;
  const std::string lower = boost::to_lower_copy(std::string(value));
  const std::string_view token = without_api_prefix(lower);
  if (add_matches(token, links)) return links;
  const std::size_t arn = token.rfind("arn:");
  if (arn != token.npos && add_path_matches(token.substr(arn), links)) return links;
  if (token.starts_with("/subscriptions/")) {
    add_path_matches(token, links);
    return links;
  }
  for (const std::string_view word : split(token, "/:@")) add_word_matches(word, links);
  // In postgres://HOST/orders, `orders` is not the queue of that name.
  if (matches("*://*", token) && !matches("s3:*|gs:*|*://sqs.*|*.s3*", token)) {
    std::erase_if(links, [](const Link& link) { return link.evidence == Evidence::name; });
  }
  return links;
}

void link_by_selectors(std::vector<Resource>& resources) {
  for (const Json& row : selectors()) {
    const std::string field = text(at(row, "field"));
    const std::string by = text(at(row, "by"));
    const std::string from = text(at(row, "from"));
    const std::string to = text(at(row, "to"));
    const auto fits = [&](const Resource& target, std::string_view term) {
      const auto sides = split(term, "= ");
      if (sides.empty()) return false;
      const auto values = target.values(by == "tags" ? by : by + "." + field_name(sides.front()));
      return (by != "tags" && sides.size() == 1) ? !values.empty()
                                                 : std::ranges::contains(values, sides.back());
    };
    for (Resource& resource : resources) {
      if (resource.type != from) continue;
      const auto terms = split(resource.value(field), ",");
      for (Id id = 0; id < resources.size() && !terms.empty(); ++id) {
        if (resources[id].type == to &&
            std::ranges::all_of(terms, [&](auto term) { return fits(resources[id], term); })) {
          resource.links.push_back({.field = field,
                                    .other = id,
                                    .lines = reference_lines(field_lines(resource, field))});
        }
      }
    }
  }
}

void link_by_values(std::vector<Resource>& resources, const IdentityIndex& index) {
  for (Resource& resource : resources) {
    std::vector<Link> links;
    for (const Attribute& attribute : resource.attributes) {
      // The name of a grant is that of its subject.
      const bool is_grant = matches(pattern("grants"), resource.type);
      if (matches(is_grant ? "id" : "id|arn|name|tags.*", attribute.field) ||
          is_unknown(attribute.value) || matches("true|false", attribute.value) ||
          is_digits(attribute.value)) {
        continue;
      }
      std::ranges::move(links_in(attribute, resource, resources, index), std::back_inserter(links));
    }
    const auto key = [&](const Link& link) {
      return std::pair(link.field.substr(0, link.field.find('.')),
                       without_keys(resources[link.other].origin.resource));
    };
    std::set<std::pair<std::string, std::string>> known;
    for (const Link& link : links) {
      if (!resource.links.empty() && link.evidence == Evidence::exact) known.insert(key(link));
    }
    std::erase_if(resource.links, [&](const Link& link) { return known.contains(key(link)); });
    std::ranges::move(links, std::back_inserter(resource.links));
  }
}

}  // namespace chokepoint::import::cloud
