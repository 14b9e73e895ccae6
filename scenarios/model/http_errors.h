#pragma once
// The HTTP status of errors, and which of them a caller retries.

#include <algorithm>
#include <cstdint>

#include "chokepoint/v1/fault.pb.h"
#include "chokepoint/v1/values.pb.h"
#include "scenarios/model/fault_methods.h"

namespace chokepoint {

inline constexpr std::uint32_t kUsualErrorStatus = 503;
inline constexpr std::uint32_t kErrorInBodyStatus = 200;
inline constexpr std::uint32_t kResetStatus = 1;  // no answer comes, because of a reset

// What to do if an HTTP fault meets TLS.
inline constexpr const char* kInsteadOfTls =
    "aim the fault at a port with plain HTTP/1, such as that of a local proxy which adds TLS; "
    "'down', 'slow' and 'cut_off' work with any protocol";

inline bool is_error_status(std::uint32_t status) {
  constexpr std::uint32_t kFirstClientError = 400;
  return status == kErrorInBodyStatus || status >= kFirstClientError;
}

// Whether a `failing` fault says how its errors look in HTTP.
inline bool describes_http_errors(const v1::Fault& fault) {
  return fault.has_status() || fault.has_retry_after() || fault.has_rpc_error();
}

inline std::uint32_t error_status_of(const v1::Fault& fault) {
  if (resets_connections(fault)) return kResetStatus;
  if (fault.has_status()) return fault.status();
  return fault.has_rpc_error() ? kErrorInBodyStatus : kUsualErrorStatus;
}

inline bool retries_errors(const v1::Retry& retry, std::uint32_t status = kUsualErrorStatus) {
  if (status == kResetStatus) return true;
  return (!retry.has_errors() || retry.errors()) &&
         (retry.statuses().empty() || std::ranges::contains(retry.statuses(), status));
}

}  // namespace chokepoint
