#include "controller/probes/client_pool.h"

#include <mutex>
#include <utility>
#include <vector>

#include "controller/probes/one_line.h"

namespace chokepoint::controller {
namespace {

class ClientPool final : public Asker {
 public:
  ClientPool(ClientFactory factory, std::unique_ptr<Asker> first)
      : factory_(std::move(factory)), first_(*first) {
    idle_.push_back(std::move(first));
  }

  bool allows_overlap() const override { return true; }
  std::string awaits() const override { return first_.awaits(); }
  void begin_faults(const std::vector<v1::OfferedLie>& lies) override { first_.begin_faults(lies); }
  v1::ProbeCoverage coverage() const override { return first_.coverage(); }

  Answer ask() override {
    Result<std::unique_ptr<Asker>> client = acquire();
    if (!client)
      return {.is_good = false, .text = one_line(client.error().message), .is_missing = true};
    Answer answer = (*client)->ask();
    const std::lock_guard lock(mutex_);
    idle_.push_back(*std::move(client));
    return answer;
  }

 private:
  Result<std::unique_ptr<Asker>> acquire() {
    const std::lock_guard lock(mutex_);
    if (idle_.empty()) return factory_();
    std::unique_ptr<Asker> client = std::move(idle_.back());
    idle_.pop_back();
    return client;
  }

  ClientFactory factory_;
  Asker& first_;  // clients share what they know of the answers
  std::mutex mutex_;
  std::vector<std::unique_ptr<Asker>> idle_;
};

}  // namespace

Result<std::unique_ptr<Asker>> make_client_pool(ClientFactory factory) {
  Result<std::unique_ptr<Asker>> first = factory();
  if (!first) return first.error();
  return std::unique_ptr<Asker>(
      std::make_unique<ClientPool>(std::move(factory), *std::move(first)));
}

}  // namespace chokepoint::controller
