#include "tools/backends/record/real_client.hpp"

#include <unistd.h>

#include <algorithm>

#include "tools/backends/drivers/store_address.hpp"
#include "tools/backends/record/stderr_capture.hpp"
#include "tools/core/scenario/text_values.hpp"
#include "tools/core/support/log.hpp"
#include "tools/core/workload/poll_offsets.hpp"

namespace ordeal::tools {
namespace {

using namespace std::chrono_literals;
using protocols::Operation;
using protocols::Outcome;
using protocols::OutcomeType;

// Returns the time in milliseconds and our process id, in base 36.
std::string new_key_suffix() {
  constexpr std::uint64_t kProcessIds = 1 << 22;
  const auto now_ms =
      static_cast<std::uint64_t>(std::chrono::system_clock::now().time_since_epoch() / 1ms);
  std::string digits;
  for (auto rest = now_ms * kProcessIds + static_cast<std::uint64_t>(::getpid()); rest > 0;
       rest /= 36) {
    digits.insert(0, 1, "0123456789abcdefghijklmnopqrstuvwxyz"[rest % 36]);
  }
  return '_' + digits;
}

class RealClient final : public protocols::Client, SocketWait {
 public:
  RealClient(RealClients& shared, sim::Node& machine, std::size_t index, sim::Duration timeout)
      : shared_(shared), machine_(machine), index_(index), timeout_(timeout) {}

  void await_service() override {
    shared_.is_set_up = true;  // Only the setup is performed without this call.
    sleep_until(slot_.backoff_end);
    const bool was_idle = machine_.world().now() > responded_at_;
    if (was_idle && program_ != nullptr && program_->is_unusable()) disconnect();
    connect();
  }

  Outcome perform(const Operation& requested) override {
    Operation operation = requested;
    operation.key += shared_.key_suffix;
    for (protocols::MicroOperation& part : operation.parts) part.key += shared_.key_suffix;
    poll_offsets_.seek(operation);
    Outcome outcome = perform_with_retries(operation);
    poll_offsets_.advance(operation, outcome);
    conclude(requested, outcome);
    return outcome;
  }

 private:
  struct TimedOut {};

  void sleep_until(sim::Time time) {
    if (time > machine_.world().now()) machine_.sleep(time - machine_.world().now());
  }

  void for_socket(int socket, short events) override {
    if (machine_.world().now() > deadline_ ||
        !shared_.poller.await(machine_.kernel(), {socket, events, 0}, deadline_))
      throw TimedOut{};
  }

  void connect() {
    if (connection_) return;
    is_connection_new_ = true;
    if (shared_.system.command.empty()) return connect_driver();
    auto program = std::make_unique<ProgramDriver>(shared_.programs, waiting_);
    const std::size_t number = (index_ + shared_.rotation) % shared_.slots.size() + 1;
    const Status started = program->start(shared_.system.command, number);
    if (!started.ok()) machine_.kernel().fail(sim::FailureKind::program, started.error().message);
    program_ = program.get();
    connection_ = std::move(program);
  }

  // Each further connection of a client prefers the next address.
  void connect_driver() {
    DriverContext context = shared_.drivers;
    context.preferred_address = (index_ + slot_.connections) % context.addresses->size();
    context.waiting = this;
    const DriverSpec& spec = *find_driver(context.addresses->front());
    const StoreAddress address =  // without the password
        read_store_address((*context.addresses)[context.preferred_address]);
    log_at(slot_.connections++ == 0 ? LogLevel::info : LogLevel::debug, "client ", index_,
           " uses the ", spec.name, " driver with ", address.host,
           address.port == 0 ? "" : ':' + std::to_string(address.port));
    connection_ = spec.make(context);
  }

  void disconnect() {
    connection_.reset();
    program_ = nullptr;
  }

  // After an attempt with an unknown outcome, only success is definite: the earlier attempt may
  // take effect although a later one fails.
  Outcome perform_with_retries(const Operation& operation) {
    const std::string id = std::to_string(++shared_.operations) + shared_.key_suffix;
    for (int retries = 0;; ++retries) {
      Outcome outcome = attempt(operation, id);
      const bool is_last = outcome.is_served() || retries == shared_.system.max_retries;
      shared_.disturbance.unserved += !outcome.is_served();
      if (outcome.type == OutcomeType::fail && retries > 0)
        outcome = Outcome::in_doubt("the retry failed: " + outcome.error);
      if (outcome.type != OutcomeType::info || is_last) return outcome;
      shared_.retried += retries == 0;
      disconnect();
      machine_.sleep(100ms * (1 << std::min(retries, 4)));
    }
  }

