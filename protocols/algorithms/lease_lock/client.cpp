#include "protocols/algorithms/lease_lock/client.hpp"

namespace ordeal::protocols::lease_lock {
namespace {

constexpr sim::Duration kBackoff = std::chrono::milliseconds(20);  // delay between retries

}  // namespace

Outcome LockClient::perform(const Operation& operation) {
  service_.pin(operation.through);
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
  const Acquire acquire_request{lock, id_, ++acquire_count_};
  while (true) {
    const sim::Duration now = machine_.clock().monotonic();
    const auto grant = service_.call(acquire_request, deadline - now);
    if (!grant) return Outcome::in_doubt("timeout");
    if (grant->token != 0) {
      held_[lock] = {grant->token, now + options_.lease};
      return Outcome::ok(grant->token);
    }
    client_.on_blocked();
    // Leave time for another round trip.
    const bool has_time = machine_.clock().monotonic() + 2 * kBackoff < deadline;
    if (!client_.retries || !has_time) return Outcome::refused("somebody else has it");
    machine_.sleep(kBackoff);
  }
}

Outcome LockClient::release(const std::string& lock) {
  const auto released = service_.execute(Release{lock, held_[lock].token});
  held_.erase(lock);
  if (!released) return Outcome::in_doubt("timeout");
  return released->was_held ? Outcome::ok() : Outcome::refused("the lease has run out");
}

Outcome LockClient::write(const Operation& operation) {
  const std::string& file = operation.key;
  if (!holds(file)) return Outcome::refused("the lease has run out");
  const sim::NodeId file_server = fenced_files::server_of(file, options_.file_servers);
  const auto content = machine_.call(file_server, fenced_files::ReadFile{file}, client_.timeout);
  if (!content) return Outcome::failed("timeout");
  return fenced_files::write(machine_, options_.file_servers,
                             {file, held_[file].token, operation.value}, client_.timeout);
}

bool LockClient::holds(const std::string& lock) const {
  const auto held = held_.find(lock);
  return held != held_.end() && machine_.clock().monotonic() < held->second.until;
}

}  // namespace ordeal::protocols::lease_lock
