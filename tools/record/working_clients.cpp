#include "tools/record/working_clients.hpp"

#include <poll.h>

#include <algorithm>
#include <chrono>
#include <utility>

#include "tools/record/client_program.hpp"
#include "tools/record/drivers/driver.hpp"

namespace ordeal::tools {
namespace {

using protocols::Ending;
using protocols::Outcome;

constexpr std::int64_t kMs = 1'000'000;
constexpr std::int64_t kLookEvery = 2 * kMs;        // interval for checking timeouts and backoff
constexpr std::int64_t kStartMax = 60'000 * kMs;    // initial allowance for client startup
constexpr std::int64_t kRestMax = 100 * kMs;        // maximum backoff
constexpr std::int64_t kRetryPauseMin = 100 * kMs;  // doubles up to four times

std::int64_t steady_ns() {
  return std::chrono::nanoseconds(std::chrono::steady_clock::now().time_since_epoch()).count();
}

}  // namespace

WorkingClients::WorkingClients(StartClient start, std::size_t count,
                               std::vector<sim::Duration> client_timeout, int retries,
                               LiveHistory& history)
    : start_(std::move(start)),
      client_timeouts_(std::move(client_timeout)),
      retries_(retries),
      history_(history),
      clients_(count),
      began_ns_(steady_ns()),
      start_allowance_ns_(kStartMax) {
  for (std::size_t i = 0; i < count; ++i) clients_[i].process = static_cast<std::int64_t>(i) + 1;
}

std::int64_t WorkingClients::now_ns() const { return steady_ns() - began_ns_; }

std::int64_t WorkingClients::client_timeout_ns(std::size_t index) const {
  const std::int64_t client_timeout = client_timeouts_[index % client_timeouts_.size()].count();
  return clients_[index].is_new ? client_timeout + start_allowance_ns_ : client_timeout;
}

bool WorkingClients::is_any_client_busy() const {
  return std::ranges::any_of(clients_, [](const Client& each) { return each.asked.has_value(); });
}

std::size_t WorkingClients::answered_count() const {
  return static_cast<std::size_t>(std::ranges::count(clients_, true, &Client::has_answered));
}

bool WorkingClients::is_all_in_vain() const {
  constexpr int kOften = 8;
  return ok_ == 0 &&
         std::ranges::all_of(clients_, [](const Client& each) { return each.in_vain >= kOften; });
}

UnavailablePeriod WorkingClients::longest_silence() const {
  const UnavailablePeriod now{now_ns() - latest_ok_ns_, latest_ok_ns_};
  return ok_ > 0 && now.length_ns > silence_.length_ns ? now : silence_;
}

// Starts the client's program or driver unless it is running. Returns false if that fails.
bool WorkingClients::start(std::size_t index) {
  Client& client = clients_[index];
  if (client.system == nullptr) client.system = start_(index, client.starts++, error_);
  return client.system != nullptr;
}

void WorkingClients::ask(std::size_t index, OperationSource& operation_source) {
  Client& client = clients_[index];
  const std::optional<protocols::Operation> operation = operation_source.next(index, now_ns());
  if (!operation || !start(index)) return;
  client.since_ns = now_ns();
  client.retries = 0;
  client.asked =
      history_.invoke(client.since_ns, client.process, *operation, operation_source.role());
  client.system->invoke(*client.asked);
}

void WorkingClients::listen(std::size_t index, OperationSource* operation_source) {
  Client& client = clients_[index];
  const std::optional<Outcome> outcome =
      client.system->answer(client.asked ? &*client.asked : nullptr);
  if (!outcome) return;
  // Unsolicited output would be mistaken for the next response.
  if (!client.asked) return renew(client);
  if (outcome->ending != Ending::info) {
    if (client.is_new) {
      slowest_start_ns_ = std::max(slowest_start_ns_, now_ns() - client.since_ns);
    } else {
      disturbance_.slowest_ns = std::max(disturbance_.slowest_ns, now_ns() - client.since_ns);
    }
    client.is_new = false;
    client.has_answered |= client.asked->role != OperationRole::setup;
  }
  end_attempt(index, *outcome, operation_source);
}

// Schedules a retry or concludes the operation. After an attempt with an unknown outcome, only
// success is definite: the earlier attempt may take effect although a later one fails.
void WorkingClients::end_attempt(std::size_t index, Outcome outcome,
                                 OperationSource* operation_source) {
  Client& client = clients_[index];
  const bool is_served = outcome.ending == Ending::ok || outcome.is_refusal;
  disturbance_.unserved += !is_served;
  if (outcome.ending == Ending::fail && client.retries > 0) {
    outcome = Outcome::in_doubt("the retry failed: " + outcome.error);
  }
  if (outcome.ending != Ending::info || is_served || client.retries == retries_) {
    return conclude(index, outcome, operation_source);
  }
  retried_ += client.retries == 0;
  client.rests_until_ns = now_ns() + (kRetryPauseMin << std::min(client.retries++, 4));
  client.system.reset();
  client.is_new = true;
}

// Records the outcome. After an unsuccessful operation the client backs off exponentially, so that
// it does not retry 100,000 times a second.
void WorkingClients::conclude(std::size_t index, const Outcome& outcome,
                              OperationSource* operation_source) {
  Client& client = clients_[index];
  const PendingOperation asked = std::move(*client.asked);
  client.asked.reset();
  const std::int64_t now = now_ns();
  history_.complete(now, client.process, asked, outcome);
  if (operation_source != nullptr) operation_source->ended(index, asked.operation, outcome, now);
  if (outcome.ending == Ending::ok && asked.role == OperationRole::setup) {
    client.in_vain = 0;
  } else if (outcome.ending == Ending::ok) {
    silence_ = longest_silence();
    latest_ok_ns_ = now;
    ++ok_;
    client.in_vain = 0;
    if (!outcome.served_by.empty() && !only_reads(asked.operation)) {
      latest_writer_ = outcome.served_by;
    }
  } else if (!outcome.is_refusal) {
    client.rests_until_ns = now + std::min(kMs << std::min(client.in_vain++, 10), kRestMax);
    if (outcome.ending == Ending::info) renew(client);
    return;
  }
  if (operation_source != nullptr) ask(index, *operation_source);
}

void WorkingClients::renew(Client& client) {
  client.process += static_cast<std::int64_t>(clients_.size());
  client.system.reset();
  client.is_new = true;
}

void WorkingClients::renew_all() {
  for (std::size_t i = 0; i < clients_.size(); ++i) {
    if (clients_[i].asked) conclude(i, Outcome::in_doubt("no answer"), nullptr);
    renew(clients_[i]);
  }
}

void WorkingClients::record_in_doubt(const protocols::Operation& operation,
                                     const std::string& why) {
  Client& client = clients_.front();
  client.asked = history_.invoke(now_ns(), client.process, operation, OperationRole::ordinary);
  conclude(0, Outcome::in_doubt(why), nullptr);
}

void WorkingClients::look_after(std::size_t index, OperationSource* operation_source) {
  Client& client = clients_[index];
  const std::int64_t now = now_ns();
  if (client.asked && client.system == nullptr) {  // it waits to retry
    if (now < client.rests_until_ns) return;
    if (!start(index)) return conclude(index, Outcome::in_doubt(error_), operation_source);
    client.since_ns = now;
    client.system->invoke(*client.asked);
  } else if (client.asked) {
    if (now - client.since_ns > client_timeout_ns(index)) {
      end_attempt(index, Outcome::in_doubt("no answer"), operation_source);
    }
  } else if (operation_source != nullptr && now >= client.rests_until_ns) {
    ask(index, *operation_source);
  }
}

void WorkingClients::serve(OperationSource* operation_source, sim::Duration most) {
  const std::int64_t end = now_ns() + most.count();
  std::vector<pollfd> ready;
  std::vector<std::size_t> whose;
  while (true) {
    const std::int64_t now = now_ns();
    if (now >= next_look_ns_) {
      for (std::size_t i = 0; i < clients_.size(); ++i) look_after(i, operation_source);
      next_look_ns_ = now + kLookEvery;
    }
    if (now >= end) break;
    ready.clear();
    whose.clear();
    int wait_ms = kLookEvery / kMs;
    for (std::size_t i = 0; i < clients_.size(); ++i) {
      if (clients_[i].system == nullptr) continue;
      const pollfd awaits = clients_[i].system->awaits();
      if (awaits.fd < 0 && !clients_[i].asked) continue;
      if (awaits.fd < 0) wait_ms = 0;
      ready.push_back(awaits);
      whose.push_back(i);
    }
    if (::poll(ready.data(), ready.size(), wait_ms) < 0) continue;
    for (std::size_t i = 0; i < ready.size(); ++i) {
      if (ready[i].revents != 0 || ready[i].fd < 0) listen(whose[i], operation_source);
    }
  }
  reap_ended();
}

}  // namespace ordeal::tools
