#pragma once
// Provides ready-made properties for any replicated log, such as Raft, Multi-Paxos, Zab or
// Viewstamped Replication. They detect a divergence when it happens, whereas a checker detects it
// only if a client later reads the affected key. Source: D. Ongaro and J. Ousterhout, "In Search
// of an Understandable Consensus Algorithm", 2014, figure 3.
//
//   // In the program:
//   node.take_role("leader", term);
//   node.emit(protocols::AppliedEntry{index, sim::Payload::of(command)});
//   // In main():
//   spec.properties = protocols::log_properties;

#include <cstdint>
#include <map>
#include <memory>
#include <string>

#include "protocols/api/protocol_spec.hpp"
#include "protocols/api/world_properties.hpp"
#include "sim/core/payload_field.hpp"

namespace ordeal::protocols {

/// The trace event that a node emits when it applies a committed entry to its state machine.
struct AppliedEntry {
  std::uint64_t index = 0;
  sim::Payload command;  ///< Any described struct. Commands are compared by their hashes.
};
BOOST_DESCRIBE_STRUCT(AppliedEntry, (), (index, command))

/// Checks these properties of one replicated log:
/// - `one-leader-per-term`: no two nodes take the role "leader" with the same number.
/// - `one-command-per-index`: all nodes apply the same command at an index, also after restarts.
/// - `applied-in-order`: the indexes that one incarnation applies increase. Gaps are allowed,
///   because of snapshots and the protocol's own entries.
/// - `entry-applied` and `leader-elected` (sometimes): the program reports these events at all.
class LogProperties : public WorldProperties {
 public:
  explicit LogProperties(sim::World& world) : WorldProperties(world) {
    world.watch_roles([this](sim::Node& node) { on_role(node); });
    watch(&LogProperties::on_applied);
  }

 private:
  struct FirstApplied {
    sim::NodeId node;
    sim::Payload command;
  };
  struct Position {
    std::uint32_t incarnation = 0;
    std::uint64_t index = 0;
  };

  void on_role(const sim::Node& node) {
    if (node.role() != "leader") return;
    held(leader_elected_);
    const sim::NodeId first = leaders_.try_emplace(node.role_number(), node.id()).first->second;
    expect(one_leader_, first == node.id(), [&] {
      return world_.node(first).name() + " and " + node.name() + " both lead term " +
             std::to_string(node.role_number());
    });
  }

  void on_applied(const AppliedEntry& entry, const sim::Node& node) {
    held(entry_applied_);
    const FirstApplied& first =
        applied_.try_emplace(entry.index, FirstApplied{node.id(), entry.command}).first->second;
    expect(one_command_, sim::hash_of(first.command) == sim::hash_of(entry.command), [&] {
      const sim::NodeNames names = world_.kernel().names();
      return "at index " + std::to_string(entry.index) + ", " + world_.node(first.node).name() +
             " applied " + first.command.text(names) + " and " + node.name() + " applied " +
             entry.command.text(names);
    });
    const Position now{world_.kernel().machine(node.id()).incarnation, entry.index};
    const Position last = std::exchange(positions_[node.id()], now);
    expect(in_order_, last.incarnation != now.incarnation || last.index < now.index, [&] {
      return node.name() + " applied index " + std::to_string(now.index) + " after index " +
             std::to_string(last.index);
    });
  }

  const std::size_t one_leader_ = declare("one-leader-per-term", PropertyKind::always);
  const std::size_t one_command_ = declare("one-command-per-index", PropertyKind::always);
  const std::size_t in_order_ = declare("applied-in-order", PropertyKind::always);
  const std::size_t entry_applied_ = declare("entry-applied", PropertyKind::sometimes);
  const std::size_t leader_elected_ = declare("leader-elected", PropertyKind::sometimes);
  std::map<std::uint64_t, sim::NodeId> leaders_;   // by term
  std::map<std::uint64_t, FirstApplied> applied_;  // by index
  std::map<sim::NodeId, Position> positions_;
};

/// Returns the LogProperties of a cluster. Assign this function to ProtocolSpec::properties.
inline std::unique_ptr<Properties> log_properties(const Cluster& cluster) {
  return std::make_unique<LogProperties>(cluster.world);
}

}  // namespace ordeal::protocols
