#include "tools/backends/record/client_pool.hpp"

#include <poll.h>

#include <algorithm>
#include <chrono>
#include <utility>

#include "tools/backends/drivers/driver.hpp"
#include "tools/backends/record/client_program.hpp"

namespace ordeal::tools {
namespace {

using protocols::Outcome;
using protocols::OutcomeType;

constexpr std::int64_t kMs = 1'000'000;
constexpr std::int64_t kCheckInterval = 2 * kMs;    // interval for checking timeouts and backoff
constexpr std::int64_t kStartMax = 60'000 * kMs;    // initial allowance for client startup
constexpr std::int64_t kBackoffMax = 100 * kMs;     // maximum backoff
constexpr std::int64_t kRetryPauseMin = 100 * kMs;  // doubles up to four times

std::int64_t steady_ns() {
  return std::chrono::nanoseconds(std::chrono::steady_clock::now().time_since_epoch()).count();
}

}  // namespace

ClientPool::ClientPool(ClientFactory start, std::size_t count,
                       std::vector<sim::Duration> client_timeout, int retries, LiveHistory& history)
    : start_(std::move(start)),
      client_timeouts_(std::move(client_timeout)),
      retries_(retries),
      history_(history),
      clients_(count),
      began_ns_(steady_ns()),
      start_allowance_ns_(kStartMax) {
  for (std::size_t i = 0; i < count; ++i) clients_[i].process = static_cast<std::int64_t>(i) + 1;
}

std::int64_t ClientPool::now_ns() const { return steady_ns() - began_ns_; }

std::int64_t ClientPool::client_timeout_ns(std::size_t index) const {
  const std::int64_t client_timeout = client_timeouts_[index % client_timeouts_.size()].count();
  return clients_[index].is_new ? client_timeout + start_allowance_ns_ : client_timeout;
}

bool ClientPool::is_any_client_busy() const {
  return std::ranges::any_of(clients_, [](const Client& each) { return each.pending.has_value(); });
}

std::size_t ClientPool::responded_count() const {
  return static_cast<std::size_t>(std::ranges::count(clients_, true, &Client::has_responded));
}

bool ClientPool::has_only_failed() const {
  constexpr int kFailuresMax = 8;
  return ok_ == 0 && std::ranges::all_of(clients_, [](const Client& each) {
           return each.consecutive_failures >= kFailuresMax;
         });
}

UnavailablePeriod ClientPool::longest_outage() const {
  const UnavailablePeriod now{now_ns() - latest_ok_ns_, latest_ok_ns_};
  return ok_ > 0 && now.length_ns > outage_.length_ns ? now : outage_;
}

// Starts the client's program or driver unless it is running. Returns false if that fails.
bool ClientPool::start(std::size_t index) {
  Client& client = clients_[index];
  if (client.system != nullptr) return true;
  auto started = start_(index, client.starts++);
  if (!started.ok()) status_ = started.error();
  if (started.ok()) client.system = *std::move(started);
  return client.system != nullptr;
}

void ClientPool::invoke_next(std::size_t index, OperationSource& operation_source) {
  Client& client = clients_[index];
  const std::optional<protocols::Operation> operation = operation_source.next(index, now_ns());
  if (!operation || !start(index)) return;
  client.since_ns = now_ns();
  client.retries = 0;
  client.pending =
      history_.invoke(client.since_ns, client.process, *operation, operation_source.role());
  client.system->invoke(*client.pending);
}

void ClientPool::receive_outcome(std::size_t index, OperationSource* operation_source) {
  Client& client = clients_[index];
  const std::optional<Outcome> outcome =
      client.system->poll_outcome(client.pending ? &*client.pending : nullptr);
  if (!outcome) return;
  // Unsolicited output would be mistaken for the next response.
  if (!client.pending) return restart_client(client);
  if (outcome->type != OutcomeType::info) {
    if (client.is_new) {
      slowest_start_ns_ = std::max(slowest_start_ns_, now_ns() - client.since_ns);
    } else {
      disturbance_.slowest_ns = std::max(disturbance_.slowest_ns, now_ns() - client.since_ns);
    }
    client.is_new = false;
    client.has_responded |= client.pending->role != OperationRole::setup;
  }
  end_attempt(index, *outcome, operation_source);
}

// Schedules a retry or concludes the operation. After an attempt with an unknown outcome, only
// success is definite: the earlier attempt may take effect although a later one fails.
void ClientPool::end_attempt(std::size_t index, Outcome outcome,
                             OperationSource* operation_source) {
  Client& client = clients_[index];
  const bool is_served = outcome.type == OutcomeType::ok || outcome.is_refusal;
  disturbance_.unserved += !is_served;
  if (outcome.type == OutcomeType::fail && client.retries > 0) {
    outcome = Outcome::in_doubt("the retry failed: " + outcome.error);
  }
  if (outcome.type != OutcomeType::info || is_served || client.retries == retries_) {
    return complete_operation(index, outcome, operation_source);
  }
  retried_ += client.retries == 0;
  client.backoff_until_ns = now_ns() + (kRetryPauseMin << std::min(client.retries++, 4));
  client.system.reset();
  client.is_new = true;
}

// Records the outcome. After an unsuccessful operation the client backs off exponentially, so that
// it does not retry 100,000 times a second.
void ClientPool::complete_operation(std::size_t index, const Outcome& outcome,
                                    OperationSource* operation_source) {
  Client& client = clients_[index];
  const PendingOperation pending = std::move(*client.pending);
  client.pending.reset();
  const std::int64_t now = now_ns();
  history_.complete(now, client.process, pending, outcome);
  if (operation_source != nullptr)
    operation_source->on_completion(index, pending.operation, outcome, now);
  if (outcome.type == OutcomeType::ok && pending.role == OperationRole::setup) {
    client.consecutive_failures = 0;
  } else if (outcome.type == OutcomeType::ok) {
    outage_ = longest_outage();
    latest_ok_ns_ = now;
    ++ok_;
    client.consecutive_failures = 0;
    if (!outcome.served_by.empty() && !is_read_only(pending.operation)) {
      latest_writer_ = outcome.served_by;
    }
  } else if (!outcome.is_refusal) {
    client.backoff_until_ns =
        now + std::min(kMs << std::min(client.consecutive_failures++, 10), kBackoffMax);
    if (outcome.type == OutcomeType::info) restart_client(client);
    return;
  }
  if (operation_source != nullptr) invoke_next(index, *operation_source);
}

void ClientPool::restart_client(Client& client) {
  client.process += static_cast<std::int64_t>(clients_.size());
  client.system.reset();
  client.is_new = true;
}

void ClientPool::restart_all() {
  for (std::size_t i = 0; i < clients_.size(); ++i) {
    if (clients_[i].pending) complete_operation(i, Outcome::in_doubt("no answer"), nullptr);
    restart_client(clients_[i]);
  }
}

void ClientPool::record_in_doubt(const protocols::Operation& operation, const std::string& why) {
  Client& client = clients_.front();
  client.pending = history_.invoke(now_ns(), client.process, operation, OperationRole::ordinary);
  complete_operation(0, Outcome::in_doubt(why), nullptr);
}

void ClientPool::supervise(std::size_t index, OperationSource* operation_source) {
  Client& client = clients_[index];
  const std::int64_t now = now_ns();
  if (client.pending && client.system == nullptr) {  // it waits to retry
    if (now < client.backoff_until_ns) return;
    if (!start(index))
      return complete_operation(index, Outcome::in_doubt(status_.error().message),
                                operation_source);
    client.since_ns = now;
    client.system->invoke(*client.pending);
  } else if (client.pending) {
    if (now - client.since_ns > client_timeout_ns(index)) {
      end_attempt(index, Outcome::in_doubt("no answer"), operation_source);
    }
  } else if (operation_source != nullptr && now >= client.backoff_until_ns) {
    invoke_next(index, *operation_source);
  }
}

void ClientPool::serve(OperationSource* operation_source, sim::Duration max_wait) {
  const std::int64_t end = now_ns() + max_wait.count();
  std::vector<pollfd> ready;
  std::vector<std::size_t> client_indexes;
  while (true) {
    const std::int64_t now = now_ns();
    if (now >= next_check_ns_) {
      for (std::size_t i = 0; i < clients_.size(); ++i) supervise(i, operation_source);
      next_check_ns_ = now + kCheckInterval;
    }
    if (now >= end) break;
    ready.clear();
    client_indexes.clear();
    int wait_ms = kCheckInterval / kMs;
    for (std::size_t i = 0; i < clients_.size(); ++i) {
      if (clients_[i].system == nullptr) continue;
      const pollfd poll_target = clients_[i].system->poll_target();
      if (poll_target.fd < 0 && !clients_[i].pending) continue;
      if (poll_target.fd < 0) wait_ms = 0;
      ready.push_back(poll_target);
      client_indexes.push_back(i);
    }
    if (::poll(ready.data(), ready.size(), wait_ms) < 0) continue;
    for (std::size_t i = 0; i < ready.size(); ++i) {
      if (ready[i].revents != 0 || ready[i].fd < 0)
        receive_outcome(client_indexes[i], operation_source);
    }
  }
  reap_killed_clients();
}

}  // namespace ordeal::tools
