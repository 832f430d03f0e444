#include "tools/core/run/service_monitor.hpp"

#include <algorithm>

#include "sim/faults/operate.hpp"
#include "tools/core/run/recovery.hpp"
#include "tools/core/workload/commands.hpp"
#include "tools/core/workload/line_protocol.hpp"

namespace ordeal::tools {
namespace {

using ServedClients = RequiredEvidence::Clients;

constexpr std::uint64_t kUnusualStreak = 3;  // Fewer failures in a row are usual under faults.
constexpr std::size_t kStreaksMax = 10'000;  // A long run may use ever new keys.

std::string request_name(const protocols::Operation& operation) {
  if (is_user_command(operation)) return operation.pattern;
  if (is_bank_transfer(operation)) return "transfer";
  if (operation.function != protocols::Function::transaction)
    return std::string(protocols::function_spec(operation).name);
  return is_read_only(operation) ? "read-only transaction" : "transaction";
}

// Distinguishes the final reads of a workload.
std::string read_name(const protocols::Operation& read) {
  return request_name(read) + ' ' + (read.parts.empty() ? read.key : read.parts.front().key);
}

bool is_conditional(const protocols::Operation& operation) {
  return operation.function == protocols::Function::cas || is_bank_transfer(operation);
}

}  // namespace

bool stores_data(const protocols::Operation& operation) {
  return !is_read_only(operation) && operation.function != protocols::Function::remove &&
         operation.function != protocols::Function::dequeue;
}

bool was_operated(const Scenario& scenario, const std::vector<sim::FaultRecord>& faults) {
  return std::ranges::contains(scenario.steps, StepKind::operate, &Step::kind) ||
         std::ranges::contains(faults, sim::kOperateKind, &sim::FaultRecord::kind);
}

// The client of a C++ protocol chooses among the nodes itself.
std::vector<ServiceMonitor::RequestClass> ServiceMonitor::classes_of(
    std::size_t client, const protocols::Operation& operation) const {
  const std::string name = request_name(operation);
  std::vector<RequestClass> classes = {{Scope::all}, {Scope::function, name}};
  if (operation.through.empty() && scenario_.evidence.clients != ServedClients::any &&
      (scenario_.traits().is_external() || scenario_.workload.final_reads == FinalReads::all ||
       scenario_.evidence.clients == ServedClients::all))
    classes.push_back({Scope::client, name, client});
  if (!suspicions_.empty()) classes.push_back({Scope::final_read, read_name(operation), client});
  if (!stores_data(operation)) return classes;
  classes.push_back({Scope::updates});
  if (is_conditional(operation)) classes.push_back({Scope::success, name});
  if (operation.parts.empty() && !is_user_command(operation))
    classes.push_back({Scope::key, operation.key});
  for (const protocols::MicroOperation& part : operation.parts) {
    if (part.function != protocols::MicroFunction::read) classes.push_back({Scope::key, part.key});
  }
  return classes;
}

void ServiceMonitor::abandon_lock(const std::string& key, sim::Time now) {
  Lock& lock = locks_[key];
  lock = {now, lock.granted_at};
}

void ServiceMonitor::track_lock(const Response& response) {
  const protocols::Outcome& outcome = response.outcome;
  const std::string& key = response.operation.key;
  if (response.operation.function == protocols::Function::acquire) {
    refuses_locks_ |= outcome.is_refusal;
    if (outcome.type == protocols::OutcomeType::ok) locks_[key].granted_at = response.time;
    if (outcome.type == protocols::OutcomeType::info) abandon_lock(key, response.time);
  } else if (outcome.type != protocols::OutcomeType::ok && locks_.contains(key)) {
    abandon_lock(key, response.time);
    locks_[key].has_release_failed = response.operation.function == protocols::Function::release;
  }
}

// If all clients are served in turn, no node is a follower that turns its clients away.
void ServiceMonitor::track_rounds(const Response& response) {
  constexpr int kRoundsMin = 3;
  if (serves_every_client_ || !scenario_.traits().is_external() || scenario_.clients.count < 2 ||
      !response.operation.through.empty())
    return;
  if (!response.outcome.is_served()) {
    round_.clear();
    rounds_ = 0;
  } else if (response.outcome.type == protocols::OutcomeType::ok &&
             stores_data(response.operation)) {
    round_.insert(response.client);
    if (std::ssize(round_) < scenario_.clients.count) return;
    round_.clear();
    serves_every_client_ = ++rounds_ == kRoundsMin;
  }
}

void ServiceMonitor::track_refusals(const Response& response) {
  if (!is_conditional(response.operation)) return;
  if (response.outcome.is_refusal && refusals_++ == 0)
    refused_function_ = request_name(response.operation);
  if (response.outcome.type != protocols::OutcomeType::ok) return;
  refusals_ = 0;
  suspicions_.erase({Scope::success, refused_function_});
}

void ServiceMonitor::track_command(const Response& response) {
  if (!is_user_command(response.operation)) return;
  const std::string& line = response.operation.key;
  auto& error = command_errors_.try_emplace(line.substr(0, line.find(' ')), "").first->second;
  if (response.outcome.type == protocols::OutcomeType::ok) error.reset();
  if (error) error = response.outcome.error;
}

void ServiceMonitor::add(const Response& response) {
  const protocols::Outcome& outcome = response.outcome;
  track_lock(response);
  track_rounds(response);
  track_refusals(response);
  track_command(response);
  has_updates_ = has_updates_ || stores_data(response.operation);
  served_ += outcome.is_served() && !has_workload_ended_;
  if (response.is_served && streaks_.empty()) return;
  const bool is_acquire = response.operation.function == protocols::Function::acquire;
  for (const RequestClass& requests : classes_of(response.client, response.operation)) {
    if (requests.scope == Scope::success) continue;
    if (response.is_served) {
      streaks_.erase(requests);
      suspicions_.erase(requests);
      continue;
    }
    if (requests.scope == Scope::key && streaks_.size() >= kStreaksMax &&
        !streaks_.contains(requests))
      continue;
    Streak& streak = streaks_[requests];
    if (++streak.length == kUnusualStreak) streak.served_before = served_;
    streak.error = outcome.error;
    if (requests.scope == Scope::key && locks_.empty() && streak.length >= kUnusualStreak)
      streak.request = response.operation;
    streak.has_timed_out = response.has_timed_out;
    streak.is_indeterminate = outcome.type == protocols::OutcomeType::info;
    streak.is_refusal = outcome.is_refusal;
    streak.busy_lock = is_acquire ? std::optional(response.operation.key) : std::nullopt;
    if (suspicions_.contains(requests) && is_excused(requests, streak)) suspicions_.erase(requests);
  }
}

// The backoff of a retransmission is at most as long as the outage before it.
void ServiceMonitor::add_faults(const std::vector<sim::FaultRecord>& faults) {
  if (!scenario_.network.loss.is_never()) disruptions_.push_back({});
  has_operator_ |= was_operated(scenario_, faults);
  for (const sim::FaultRecord& fault : faults) {
    const sim::Time ended = fault.ended.value_or(fault.began);
    disruptions_.push_back({fault.began, ended + (ended - fault.began)});
  }
}

// The client of a C++ protocol may hold a lock unknowingly, because it can send a request twice.
// Otherwise a later grant shows that an abandoned lock was freed.
bool ServiceMonitor::may_be_orphaned(const std::string& key) const {
  if (!disruptions_.empty() && !scenario_.traits().is_external()) return true;
  const auto lock = locks_.find(key);
  if (lock == locks_.end() || !lock->second.abandoned_at) return false;
  if (disruptions_.empty() && lock->second.has_release_failed) return false;
  sim::Time settled = *lock->second.abandoned_at;
  for (const Disruption& disruption : disruptions_) {
    if (disruption.began <= *lock->second.abandoned_at)
      settled = std::max(settled, disruption.settled);
  }
  return lock->second.granted_at <= settled + scenario_.clients.timeout;
}

// A node that does not serve, such as a follower, need only respond. A client program may report
// such a response as indeterminate.
bool ServiceMonitor::is_excused(const RequestClass& requests, const Streak& streak) const {
  // An error on both systems of a twin run is a valid result, unless no command succeeds any more.
  constexpr std::uint64_t kTwinErrorsMax = 20;
  if (scenario_.server_traits().has_twin && !streak.is_indeterminate)
    return requests.scope > Scope::updates ||
           (streak.length < kTwinErrorsMax && !suspicions_.contains(requests));
  const bool may_have_waited =
      !refuses_locks_ &&
      (requests.scope == Scope::key || (requests.scope > Scope::updates && locks_.size() > 1));
  if (streak.busy_lock && (streak.is_refusal || may_have_waited) &&
      may_be_orphaned(*streak.busy_lock))
    return true;
  if (requests.scope != Scope::client) return false;
  if (scenario_.evidence.clients == ServedClients::all) return false;
  if (!has_state_ && scenario_.workload.final_reads == FinalReads::all) return false;
  if (has_operator_ || !scenario_.traits().is_external()) return true;
  if (serves_every_client_) return false;
  const bool is_error_definite = !has_state_ || scenario_.traits().has_pinned_clients;
  return !streak.has_timed_out && !(streak.is_indeterminate && is_error_definite);
}

// Probes would be a large part of the run of a C++ protocol. It is therefore suspected only if it
// served other requests of the workload in the meantime.
void ServiceMonitor::suspect_unserved(bool has_state) {
  has_state_ = has_state;
  for (const auto& [requests, streak] : streaks_) {
    const bool is_unusual = streak.length >= kUnusualStreak;
    const bool is_suspect =
        requests.scope == Scope::client ||
        (scenario_.traits().is_external() ? is_unusual || requests.scope != Scope::key
                                          : is_unusual && served_ > streak.served_before);
    if (is_suspect && !is_excused(requests, streak)) suspicions_.insert(requests);
  }
  if (refusals_ >= (scenario_.traits().is_external() ? 5U : 30U))
    suspect({Scope::success, refused_function_});
}

void ServiceMonitor::suspect(const RequestClass& requests) {
  streaks_.try_emplace(requests);
  suspicions_.insert(requests);
}

void ServiceMonitor::suspect_final_read(std::size_t client, const protocols::Operation& read) {
  const RequestClass requests{Scope::final_read, read_name(read), client};
  suspect(requests);
  streaks_[requests].request = read;
}

bool ServiceMonitor::needs(std::size_t client) const {
  return std::ranges::any_of(
      suspicions_, [client](const RequestClass& requests) { return requests.includes(client); });
}

bool ServiceMonitor::needs(std::size_t client, const protocols::Operation& operation) const {
  return std::ranges::any_of(classes_of(client, operation), [this](const auto& requests) {
    return suspicions_.contains(requests);
  });
}

bool ServiceMonitor::needs_own_node(std::size_t client,
                                    const protocols::Operation& operation) const {
  return suspicions_.contains({Scope::client, request_name(operation), client}) ||
         (scenario_.workload.final_reads == FinalReads::all &&
          suspicions_.contains({Scope::final_read, read_name(operation), client}));
}

const protocols::Operation* ServiceMonitor::failed_request(std::size_t client) const {
  for (const RequestClass& requests : suspicions_) {
    if (const auto& request = streaks_.at(requests).request; request && requests.includes(client))
      return &*request;
  }
  return nullptr;
}

std::string ServiceMonitor::suspicion_text() const {
  const RequestClass& requests = *suspicions_.begin();
  if (requests.scope == Scope::success) return "every " + requests.name + " was refused at the end";
  std::string subject = "a client's " + std::string(has_updates_ ? "updates" : "requests");
  if (requests.scope == Scope::final_read) subject = "the final reads";
  if (requests.scope == Scope::key) subject = "updates of " + requests.name;
  if (requests.scope == Scope::function || requests.scope == Scope::client)
    subject = requests.name + " requests";
  if (requests.scope == Scope::client) {
    subject += " of c" + std::to_string(requests.client + 1);
    if (scenario_.traits().has_pinned_clients)
      subject += " to " + scenario_.nodes[requests.client % scenario_.nodes.size()];
  }
  return subject + " were no longer served at the end" +
         last_error_text(streaks_.at(requests).error);
}

}  // namespace ordeal::tools
