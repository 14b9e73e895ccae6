#include "analysis/design/failures/target_kinds.h"

#include <set>
#include <string>

#include "scenarios/model/any_target.h"
#include "scenarios/model/caches.h"
#include "scenarios/model/replicas.h"
#include "scenarios/model/stored_data.h"
#include "sim/random/stream.h"

namespace chokepoint::sim {
namespace {

// Nobody releases code to these, and they give no answers of their own. They fail with their zones
// and their region, which is about as often as their providers' SLAs allow.
bool is_managed_network(const v1::Component& spec) {
  static const std::set<std::string> kServices = {"aws/alb",
                                                  "aws/clb",
                                                  "aws/elb",
                                                  "aws/global-accelerator",
                                                  "aws/gwlb",
                                                  "aws/nat-gateway",
                                                  "aws/nlb",
                                                  "aws/privatelink",
                                                  "azure/application-gateway",
                                                  "azure/load-balancer",
                                                  "azure/nat-gateway",
                                                  "gcp/cloud-nat",
                                                  "gcp/load-balancing"};
  return kServices.contains(spec.service());
}

}  // namespace

bool acts_as_cdn(const v1::Component& spec) {
  static const std::set<std::string> kServices = {"akamai/cdn",       "aws/cloudfront",
                                                  "azure/cdn",        "azure/front-door",
                                                  "cloudflare/proxy", "fastly/cdn"};
  return spec.type() == "cdn" || kServices.contains(spec.service()) ||
         (spec.external() && is_cache(spec) && !spec.fail_open() && !stores_data(spec));
}

bool acts_as_database(const v1::Component& spec) {
  return stores_data(spec) &&
         (spec.role() != noun_of(TargetKind::matching_engine) || describes_its_data(spec));
}

bool hides_its_servers(const v1::Component& spec) {
  return is_managed_network(spec) || is_managed_store(spec);
}

bool describes_its_deploys(const v1::Component& spec) {
  const v1::Rollout& rollout = spec.rollout();
  return spec.has_scheduling() || rollout.has_every() || rollout.has_max_unavailable() ||
         rollout.has_max_surge();
}

bool is_rolled_out(const v1::Component& spec) {
  const v1::Rollout& rollout = spec.rollout();
  return mean_of(rollout.over()) > 0 || rollout.has_every() || rollout.has_canary() ||
         rollout.keeps_old();
}

std::optional<TargetKind> main_kind_of(const v1::Component& spec) {
  if (acts_as_cdn(spec)) return TargetKind::cdn;
  if (is_managed_network(spec)) return std::nullopt;
  if (is_cache(spec)) return TargetKind::cache;
  if (acts_as_database(spec)) return TargetKind::database;
  if (spec.has_queue()) return TargetKind::queue;
  if (spec.type() == "certificate") return TargetKind::certificate;
  if (spec.type() == "dns" || is_resolver(spec)) return TargetKind::dns;
  if (spec.type() == "config") return TargetKind::config;
  if (spec.external() && spec.one_of().empty() &&
      (spec.members().empty() || spec.role() == noun_of(TargetKind::rpc)))
    return TargetKind::vendor;
  if (runs_on_machines(spec) && !spec.external()) return TargetKind::service;
  return std::nullopt;
}

}  // namespace chokepoint::sim
