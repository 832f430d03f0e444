// Implements the open-loop part of WorkloadDriver. Arrivals are tasks of the harness, so no fault
// of a client node delays them. They join one FIFO backlog, from which the client nodes take turns
// to start them, each on a process that is idle or new.

#include <algorithm>

#include "tools/core/run/workload.hpp"

namespace ordeal::tools {

void WorkloadDriver::start_arrivals() {
  const Arrivals& arrivals = *scenario_.workload.arrivals;
  for (const Arrivals::Burst& burst : arrivals.bursts) {
    if (burst.at >= scenario_.run_time) continue;
    world_.kernel().at(sim::Time{burst.at}, [this, count = burst.count] {
      for (std::uint64_t i = 0; i < count; ++i) arrive();
    });
  }
  schedule_.emplace(arrivals.profile, scenario_.run_time);
  schedule_arrival(true);
}

void WorkloadDriver::schedule_arrival(bool is_first) {
  constexpr sim::Duration kUnit = std::chrono::seconds(1);
  // Uniform arrivals lie in the middle of their slots, so that a window has an exact number of
  // them.
  sim::Duration gap = is_first ? kUnit / 2 : kUnit;
  if (scenario_.workload.arrivals->process == Arrivals::Process::poisson) {
    gap = machine(0).draw("arrival", sim::Distribution::exponential(kUnit));
  }
  const std::optional<sim::Time> time = schedule_->next(gap);
  if (!time) return;
  world_.kernel().at(*time, [this] {
    if (arrive()) schedule_arrival(false);
  });
}

// Adds a request to the backlog. Returns false if `workload.operations` have arrived already, or
// the workload was stopped early.
bool WorkloadDriver::arrive() {
  const std::optional<std::int64_t>& most = scenario_.workload.operations_max;
  if (is_stopping_ || (most && arrived_ >= *most)) return false;
  ++arrived_;
  if (outstanding_ >= concurrency_) ++log_.delayed;
  backlog_.push_back(log_.requests.size());
  log_.requests.push_back({.arrived = world_.now()});
  start_waiting_requests();
  return true;
}

void WorkloadDriver::start_waiting_requests() {
  std::size_t tried = 0;
  while (is_set_up_ && !backlog_.empty() && outstanding_ < concurrency_ && tried < client_count()) {
    Process* process = take_idle_process(next_client_);
    if (++next_client_ == client_count()) next_client_ = 0;
    tried = process == nullptr ? tried + 1 : 0;
    if (process == nullptr) continue;
    ++outstanding_;
    ++pools_[process->home].outstanding;
    process->is_serving = true;
    take_request(*process);
    process->machine->spawn("request", [this, process] { serve(*process); });
  }
}

// Returns a process of the client node for a new request, or null if the node cannot start one. A
// process that holds a lock comes first, or it might never release it. Otherwise the most recently
// used one is chosen, as in a connection pool: it has the freshest knowledge of the cluster.
WorkloadDriver::Process* WorkloadDriver::take_idle_process(std::size_t client) {
  Process& first = processes_[client];
  Pool& pool = pools_[client];
  if (!world_.is_up(first.machine->id()) || world_.is_paused(first.machine->id())) return nullptr;
  const bool is_holder_next =
      !pool.idle.empty() && generator_->holds_resource(pool.idle.back()->index);
  if (!is_holder_next && !is_busy(client) && !first.is_suspended) return &first;
  if (!pool.idle.empty()) {
    Process* process = pool.idle.back();
    pool.idle.pop_back();
    return process;
  }
  if (pool.members.size() >= processes_per_client_) return nullptr;
  return &add_process(*first.machine, client);
}

void WorkloadDriver::take_request(Process& process) {
  process.request = backlog_.front();
  backlog_.pop_front();
}

void WorkloadDriver::serve(Process& process) {
  Pool& pool = pools_[process.home];
  if (!process.client) renew(process);
  while (true) {
    // Counted per node, so that workloads which move on to new keys do so in all processes.
    process.request_count = pool.started++;
    await_start_up(process);
    perform(process, next_operation(process));
    if (backlog_.empty() || process.is_suspended) break;
    take_request(process);
  }
  process.is_serving = false;
  --outstanding_;
  --pool.outstanding;
  if (process.index != process.home) {
    auto place = pool.idle.end();
    while (place != pool.idle.begin() && generator_->holds_resource(place[-1]->index)) --place;
    pool.idle.insert(place, &process);
  }
  start_waiting_requests();
}

}  // namespace ordeal::tools
