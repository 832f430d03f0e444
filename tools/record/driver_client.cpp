#include "tools/record/driver_client.hpp"

#include <unistd.h>

#include <exception>
#include <utility>

#include "sim/core/fiber.hpp"
#include "tools/record/drivers/store_address.hpp"
#include "tools/support/log.hpp"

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
  DriverClient(std::shared_ptr<DriverFibers> pools, const DriverSpec& row, DriverContext place,
               std::string mark, bool failed_cas_is_evidence, int stderr_fd)
      : pools_(std::move(pools)),
        mark_(std::move(mark)),
        failed_cas_is_evidence_(failed_cas_is_evidence),
        stderr_fd_(stderr_fd) {
    place.waiting = this;
    driver_ = row.make(place);
  }
  DriverClient(const DriverClient&) = delete;
  DriverClient& operator=(const DriverClient&) = delete;
  ~DriverClient() override {
    if (fiber_ != nullptr) pools_->fibers.kill(*fiber_);
  }

  void invoke(const PendingOperation& asked) override {
    operation_ = asked.operation;
    operation_.key += mark_;
    for (protocols::MicroOperation& part : operation_.parts) part.key += mark_;
    id_ = asked.id;
    fiber_ = &pools_->fibers.begin([this] { outcome_ = driver_->run(operation_, id_); });
    go_on();
  }

  pollfd awaits() const override { return awaits_; }

  std::optional<Outcome> answer(const PendingOperation* /*asked*/) override {
    if (fiber_ != nullptr) go_on();
    if (fiber_ != nullptr) return std::nullopt;
    if (outcome_ && outcome_->ending != protocols::Ending::ok && !outcome_->is_refusal) {
      if (failed_cas_is_evidence_ && operation_.function == protocols::Function::cas) {
        outcome_->ending = protocols::Ending::info;
      }
      const std::string line = outcome_->error + '\n';
      [[maybe_unused]] const ssize_t written = ::write(stderr_fd_, line.data(), line.size());
    }
    return std::exchange(outcome_, std::nullopt);
  }

 private:
  void for_socket(int socket, short events) override {
    awaits_ = {socket, events, 0};
    pools_->fibers.park();
  }

  void go_on() {
    std::exception_ptr failure;
    if (!pools_->fibers.resume(*fiber_, failure)) return;
    fiber_ = nullptr;
    awaits_ = {-1, 0, 0};
    if (failure) std::rethrow_exception(failure);
  }

  std::shared_ptr<DriverFibers> pools_;
  std::string mark_;
  bool failed_cas_is_evidence_;
  int stderr_fd_;
  std::unique_ptr<Driver> driver_;
  Operation operation_;
  std::string id_;
  sim::Fiber* fiber_ = nullptr;  // set while an operation is pending
  std::optional<Outcome> outcome_;
  pollfd awaits_ = {-1, 0, 0};
};

}  // namespace

StartClient start_drivers(const DriverPlan& plan, const std::string& mark, int stderr_fd) {
  const DriverSpec* row = find_driver(plan.addresses.front());
  const auto addresses = std::make_shared<std::vector<std::string>>(plan.addresses);
  return [=, pools = std::make_shared<DriverFibers>()](
             std::size_t client, std::size_t incarnation,
             std::string& /*error*/) -> std::unique_ptr<SystemClient> {
    // A client that is restarted after getting no response moves to the next address.
    const std::size_t home = (client + incarnation) % addresses->size();
    const StoreAddress address = read_store_address((*addresses)[home]);  // without the password
    log_at(incarnation == 0 ? LogLevel::kInfo : LogLevel::kDebug, "client ", client, " uses the ",
           row->name, " driver with ", address.host,
           address.port == 0 ? "" : ':' + std::to_string(address.port));
    const DriverContext place{addresses, home, plan.workload, plan.isolation, plan.deduplicates};
    return std::make_unique<DriverClient>(pools, *row, place, mark, plan.failed_cas_is_evidence,
                                          stderr_fd);
  };
}

}  // namespace ordeal::tools
