#include "controller/probes/command_run.h"
#include "controller/probes/kinds.h"

namespace chokepoint::controller {
namespace {

class CommandAsker final : public Asker {
 public:
  CommandAsker(std::vector<std::string> words, double timeout)
      : command_(std::move(words)), timeout_(timeout) {}

  Answer ask() override {
    const Deadline deadline(timeout_);
    return answer_of(command_.run(deadline), deadline);
  }

  v1::ProbeCoverage coverage() const override { return owners_coverage(); }

 private:
  CommandRun command_;
  double timeout_;
};

}  // namespace

Result<std::unique_ptr<Asker>> make_command_asker(const v1::CommandProbe& probe, double timeout) {
  const auto& words = probe.command();
  if (Status runnable = check_command(words); !runnable) return runnable.error();
  return std::unique_ptr<Asker>(std::make_unique<CommandAsker>(
      std::vector<std::string>(words.begin(), words.end()), timeout));
}

}  // namespace chokepoint::controller
