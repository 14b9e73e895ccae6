#pragma once
// What one revision of the user's files declares. An import fills it in only for a gate.

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "base/result.h"
#include "chokepoint/v1/provenance.pb.h"
#include "import/cloud/resource.h"
#include "import/facts.h"
#include "import/files/records.h"
#include "import/manifests/compose_project.h"
#include "infra/kubernetes/objects.h"

namespace chokepoint::import::changes {

// In a value, these two enclose what only a deployment knows, such as the address of a resource.
inline constexpr char kOpenBegin = '\x02';
inline constexpr char kOpenEnd = '\x04';

// Where the model gets a declaration from.
enum class Form : std::uint8_t {
  terraform,   // `Inputs::resources`
  document,    // `Inputs::documents`
  kubernetes,  // `Inputs::cluster`
  compose,     // `Inputs::compose`
  module,      // a call of a module, or a release of a chart; it makes other declarations
  setting,     // nowhere
  unread,      // files of which only a digest is known
};

// A resource, an object, a service, or anything else that has attributes.
struct Declaration {
  Form form = Form::setting;
  std::string key = {};    // the same in each revision, whatever its file
  std::string scope = {};  // tells equal keys apart: a root module, a namespace or a project
  std::string type = {};   // aws_db_instance, Deployment
  std::string label = {};  // for readers
  Origin origin = {};
  Json value = Json::object();  // may be secret: never print it

  std::size_t index = 0;                            // in its list of `Inputs`
  Json::json_pointer place = Json::json_pointer();  // of `value` in that document
  std::map<std::string, std::uint32_t> lines = {};  // by the JSON pointer of an attribute
  std::set<std::string> refers_to = {};             // keys
  std::vector<std::string> made_by = {};            // keys of modules, the outermost first
  std::set<std::string> private_names = {};         // keys and names in it that hold a secret
  bool is_opaque = false;   // of a module: the user's files do not contain what it makes
  std::string reason = {};  // of unread files: why
  std::string broken = {};  // of unread files: the folder that does not render
  std::multimap<std::string, Origin> text = {};  // of templates: the words of each line
};

// One use of a name that must lead somewhere.
struct Reference {
  std::string owner = {};  // the key of a declaration
  std::string scope = {};
  std::string label = {};  // of the owner
  Origin origin = {};
  std::string attribute = {};
  std::string target = {};           // may be secret: never print it
  std::set<std::string> found = {};  // keys of what it leads to
  std::string lack = {};             // for readers, if it leads nowhere
  bool is_local = false;             // other files cannot resolve it
  bool is_guard = false;             // it is useless, but harmless, once its targets are gone
  // Of Kubernetes; they point into `Inputs::cluster`.
  const kubernetes::Object* object = nullptr;
  const Json* part = nullptr;
};

// All that decides the model, apart from traces, metrics and diagrams.
struct Inputs {
  std::vector<cloud::Resource> resources = {};  // from Terraform source
  std::vector<Record> documents = {};           // states, plans and templates
  std::vector<kubernetes::Object> cluster = {};
  std::vector<manifests::ComposeProject> compose = {};
};

struct Revision {
  std::string folder = {};  // the first path that the user named, or its folder
  std::vector<std::filesystem::path> readable = {};  // the border of its import
  std::set<std::string> files = {};                  // that were read or rendered
  std::set<std::string> encrypted = {};              // files that were taken to be empty
  std::map<std::string, Error> invalid = {};         // files that would stop a review
  std::set<std::string> units = {};                  // that were read
  std::set<std::string> other_units = {};            // that were not, but may be deployed too
  std::set<std::string> rehearsals = {};  // those of them that have a twin at a later stage
  bool is_complete = false;               // even if the import has found nothing to simulate
  std::set<std::string> released =
      {};  // addresses that Terraform moves or forgets, with their data
  // The `count` or `for_each` of Terraform's blocks, by TYPE.NAME or module.NAME.
  std::multimap<std::string, Origin> counts = {};
  std::map<std::string, int> filtered_keys = {};  // see hcl::Evaluator
  Inputs inputs = {};
  std::vector<Declaration> declarations = {};
  std::vector<Reference> references = {};
  std::vector<Origin> deleted_stores = {};    // by a plan
  std::vector<v1::Acceptance> accepted = {};  // in comments
};

}  // namespace chokepoint::import::changes
