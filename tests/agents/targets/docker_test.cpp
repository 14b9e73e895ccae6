// What Docker answers, as recorded from 20.10. lab/staging/compose asks a real one.
#include "agents/targets/docker.h"

#include <gmock/gmock.h>

#include "agents/system/process.h"
#include "tests/agents/targets/fake_runtime.h"

namespace chokepoint::agents {
namespace {

using ::testing::HasSubstr;

std::string answer(const std::string& status, const std::string& json) {
  return "HTTP/1.0 " + status + "\r\nContent-Type: application/json\r\n\r\n" + json;
}

v1::ComposeTarget cart() {
  v1::ComposeTarget target;
  target.set_service("shop/cart");
  target.set_number(2);
  return target;
}

TEST(Docker, FindsAContainerOfAComposeService) {
  FakeRuntime runtime({answer("200 OK", R"([{"Id": "a2"}])"), answer("200 OK", "[]")});
  const Docker docker(runtime.path());

  const auto found = docker.find(cart());
  const auto missing = docker.find(cart());

  ASSERT_TRUE(found) << found.error().message;
  EXPECT_EQ(*found, "a2");
  EXPECT_EQ(missing.error().code, Code::not_found);
  for (const char* const label : {"project%3Dshop", "service%3Dcart", "container-number%3D2"}) {
    EXPECT_THAT(runtime.asked(), HasSubstr(label));
  }
}

TEST(Docker, UsesTheVersionThatTheDaemonAnnounces) {
  for (const auto& [pong, request] :
       {std::pair("HTTP/1.0 200 OK\r\nApi-Version: 1.41\r\n\r\nOK", "POST /v1.41/containers/c/"),
        {"HTTP/1.0 200 OK\r\nAPI-Version:1.52\r\nOstype: linux\r\n\r\n", "POST /v1.52/containers/"},
        {"HTTP/1.0 200 OK\r\nApi-Version: 1.0/../x\r\n\r\n", "POST /containers/c/"},
        {"HTTP/1.0 200 OK\r\nApi-Version:\r\n\r\n", "POST /containers/c/"},
        {"HTTP/1.0 403 Forbidden\r\n\r\n", "POST /containers/c/"}}) {
    FakeRuntime runtime({answer("204 No Content", "")}, pong);
    EXPECT_TRUE(Docker(runtime.path()).start("c"));
    EXPECT_THAT(runtime.asked(), ::testing::StartsWith(request));
  }
}

TEST(Docker, NeverGuessesBetweenContainers) {
  FakeRuntime runtime(
      {answer("200 OK",
              R"([{"Id": "a", "Labels": {"com.docker.compose.oneoff": "True"}}, {"Id": "b"}])"),
       answer("200 OK", R"([{"Id": "a"}, {"Id": "b"}])")});
  const Docker docker(runtime.path());
  EXPECT_EQ(*docker.find(cart()), "b");
  EXPECT_THAT(docker.find(cart()).error().message, HasSubstr("'shop/cart': a, b"));
}

TEST(Docker, SaysWhatAContainerRuns) {
  const std::string pid = std::to_string(::getpid());
  FakeRuntime runtime({answer("200 OK", R"({"Id": "c", "State": {"Pid": )" + pid + "}}"),
                       answer("200 OK", R"({"Id": "c", "State": {"Pid": 0}})")});
  const Docker docker(runtime.path());

  const auto running = docker.inspect("c");
  const auto stopped = docker.inspect("c");

  ASSERT_TRUE(running && stopped);
  EXPECT_EQ(running->process.started(), identify_process(::getpid())->started());
  EXPECT_EQ(stopped->process.pid(), 0);
}

TEST(Docker, KillsWhatRunsAndStartsWhatDoesNot) {
  FakeRuntime runtime(
      {answer("204 No Content", ""), answer("409 Conflict", R"({"message": "c is not running"})"),
       answer("200 OK", R"({"Id": "c", "State": {"Pid": 0}})"), answer("304 Not Modified", ""),
       answer("404 Not Found", R"({"message": "No such container: c"})")});
  const Docker docker(runtime.path());

  EXPECT_TRUE(docker.kill("c"));
  EXPECT_TRUE(docker.kill("c")) << "it is down already";
  EXPECT_TRUE(docker.start("c")) << "it runs already";
  const Status gone = docker.start("c");
  ASSERT_FALSE(gone);
  EXPECT_EQ(gone.error().code, Code::not_found);
  EXPECT_EQ(gone.error().message, "Docker refuses: No such container: c");
}

TEST(Docker, IsNotBelievedWhenItAnswersNonsense) {
  for (const std::string& nonsense :
       {std::string("nonsense"), answer("200 OK", "nonsense"), answer("200 OK", "[1, {}]"),
        answer("200 OK", R"({"Id": 7, "State": {"Pid": "7"}})")}) {
    FakeRuntime runtime({nonsense, nonsense});
    const Docker docker(runtime.path());
    EXPECT_FALSE(docker.inspect("c")) << nonsense;
    EXPECT_FALSE(docker.find(cart())) << nonsense;
  }
}

TEST(Docker, IsNotTakenForAnEmptyOneWhenItIsGone) {
  const auto found = Docker("/no/such/socket").find(cart());
  ASSERT_FALSE(found);
  EXPECT_EQ(found.error().code, Code::unavailable);
  EXPECT_THAT(found.error().message, HasSubstr("no container runtime listens"));
}

}  // namespace
}  // namespace chokepoint::agents
