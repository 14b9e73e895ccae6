#pragma once
// What the imported files say about a system: one table of facts, whatever file they come from.
// Each source adds its own table, tables are merged, and draft.h writes a scenario from the result.

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "chokepoint/v1/provenance.pb.h"
#include "import/cloud/traits.h"
#include "import/field_value.h"
#include "import/line.h"
#include "import/network.h"
#include "import/runtime.h"
#include "import/spread.h"

namespace chokepoint::import {

// In the value of a call's field, it stands for the timeout that the draft assumes.
inline constexpr const char* kAssumedTimeout = "<assumed timeout>";

// Where a value comes from; a later one is better evidence than an earlier one.
enum class Witness {
  assumed,     // nobody said it
  ordered,     // only the start order of the components says it
  hinted,      // a lower bound, or a name that fits
  configured,  // a manifest, a Compose file or a mesh
  seen,        // agents saw it run
  measured,    // metrics
  traced,      // traces
};

struct Fact {
  FieldValue value;  // may be empty for facts that are only there
  Witness witness = Witness::assumed;
  std::uint64_t samples = 0;  // observations behind it; 0 when it was not counted
  Lines lines = {};
  bool is_from_table = false;  // the files omit it, and a table has its documented default
};

using Fields = std::map<std::string, Fact>;  // by the name of the field in a scenario

// How one component calls another.
struct Call {
  Fact seen = {};  // that the call exists
  // Calls per request of the caller: for each journey, or under "" when journeys are not known.
  std::map<std::string, double> per_request = {};
  double position = 1e9;                // among the calls of the caller, earliest first
  Fields fields = {};                   // timeout, retries, parallel, ...
  std::set<std::string> purposes = {};  // names of the settings with its address; never print them
  // The `bundle` of each setting with its address; "" for what only concerns the caller.
  std::set<std::string> bundles = {};
  Lines arrows = {};  // of the owner, which say that the caller needs it
};

// Work that may be a call whose other side was not recorded. It becomes a call when another source
// knows the call.
struct Unexplained {
  std::map<std::string, double> per_request = {};  // operations, by journey
  Spread durations = {};
};

// Where the user's files define a component, as in provenance.proto.
struct Origin {
  std::string file = {};
  std::uint32_t line = 0;     // 0: unknown
  std::string resource = {};  // aws_db_instance.main
  std::string type = {};      // terraform/aws_db_instance
  // Of Terraform source: the folder of its root module, and the addresses that `moved` blocks say
  // it had, in the form of `cloud::dotted_address`.
  std::string root = {};
  std::set<std::string> moved_from = {};

  bool is_known() const { return !file.empty() || !resource.empty(); }
};

// Something that the draft takes for granted without evidence, or a name that was not resolved.
struct Assumption {
  // Later evidence can settle these.
  enum class Guess : std::uint8_t { other, permitted_call, gateway_only_to_start };

