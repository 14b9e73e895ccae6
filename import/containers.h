#pragma once
// What a container in a manifest says about its component.

#include <string>
#include <vector>

#include "import/facts.h"

namespace chokepoint::import {

// Adds the component type when the image is a known product, or when a volume contains the data of
// one: /var/lib/postgresql/data. Adds a quorum when the replicas vote; `fields` must contain their
// number.
void add_product(const std::string& image, const std::vector<std::string>& volumes, Fields& fields);

}  // namespace chokepoint::import
