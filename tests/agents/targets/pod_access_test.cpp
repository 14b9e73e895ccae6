#include "agents/targets/pod_access.h"

#include <gtest/gtest.h>

namespace chokepoint::agents {
namespace {

TEST(PodAccess, AllowsOnlyPodsOfItsNamespaces) {
  v1::AgentConfig config;
  config.mutable_pods()->add_namespaces("shop");

  const v1::AgentConfig own = with_named_target(config, "pod/shop/web-1:8080");
  EXPECT_EQ(own.services().at("pod/shop/web-1:8080").container(), "pod/shop/web-1");
  EXPECT_EQ(own.containers().at("pod/shop/web-1").pod().namespace_(), "shop");
  for (const char* name : {"pod/kube-system/coredns-1", "pod/*/*", "pod/shop/../other/web", "node"})
    EXPECT_EQ(with_named_target(config, name).DebugString(), config.DebugString()) << name;
}

}  // namespace
}  // namespace chokepoint::agents