  std::string text = {};
  std::vector<std::string> about = {};  // components, needs (caller/callee) or places
  // These three tell the judge which answers it can change; see provenance.proto.
  v1::Topic topic = v1::TOPIC_UNSPECIFIED;
  v1::IfWrong if_wrong = v1::IF_WRONG_UNSPECIFIED;
  std::string question = {};
  std::string label = {};  // begins its name, by which reviews sort; default: its first subject
  std::string title = {};  // of a gap: what was not read, in a few words
  Guess guess = Guess::other;
};

struct Component {
  Network network = {};                    // its addresses: sources merge by them
  Fields fields = {};                      // any field of component.proto except `needs`
  Fields for_callers = {};                 // timeout and retries of all calls to it
  std::map<std::string, Call> calls = {};  // by the name of the called component
  Spread work = {};  // for one request, without its calls; as its caller sees it
  std::map<std::string, Unexplained> unexplained = {};  // by the name of the operation
  Origin origin = {};
  Runtime runtime = {};
  std::set<std::string> routes = {};  // components to which it forwards the requests of users
  Fields for_routers = {};            // timeout and retries of such forwarded requests to it
  cloud::Traits cloud = {};
  std::set<std::string> aliases = {};  // other names that an earlier draft may have given it
  // By field: the lines that leave it out, such as `multi_az = false` for `standby`.
  std::map<std::string, Lines> omitted = {};
};

// Null if the component lacks the field, or if its value has another type.
template <class Type>
const Type* typed_field(const Component& component, const std::string& field) {
  const auto found = component.fields.find(field);
  return found == component.fields.end() ? nullptr : found->second.value.as<Type>();
}

// Something that users do: the requests that enter the system in the same way.
struct Journey {
  std::string enters = {};       // the component that gets the requests
  double rate = 0;               // requests per second; 0 when unknown
  std::uint64_t samples = 0;     // requests
  double errors = 0;             // share of the requests
  double median_s = 0;           // response time; 0 when unknown
  double slow_s = 0;             // its 99.9th percentile
  std::string about = {};        // for readers: what distinguishes it
  bool is_published = false;     // a manifest opens its component to users
  bool is_guessed = false;       // no file shows that anybody calls its component
  std::string former_name = {};  // in a draft of version 0.2
  bool has_users = true;         // false: it only says that its component must run
};

// A setting that may lead to a component: its address is not in the files, or it may be that of the
// system itself.
struct Clue {
  std::string caller = {};
  std::string setting = {};   // its name
  std::string type = {};      // of the component that it leads to
  std::string origin = {};    // of the address; the same origin means the same component
  std::string callee = {};    // empty while it is unknown
  std::string protocol = {};  // of the product that the setting names
  Lines lines = {};
};

// A vault, or an authority over one. It serves no requests, so no pass changes it.
struct ControlParty {
  Fields fields = {};  // "funds.paused_by" is a field inside `funds`
  Origin origin = {};
};

// One call in the owner's list (call_list.h), with the names as they are written there.
struct ListedCall {
  enum class Kind : std::uint8_t { needed, optional, denied };
  std::string caller = {};
  std::string callee = {};
  Kind kind = Kind::needed;
  Line line = {};
};

struct CallList {
  std::vector<ListedCall> calls = {};
  Lines complete = {};  // the lines that say so
};

struct Facts {
  std::vector<NodeGroup> node_groups = {};
  std::map<std::string, Component> components = {};
  std::map<std::string, ControlParty> parties = {};
  std::map<std::string, Journey> journeys = {};
  std::set<std::string> places = {};
  std::vector<Clue> clues = {};
  std::map<std::string, Origin> stopped = {};  // what `settle` left out, but reviews still name
  std::vector<std::string> notes = {};         // remarks that change no answer
  std::vector<Assumption> assumptions = {};    // the draft keeps these and the notes
  std::map<std::string, std::string> zone_ids = {};  // by place
  std::set<std::string> assumed_places = {};         // those of `places` that no file names
  std::set<std::string> stated_zones = {};           // zones whose names do not show their level
  CallList listed = {};
  std::vector<ListedCall> resolved = {};    // those that were applied, with the names of components
  std::vector<std::string> unapplied = {};  // warnings about lines of the owner's list
  std::set<std::string> focus = {};         // as in `repository::Options`
  bool shows_source_hosts = false;          // the same

  bool is_empty() const { return components.empty() && parties.empty(); }

  // Keeps the better evidence; between equals, the first.
  static void add(Fields& fields, const std::string& name, Fact fact);

  // Records a part of the system that was not read. `next_step` is the command or file that would
  // add it. Without `about`, it can change every answer.
  Assumption& add_unread(std::string text, std::string next_step,
                         std::vector<std::string> about = {});

  // Records a line of the owner that has no effect. It counts as unread.
  void add_unapplied(const Line& line, const std::string& why, const std::string& next_step);
};

// Adds the facts of another source. Components are the same when they have the same name, or names
// that differ only in case, punctuation or the word "service". Calls that only one side knows stay.
void merge(Facts& facts, Facts other);

using Renames = std::map<std::string, std::string>;  // new names by old names

// Renames components and all references to them. Those that get the same name become one.
void rename_components(Facts& facts, const Renames& renames);

// Renames journeys, also in the calls that they make.
void rename_capabilities(Facts& facts, const Renames& renames);

// Whether it is a database, a cache or a queue.
bool is_store(const Component& component);

// "database", "cache" or "queue" for the name or address of one; otherwise "".
std::string type_of_store(std::string_view text);

// Describes a component that no file defines: a store of this type, or else an external service.
void describe_outside(const std::string& type, Component& component);

// Whether callers are assumed to answer without it: a cache, unless it holds the only copy.
bool is_dispensable(const Component& component);

// Other alphabets in letters of ASCII: `订单` becomes `ding dan`, and `→` becomes `->`.
std::string in_ascii(std::string_view text);

// The name as a scenario writes it: lower-case letters, digits and dashes.
std::string plain_name(std::string_view name);

// What is left of a name when case, punctuation and the word "service" do not count.
std::string key_of(std::string_view name);

// Telemetry and load generators: they are around a system, not a part of it.
bool is_surroundings(std::string_view name);

// A service of feature flags: clients keep the last values while it is down.
bool has_flags(std::string_view name);

}  // namespace chokepoint::import
