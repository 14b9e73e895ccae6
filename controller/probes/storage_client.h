#pragma once
// Sends the `write` or the `read` of a probe, with numbers in place of {value} and {first}. Only
// the controller chooses these numbers. Thread rule: one thread at a time, unless allows_overlap.

#include <cstdint>
#include <string>
#include <utility>

#include "base/result.h"
#include "chokepoint/v1/controller.pb.h"
#include "controller/probes/asker.h"
#include "controller/probes/command_run.h"

namespace chokepoint::controller {

struct StorageReply {
  Answer answer = {};
  std::string output = {};  // the body, or the standard output
  bool is_cut = false;
  bool is_not_found = false;  // status 404
};

class StorageClient {
 public:
  StorageClient(v1::StorageRequest request, double timeout)
      : request_(std::move(request)), timeout_(timeout) {}

  // Errors: those of make_asker.
  Status check() const;
  // Whether the request contains {value}.
  bool has_value() const;
  bool allows_overlap() const { return request_.has_http(); }

  StorageReply send(std::uint64_t value, std::uint64_t first);

 private:
  v1::StorageRequest request_;
  double timeout_;
  CommandRun command_{{}, {.separates_errors = true, .keeps_output = true}};
};

}  // namespace chokepoint::controller
