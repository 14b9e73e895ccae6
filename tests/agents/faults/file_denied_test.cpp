#include "tests/agents/host.h"

namespace chokepoint::agents {
namespace {

const std::string kDenied = "{duration: 1min, file_denied: {file: features}}";

using FileDenied = MountingTest;

TEST_F(FileDenied, KeepsEverybodyButRootOutAndGivesTheFileBack) {
  const Host host;
  Agent agent = host.agent();
  const std::string before = host.snapshot();
  const v1::PrimitiveFault fault = fault_of(kDenied);

  Result<Injected> injected = agent.inject(fault);

  ASSERT_TRUE(injected) << injected.error().message;
  struct stat status = {};
  ::stat(host.file().c_str(), &status);
  EXPECT_EQ(status.st_mode & 07777U, 0U);
  EXPECT_EQ(status.st_size, 0);
  EXPECT_EQ(::chmod(host.file().c_str(), 0644), -1);
  ASSERT_TRUE(agent.revert(*injected));
  EXPECT_EQ(host.snapshot(), before);
}

// The core refuses a second fault on the same object.
TEST_F(FileDenied, HasTheSameObjectAsAnotherFaultOnTheFile) {
  const Host host;
  const Agent agent = host.agent();

  const Result<Draft> denied = agent.plan(fault_of(kDenied), "a");
  const Result<Draft> bloat = agent.plan(fault_of(kBloat), "b");

  ASSERT_TRUE(denied && bloat);
  EXPECT_EQ(denied->entry.object(), bloat->entry.object());
}

}  // namespace
}  // namespace chokepoint::agents
