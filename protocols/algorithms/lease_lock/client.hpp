#pragma once
// Implements the lock client. It starts no write after its lease has expired by its own clock. That
// check alone is not safe: the client may pause after the check, or the write may be delayed in the
// network. Fencing tokens close this gap.

#include <map>
#include <string>

#include "protocols/algorithms/lease_lock/lock_server.hpp"
#include "protocols/api/client.hpp"
#include "protocols/api/protocol_spec.hpp"
#include "sim/node.hpp"

namespace ordeal::protocols::lease_lock {

class LockClient final : public Client {
 public:
  /// `number` identifies the client and must be unique within the run.
  LockClient(sim::Node& machine, ProcessNumber number, const Options& options,
             const ClientOptions& client);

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

  sim::Node& machine_;
  const std::uint64_t number_;
  const Options options_;
  const ClientOptions client_;
  rsm::ServiceClient service_;
  std::uint64_t acquire_count_ = 0;  // serial number of the last Acquire
  std::map<std::string, HeldLease> held_;
};

}  // namespace ordeal::protocols::lease_lock
