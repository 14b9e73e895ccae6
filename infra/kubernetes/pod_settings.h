#pragma once
// What a pod gets from its specification and its ConfigMaps. Secrets are never read.

#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "chokepoint/v1/cluster.pb.h"
#include "infra/kubernetes/objects.h"

namespace chokepoint::kubernetes {

// The keys of ConfigMaps that its containers see as files.
std::vector<v1::MountedKey> mounted_keys(const Object& pod, const Objects& objects);

// HOST:PORT of the servers that its variables, arguments and ConfigMaps name.
std::set<std::string> named_servers(const Object& pod, const Objects& objects);

// The same of one text: each HOST:PORT, and each URL whose scheme has a usual port. User names and
// passwords are skipped.
std::set<std::string> servers_in(std::string_view text);

}  // namespace chokepoint::kubernetes
