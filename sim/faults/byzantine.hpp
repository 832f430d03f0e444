#pragma once
// Defines the fault `byzantine`, which makes a node deviate from its protocol. Source: L. Lamport,
// R. Shostak and M. Pease, "The Byzantine Generals Problem", 1982.
//
// Only a protocol knows what a plausible lie is, so the fault selects a behavior and the protocol
// implements it. Such a protocol
//   1. calls ByzantineNodes::watch() before the run, and consults the result before it sends;
//   2. calls report_misbehavior() whenever a node deviates, which shows that the fault has acted;
//   3. lists the failpoint kMisbehaving in its ProtocolSpec. Otherwise the fault is an error.
// See protocols/algorithms/pbft/adversary.hpp for an example.

#include <algorithm>
#include <map>
#include <memory>
#include <optional>
#include <string_view>
#include <vector>

#include "sim/world.hpp"

namespace ordeal::sim {

inline constexpr std::string_view kByzantineKind = "byzantine";
/// The failpoint that a Byzantine node reaches when it alters or withholds messages.
inline constexpr char kMisbehaving[] = "misbehaving";

enum class ByzantineBehavior : std::uint8_t {
  equivocate,  ///< Sends conflicting messages to different nodes.
  lie,         ///< Sends the same false messages to all nodes.
  forge,       ///< Sends messages in the names of other nodes, without having their keys.
  silent,      ///< Receives messages, but sends none.
};
BOOST_DESCRIBE_ENUM(ByzantineBehavior, equivocate, lie, forge, silent)

/// The trace event that the fault emits on each of its nodes when it begins and when it ends.
struct ByzantineChanged {
  ByzantineBehavior behavior = ByzantineBehavior::equivocate;
  bool is_active = false;
};
BOOST_DESCRIBE_STRUCT(ByzantineChanged, (), (behavior, is_active))

/// The trace event of a Byzantine node that alters or withholds messages.
struct Misbehaved {
  ByzantineBehavior behavior = ByzantineBehavior::equivocate;
};
BOOST_DESCRIBE_STRUCT(Misbehaved, (), (behavior))

/// Records that `node` is about to deviate from its protocol, and reaches kMisbehaving.
inline void report_misbehavior(Node& node, ByzantineBehavior behavior) {
  node.emit(Misbehaved{behavior});
  node.reached(kMisbehaving);
}

/// The Byzantine nodes of one World. A crash does not cure a node. Byzantine nodes may collude, so
/// their code may ask about other nodes; the code of a correct node must not.
class ByzantineNodes {
 public:
  /// Returns an object that follows the faults that begin or end in `world` from now on.
  static std::shared_ptr<const ByzantineNodes> watch(World& world) {
    const auto nodes = std::make_shared<ByzantineNodes>();
    world.watch<ByzantineChanged>([nodes](const ByzantineChanged& change, Node& node) {
      std::vector<ByzantineBehavior>& active = nodes->active_[node.id()];
      if (change.is_active) return active.push_back(change.behavior);
      const auto ended = std::ranges::find(active, change.behavior);
      if (ended != active.end()) active.erase(ended);
    });
    return nodes;
  }

  /// Returns the behavior of the latest active fault on `node`, or nullopt if there is none.
  std::optional<ByzantineBehavior> behavior(NodeId node) const {
    const auto found = active_.find(node);
    if (found == active_.end() || found->second.empty()) return std::nullopt;
    return found->second.back();
  }
  /// Returns true if `node` has never been Byzantine. A node counts as faulty even after its fault
  /// has ended, because the messages that it has signed remain valid.
  bool is_correct(NodeId node) const { return !active_.contains(node); }

 private:
  std::map<NodeId, std::vector<ByzantineBehavior>> active_;
};

}  // namespace ordeal::sim
