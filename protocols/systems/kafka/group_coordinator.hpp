#pragma once
// Implements the group coordinator: membership, rebalances and committed offsets. Sources: Kreps,
// Narkhede and Rao 2011, sections 3.2 and 3.3; KIP-447 for offsets in transactions.
//
// It follows Kafka's eager rebalance protocol. When a member joins or leaves, all members revoke
// their partitions and rejoin. The next generation begins once every member has rejoined or been
// expelled. Generations and offsets are stored in the log, so a group survives a failover of its
// coordinator without a rebalance. Sessions are not stored.

#include <map>

#include "protocols/systems/kafka/coordinator.hpp"
#include "protocols/systems/kafka/coordinator_messages.hpp"

namespace ordeal::protocols::kafka {

class GroupCoordinator final : public Coordinator {
 public:
  using Handles = sim::Handles<JoinGroup, GroupHeartbeat, CommitOffsets, FetchOffsets>;

  GroupCoordinator(sim::Node& node, const Options& options, Replica& replica)
      : Coordinator(node.component(kGroupComponent), options, replica,
                    options.group.rules.load_to_log_end) {}

  Assignment on(const JoinGroup& request, sim::NodeId from);
  GroupStatus on(const GroupHeartbeat& request, sim::NodeId from);
  GroupStatus on(const CommitOffsets& request, sim::NodeId from);
  Offsets on(const FetchOffsets& request, sim::NodeId from);

 private:
  struct MemberState {
    Generation generation = 0;  // equals the group's, or 0 for a new member
    bool has_joined = false;    // has joined the next generation; implies `is_rebalancing`
    sim::Duration last_heartbeat{};
    std::vector<Partition> partitions;
  };
  struct Group {
    Generation generation = 0;
    std::map<Member, MemberState> members;
    bool is_rebalancing = false;
    std::vector<Partition> subscription;  // known once a member has joined the next generation
    Positions committed;
    std::map<std::uint64_t, Positions> pending;  // in open transactions, by producer id
  };

  void reset() override { groups_.clear(); }
  void replay(const Record& record) override;
  void check_timeouts() override;
  /// Returns the sender's state, or null unless it belongs to the generation that it claims.
  MemberState* find_member(const Membership& sender);
  void rebalance(const std::string& name);

  std::map<std::string, Group> groups_;
  sim::Attachment attachment_{node_, *this};
};

}  // namespace ordeal::protocols::kafka