  // The history takes its times from the World, which lags behind real time. That is safe for an
  // invocation. For a completion, the World must first reach the time at which it was read.
  Outcome attempt(const Operation& operation, const std::string& id) {
    connect();
    const sim::Time sent_at = shared_.poller.now();
    deadline_ = sent_at + timeout_ + (is_connection_new_ ? shared_.start_allowance : 0s);
    Outcome outcome = exchange(operation, id);
    responded_at_ = shared_.poller.now();
    sleep_until(responded_at_);
    if (outcome.type == OutcomeType::info) return outcome;
    sim::Duration& slowest = std::exchange(is_connection_new_, false) ? shared_.slowest_start
                                                                      : shared_.disturbance.slowest;
    slowest = std::max(slowest, responded_at_ - sent_at);
    slot_.has_responded = true;
    return outcome;
  }

  Outcome exchange(const Operation& operation, const std::string& id) try {
    Outcome outcome = connection_->run(operation, id);
    if (program_ != nullptr || outcome.is_served()) return outcome;
    if (shared_.failed_cas_is_evidence && operation.function == protocols::Function::cas)
      outcome.type = OutcomeType::info;
    const std::string line = outcome.error + '\n';
    [[maybe_unused]] const ssize_t written =
        ::write(shared_.stderr_file.number(), line.data(), line.size());
    return outcome;
  } catch (const TimedOut&) {
    return Outcome::in_doubt("no answer");
  }

  // After a failure, a client backs off exponentially, so that it does not try 100,000 times a
  // second. A failed setup is tried with the next `{client}` number.
  void conclude(const Operation& operation, const Outcome& outcome) {
    const bool is_ok = outcome.type == OutcomeType::ok;
    if (is_ok) slot_.consecutive_failures = 0;
    if (!shared_.is_set_up) {
      if (!is_ok || shared_.rotation != 0) disconnect();
      shared_.rotation = is_ok ? 0 : shared_.rotation + 1;
    } else if (is_ok) {
      shared_.on_success(operation, outcome);
    } else if (!outcome.is_refusal || operation.function == protocols::Function::acquire) {
      const auto backoff = 1ms * (1 << std::min(slot_.consecutive_failures++, 7));
      slot_.backoff_end = responded_at_ + std::min(backoff, 100ms);
    }
  }

  RealClients& shared_;
  sim::Node& machine_;
  std::size_t index_;
  sim::Duration timeout_;
  RealClients::Slot& slot_ = shared_.slots[index_];
  SocketWait& waiting_ = *this;
  std::unique_ptr<Driver> connection_;
  ProgramDriver* program_ = nullptr;  // the connection, if it is a program
  bool is_connection_new_ = true;     // it has had no definite response
  sim::Time deadline_{};
  sim::Time responded_at_{};
  PollOffsets poll_offsets_;
};

}  // namespace

RealClients::RealClients(const Scenario& scenario)
    : system(*running_system_of(scenario)),
      stderr_file(open_capture_file()),
      programs{find_workload(scenario.workload.kind)->make(scenario.workload, 1),
               system.max_retries > 0, stderr_file.number(), has_text_values(scenario)},
      drivers{std::make_shared<std::vector<std::string>>(system.urls), 0, scenario.workload.kind,
              system.isolation, system.max_retries > 0},
      key_suffix(new_key_suffix()),
      slots(static_cast<std::size_t>(scenario.clients.count)) {
  std::ranges::replace(drivers.isolation, '-', ' ');
}

std::unique_ptr<protocols::Client> RealClients::make(sim::Node& machine,
                                                     protocols::ProcessNumber process,
                                                     sim::Duration timeout) {
  const std::size_t index = static_cast<std::size_t>(process - 1) % slots.size();
  rotation += rotates;
  const std::size_t turn = rotates ? (index + rotation) % slots.size() : index;
  if (!system.timeouts.empty()) timeout = system.timeouts[turn % system.timeouts.size()];
  return std::make_unique<RealClient>(*this, machine, index, timeout);
}

bool RealClients::keep_failing() const {
  constexpr std::size_t kSetupAttemptsMax = 20;
  constexpr int kFailuresMax = 8;
  if (!is_set_up) return rotation >= kSetupAttemptsMax;
  return std::ranges::min(slots, {}, &Slot::consecutive_failures).consecutive_failures >=
         kFailuresMax;
}

}  // namespace ordeal::tools
