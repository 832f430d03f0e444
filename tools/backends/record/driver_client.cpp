#include "tools/backends/record/driver_client.hpp"

#include <unistd.h>

#include <exception>
#include <utility>

#include "sim/core/fiber.hpp"
#include "tools/backends/drivers/store_address.hpp"
#include "tools/core/support/log.hpp"

namespace ordeal::tools {
namespace {

using protocols::Operation;
using protocols::Outcome;

// Client libraries need a large stack for name resolution and certificate checks.
constexpr std::size_t kDriverStack = 512 * 1024;

struct DriverFibers {
  sim::StackPool stacks{kDriverStack};
  sim::FiberPool fibers{stacks};
};

class DriverClient final : public SystemClient, SocketWait {
 public:
  DriverClient(std::shared_ptr<DriverFibers> pools, const DriverSpec& spec, DriverContext place,
               std::string key_suffix, bool failed_cas_is_evidence, int stderr_fd)
      : pools_(std::move(pools)),
        key_suffix_(std::move(key_suffix)),
        failed_cas_is_evidence_(failed_cas_is_evidence),
        stderr_fd_(stderr_fd) {
    place.waiting = this;
    driver_ = spec.make(place);
  }
  DriverClient(const DriverClient&) = delete;
  DriverClient& operator=(const DriverClient&) = delete;
  ~DriverClient() override {
    if (fiber_ != nullptr) pools_->fibers.kill(*fiber_);
  }

  void invoke(const PendingOperation& pending) override {
    operation_ = pending.operation;
    operation_.key += key_suffix_;
    for (protocols::MicroOperation& part : operation_.parts) part.key += key_suffix_;
    id_ = pending.id;
    fiber_ = &pools_->fibers.begin([this] { outcome_ = driver_->run(operation_, id_); });
    resume_fiber();
  }

  pollfd poll_target() const override { return poll_target_; }

  std::optional<Outcome> poll_outcome(const PendingOperation* /*pending*/) override {
    if (fiber_ != nullptr) resume_fiber();
    if (fiber_ != nullptr) return std::nullopt;
    if (outcome_ && outcome_->type != protocols::OutcomeType::ok && !outcome_->is_refusal) {
      if (failed_cas_is_evidence_ && operation_.function == protocols::Function::cas) {
        outcome_->type = protocols::OutcomeType::info;
      }
      const std::string line = outcome_->error + '\n';
      [[maybe_unused]] const ssize_t written = ::write(stderr_fd_, line.data(), line.size());
    }
    return std::exchange(outcome_, std::nullopt);
  }

 private:
  void for_socket(int socket, short events) override {
    poll_target_ = {socket, events, 0};
    pools_->fibers.park();
  }

  void resume_fiber() {
    std::exception_ptr failure;
    if (!pools_->fibers.resume(*fiber_, failure)) return;
    fiber_ = nullptr;
    poll_target_ = {-1, 0, 0};
    if (failure) std::rethrow_exception(failure);
  }

  std::shared_ptr<DriverFibers> pools_;
  std::string key_suffix_;
  bool failed_cas_is_evidence_;
  int stderr_fd_;
  std::unique_ptr<Driver> driver_;
  Operation operation_;
  std::string id_;
  sim::Fiber* fiber_ = nullptr;  // set while an operation is pending
  std::optional<Outcome> outcome_;
  pollfd poll_target_ = {-1, 0, 0};
};

}  // namespace

ClientFactory driver_client_factory(const DriverPlan& plan, const std::string& key_suffix,
                                    int stderr_fd) {
  const DriverSpec* spec = find_driver(plan.addresses.front());
  const auto addresses = std::make_shared<std::vector<std::string>>(plan.addresses);
  return [=, pools = std::make_shared<DriverFibers>()](
             std::size_t client, std::size_t incarnation) -> std::unique_ptr<SystemClient> {
    // A client that is restarted after getting no response moves to the next address.
    const std::size_t home = (client + incarnation) % addresses->size();
    const StoreAddress address = read_store_address((*addresses)[home]);  // without the password
    log_at(incarnation == 0 ? LogLevel::info : LogLevel::debug, "client ", client, " uses the ",
           spec->name, " driver with ", address.host,
           address.port == 0 ? "" : ':' + std::to_string(address.port));
    const DriverContext place{addresses, home, plan.workload, plan.isolation, plan.deduplicates};
    return std::make_unique<DriverClient>(pools, *spec, place, key_suffix,
                                          plan.failed_cas_is_evidence, stderr_fd);
  };
}

}  // namespace ordeal::tools
