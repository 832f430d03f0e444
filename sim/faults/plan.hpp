#pragma once
// Defines the fault plan, which specifies when each fault begins and ends. A plan is scripted in a
// scenario or generated from the seed (see random_plan.hpp); a generated plan is as explicit as a
// scripted one.
//
// Whether a planned fault occurs is itself a decision, `faults/<id>/happens`, which is true unless
// overridden. Root-cause analysis (`blame`) and shrinking use it to remove one fault and change
// nothing else: a run with a fault disabled this way has the same digest as a run that never
// planned it.

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include "sim/faults/fault.hpp"
#include "sim/faults/trigger.hpp"

namespace ordeal::sim {

/// One entry of a fault plan: a fault with its timing.
struct PlannedFault {
  /// "2" for the scenario's second fault, "3/4" for the fourth fault of generator 3, or a name
  /// given in the scenario.
  std::string id;
  /// The start time or, if `trigger` is set, the time at which that trigger is armed.
  std::optional<Time> at;
  std::optional<Trigger> trigger;
  /// How long to wait for the trigger before starting without it.
  std::optional<Duration> trigger_timeout;
  /// The duration. If empty, the fault lasts until it is ended explicitly, e.g. by end_all().
  std::optional<Duration> lasts;
  std::shared_ptr<const Fault> fault;
  bool is_drawn = false;  ///< True if generated from the seed rather than scripted.
  /// For a generated fault, the entry of RandomFaults::kinds that produced it. This may differ from
  /// Fault::kind(): drawing "partition" can yield an `isolate` fault.
  std::string drawn_as = {};

  /// Returns the prefix of the fault's decision names, e.g. "faults/2".
  std::string name() const { return "faults/" + id; }
};

/// The outcome of one planned fault. Faults that never started or were disabled by an override have
/// no record.
struct FaultRecord {
  std::string id;
  std::string kind;
  std::string text;  ///< Description with resolved targets, or the reason why no target matched.
  std::string heal_verb;  ///< How the fault ends, e.g. "healed" or "restarted".
  Time began{};
  std::optional<Time> ended;
  bool affected_any_node = true;
  bool has_acted = true;  ///< see ActiveFault::has_acted; false if it had no target
  Victims victims;
  std::uint64_t began_event = 0;  ///< This and `ended_event` are trace indices.
  std::uint64_t ended_event = 0;
  std::string drawn_as = {};      ///< see PlannedFault::drawn_as
  std::string rounded_text = {};  ///< see PreparedFault::rounded_text

  /// Returns `text` with rounded durations.
  const std::string& report_text() const { return rounded_text.empty() ? text : rounded_text; }
};

/// Executes a copy of the fault plan during one run, and must outlive that run. Faults act before
/// all other events due at the same time: first the faults that end, then those that begin, each in
/// plan order. Adding a fault therefore does not reorder any other events.
class FaultDriver {
 public:
  /// `nodes` are the nodes that faults may target.
  /// REQUIRES: the ids in `plan` are unique.
  FaultDriver(World& world, std::vector<NodeId> nodes, std::vector<PlannedFault> plan);
  FaultDriver(const FaultDriver&) = delete;
  FaultDriver& operator=(const FaultDriver&) = delete;

  /// Schedules all planned faults. Their times, and those of later additions, count from now.
  /// Call once.
  void arm();
  /// Heals all active faults now and prevents any more from starting. Used for the recovery phase
  /// of a run.
  void end_all();
  /// Keeps the active faults for ever, and prevents any more from starting.
  void freeze() {
    stopped_ = true;
    due_.clear();
  }
  /// Heals all active faults now, and skips those that are due within `span`.
  void suspend(Duration span);
  /// Injects an unplanned fault now, ignoring its start time and trigger. Set `mid_event` if a node
  /// is in the middle of handling an event and will continue afterwards.
  /// REQUIRES: the fault's id is not in use.
  void inject_fault(PlannedFault unplanned, bool mid_event);
  /// Adds `faults` to the plan and schedules them. The plan is ordered by `source`, which is 0 for
  /// the constructor's faults, and then by addition, so the order does not depend on how far ahead
  /// each source is drawn. Faults given to inject_fault() come last.
  /// REQUIRES: arm() was called, and the ids are not in use.
  void add(std::size_t source, std::vector<PlannedFault> faults);
  /// Cancels the generated faults that are scheduled for later.
  void cancel_drawn();
  /// Heals the fault with the given id now. Does nothing if it is not active.
  void heal_fault(std::string_view id);
  /// In the order they began. `has_acted` is final only for faults that have ended.
  const std::vector<FaultRecord>& records() const { return records_; }
  /// Updates `has_acted` of the faults that are still active or are permanent, such as a bit flip.
  /// Call it at the end of the run. It does not change the trace.
  void update_effects();
  /// Returns true if some fault has begun and is still to be healed.
  bool has_active_faults() const { return !active_.empty(); }
  /// Returns the planned faults that have not begun, in plan order.
  std::vector<const PlannedFault*> not_begun() const;
  /// Returns true if the fault was due, but its decision faults/<id>/happens was false.
  bool was_disabled(const std::string& id) const { return disabled_.contains(id); }

  /// Performs the earliest due action. Internal: called by the driver's own kernel events.
  void act_on_due();

 private:
  enum class Act : std::uint8_t { end, begin, await, trigger_timed_out };
  using Position = std::pair<std::size_t, std::size_t>;  // In the plan: source, then addition.
  using Due = std::tuple<Time, Act, Position>;

  struct Injected {
    Position planned;
    std::size_t record;
    ActiveFault fault;
    std::string traced_text;  // The description without PreparedFault::remark.
  };

  Position insert(std::size_t source, PlannedFault planned);
  void arm(Position position);
  void schedule(Time when, Act act, Position planned, std::uint64_t cause);
  void watch();
  bool watches_node(const Trigger& trigger, NodeId node) const;
  void on_trigger(Trigger::Kind kind, std::string_view name, NodeId node);
  void begin(Position position, bool mid_event, std::uint64_t cause, NodeId trigger_node);
  void end(Position planned);
  std::uint64_t trace_fault(const std::string& text, std::uint64_t cause);

  FaultContext context_;
  std::map<Position, PlannedFault> plan_;  // The faults that have not begun.
  std::size_t inserted_ = 0;
  std::set<std::string> ids_;  // The ids of the initial plan and of the injected faults.
  // A fault that is waiting for its trigger.
  struct Awaiting {
    Position planned;
    const Trigger* trigger;  // Points into plan_.
    std::uint64_t seen = 0;
  };
  std::vector<Awaiting> awaiting_;
  std::set<Trigger::Kind> watched_;
  // The node that fired the trigger of each fault that is about to begin.
  std::map<Position, NodeId> trigger_nodes_;
  std::set<Due> due_;
  std::vector<Injected> active_;     // Active faults, in start order.
  std::vector<Injected> permanent_;  // never ended; kept for update_effects()
  std::set<std::string> disabled_;
  std::vector<FaultRecord> records_;
  bool stopped_ = false;
  Duration origin_{};  // The time of arm().
  Time suspended_until_{};
};

}  // namespace ordeal::sim
