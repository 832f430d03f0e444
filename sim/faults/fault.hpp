#pragma once
// Defines the interface of injectable faults. Each kind of fault is a function in kinds.hpp,
// with a FaultSpec that registry.cpp lists. The fault plan (plan.hpp) decides when a
// fault occurs, the Fault specifies its effect, and the World applies it. A Fault is immutable
// and refers to nodes by name, so one plan can be used for any number of runs.

#include <functional>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "sim/core/failure.hpp"
#include "sim/core/node_id.hpp"
#include "sim/core/time.hpp"
#include "sim/world.hpp"

namespace ordeal::sim {

/// Selects the nodes that a fault affects. A target is resolved when the fault begins, not when it
/// is planned.
struct Target {
  enum class Kind : std::uint8_t {
    node,  ///< The node called `name`.
    /// The node that has the role `name` (e.g. "leader") in the highest term. Ties are broken by
    /// the decision `<fault>/target`.
    role,
    any,       ///< One node, chosen by the decision `<fault>/target`.
    minority,  ///< A largest minority, chosen by the decisions `<fault>/target/1`, `/2`, and so on.
    all,       ///< All nodes.
    /// The node that triggered the fault (see Trigger). Behaves like `any` if the fault began
    /// without a trigger.
    trigger_node,
  };
  Kind kind = Kind::node;
  std::string name;
  std::string group = {};  ///< If not empty, only nodes of this group match; see Machine::group.
  std::string zone = {};   ///< Likewise for Machine::zone.
  std::string rack = {};   ///< Likewise for Machine::rack.

  static Target of_node(std::string name) { return {Kind::node, std::move(name)}; }
  static Target of_role(std::string role) { return {Kind::role, std::move(role)}; }
};

/// Selects all links, the links to and from a target, or one link in one direction.
struct Links {
  enum class Kind : std::uint8_t { all, touching, one };
  Kind kind = Kind::all;
  Target target;     ///< Used by Kind::touching.
  std::string from;  ///< `from` and `to` name nodes or clients for Kind::one.
  std::string to;

  static Links all() { return {}; }
  static Links touching(Target target) { return {Kind::touching, std::move(target), {}, {}}; }
  static Links one(std::string from, std::string to) {
    return {Kind::one, {}, std::move(from), std::move(to)};
  }
};

/// The environment in which faults are applied: a World and the nodes that may be targeted.
class FaultContext {
 public:
  FaultContext(World& world, std::vector<NodeId> nodes) : world_(world), nodes_(std::move(nodes)) {}

  World& world() const { return world_; }
  /// Returns the nodes that faults may target: the protocol's nodes, excluding clients.
  const std::vector<NodeId>& nodes() const { return nodes_; }
  /// Returns the nodes that currently match `target`, sorted by id. Empty if none matches, e.g. if
  /// there is no leader or no node has that name. `fault` is the fault's name, used as the prefix
  /// of any decisions.
  std::vector<NodeId> resolve(const Target& target, const std::string& fault) const;
  /// Returns a copy of this context in which `Target::Kind::trigger_node` resolves to `node`.
  FaultContext with_trigger_node(NodeId node) const;
  /// Returns the ids of the named nodes or clients, sorted. Unknown names are skipped.
  std::vector<NodeId> find(const std::vector<std::string>& names) const;
  /// Returns the members of nodes() and of any other node group, without those in `nodes`.
  std::vector<NodeId> others(const std::vector<NodeId>& nodes) const;
  /// Formats `nodes` for display, e.g. "n3" or "{n1 n2}".
  std::string text(const std::vector<NodeId>& nodes) const;

 private:
  NodeId choose(const std::vector<NodeId>& from, const std::string& decision) const;

  World& world_;
  std::vector<NodeId> nodes_;
  NodeId trigger_node_ = kNoNode;
};

/// The nodes or links that a fault affects. If both lists are empty, it affects the whole cluster.
struct Victims {
  std::vector<NodeId> nodes;
  std::vector<LinkSet> links;
};

/// A fault that has been injected. Destroying it does not heal the fault.
struct ActiveFault {
  /// Heals the fault, e.g. restores links or restarts or resumes nodes. Called at most once. Null
  /// for a one-time effect such as a clock step.
  std::function<void()> heal = {};

  /// Returns true if the fault has changed anything so far. For example, a partition has not if no
  /// message tried to cross it. Must not change the world, and is not called after `heal`. Null if
  /// the injection itself is a change.
  std::function<bool()> has_acted = {};
};

/// A fault whose targets have been resolved, but that has not been injected yet.
struct PreparedFault {
  /// A description with resolved targets, e.g. "partition {n1 n2} | {n3}", or the reason why there
  /// is nothing to affect.
  std::string text;
  Victims victims = {};

  /// Injects the fault. Called once, right after the fault's trace event is recorded. Null if there
  /// is nothing to affect.
  std::function<ActiveFault(World&)> inject = {};
  std::string remark = {};        ///< Reports append it to `text`. It is not part of the trace.
  std::string rounded_text = {};  ///< If `text` has durations: with rounded_for_reports() applied.
};

/// A fault in scenario syntax, as key-value pairs: {"crash", "n5"}, {"disk", "lose-unsynced"}.
/// Values are flow-style YAML. The first key is the fault's kind.
using FaultFields = std::vector<std::pair<std::string, std::string>>;

class Fault;
using FaultPointer = std::shared_ptr<const Fault>;

/// Inspects or changes a target of a fault. A name in a list or link is a Target::Kind::node.
using TargetEdit = std::function<void(Target&)>;

/// An immutable description of a fault, independent of any run. See make_fault().
class Fault {
 public:
  using Prepare = std::function<PreparedFault(const FaultContext&, const std::string& name)>;
  using Retarget = std::function<FaultPointer(const TargetEdit&)>;

  Fault(FaultFields fields, Prepare prepare, Retarget retarget = {})
      : fields_(std::move(fields)), prepare_(std::move(prepare)), retarget_(std::move(retarget)) {
    require(!fields_.empty(), "a fault needs at least one field, whose key is its kind");
  }

  /// Returns the fault's keyword in scenarios and in fault_table(), e.g. "partition".
  std::string kind() const { return fields_.front().first; }

  /// Returns all parameters except the start time and duration. Parsing them as part of a scenario
  /// yields an equal fault.
  FaultFields fields() const { return fields_; }

  /// Resolves the fault's targets in the current state, without injecting it. `name` (e.g.
  /// "faults/2") is the prefix of its decisions.
  PreparedFault prepare(const FaultContext& context, const std::string& name) const {
    return prepare_(context, name);
  }

  /// Returns this fault with `edit` applied to each target, in no particular order. A fault that
  /// was made without a Retarget function has no known targets.
  FaultPointer retargeted(const TargetEdit& edit) const {
    return retarget_ ? retarget_(edit) : std::make_shared<const Fault>(*this);
  }

 private:
  FaultFields fields_;
  Prepare prepare_;
  Retarget retarget_;
};

/// Returns a fault of any kind, including one that scenario files do not know. `prepare` is shared
/// by all runs of a plan, so it must keep no state. It and the functions that it returns are called
/// later, and must capture by value everything but the World and its parts.
/// REQUIRES: `fields` is not empty.
inline FaultPointer make_fault(FaultFields fields, Fault::Prepare prepare,
                               Fault::Retarget retarget = {}) {
  return std::make_shared<const Fault>(std::move(fields), std::move(prepare), std::move(retarget));
}

}  // namespace ordeal::sim
