#include "protocols/lease_lock/client.hpp"

#include <algorithm>

namespace ordeal::protocols::lease_lock {
namespace {

// RPC timeout; exceeds one round trip
constexpr sim::Duration kRequestTimeout = std::chrono::milliseconds(100);
constexpr sim::Duration kBackoff = std::chrono::milliseconds(20);  // delay between retries

}  // namespace

LockClient::LockClient(const Cluster& cluster, sim::Node& machine, int number,
                       const Options& options, const ClientOptions& client)
    : machine_(machine),
      number_(static_cast<std::uint64_t>(number)),
      options_(options),
      client_(client),
      servers_(cluster.nodes) {}

Outcome LockClient::perform(const Operation& operation) {
  if (operation.function == Function::acquire) return acquire(operation.key);
  if (operation.function == Function::release) return release(operation.key);
  sim::require(operation.function == Function::write,
               "the lock client supports only acquire, write and release");
  return write(operation);
}

// Acquires `lock`. The client counts the lease from when it sent the successful request, which is
// before the server starts a new lease. If a retry returns an existing lease, the client's expiry
// can be later than the server's.
Outcome LockClient::acquire(const std::string& lock) {
  const sim::Duration deadline = machine_.clock().monotonic() + client_.timeout;
  const Acquire acquire_request{lock, number_, ++acquire_count_};
  bool is_in_doubt = false;
  while (true) {
    const sim::Duration now = machine_.clock().monotonic();
    const auto grant =
        machine_.call(servers_.front(), acquire_request, std::min(kRequestTimeout, deadline - now));
    if (grant && grant->token != 0) {
      held_[lock] = {grant->token, now + options_.lease};
      return Outcome::ok(grant->token);
    }
    if (grant) client_.on_blocked();
    is_in_doubt = is_in_doubt || !grant;
    const bool has_time = machine_.clock().monotonic() + kBackoff < deadline;
    if (!client_.retries || !has_time) break;
    machine_.sleep(kBackoff);
  }
  return is_in_doubt ? Outcome::in_doubt("timeout") : Outcome::refused("somebody else has it");
}

Outcome LockClient::release(const std::string& lock) {
  const auto released =
      machine_.call(servers_.front(), Release{lock, held_[lock].token}, client_.timeout);
  held_.erase(lock);
  if (!released) return Outcome::in_doubt("timeout");
  return released->was_held ? Outcome::ok() : Outcome::refused("the lease has run out");
}

Outcome LockClient::write(const Operation& operation) {
  const std::string& file = operation.key;
  if (!holds(file)) return Outcome::refused("the lease has run out");
  const sim::NodeId file_server = file_server_of(file);
  const auto content = machine_.call(file_server, ReadFile{file}, client_.timeout);
  if (!content) return Outcome::failed("timeout");
  const auto written = machine_.call(
      file_server, WriteFile{file, held_[file].token, operation.value}, client_.timeout);
  if (!written) return Outcome::in_doubt("timeout");
  return written->is_accepted ? Outcome::ok() : Outcome::refused("fenced off");
}

bool LockClient::holds(const std::string& lock) const {
  const auto held = held_.find(lock);
  return held != held_.end() && machine_.clock().monotonic() < held->second.until;
}

sim::NodeId LockClient::file_server_of(const std::string& file) const {
  return servers_[1 + sim::hash_bytes(file) % (servers_.size() - 1)];
}

}  // namespace ordeal::protocols::lease_lock
