#pragma once
// Where the journals of this host are, so that `status` and `revert` need no configuration. Each
// user has a registry that lasts until the next boot, and another for the journals of commands,
// whose faults can outlast this host. Writing to them is best effort: a container may have neither.

#include <sys/types.h>

#include <filesystem>
#include <string>
#include <vector>

#include "agents/journal/journal.h"

namespace chokepoint::agents {

struct RegisteredJournal {
  std::filesystem::path folder;
  std::filesystem::path config = {};  // of its agent; empty if that is unknown
  uid_t owner = 0;
};

void register_journal(const Journal& journal, const std::string& folder,
                      const std::string& config_path);

// For the folder of one command's fault, which lies in that of its journal.
void register_command(const std::filesystem::path& folder);
void unregister_command(const std::filesystem::path& folder);

// With those of other users, as far as this one may read their registries. A folder can occur
// twice. Removes this user's entries whose folder is gone.
std::vector<RegisteredJournal> registered_journals();

}  // namespace chokepoint::agents
