#pragma once
// Cloud resources in one form, whether they come from Terraform or CloudFormation.

#include <cstddef>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "import/facts.h"
#include "import/files/records.h"

namespace chokepoint::import::cloud {

using Id = std::size_t;  // index of a resource
using Ids = std::vector<Id>;

inline constexpr std::string_view kUnknownRegion = "unknown-region";
// Marks a value that is known only at deployment. Equal texts stand for equal values.
inline constexpr char kUnknownMark = '\x03';
// Within such a value, it precedes the number of the resource that the value comes from.
inline constexpr char kReferenceMark = '\x01';
inline constexpr int kAnyBlock = -1;

inline bool is_unknown(std::string_view value) { return value.contains(kUnknownMark); }

// One scalar of a resource. Its value may be secret: never print it.
struct Attribute {
  std::string field = {};  // `field_name`s without list indices: ingress.fromport
  std::string key = {};    // the last key, as written
  std::string value = {};
  int block = 0;     // the same for the attributes of one object
  Lines lines = {};  // where the value is written; the last is where the resource sets it
};

using KeyPath = std::vector<std::string>;  // keys and list indices, also within JSON texts
using LineFinder = std::function<Lines(const KeyPath&)>;

enum class Evidence {
  exact,    // a reference, id, ARN or host name
  name,     // a name that resources of other types may have too
  guessed,  // the file does not show the value
};

struct Link {
  std::string field = {};  // of the resource that refers to the other
  Id other = 0;
  int block = kAnyBlock;
  Evidence evidence = Evidence::exact;
  Lines lines = {};
};

struct Resource {
  Origin origin = {};       // `origin.resource` is its address or logical id
  std::string type = {};    // as Terraform names it, if the catalog knows it
  std::string name = {};    // for people; with modules and instance keys
  std::string module = {};  // the module instance or stack
  std::string region = {};  // of its provider; empty when unknown
  bool is_data = false;     // a data source
  std::vector<Attribute> attributes = {};
  std::vector<Link> links = {};
  std::string root = {};  // the folder of its root module, if it comes from Terraform source
  // What its source leaves open. They concern the components that it describes.
  std::vector<Assumption> assumptions = {};
  Lines count_lines = {};                 // what decides the number of instances of its block
  Slot insertion = {};                    // where a patch adds a setting
  std::vector<Attribute> unset = {};      // its arguments that are null, with their lines
  std::vector<std::string> ignored = {};  // fields that others change after its creation; or "all"
  bool has_open_number = false;   // its `count` or `for_each`, or that of a module, is unknown
  bool is_in_download = false;    // `origin` is the call of a published module
  bool has_own_provider = false;  // it or its module names a provider, such as an alias

  // The state, template or root module that deploys it.
  const std::string& deployment() const { return root.empty() ? origin.file : root; }

  // Adds all scalars of `json`, including those of JSON documents in strings.
  void add_attributes(const Json& json, const LineFinder& find_lines = {});

  // The values of the fields that match the pattern.
  std::vector<std::string_view> values(std::string_view fields, int block = kAnyBlock) const;
  // The first value of the first alternative that has one, or "".
  std::string_view value(std::string_view fields, int block = kAnyBlock) const;
  // Whether all terms hold: `field`, `field=pattern`, or either after `!`.
  bool satisfies(std::string_view condition) const;
};

// The resources at the end of some paths.
struct Reached {
  Ids ids = {};  // in the order of discovery, each once
  bool is_guessed = false;
  std::vector<const Link*> links = {};  // the last link to each of `ids`; empty if unknown
};

// Linked resources. Thread rule: one thread.
class ResourceGraph {
 public:
  explicit ResourceGraph(std::vector<Resource> resources);

  const Resource& operator[](Id id) const { return resources_[id]; }
  std::size_t size() const { return resources_.size(); }

  // Follows a list of paths, as data/relations.yaml describes them.
  Reached follow(const Ids& from, const Json& paths) const;

 private:
  const Reached& step(Id from, std::string_view step) const;

  std::vector<Resource> resources_;
  std::vector<std::vector<std::pair<Id, const Link*>>> backlinks_;
  // Thousands of resources may share a subnet or a role. The keys point into the catalog.
  mutable std::vector<std::map<std::string_view, Reached>> steps_;
};

}  // namespace chokepoint::import::cloud
