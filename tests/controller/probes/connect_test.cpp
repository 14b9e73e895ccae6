#include "controller/probes/connect.h"

#include <gtest/gtest.h>

#include <atomic>
#include <future>
#include <memory>

#include "tests/patience.h"

namespace chokepoint::controller {
namespace {

// A resolver whose first queries get no answer until the test ends.
class LostQueries : public testing::Test {
 protected:
  Lookup losing(std::size_t lost) {
    return {{.host = "web.shop", .port = "80"},
            [lost, asked = asked, end = ended.get_future().share()](const Address& /*address*/) {
              const std::size_t earlier = asked->fetch_add(1);
              asked->notify_all();
              if (earlier < lost) end.wait();
              return Result<std::vector<Endpoint>>(std::vector<Endpoint>(1));
            }};
  }

  void wait_for_queries(std::size_t count) const {
    for (std::size_t seen = *asked; seen < count; seen = *asked) asked->wait(seen);
  }

  std::shared_ptr<std::atomic<std::size_t>> asked = std::make_shared<std::atomic<std::size_t>>();
  std::promise<void> ended;
};

TEST_F(LostQueries, FailOnlyTheirOwnLookup) {
  Lookup lookup = losing(1);
  EXPECT_EQ(lookup.endpoints(Deadline(0.01)).error().code, Code::timed_out);
  wait_for_queries(1);
  EXPECT_TRUE(lookup.endpoints(Deadline(kHangSeconds)));
}

TEST_F(LostQueries, LeaveALimitedNumberOfThreadsBehind) {
  Lookup lookup = losing(Lookup::kMostUnanswered);
  for (std::size_t i = 0; i < Lookup::kMostUnanswered; ++i)
    EXPECT_FALSE(lookup.endpoints(Deadline(0.001)));
  wait_for_queries(Lookup::kMostUnanswered);
  EXPECT_FALSE(lookup.endpoints(Deadline(0.05)));
  EXPECT_EQ(*asked, Lookup::kMostUnanswered);
}

}  // namespace
}  // namespace chokepoint::controller
