#pragma once
// Implements the group coordinator with Kafka's eager rebalance protocol. When a member joins or
// leaves, all members revoke their partitions and rejoin. The next generation begins once every
// member has rejoined or been expelled.

#include <map>
#include <vector>

#include "protocols/consumer_group/messages.hpp"
#include "protocols/consumer_group/options.hpp"
#include "sim/sync.hpp"

namespace ordeal::protocols::consumer_group {

class Group {
 public:
  /// REQUIRES: `options` outlives this object.
  Group(sim::Node& node, const Options& options) : node_(node), options_(options), changed_(node) {}

  /// Joins `member`, whose previous generation was `last`, and waits up to `request_timeout` for
  /// the rebalance to complete. Returns true if the member belongs to `generation()`, or false on
  /// timeout.
  bool join(const Member& member, Generation last);
  /// Records a heartbeat. Returns false if the member must rejoin.
  bool record_heartbeat(const Member& member, Generation generation);
  /// Periodically expels members whose session has timed out. Never returns.
  void watch_sessions();

  Generation generation() const { return generation_; }
  /// Returns true if `member` is in the group and was last assigned to `generation`.
  bool is_member(const Member& member, Generation generation) const;
  /// Returns the partitions assigned to `member`.
  /// REQUIRES: `member` belongs to `generation()`.
  const std::vector<std::uint64_t>& partitions_of(const Member& member) const {
    return members_.at(member).partitions;
  }

 private:
  struct MemberState {
    Generation generation = 0;  // equals `generation_`, or 0 for a new member
    bool has_joined = false;    // has joined the next generation; implies `is_rebalancing_`
    sim::Duration last_heartbeat{};
    std::vector<std::uint64_t> partitions;
  };

  void rebalance();

  sim::Node& node_;
  const Options& options_;
  std::map<Member, MemberState> members_;
  Generation generation_ = 0;
  bool is_rebalancing_ = false;
  sim::Condition changed_;
};

}  // namespace ordeal::protocols::consumer_group
