#pragma once
// A real agent that is connected to a controller of the test.

#include "agents/system/wait.h"
#include "tests/agents/link/controller.h"
#include "tests/paths.h"

namespace chokepoint::agents {

constexpr std::uint16_t kPortOfAnotherUser = 17'443;

// In seconds, for tests that await a heartbeat. An agent sends three in each lease.
constexpr int kLeaseForHeartbeats = 15;

class Attend : public MountingTest {
 protected:
  ~Attend() override {
    if (agent_ > 0) ::kill(agent_, SIGKILL);
    if (agent_ > 0) ::waitpid(agent_, nullptr, 0);
    wait_until([&] { return host_.programs().empty(); }, 10);  // the core ends after its guardian
  }

  void start_controller() {
    auto& controller = controller_.emplace("127.0.0.1:0", grpc::InsecureServerCredentials());
    start_agent(fmt::format("controller: {{address: '127.0.0.1:{}'}}\nmetrics: {}/metrics.prom\n",
                            controller.port(), host_.folder().string()));
    ASSERT_TRUE(controller.hello());
    before_ = file_text();
  }

  void start_agent(const std::string& controller) {
    host_.write("agent.yaml", host_.config_text() + controller);
    const std::string out = (host_.folder() / "out").string();
    const std::string config = (host_.folder() / "agent.yaml").string();
    agent_ = ::fork();
    if (agent_ == 0) {
      const int to = ::open(out.c_str(), O_WRONLY | O_CREAT | O_APPEND, 0600);
      ::dup2(to, 1);
      ::dup2(to, 2);
      ::execl(built_program("chokepoint-agent").c_str(), "chokepoint-agent", "run", "--config",
              config.c_str(), nullptr);
      ::_exit(127);
    }
  }

  // The guardian is the process that was started.
  pid_t core() const {
    return family_of(identify_process(agent_).value_or(v1::ProcessIdentity())).at(1).pid();
  }

  int agent_exit() {
    int status = 0;
    ::waitpid(agent_, &status, 0);
    agent_ = -1;
    return WIFEXITED(status) ? WEXITSTATUS(status) : -WTERMSIG(status);
  }
  std::string text_of(const std::string& name) const {
    std::ifstream file(host_.folder() / name);
    std::ostringstream text;
    text << file.rdbuf();
    return text.str();
  }
  std::string file_text() const { return text_of("features.map"); }
  bool is_whole_within(double seconds) const {
    return wait_until([this] { return file_text() == before_; }, seconds);
  }

  Host host_{kLongTestLease};
  std::optional<Controller> controller_;
  pid_t agent_ = -1;
  std::string before_;
};

}  // namespace chokepoint::agents
