#pragma once
// What the objects of Flux and Argo CD deploy.
//
// A path that exists in the repository is taken to mean this repository, at the checked-out
// revision. Post-renderers and Argo CD's `include` and `exclude` are not evaluated. ApplicationSets
// may use the generators `list`, `git`, `clusters` and `matrix`, and no template functions in their
// path.

#include <optional>
#include <string>
#include <vector>

#include "import/repository/render.h"

namespace chokepoint::import::repository {

// The objects of one cluster, in which GitOps objects look up their sources and values.
using KnownObjects = std::vector<const Record*>;

// Whether it is a Kustomization of Flux, or an Application or ApplicationSet of Argo CD.
bool is_application(const Record& object);
bool is_helm_release(const Record& object);

// The units that such an object deploys. One that is not in the repository has only gaps.
std::vector<Unit> units_of_application(Tree& tree, const Record& object, const KnownObjects& known);
Unit unit_of_release(Tree& tree, const Record& release, const KnownObjects& known);

// The Applications of an ApplicationSet; nothing if a generator needs a cluster or a network.
std::optional<std::vector<Json>> generate_applications(Tree& tree, const Record& set);

// The folders from which paths in this object may start, the likeliest first.
std::vector<Path> roots_for(const Tree& tree, const Record& object);

inline constexpr const char* kExportCluster =
    "export the running cluster with `kubectl get deploy,sts,ds,svc,cm,hpa,pdb,ing,pods,nodes,pv,"
    "pvc -A -o json > cluster.json`, and use that file";

}  // namespace chokepoint::import::repository
