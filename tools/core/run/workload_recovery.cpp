// The part of WorkloadDriver that concerns the recovery phase: the prolonged workload, the final
// reads, the updates that test progress, and the probes.

#include <algorithm>
#include <utility>

#include "tools/core/run/check_availability.hpp"
#include "tools/core/run/check_load.hpp"
#include "tools/core/run/check_run.hpp"
#include "tools/core/run/evidence.hpp"
#include "tools/core/run/workload.hpp"
#include "tools/core/workload/line_protocol.hpp"

namespace ordeal::tools {
namespace {

using protocols::Operation;
using protocols::Outcome;
using protocols::OutcomeType;

constexpr sim::Duration kRetryDelay = std::chrono::milliseconds(100);

// A client program's single number is also in `values`, and an untouched counter reads as 0.
bool returns_data(const Outcome& outcome) {
  return outcome.value.value_or(0) != 0 || outcome.values.size() > (outcome.value ? 1U : 0U) ||
         !outcome.result.is_nil() ||
         std::ranges::any_of(outcome.parts, [](const auto& part) { return !part.empty(); });
}

// A pinned client calls only its own node, which need not be the one that serves.
// After a failure, it therefore tries the nodes in turn.
Operation with_node_after(std::size_t failures, const Scenario& scenario, Operation operation) {
  if (failures > 0 && scenario.traits().has_pinned_clients)
    operation.through = scenario.nodes[failures % scenario.nodes.size()];
  return operation;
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
  if (outcome.type != OutcomeType::ok) return;
  if (!updates_.has_taken_effect && updates_.invoked > updates_.failed) {
    updates_.has_taken_effect = stores_data(operation) ||
                                (returns_data(outcome) && !generator_->shows_setup_state(outcome));
  }
  if (!is_update && returns_data(outcome) && !has_read_change_) {
    constexpr std::uint64_t kUpdatesMin = 10;  // Fewer transfers may cancel each other out.
    has_read_change_ = !generator_->shows_setup_state(outcome);
    updates_.are_invisible = !has_read_change_ && updates_ok_ >= kUpdatesMin;
  }
  ++operations_ok_;
  updates_ok_ += is_update;
  if (process.began_before_healing) has_data_at_risk_ |= is_update || returns_data(outcome);
}

Outcome WorkloadDriver::call(Process& process, const Operation& operation) {
  const bool is_acquire = operation.function == protocols::Function::acquire;
  if (is_acquire) process.lock = operation.key;
  const sim::Time began = world_.now();
  process.was_blocked = false;
  Outcome outcome = process.client->perform(operation);
  const bool is_served =
      process.was_blocked ||
      (is_acquire && outcome.is_refusal ? is_held(operation.key) : outcome.is_served());
  const bool has_timed_out = world_.now() - began >= process.timeout;
  if (process.is_at_final_reads && !is_served) recovery_.is_silent = has_timed_out;
  if (is_set_up_ || (process.is_probing && !is_served))
    monitor_.add({process.home, operation, outcome, world_.now(), has_timed_out, is_served});
  return outcome;
}

bool WorkloadDriver::is_held(const std::string& lock) const {
  return std::ranges::any_of(processes_, [&](const Process& process) {
    return process.lock == lock && generator_->holds_resource(process.index);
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
  monitor_.end_workload();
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

// Returns the next operation that is wanted, or another one if the workload has hardly any.
Operation WorkloadDriver::draw_operation(Process& process,
                                         const std::function<bool(const Operation&)>& is_wanted) {
  constexpr int kDrawsMax = 200;
  if (!is_set_up_) return *generator_->setup_operation(++setup_attempts_);
  process.request_count = std::max(process.request_count, pools_[process.home].started);
  Operation operation = next_operation(process);
  for (int i = 1; i < kDrawsMax && !is_wanted(operation); ++i) operation = next_operation(process);
  return generator_->with_client_state({*process.machine, process.index, process.request_count},
                                       operation);
}

Outcome WorkloadDriver::perform_probe(Process& process, const Operation& operation) {
  process.client->await_service();
  const Outcome outcome = perform_unrecorded(process, operation);
  if (is_set_up_)
    generator_->on_completion({*process.machine, process.index, process.request_count}, operation,
                              outcome);
  is_set_up_ |= outcome.type == OutcomeType::ok;
  return outcome;
}

// A program may report a held lock with any error, or wait for it. Blocks the first client.
void WorkloadDriver::release_locks() {
  const auto is_release = [](const Operation& each) {
    return each.function == protocols::Function::release;
  };
  for (Process& process : processes_) {
    if (!generator_->holds_resource(process.index) || !process.client ||
        pools_[process.home].is_down)
      continue;
    process.busy = true;
    process.machine->spawn("release", [=, this, &process] {
      if (perform_probe(process, draw_operation(process, is_release)).type == OutcomeType::info)
        renew(process);
    });
  }
  while (recovery().open_operations > 0) machine(0).sleep(std::chrono::milliseconds(10));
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
  if (scenario_.traits().is_external()) release_locks();
  for (std::size_t updates = 0, failures = 0; updates < 2;) {
    const Operation operation =
        with_node_after(failures, scenario_, draw_operation(first, std::not_fn(&is_read_only)));
    const Outcome outcome = perform_probe(first, operation);
    bool is_served = outcome.is_served() || first.was_blocked;
    if (operation.function == protocols::Function::acquire && outcome.is_refusal &&
        scenario_.traits().is_external())
      is_served = monitor_.may_be_orphaned(operation.key);
    ++(is_served ? updates : failures);
    if (outcome.type == OutcomeType::info) renew(first);
    note_recovery(first, outcome, is_served);
  }
  recovery_.is_update_pending = false;
}

// Probes would distort the figures that explain a violation of `recovery`. If that may be a known
// failure, they must still distinguish a slow recovery from none.
void WorkloadDriver::add_faults(const std::vector<sim::FaultRecord>& faults) {
  monitor_.add_faults(faults);
  if (!has_check<RecoveryTimeCheck>(scenario_) || !scenario_.known_failures.empty()) return;
  const std::optional<Outage> outage = final_outage(waits());
  is_outage_reported_ = outage && violates_recovery_check(scenario_, faults, *outage);
}

bool WorkloadDriver::test_service(const std::function<bool()>& may_probe) {
  if (service_test_ == ServiceTest::not_begun && has_check<ProgressCheck>(scenario_) &&
      !recovery().are_final_reads_stalled()) {
    service_test_ = ServiceTest::progress;
    start_progress_updates();
  }
  if (recovery_.is_update_pending) return world_.now() - recovery_.waiting_since < kProgressTimeout;
  if (std::exchange(service_test_, ServiceTest::probes) != ServiceTest::probes && may_probe())
    start_probes();
  if (probing_clients_ == 0 || monitor_.suspicion_count() == 0) return false;
  const sim::Duration limit =
      std::max({kProgressTimeout, 4 * scenario_.clients.timeout, longest_recovery(scenario_)});
  if (world_.now() - probes_advanced_at_ < limit) return true;
  recovery_.missing_service = monitor_.suspicion_text();
  recovery_.is_silent = monitor_.is_silent();
  return false;
}

// If the final reads have stalled only briefly, the probes distinguish a hang from a slow recovery.
void WorkloadDriver::raise_suspicions() {
  // Such a run is inconclusive in any case. Only a sweep needs to know whether it was unlucky.
  const bool has_never_served =
      operations_ok_ == 0 || (!updates_.has_taken_effect && updates_.invoked > 0);
  const bool is_recording = scenario_.traits().is_external() && !scenario_.traits().runs_processes;
  if (has_never_served && is_recording) return;
  const bool is_stalled = recovery().are_final_reads_stalled();
  const bool is_stall_reported = (operations_ok_ > 0 && scenario_.network.loss.is_never()) ||
                                 has_check<ProgressCheck>(scenario_);
  if (is_stalled && is_stall_reported && world_.now() - recovery_.waiting_since >= kProgressTimeout)
    return;
  monitor_.suspect_unserved(!generator_->final_reads().empty());
  if (scenario_.server_traits().has_twin) {
    if (world_.now() - processes_.front().waits_since.value_or(world_.now()) > kTwinCommandTimeMax)
      monitor_.suspect_outage();
  } else if (has_never_served || is_stalled || (recovery_.served == 0 && final_outage(waits()))) {
    monitor_.suspect_outage();
  }
  for (const Process& process : processes_) {
    if (process.is_final_read_unserved)
      monitor_.suspect_final_read(process.home, process.final_read);
  }
}

void WorkloadDriver::start_probes() {
  if (!needs_final_service(scenario_) || is_outage_reported_ || processes_.empty()) return;
  raise_suspicions();
  if (monitor_.suspicion_count() == 0) return;
  is_history_over_ = true;
  recovery_.probes_began = probes_advanced_at_ = world_.now();
  backlog_.clear();
  if (!scenario_.network.loss.is_never()) {
    recovery_.has_loss_ended_unserved |= operations_ok_ == 0;
    world_.network().stop_loss();
  }
  for (Process& process : processes_) {
    const bool takes_part =
        process.index < client_count() || generator_->holds_resource(process.index);
    if (!takes_part || !process.client || pools_[process.home].is_down) continue;
    ++probing_clients_;
    process.machine->spawn("probe", [this, &process] {
      probe(process);
      --probing_clients_;
    });
  }
}

// A request may need an earlier one to succeed, as a release needs an acquire. A failed probe is
// therefore followed by an ordinary request. Returns if the workload no longer offers a probe.
void WorkloadDriver::probe(Process& process) {
  constexpr int kMissesMax = 5;
  // A recorded operation must not observe the probes.
  const auto is_recording = [](const Process& each) { return each.busy && !each.is_probing; };
  while (std::ranges::any_of(processes_, is_recording)) process.machine->sleep(kRetryDelay);
  process.is_probing = true;
  std::size_t failures = 0;
  bool is_ordinary = false;
  for (int misses = 0; monitor_.suspicion_count() > 0;) {
    const bool is_needed = monitor_.needs(process.home) && misses < kMissesMax;
    if (!is_needed && !generator_->holds_resource(process.index)) return;
    Operation operation = draw_operation(process, [&](const Operation& each) {
      return is_ordinary || !is_needed || monitor_.needs(process.home, each);
    });
    if (const Operation* failed = monitor_.failed_request(process.home); failed && misses > 1)
      operation = *failed;
    const bool is_probe = monitor_.needs(process.home, operation);
    misses = is_probe ? 0 : misses + 1;
    // Two requests in a row go to each node, so that one of them is a probe.
    if (!monitor_.needs_own_node(process.home, operation))
      operation = with_node_after(failures / 2, scenario_, operation);
    const std::size_t suspicions = monitor_.suspicion_count();
    const Outcome outcome = perform_probe(process, operation);
    if (monitor_.suspicion_count() < suspicions) probes_advanced_at_ = world_.now();
    is_ordinary = !is_ordinary && outcome.type != OutcomeType::ok;
    if (outcome.type == OutcomeType::ok || monitor_.suspicion_count() == 0) continue;
    // A new session replaces a broken one, and may reach another server.
    if (!outcome.is_refusal && (failures++ % 4 == 0 || outcome.type == OutcomeType::info)) {
      double_timeout(process);
      renew(process);
    }
    process.machine->sleep(kRetryDelay);
  }
}

bool WorkloadDriver::retract_final_reads() {
  if (!scenario_.traits().runs_processes || !updates_.has_taken_effect ||
      !recovery_.has_final_reads || recovery_.final_readers > 0 ||
      !may_converge_later(scenario_, history_))
    return false;
  history_.unmark_final_reads();
  recovery_.has_final_reads = false;
  recovery_.has_retracted_reads = true;
  return true;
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
  const std::vector<Operation> reads = generator_->final_reads();
  const bool has_reads = !reads.empty();
  if (has_reads) backlog_.clear();  // A request that started later would make a final read stale.
  recovery_.final_readers = has_reads ? count : 0;
  recovery_.waiting_since = world_.now();
  for (std::size_t client = 0; client < count; ++client) {
    processes_[client].is_final_read_unserved = has_reads;
    if (has_reads) processes_[client].final_read = reads.front();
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
    process.final_read = read;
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
