#pragma once
// Checks the guarantees of leased locks from outside the nodes: leases of different holders do not
// overlap on the lock server's clock, tokens increase, and no file accepts a write with a stale
// token.

#include <map>
#include <string>

#include "protocols/api/protocol_spec.hpp"
#include "protocols/api/world_properties.hpp"
#include "protocols/lease_lock/messages.hpp"

namespace ordeal::protocols::lease_lock {

class LockProperties final : public WorldProperties {
 public:
  /// Watches the lock server and the file servers. REQUIRES: they have not started yet.
  explicit LockProperties(const Cluster& cluster);

 private:
  void on_granted(const Granted& event);

  std::size_t one_lease_at_a_time_;
  std::size_t tokens_increase_;
  std::size_t files_are_fenced_;
  std::size_t lock_changed_hands_;

  std::map<std::string, Granted> last_granted_;         // by lock
  std::map<std::string, Token> greatest_synced_token_;  // by file
};

}  // namespace ordeal::protocols::lease_lock
