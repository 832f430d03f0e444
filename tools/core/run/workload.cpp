#include "tools/core/run/workload.hpp"

#include <algorithm>
#include <optional>
#include <utility>

#include "protocols/api/fuzz_spec.hpp"
#include "tools/core/run/evidence.hpp"
#include "tools/core/run/refused_cas.hpp"
#include "tools/core/scenario/arrivals.hpp"
#include "tools/core/scenario/cost.hpp"
#include "tools/core/scenario/load_checks.hpp"
#include "tools/core/scenario/text_values.hpp"
#include "tools/core/workload/recording.hpp"

namespace ordeal::tools {
namespace {

using protocols::Operation;
using protocols::Outcome;
using protocols::OutcomeType;

// The operations of a round begin within about the time that a replicated write takes.
constexpr sim::Duration kRoundSpread = std::chrono::milliseconds(5);

void require_recorded(const std::optional<checkers::HistoryProblem>& problem) {
  sim::require(!problem.has_value(), "the workload records a well-formed history");
}

// Returns true if final reads should be flagged in the history. As in Maelstrom, the flag implies
// that other reads may be stale. It is therefore set only if the scenario checks eventual
// convergence and no `counter` check constrains every read.
bool flags_final_reads(const Scenario& scenario) {
  const auto is_of_the_end = [](const Check& check) {
    return check.model() == "eventual" || check.name == "convergence" ||
           check.name == protocols::kEventualConsistency;
  };
  const auto counts_every_read = [](const Check& check) {
    return check.name == "counter" && check.model() != "eventual";
  };
  return std::ranges::any_of(scenario.checks, is_of_the_end) &&
         std::ranges::none_of(scenario.checks, counts_every_read);
}

}  // namespace

WorkloadDriver::WorkloadDriver(const protocols::Cluster& cluster,
                               const protocols::ProtocolSpec& spec, const Scenario& scenario)
    : cluster_(cluster),
      spec_(spec),
      scenario_(scenario),
      world_(cluster.world),
      has_text_values_(has_text_values(scenario)),
      is_logging_requests_(measures_load(scenario) || measures_cost(scenario)),
      pools_(static_cast<std::size_t>(scenario.clients.count)) {
  const WorkloadSpec* workload_spec = find_workload(scenario.workload.kind);
  sim::require(workload_spec != nullptr, "a scenario's workload must be registered");
  if (scenario.workload.arrivals) {
    concurrency_ = concurrency_of(scenario);
    processes_per_client_ = (concurrency_ + client_count() - 1) / client_count();
  }
  runs_in_rounds_ = workload_spec->runs_in_rounds;
  generator_ = workload_spec->make(scenario.workload, client_count() * processes_per_client_);
  // Intern custom function names in the order of the mix, so that their ids do not depend on the
  // seed.
  if (std::ranges::find(workload_spec->functions, protocols::Function::other) !=
      workload_spec->functions.end()) {
    for (const MixSpec& part : workload_spec->mix) history_.function(part.name);
    if (workload_spec->mix.empty()) {  // the scenario declares the names
      for (const auto& [name, percent] : scenario.workload.mix) history_.function(name);
    }
  }
  for (std::size_t client = 0; client < client_count(); ++client)
    add_process(world_.add_node("c" + std::to_string(client + 1)), client);
  world_.watch_lifecycle([this](sim::NodeId id) { on_lifecycle_change(id); });
}

WorkloadDriver::Process& WorkloadDriver::add_process(sim::Node& node, std::size_t client) {
  Process& process = processes_.emplace_back();
  process.machine = &node;
  process.index = processes_.size() - 1;
  process.home = client;
  process.timeout = scenario_.clients.timeout;
  pools_[client].members.push_back(&process);
  return process;
}

// A restarted client node has lost its pending operations and continues with new processes.
void WorkloadDriver::on_lifecycle_change(sim::NodeId id) {
  if (pools_.empty() || id.value < machine(0).id().value) return;
  const std::size_t client = id.value - machine(0).id().value;
  if (client >= client_count()) return;
  Pool& pool = pools_[client];
  if (!world_.is_up(id) || world_.is_paused(id)) {
    for (Process* process : pool.members) process->waits_since.reset();
  }
  const bool was_down = std::exchange(pool.is_down, !world_.is_up(id));
  if (pool.is_down && !was_down) abandon_requests(pool);
  if (was_down && !pool.is_down) {
    pool.idle.assign(pool.members.rbegin(), pool.members.rend() - 1);
    for (Process* process : pool.idle) {
      process->busy = false;
      process->client.reset();
    }
    Process& first = processes_[client];
    first.busy = first.is_suspended = false;
    renew(first);
    resume(client);
  }
  start_waiting_requests();
}

void WorkloadDriver::abandon_requests(Pool& pool) {
  for (Process* process : pool.members) {
    end_request(*process, LoggedRequest::State::indeterminate);
    process->is_serving = false;
    if (!process->lock.empty()) monitor_.abandon_lock(process->lock, world_.now());
  }
  outstanding_ -= std::exchange(pool.outstanding, 0);
}

void WorkloadDriver::set_suspended(std::size_t client, bool holds) {
  processes_[client].is_suspended = holds;
  start_waiting_requests();
}

void WorkloadDriver::start(std::function<bool()> is_starting_up) {
  is_starting_up_ = std::move(is_starting_up);
  is_set_up_ = !generator_->setup_operation(1);
  for (std::size_t client = 0; client < client_count(); ++client) {
    Process& process = processes_[client];
    world_.start(process.machine->id());
    renew(process);
    if (is_set_up_) resume(client);
  }
  if (!is_set_up_ && !processes_.empty()) resume(0);
  if (scenario_.workload.arrivals) start_arrivals();
}

// Starts a client's fiber. The first client performs the setup operation before any client begins
// its workload.
void WorkloadDriver::resume(std::size_t client) {
  sim::Node& machine = *processes_[client].machine;
  if (is_set_up_ && scenario_.workload.is_script_only()) return;
  if (is_set_up_ && scenario_.workload.arrivals) {
    start_waiting_requests();
  } else if (is_set_up_) {
    machine.spawn("client", [this, client] { run(client); });
  } else if (client == 0) {
    machine.spawn("opening", [this] { set_up_and_run(); });
  }
}

void WorkloadDriver::emit_invocation(Process& process, const Operation& operation) {
  process.machine->emit(
      Invoked{process.id, {generator_->function_name(operation), generator_->text(operation)}});
}

Outcome WorkloadDriver::perform_unrecorded(Process& process, const Operation& operation) {
  process.busy = true;
  emit_invocation(process, operation);
  Outcome outcome = call(process, operation);
  process.machine->emit(Completed{process.id, outcome_text(outcome)});
  process.busy = false;
  return outcome;
}

void WorkloadDriver::set_up_and_run() {
  while (!is_stopping_) {
    Process& first = processes_.front();
    const Outcome outcome =
        perform_unrecorded(first, *generator_->setup_operation(++setup_attempts_));
    if (outcome.type == OutcomeType::info) replace_after_timeout(first);
    is_set_up_ = first.has_seen_setup = outcome.type == OutcomeType::ok;
    if (is_set_up_) break;
    first.machine->sleep(std::chrono::milliseconds(10));
  }
  if (!is_set_up_) return;
  for (std::size_t client = 0; client < client_count(); ++client) resume(client);
}

void WorkloadDriver::run(std::size_t client) {
  Process& process = processes_[client];
  const std::optional<std::int64_t>& most = scenario_.workload.operations_max;
  // A client that never blocks emits events, but the kernel's limits count only those that it
  // fires.
  constexpr int kInstantOperationsMax = 100'000;
  for (int instant_operations = 0; instant_operations < kInstantOperationsMax;) {
    const sim::Time began = world_.now();
    pace(process);
    await_start_up(process);
    while (must_hold_new_operations()) process.machine->sleep(std::chrono::milliseconds(10));
    while ((process.busy || process.is_suspended) && !is_stopping_) {  // in use by the script
      process.machine->sleep(std::chrono::milliseconds(1));
    }
    if (is_stopping_ || (most && operations_ >= static_cast<std::uint64_t>(*most))) return;
    perform(process, next_operation(process));
    instant_operations = world_.now() == began ? instant_operations + 1 : 0;
  }
  world_.kernel().fail(sim::FailureKind::livelock,
                       "a client completed 100,000 operations without time advancing; make it "
                       "wait, or set workload.rate");
}

// Sleeps to maintain the configured rate. The rate is per client: with a shared rate, adding a
// client would slow down the others.
void WorkloadDriver::pace(Process& process) {
  const std::int64_t per_minute = scenario_.workload.operations_per_minute;
  if (per_minute == 0) return;
  const auto mean = sim::Duration(std::chrono::minutes(1)) / per_minute;
  sim::Duration least{}, spread = 2 * mean;
  if (runs_in_rounds_) {
    least = mean - world_.now().time_since_epoch() % mean;
    spread = std::min<sim::Duration>(mean / 2, kRoundSpread);
  }
  process.machine->sleep(least +
                         process.machine->draw("pause", sim::Distribution::uniform({}, spread)));
}

void WorkloadDriver::await_start_up(Process& process) {
  while (is_starting_up_() && !is_stopping_) process.machine->sleep(std::chrono::milliseconds(10));
}

Operation WorkloadDriver::next_operation(Process& process) {
  return generator_->next({*process.machine, process.index, process.request_count++});
}

Outcome WorkloadDriver::perform(Process& process, Operation requested) {
  sim::require(!process.busy, "a process runs one operation at a time");
  const RequestContext context{*process.machine, process.index, process.request_count};
  const Operation operation = generator_->with_client_state(context, std::move(requested));
  sim::require(spec_.clients.accepts_text_values || !operation.has_text_values(),
               "the workload passes a value that is not an integer: support it in the client, and "
               "set ProtocolSpec::clients.accepts_text_values");
  ++operations_;
  process.busy = true;
  process.began_before_healing = !is_backing_off_;
  process.client->await_service();
  process.waits_since = world_.now();
  record_request(process, operation);
  record_invocation(process, operation);
  count_invocation(operation);
  Outcome outcome = call(process, operation);
  // The set-up is not in the history, and a store with stale reads may show a new session the state
  // before it. The same result later in a session, or from a final read, means that data was lost.
  const bool may_precede_opening = !process.has_seen_setup && !process.is_at_final_reads;
  if (may_precede_opening && generator_->is_read_before_setup(operation, outcome)) {
    outcome = Outcome::refused("stale read from before the set-up");
  }
  if (outcome.type == OutcomeType::ok) process.has_seen_setup = true;
  record_completion(process, operation, outcome);
  process.busy = false;
  generator_->on_completion(context, operation, outcome);
  const bool is_served = outcome.is_served();
  if (!is_recording_waits_ && is_served) waits_.clear();  // The rest suffices for final_outage().
  if (is_served || process.waits_since) {
    waits_.push_back({process.waits_since.value_or(world_.now()), world_.now(), is_served});
  }
  process.waits_since.reset();
  count_outcome(process, operation, outcome);
  if (outcome.type == OutcomeType::info) replace_after_timeout(process);
  return outcome;
}

void WorkloadDriver::record_request(const Process& process, const Operation& operation) {
  if (!is_recording_requests_) return;
  Step& step = requests_.emplace_back();
  step.kind = StepKind::begin;
  step.at = world_.now();
  step.client = process.machine->name();
  step.operation = operation;
}

void WorkloadDriver::discard_history() {
  history_.discard_operations();
  is_recording_waits_ = has_check<AvailabilityCheck>(scenario_);
}

std::vector<protocols::Warning> WorkloadDriver::warnings() const {
  std::vector<protocols::Warning> warnings = generator_->warnings();
  for (const auto& [name, error] : monitor_.command_errors()) {
    if (error)
      warnings.push_back({kFailingCommandCode, "no " + name + " command succeeded: " + *error});
  }
  return warnings;
}

std::vector<ClientWait> WorkloadDriver::waits() const {
  std::vector<ClientWait> waits = waits_;
  for (const Process& process : processes_) {
    if (process.waits_since) waits.push_back({*process.waits_since, world_.now(), false});
  }
  return waits;
}

void WorkloadDriver::end_request(Process& process, LoggedRequest::State state) {
  if (!process.request) return;
  LoggedRequest& request = log_.requests[*std::exchange(process.request, {})];
  request.ended = world_.now();
  request.state = state;
}

RequestLog WorkloadDriver::take_request_log() {
  log_.close(world_.now());
  return std::move(log_);
}

void WorkloadDriver::record_invocation(Process& process, const Operation& operation) {
  emit_invocation(process, operation);
  checkers::Invocation invocation = generator_->invocation(history_, operation);
  invocation.time_ns = world_.now().time_since_epoch().count();
  invocation.process = process.name;
  invocation.is_final = process.is_at_final_reads && flags_final_reads(scenario_);
  require_recorded(history_.invoke(invocation));
  if (!is_logging_requests_) return;
  if (!process.request) {
    process.request = log_.requests.size();
    log_.requests.push_back({.arrived = world_.now()});
  }
  LoggedRequest& request = log_.requests[*process.request];
  request.state = LoggedRequest::State::pending;
  request.function = log_.function_index(operation.function == protocols::Function::transaction
                                             ? history_.function_name(invocation.function)
                                             : protocols::function_spec(operation).name);
}

void WorkloadDriver::record_completion(Process& process, const Operation& operation,
                                       const Outcome& outcome) {
  process.machine->emit(Completed{process.id, outcome_text(outcome)});
  checkers::CompletionEvent conclusion;
  conclusion.time_ns = world_.now().time_since_epoch().count();
  conclusion.process = process.name;
  conclusion.completion = recorded_completion(outcome.type);
  conclusion.output = generator_->output(history_, operation, outcome);
  conclusion.error = recorded_error(scenario_, operation, outcome);
  conclusion.served_by = outcome.served_by;
  require_recorded(history_.complete(conclusion));
  if (process.request) log_.requests[*process.request].is_degraded = outcome.is_degraded;
  using enum LoggedRequest::State;
  const bool is_served = outcome.is_served();
  end_request(process, is_served                           ? served
                       : outcome.type == OutcomeType::fail ? failed
                                                           : indeterminate);
}

// Replaces the process with a new one that has a new session, as Jepsen's worker threads do. An
// indeterminate operation of the old process may still be executing.
void WorkloadDriver::renew(Process& process) {
  const std::int64_t session = pools_[process.home].sessions++;
  process.id = {session * std::ssize(pools_) + static_cast<std::int64_t>(process.home) + 1,
                process.machine->id(), static_cast<std::uint32_t>(session)};
  process.name = session == 0 ? checkers::Value::integer(process.id.number)
                              : history_.values().string(checkers::extra_process_name(
                                    process.machine->name(), static_cast<std::uint64_t>(session)));
  if (generator_->holds_resource(process.index)) monitor_.abandon_lock(process.lock, world_.now());
  generator_->on_new_process(process.index);
  process.has_seen_setup = false;
  const auto on_blocked = [this, &process] {
    process.was_blocked = true;
    if (!process.waits_since) return;
    if (is_recording_waits_) waits_.push_back({*process.waits_since, world_.now(), true});
    process.waits_since = world_.now();
  };
  process.client =
      spec_.client(cluster_, *process.machine, static_cast<int>(process.id.number),
                   {process.timeout, scenario_.clients.retries, on_blocked, has_text_values_});
}

}  // namespace ordeal::tools
