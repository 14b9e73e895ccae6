#include "controller/identity/page_sessions.h"

#include <fmt/format.h>
#include <openssl/rand.h>

#include <algorithm>
#include <array>

#include "base/assert.h"
#include "gameday/plan/sha256.h"

namespace chokepoint::controller {
namespace {

std::string random_secret() {
  std::array<unsigned char, 32> bytes{};
  const int drawn = RAND_bytes(bytes.data(), static_cast<int>(bytes.size()));
  CHOKEPOINT_ASSERT(drawn == 1, "OpenSSL has no random numbers");
  return fmt::format("{:02x}", fmt::join(bytes, ""));
}

}  // namespace

std::string PageSessions::add(Entries& entries, const Caller& caller, Clock::time_point now,
                              Clock::duration life) {
  std::erase_if(entries, [&](const auto& one) { return one.second.ends <= now; });
  if (entries.size() >= kMost) {
    entries.erase(std::min_element(
        entries.begin(), entries.end(),
        [](const auto& a, const auto& b) { return a.second.ends < b.second.ends; }));
  }
  std::string secret = random_secret();
  entries[sha256(secret)] = {.caller = caller, .ends = now + life};
  return secret;
}

std::string PageSessions::make_link(const Caller& caller, Clock::time_point now) {
  const std::lock_guard lock(mutex_);
  return add(links_, caller, now, kLinkLife);
}

std::optional<Caller> PageSessions::use_link(const std::string& secret, Clock::time_point now) {
  const std::lock_guard lock(mutex_);
  const auto link = links_.extract(sha256(secret));
  if (link.empty() || link.mapped().ends <= now) return std::nullopt;
  return link.mapped().caller;
}

std::string PageSessions::open(const Caller& caller, Clock::time_point now) {
  const std::lock_guard lock(mutex_);
  return add(sessions_, caller, now, kIdleLife);
}

std::optional<Caller> PageSessions::find(const std::string& secret, Clock::time_point now) {
  const std::lock_guard lock(mutex_);
  const auto session = sessions_.find(sha256(secret));
  if (session == sessions_.end() || session->second.ends <= now) return std::nullopt;
  session->second.ends = now + kIdleLife;
  return session->second.caller;
}

}  // namespace chokepoint::controller
