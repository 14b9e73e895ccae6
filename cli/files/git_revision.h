#pragma once
// A copy of a Git revision, made without network, hooks or filters. The work tree stays as it is.

#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "base/result.h"

namespace chokepoint::cli {

// The revision that a name means even if it is also a path, because a pull request could add a
// folder origin/main or HEAD~1. A local branch or tag does not hide a path: users choose both
// names.
std::string revision_before_path(const std::string& name);

class GitRevision {
 public:
  GitRevision() = default;
  ~GitRevision();
  GitRevision(const GitRevision&) = delete;
  GitRevision& operator=(const GitRevision&) = delete;

  // Whether the checkout that contains `design` has this revision.
  bool exists(const std::string& revision, const std::string& design);

  // Copies the revision of the checkout that contains `design`, and returns the path of the design
  // in that copy. Returns nothing if there is no such checkout or revision. Errors: the revision
  // lacks the design, or some of its trees; the copy cannot be written.
  Result<std::optional<std::string>> copy(const std::string& revision, const std::string& design);

  // The top of the copy; empty if there is none.
  const std::filesystem::path& top() const { return top_; }

  // A file whose content Git lacks, as in a partial clone, or has only encrypted, and that may
  // differ from the work tree. The copy has the file of the work tree instead, if there is one.
  struct Unknown {
    std::filesystem::path path;  // in the work tree
    bool is_encrypted = false;
  };
  const std::vector<Unknown>& unknown() const { return unknown_; }

 private:
  // Creates the temporary folder, once.
  Status make_folder();

  std::filesystem::path folder_;
  std::filesystem::path top_;
  std::vector<Unknown> unknown_;
};

}  // namespace chokepoint::cli
