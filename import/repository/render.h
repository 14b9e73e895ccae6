#pragma once
// Turns manifests, kustomizations and charts into Kubernetes objects.

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "import/repository/unit.h"

namespace chokepoint::import::repository {

struct Rendering {
  std::vector<Record> objects = {};  // each points to the user's file
  // If not, `objects` are the unpatched sources: they only show what the unit refers to.
  bool is_usable = true;
  std::vector<Workload> workloads = {};
  std::vector<Gap> gaps = {};
  std::set<Path> used = {};            // files and folders
  bool may_have_applications = false;  // the templates of a chart mention Flux or Argo CD
};

// Thread rule: one thread.
class Renderer {
 public:
  Renderer(Tree& tree, bool may_render);

  // Runs a tool at most once for each source. The reference stays valid.
  const Rendering& render(const Source& source);
  // What can be known without running a tool.
  Rendering sketch(const Source& source);

  Tree& tree() { return tree_; }
  // The user's program; nothing if it is missing or forbidden.
  std::optional<Path> tool(const std::string& name) const;
  // Why tool() found none.
  std::string absence_of(const std::string& name) const;

 private:
  Rendering produce(const Source& source, bool is_sketch);

  Tree& tree_;
  bool may_render_;
  std::map<std::string, Rendering> done_;
};

// The kustomization file of a folder, or an empty path.
Path kustomization_in(const Path& folder);
// A folder without a kustomization deploys all its manifests, as with Flux.
Rendering render_kustomization(Renderer& renderer, const Source& source, bool is_sketch);
Rendering render_chart(Renderer& renderer, const Source& source, bool is_sketch);
// What the values of the source say about a chart that is not on disk, and the gap for the rest.
Rendering render_absent_chart(const Source& source, const AbsentChart& chart);

// {a: {b: value}} for the keys a and b.
Json nested_below(const std::vector<std::string>& keys, Json value);

// Whether a chart of this name monitors or manages a cluster, outside the path of requests.
bool is_platform_chart(const std::string& name);
// The Kubernetes objects of a file. A file that cannot be parsed becomes a gap.
void add_manifests(Tree& tree, const Path& file, Rendering& rendering);
// Adds the gap of a broken file if the file is no valid YAML, which typed_document reads as null.
void add_gap_if_invalid(const Tree& tree, const Path& file, std::vector<Gap>& gaps);

std::string kind_of(const Record& object);
std::string name_of(const Record& object);
std::string space_of(const Record& object);
std::string group_of(const Record& object);
void set_space(Record& object, const std::string& space, bool overrides);
// Whether a cluster can have it. Skaffold, Backstage and other tools write files of the same form.
bool is_cluster_object(const Record& object);
// Nothing for objects that run no servers.
std::optional<Workload> workload_of(const Record& object);
// Whether the text of a template has a workload.
bool makes_workload(const std::string& content);

std::string image_name(const std::string& image);

}  // namespace chokepoint::import::repository
