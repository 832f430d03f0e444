#pragma once
// Implements the lock client. It starts no write after its lease has expired by its own clock. That
// check alone is not safe: the client may pause after the check, or the write may be delayed in the
// network. Fencing tokens close this gap.

#include <map>
#include <string>

#include "protocols/algorithms/lease_lock/lock_server.hpp"
#include "protocols/api/protocol_spec.hpp"
#include "protocols/lib/protocol_client.hpp"
#include "sim/node.hpp"

namespace ordeal::protocols::lease_lock {

class LockClient final : public ProtocolClient<Options> {
 public:
  using ProtocolClient::ProtocolClient;

  /// Performs an acquire, a release or a write. A write first reads, then writes, the file that has
  /// the same name as the lock.
  Outcome perform(const Operation& operation) override;

 private:
  struct HeldLease {
    Token token = 0;
    sim::Duration until{};
  };

  Outcome acquire(const std::string& lock);
  Outcome release(const std::string& lock);
  Outcome write(const Operation& operation);
  bool holds(const std::string& lock) const;

  rsm::ServiceClient service_ = options_.group.client(machine_, process_, client_);
  std::uint64_t acquire_count_ = 0;  // serial number of the last Acquire
  std::map<std::string, HeldLease> held_;
};

}  // namespace ordeal::protocols::lease_lock
