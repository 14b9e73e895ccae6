#pragma once
// Fills in a revision during an import.

#include <functional>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "import/changes/revision.h"
#include "import/repository/unit.h"

namespace chokepoint::import::terraform {
class Evaluation;
class Instance;
}  // namespace chokepoint::import::terraform

namespace chokepoint::import::changes {

// The type of the declaration that has the digest of a rendered chart's templates.
inline constexpr const char* kTemplatesType = "templates";
// The type of the declaration that has the digest of a unit that was not chosen.
inline constexpr const char* kOtherUnitType = "unit";
// The type of the declaration that has a file of values which no unit uses.
inline constexpr const char* kValuesType = "values";
// The type of the declaration that has the address of files that are not on disk.
inline constexpr const char* kRemoteType = "remote";

// Lists the resources, module calls and providers of Terraform source. Each of `resources` comes
// from the instance at the same position.
void list_terraform(terraform::Evaluation& evaluation,
                    const std::vector<terraform::Instance*>& instances,
                    const std::vector<cloud::Resource>& resources,
                    const std::function<bool(const std::string&)>& is_secret, Revision& revision);

// Lists the arguments of local modules, and the uses of their outputs and of those of Terragrunt
// units.
void list_module_references(terraform::Evaluation& evaluation,
                            const std::vector<terraform::Instance*>& instances, Revision& revision);

// Lists what the other `inputs` declare.
void list_inputs(Revision& revision);

// Lists what Compose files have beside their services, such as networks and volumes.
void list_compose_sections(const std::vector<Record>& files, Revision& revision);

// Lists a HelmRelease or an application of GitOps, without the values of its chart.
void list_deployer(const Record& object, Revision& revision);

// Lists the parts that were not read. Call it after list_inputs().
void list_gaps(const std::vector<repository::Gap>& gaps, Revision& revision);

// Lists files or folders whose content the import does not see. Their layout does not count.
void list_unread(const std::string& name, const std::vector<std::string>& paths,
                 const std::string& reason, Revision& revision);

// The same for encrypted files, and for the templates of a chart that was rendered,
// whose folder is the first path; the others are its values.
void list_encrypted(const std::set<std::string>& files, Revision& revision);
void list_templates(const std::string& name, const std::vector<std::string>& paths,
                    Revision& revision);

// The same for files that are not valid.
void list_invalid(const std::map<std::string, Error>& files, Revision& revision);

// The same for a unit that was not chosen.
void list_other_unit(const std::string& name, const std::vector<std::string>& paths,
                     Revision& revision);

struct ValuesFile {
  std::string name;  // the same in each revision
  std::string path;
};

// These list a file of values that no unit uses. With null `values`, only its digest is compared.
void list_values(const ValuesFile& file, const Json& values, Revision& revision);
void list_variable_file(const ValuesFile& file, Revision& revision);
// Takes back those that turned out to be among the revision's `files`.
void drop_read_values(Revision& revision);

// Lists the comments `chokepoint:accept` in the files of the revision and of its declarations.
void list_acceptances(Revision& revision);

// The key of a Kubernetes object's declaration.
std::string object_key(const std::string& kind, const std::string& name);

// The references of Kubernetes objects to each other.
std::vector<Reference> cluster_references(const std::vector<kubernetes::Object>& cluster);

}  // namespace chokepoint::import::changes
