#pragma once
// Checks the guarantees of leased locks from outside the nodes: leases of different holders do not
// overlap on the clock of the server that grants the later one, and tokens increase.

#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "protocols/algorithms/lease_lock/messages.hpp"
#include "protocols/api/world_properties.hpp"

namespace ordeal::protocols::lease_lock {

class LockProperties final : public WorldProperties {
 public:
  /// Watches the lock servers. REQUIRES: they have not started yet.
  LockProperties(sim::World& world, std::vector<sim::NodeId> servers);

 private:
  struct Lease {
    std::map<sim::NodeId, sim::Duration> began;  // on the monotonic clock of each lock server
    sim::Duration duration{};                    // zero after a release
    Granted grant;
  };

  void on_granted(const Granted& event, sim::NodeId server);

  const std::size_t one_lease_at_a_time_ = declare("one-lease-at-a-time", PropertyKind::always);
  const std::size_t tokens_increase_ = declare("tokens-increase", PropertyKind::always);
  const std::size_t lock_changed_hands_ = declare("lock-changed-hands", PropertyKind::sometimes);

  const std::vector<sim::NodeId> servers_;
  std::map<std::pair<sim::NodeId, std::string>, Lease> last_started_;  // by server and lock
  std::map<std::string, Lease> last_granted_;                          // by lock
  std::set<std::pair<std::string, Token>> released_;                   // lock and token
};

}  // namespace ordeal::protocols::lease_lock
