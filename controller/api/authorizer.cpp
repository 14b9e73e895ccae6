#include "controller/api/authorizer.h"

#include <fmt/format.h>
#include <spdlog/spdlog.h>
#include <unistd.h>

#include <chrono>
#include <utility>

#include "base/wall_clock.h"
#include "controller/probes/one_line.h"
#include "infra/rpc/status.h"

namespace chokepoint::controller {
namespace {

constexpr std::size_t kLongestDetail = 1000;  // bytes

// Without certificates.
Result<Identity> identify_user(std::optional<unsigned> user) {
  if (user && (*user == 0 || *user == ::geteuid())) {
    return Identity{.role = Role::operator_, .name = fmt::format("user {}", *user)};
  }
  return Error{.code = Code::denied,
               .message = fmt::format("user {} has no rights here",
                                      user ? std::to_string(*user) : "of another host"),
               .hint =
                   "use a certificate, or run the command as root or as the user of the "
                   "controller"};
}

}  // namespace

Result<Identity> Authorizer::identify(const Caller& caller) const {
  if (!verifier_) return identify_user(caller.user);
  return verifier_->identify(caller.certificates, seconds_since_1970());
}

Authorizer::Admission Authorizer::admit(const Caller& caller, const std::string& call,
                                        const std::set<Role>& roles, const std::string& detail,
                                        bool regardless) {
  std::vector<Judged> one = {judge(caller, call, roles, detail)};
  write(one, regardless);
  return one.front().admission;
}

Authorizer::Judged Authorizer::judge(const Caller& caller, const std::string& call,
                                     const std::set<Role>& roles, const std::string& detail) const {
  Judged judged;
  AuditEntry& entry = judged.entry;
  entry = {.at = seconds_since_1970(), .from = caller.address, .call = call, .detail = detail};
  Admission& admission = judged.admission;
  const Result<Identity> who = identify(caller);
  if (!who) {
    entry.detail = who.error().message;
    const bool is_ours = who.error().code == Code::unavailable;
    admission.status = {is_ours ? grpc::StatusCode::UNAVAILABLE : grpc::StatusCode::UNAUTHENTICATED,
                        who.error().message, who.error().hint};
  } else {
    admission.who = *who;
    entry.role = verifier_ ? name_of(who->role) : "";
    entry.name = who->name;
    if (verifier_ && !roles.contains(who->role)) {
      entry.detail = fmt::format("role {} is not allowed", name_of(who->role));
      admission.status = {grpc::StatusCode::PERMISSION_DENIED,
                          fmt::format("{} has the role {}, which is not allowed to call {}",
                                      who->name, name_of(who->role), call),
                          "use a certificate with another role"};
    }
  }
  entry.allowed = admission.status.ok();
  return judged;
}

void Authorizer::write(std::vector<Judged>& all, bool regardless) {
  std::vector<AuditEntry> entries;
  for (Judged& one : all) {
    if (count(one.entry)) entries.push_back(one.entry);
  }
  if (entries.empty()) return;
  const Status written = store_.audit(entries);
  if (written) return;
  for (Judged& one : all) {
    if (!one.entry.allowed) continue;
    spdlog::error("a call of {} could not be written down: {}", one.entry.call,
                  written.error().message);
    if (!regardless) one.admission.status = status_of(written.error());
  }
}

void Authorizer::refuse(const Caller& caller, const Identity& who, const std::string& call,
                        const std::string& why) {
  AuditEntry entry{.at = seconds_since_1970(),
                   .role = verifier_ && !who.name.empty() ? std::string(name_of(who.role)) : "",
                   .name = who.name,
                   .from = caller.address,
                   .call = call,
                   .allowed = false,
                   .detail = why};
  if (!count(entry)) return;
  if (Status written = store_.audit(entry); !written) {
    spdlog::error("a refusal could not be written down: {}", written.error().message);
  }
}

bool Authorizer::count(AuditEntry& entry) {
  entry.detail = one_line(entry.detail, kLongestDetail);
  if (entry.allowed) return true;
  ++refused_;
  const std::lock_guard lock(mutex_);
  const auto time = std::chrono::steady_clock::now();
  if (time - minute_ >= std::chrono::minutes(1)) {
    minute_ = time;
    refusals_ = 0;
  }
  if (++refusals_ > kMostRefusals) {
    ++unwritten_;
    return false;
  }
  if (const std::uint64_t more = std::exchange(unwritten_, 0); more > 0) {
    entry.detail += fmt::format("; {} more calls were refused before", more);
  }
  return true;
}

Status Authorizer::is_agent(const Identity& who, const std::string& said) const {
  if (!verifier_ || who.name == said || said.starts_with(who.name + "/")) return Ok{};
  return Error{
      .code = Code::denied,
      .message = fmt::format("the certificate is that of {}, and the agent says that it is {}",
                             who.name, said),
      .hint = "issue one for each agent: chokepoint pki issue agent NAME"};
}

}  // namespace chokepoint::controller
