#pragma once
// Checks the guarantees of one Chubby cell from outside its nodes. The properties that depend on
// clocks are no longer checked once a clock has left the fault model (see master.hpp); the history
// checkers still report the consequences.

#include <map>
#include <string>

#include "protocols/api/world_properties.hpp"
#include "protocols/systems/chubby/events.hpp"
#include "protocols/systems/chubby/options.hpp"

namespace ordeal::protocols::chubby {

class CellProperties final : public WorldProperties {
 public:
  CellProperties(sim::World& world, Cell cell);
  void before_healing() override { healed_at_ = world_.now(); }
  void check_liveness() override;

 private:
  struct SessionHistory {
    const sim::Node* client = nullptr;
    SessionChanged view;     // the client's latest
    sim::Time granted_at{};  // of the latest lease
    std::optional<sim::Time> ended_at;
  };

  void on_clock(const sim::Node& node);
  void on_cache_hit(const CacheHit& hit, const sim::Node& client);
  void on_acquired(const LockAcquired& acquired, const sim::Node& client);
  void check_lease(SessionId id);
  bool clocks_are_bounded();

  const Cell cell_;
  const std::size_t caches_are_current_ = declare("caches-are-current", PropertyKind::always);
  const std::size_t leases_are_honored_ = declare("leases-are-honored", PropertyKind::always);
  const std::size_t locks_exclude_ = declare("locks-exclude", PropertyKind::always);
  const std::size_t lock_delay_passes_ = declare("lock-delay-passes", PropertyKind::always);
  const std::size_t dead_sessions_end_ = declare("dead-sessions-end", PropertyKind::eventually);
  const std::size_t read_from_cache_ = declare("read-from-cache", PropertyKind::sometimes);
  const std::size_t survived_jeopardy_ = declare("survived-jeopardy", PropertyKind::sometimes);
  const std::size_t survived_failover_ = declare("survived-failover", PropertyKind::sometimes);

  std::optional<bool> clocks_are_bounded_;  // unset until the initial clocks have been inspected
  sim::Time healed_at_{};
  std::map<std::string, Generation> last_change_;  // by file or directory
  std::map<SessionId, SessionHistory> sessions_;
  std::map<std::string, std::map<SessionId, LockMode>> holders_;  // as their clients believe
};

}  // namespace ordeal::protocols::chubby
