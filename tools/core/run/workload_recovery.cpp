// The part of WorkloadDriver that concerns the recovery phase: the prolonged workload, the final
// reads and the updates that test progress.

#include <algorithm>
#include <utility>

#include "tools/core/run/check_availability.hpp"
#include "tools/core/run/evidence.hpp"
#include "tools/core/run/workload.hpp"
#include "tools/core/workload/line_protocol.hpp"

namespace ordeal::tools {
namespace {

using protocols::Operation;
using protocols::Outcome;
using protocols::OutcomeType;

constexpr sim::Duration kRetryDelay = std::chrono::milliseconds(100);
constexpr std::uint64_t kUnservedUpdatesMin = 3;  // Fewer in a row are usual under faults.

// A client program's single number is also in `values`, and an untouched counter reads as 0.
bool returns_data(const Outcome& outcome) {
  return outcome.value.value_or(0) != 0 || outcome.values.size() > (outcome.value ? 1U : 0U) ||
         !outcome.result.is_nil() ||
         std::ranges::any_of(outcome.parts, [](const auto& part) { return !part.empty(); });
}

// Deleting and dequeuing succeed even if nothing was ever stored.
bool stores_data(const Operation& operation) {
  return !is_read_only(operation) && operation.function != protocols::Function::remove &&
         operation.function != protocols::Function::dequeue;
}

// A pinned client calls only its own node, which need not be the one that serves.
// After a failure, it therefore tries the nodes in turn.
Operation with_node_after(std::size_t failures, const Scenario& scenario, Operation operation) {
  if (failures > 0 && scenario.traits().has_pinned_clients)
    operation.through = scenario.nodes[failures % scenario.nodes.size()];
  return operation;
}

// Returns false for a C++ protocol, and true for programs and running systems.
bool is_external(const Scenario& scenario) {
  return scenario.traits().rewinding != Rewinding::snapshot;
}

bool checks_service_after_healing(const Scenario& scenario) {
  return std::ranges::any_of(scenario.checks, [](const Check& check) {
    const auto* available = check.get_if<AvailabilityCheck>();
    return check.is<ProgressCheck>() || (available != nullptr && available->served_within);
  });
}

}  // namespace

RecoveryService WorkloadDriver::recovery() const {
  RecoveryService service = recovery_;
  service.open_operations =
      static_cast<std::uint64_t>(std::ranges::count_if(processes_, &Process::busy));
  service.was_last_final_read_served =
      std::ranges::none_of(processes_, &Process::is_final_read_unserved);
  return service;
}

void WorkloadDriver::count_invocation(const Operation& operation) {
  updates_.invoked += stores_data(operation);
}

void WorkloadDriver::count_outcome(const Process& process, const Operation& operation,
                                   const Outcome& outcome) {
  const bool is_update = !is_read_only(operation);
  has_tried_update_ |= is_update;
  updates_.failed += outcome.type == OutcomeType::fail && stores_data(operation);
  if (stores_data(operation))
    unserved_updates_ = shows_service(operation, outcome) ? 0 : unserved_updates_ + 1;
  const bool is_read_served = outcome.is_served() && (!is_stopping_ || is_external(scenario_));
  seems_read_only_ =
      unserved_updates_ >= kUnservedUpdatesMin && (seems_read_only_ || is_read_served);
  if (outcome.type != OutcomeType::ok) return;
  if (!updates_.has_taken_effect && updates_.invoked > updates_.failed) {
    updates_.has_taken_effect = stores_data(operation) ||
                                (returns_data(outcome) && !generator_->shows_setup_state(outcome));
  }
  ++operations_ok_;
  updates_ok_ += is_update;
  if (process.began_before_healing) has_data_at_risk_ |= is_update || returns_data(outcome);
}

void WorkloadDriver::note_response(Process& process, const Operation& operation,
                                   const Outcome& outcome) {
  const bool is_acquire = operation.function == protocols::Function::acquire;
  const bool is_missing = outcome.type == OutcomeType::info;
  process.is_unserved = !outcome.is_served();
  process.is_unanswered = is_missing && !is_acquire;
  process.was_answered |= !is_missing;
  may_have_abandoned_lock_ |= is_missing || (outcome.type == OutcomeType::fail && !is_acquire);
}

// A refused lock is no service if no client can hold one. The client of a C++ protocol may hold one
// unknowingly, because it can send a request twice.
bool WorkloadDriver::shows_service(const Operation& operation, const Outcome& outcome) const {
  if (operation.function != protocols::Function::acquire || !outcome.is_refusal)
    return outcome.is_served();
  return may_have_abandoned_lock_ || !is_external(scenario_) ||
         std::ranges::any_of(processes_, [this](const Process& process) {
           return generator_->holds_resource(process.index);
         });
}

// New updates could overwrite the evidence that a fault has destroyed data.
bool WorkloadDriver::must_preserve_data() const {
  return has_data_at_risk_ &&
         (scenario_.workload.final_reads != FinalReads::none ||
          has_check<AllPropertiesCheck>(scenario_) || has_check<PropertyCheck>(scenario_));
}

// An acknowledgment may be in flight when the faults are healed, so a prolonged workload first
// waits until the pending operations have completed or timed out.
bool WorkloadDriver::must_hold_new_operations() {
  constexpr sim::Duration kCountedAsOutage = std::chrono::milliseconds(500);
  if (!is_backing_off_ || is_stopping_) return false;
  if (must_preserve_data()) return true;
  const bool is_any_pending = std::ranges::any_of(processes_, [](const Process& process) {
    return process.busy && process.began_before_healing;
  });
  if (is_any_pending && world_.now() - healed_at_ >= kCountedAsOutage)
    recovery_.held_from = std::min(recovery_.held_from, world_.now());
  return is_any_pending;
}

bool WorkloadDriver::needs_more_updates() const {
  constexpr std::uint64_t kUpdatesMin = 3;
  constexpr std::uint64_t kReadOnlyAfter = 10;  // successful operations without any update
  const Workload& workload = scenario_.workload;
  if (workload.is_script_only() || workload.arrivals || workload.operations_max) return false;
  if (must_preserve_data()) return false;
  return updates_ok_ < kUpdatesMin && (has_tried_update_ || operations_ok_ < kReadOnlyAfter);
}

void WorkloadDriver::stop_new_operations() {
  is_stopping_ = true;
  recovery_.workload_end = world_.now();
}

// A timeout that is shorter than the normal latency says nothing about progress. Returns false if
// the timeout is at its limit. The new value applies from the next session on.
bool WorkloadDriver::double_timeout(Process& process) {
  constexpr sim::Duration kTimeoutMax = std::chrono::seconds(8);
  if (process.timeout >= kTimeoutMax) return false;
  process.timeout *= 2;
  return true;
}

void WorkloadDriver::replace_after_timeout(Process& process) {
  if (is_backing_off_ && !is_stopping_) double_timeout(process);
  renew(process);
}

void WorkloadDriver::note_recovery(Process& process, const Outcome& outcome, bool is_served) {
  recovery_.served += is_served;
  recovery_.last_error = is_served ? "" : outcome.error;
  if (is_served) {
    recovery_.waiting_since = world_.now();
    return;
  }
  if (has_check<ProgressCheck>(scenario_) && double_timeout(process)) renew(process);
  process.machine->sleep(kRetryDelay);
}

void WorkloadDriver::start_progress_updates() {
  is_history_over_ = recovery_.is_update_pending = true;
  recovery_.waiting_since = world_.now();
  backlog_.clear();
  machine(0).spawn("progress", [this] { perform_until_updated(); });
}

// Returns the next operation that changes data, or any operation if the workload has hardly any.
Operation WorkloadDriver::next_update(Process& process) {
  constexpr int kDrawsMax = 200;
  if (!is_set_up_) return *generator_->setup_operation(++setup_attempts_);
  process.request_count = std::max(process.request_count, pools_[process.home].started);
  const auto is_wanted = [this](const Operation& operation) {
    return recovery_.has_probed ? stores_data(operation) : !is_read_only(operation);
  };
  Operation operation = next_operation(process);
  for (int i = 1; i < kDrawsMax && !is_wanted(operation); ++i) operation = next_operation(process);
  return generator_->with_client_state({*process.machine, process.index, process.request_count},
                                       operation);
}

// The second update shows that the first has not blocked the service.
void WorkloadDriver::perform_until_updated() {
  Process& first = processes_.front();
  // A recorded operation must not observe the updates. Its timeout is not a lack of progress.
  const sim::Time timed_out_at =
      world_.now() + std::ranges::max_element(processes_, {}, &Process::timeout)->timeout;
  while (recovery().open_operations > 0) {
    first.machine->sleep(std::chrono::milliseconds(10));
    recovery_.waiting_since = std::min(world_.now(), timed_out_at);
  }
  for (std::size_t updates = 0, failures = 0; updates < 2;) {
    const Operation operation = with_node_after(failures, scenario_, next_update(first));
    first.was_blocked = false;
    first.client->await_service();
    const Outcome outcome = perform_unrecorded(first, operation);
    if (is_set_up_)
      generator_->on_completion({*first.machine, 0, first.request_count}, operation, outcome);
    is_set_up_ |= outcome.type == OutcomeType::ok;
    const bool is_served = shows_service(operation, outcome) || first.was_blocked;
    ++(is_served ? updates : failures);
    if (outcome.type == OutcomeType::info) renew(first);
    note_recovery(first, outcome, is_served);
  }
  recovery_.is_update_pending = false;
}

void WorkloadDriver::start_probes() {
  if (!needs_final_service(scenario_) || operations_ok_ == 0 || recovery_.final_readers > 0) return;
  const bool has_read = recovery_.served > 0;
  const bool needs_all = !has_read && scenario_.workload.final_reads == FinalReads::all;
  const auto has_lost_its_node = [&](const Process& process) {
    return !has_read && is_external(scenario_) && process.was_answered && process.is_unanswered;
  };
  // The last timeout of such a client looks like an outage of all.
  const std::optional<Outage> outage = has_read ? std::nullopt : final_outage(waits());
  const bool is_partly_down = (!outage || outage->length() <= 2 * scenario_.clients.timeout) &&
                              std::ranges::any_of(processes_, has_lost_its_node) &&
                              !std::ranges::all_of(processes_, &Process::is_unserved);
  const bool is_in_doubt = (seems_read_only_ && updates_ok_ > 0) || (outage && !is_partly_down) ||
                           (needs_all && std::ranges::any_of(processes_, &Process::is_unserved));
  if (!is_in_doubt && !is_partly_down) return;
  const ProbeGoal goal = !is_in_doubt ? ProbeGoal::own_response
                         : needs_all  ? ProbeGoal::own_service
                                      : ProbeGoal::any_service;
  is_history_over_ = recovery_.has_probed = true;
  // The run ends kProgressTimeout after `waiting_since`.
  const sim::Duration limit =
      std::max({kProgressTimeout, 4 * scenario_.clients.timeout, longest_recovery(scenario_)});
  recovery_.waiting_since = world_.now() + limit - kProgressTimeout;
  backlog_.clear();
  if (!scenario_.network.loss.is_never()) world_.network().stop_loss();
  for (std::size_t client = 0; client < client_count(); ++client) {
    if (pools_[client].is_down || !(is_in_doubt || has_lost_its_node(processes_[client]))) continue;
    recovery_.missing_probes = goal == ProbeGoal::any_service ? 1 : recovery_.missing_probes + 1;
    machine(client).spawn("probe", [=, this] { probe(processes_[client], goal); });
  }
}

// A recorded operation must not observe the updates, so it is awaited first.
void WorkloadDriver::probe(Process& process, ProbeGoal goal) {
  const auto is_recording = [](const Process& each) { return each.busy && !each.is_probing; };
  while (std::ranges::any_of(processes_, is_recording)) process.machine->sleep(kRetryDelay);
  process.is_probing = true;
  bool has_failed = false;
  for (std::size_t failures = 0; recovery_.missing_probes > 0;
       failures += goal == ProbeGoal::any_service) {
    const Operation operation = with_node_after(failures, scenario_, next_update(process));
    process.was_blocked = false;
    process.client->await_service();
    const Outcome outcome = perform_unrecorded(process, operation);
    generator_->on_completion({*process.machine, process.index, process.request_count}, operation,
                              outcome);
    if (shows_service(operation, outcome) || process.was_blocked ||
        (goal == ProbeGoal::own_response && outcome.type == OutcomeType::fail)) {
      if (recovery_.missing_probes > 0) --recovery_.missing_probes;
      return;
    }
    recovery_.last_error = outcome.error;
    // The first failure may be due to a broken session.
    if (outcome.type == OutcomeType::info ||
        (!outcome.is_refusal && !std::exchange(has_failed, true))) {
      double_timeout(process);
      renew(process);
    }
    process.machine->sleep(kRetryDelay);
  }
}

void WorkloadDriver::start_final_reads(std::function<bool(const Operation&)> is_repeated) {
  is_read_repeated_ = std::move(is_repeated);
  // No deadline can be promised to a single client while its messages are being lost.
  if (checks_service_after_healing(scenario_) && !scenario_.network.loss.is_never()) {
    recovery_.has_loss_ended_unserved = operations_ok_ == 0;
    world_.network().stop_loss();
  }
  if (!is_set_up_ && !scenario_.workload.is_script_only()) return;  // setup never succeeded
  const FinalReads readers = scenario_.workload.final_reads;
  if (readers == FinalReads::none) return;
  const std::size_t count = std::min(readers == FinalReads::one ? 1 : SIZE_MAX, client_count());
  const bool has_reads = !generator_->final_reads().empty();
  if (has_reads) backlog_.clear();  // A request that started later would make a final read stale.
  recovery_.final_readers = has_reads ? count : 0;
  recovery_.waiting_since = world_.now();
  for (std::size_t client = 0; client < count; ++client) {
    processes_[client].is_final_read_unserved = has_reads;
    machine(client).spawn("final reads", [this, client] { perform_final_reads(client); });
  }
}

// Repeats each read until it succeeds or the run ends. Without a final read, a checker would take
// an earlier read for the final state.
void WorkloadDriver::perform_final_reads(std::size_t client) {
  Process& process = processes_[client];
  while (is_busy(client) || pools_[client].outstanding != 0) {
    machine(client).sleep(std::chrono::milliseconds(10));
  }
  process.is_at_final_reads = true;
  const bool needs_own_node = scenario_.workload.final_reads == FinalReads::all;
  std::size_t failures = 0;
  if (is_read_repeated_) renew(process);
  std::vector<Operation> reads = generator_->final_reads();
  for (std::size_t next = 0; next < reads.size();) {
    if (is_history_over_) return;
    const Operation read = reads[next];
    const Outcome outcome = perform(client, with_node_after(failures, scenario_, read));
    if (is_history_over_) return;
    process.is_final_read_unserved = outcome.type != OutcomeType::ok;
    failures += process.is_final_read_unserved && !needs_own_node;
    note_recovery(process, outcome, outcome.type == OutcomeType::ok);
    if (is_read_repeated_ && outcome.type == OutcomeType::fail) renew(process);
    if (outcome.type != OutcomeType::ok || generator_->has_more_to_read(outcome)) continue;
    ++next;
    if (!is_read_repeated_ || !is_read_repeated_(read)) continue;
    reads.push_back(read);
    // A new process would poll the whole log again.
    if (read.function != protocols::Function::poll) renew(process);
  }
  if (recovery_.final_readers > 0) --recovery_.final_readers;
  recovery_.has_final_reads = true;
}

}  // namespace ordeal::tools
