#pragma once
// Generates random fault plans from the seed. The k-th fault of generator <id> has its own
// decisions: `faults/<id>/<k>/gap`, `/kind`, `/lasts`, `/target`, and so on. Overriding one of
// them, or `faults/<id>/<k>/happens`, leaves all other decisions unchanged. The result is as
// explicit as a scripted plan, with named nodes and absolute times.
//
// If `uses_triggers` is set, the generator uses event-triggered injection: most faults begin when a
// node sends a message of some type, takes a role or reaches a failpoint, and most of them target
// that node. Such a generator also varies its configuration per run with the decisions
// `faults/<id>/kinds` and `/pace`. It uses a few fault kinds or all of them, at 1, 4 or 16 times
// the configured rate (swarm testing: A. Groce et al., 2012).

#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "sim/core/decision.hpp"
#include "sim/core/time.hpp"
#include "sim/faults/plan.hpp"

namespace ordeal::sim {

/// The name in Target::zone or Target::rack that stands for a randomly chosen zone or rack.
inline constexpr const char* kAnyDomain = "any";

/// The structure of a cluster, as far as it matters to fault generators. All members may be empty.
struct NodeLayout {
  /// The kind of machine that each node is. The nodes of one kind form a quorum of their own.
  std::map<std::string, std::string> kind_of;
  std::map<std::string, std::vector<std::string>> zones;  ///< The nodes in each zone.
  std::map<std::string, std::vector<std::string>> racks;  ///< The nodes in each rack.
};

/// The configuration of one fault generator.
struct RandomFaults {
  std::string id;
  /// The range of the gap between the starts of consecutive faults. `every_min` must be positive.
  Duration every_min{};
  Duration every_max{};
  std::vector<std::string> kinds;  ///< Kinds from fault_table(), each equally likely.
  /// The range of the duration of a fault.
  Duration lasts_min{};
  Duration lasts_max{};
  /// The nodes that may be targeted; empty means all cluster nodes.
  std::vector<std::string> among;
  /// If true, at most a minority of the nodes is unavailable at any time.
  bool minority_down = true;
  /// Enables event-triggered injection and swarm testing.
  bool uses_triggers = false;
  /// The triggers to choose from if `uses_triggers` is set; they match any node.
  std::vector<Trigger> triggers;
  /// If set, this fault is injected repeatedly and only its timing is random. It is treated like a
  /// scripted fault: the nodes it makes unavailable are not counted. A duration of zero means until
  /// the end of the run.
  std::shared_ptr<const Fault> repeated;
  std::optional<Duration> first = {};      ///< start time of the first fault; empty: after one gap
  std::vector<std::string> messages = {};  ///< The types that `hold` and `drop` choose from.
  /// The target of each fault: one node, or all nodes of a zone or rack.
  enum class Unit : std::uint8_t { node, zone, rack };
  Unit unit = Unit::node;
  /// The cluster has a node that is never targeted, but from which others can be isolated.
  bool has_untargeted_peer = false;
};

/// A fault that a generator drew but left out of the plan.
struct SkippedFault {
  enum class Reason : std::uint8_t {
    too_few_nodes,  ///< a cut needs two nodes, and a ring three
    no_minority,    ///< `minority_down` with one or two nodes never allows an outage
    too_many_down,  ///< other faults had taken down as many nodes as are allowed
  };
  std::string generator;
  std::string kind;
  Reason reason = Reason::too_many_down;

  bool operator==(const SkippedFault&) const = default;
};

/// Runs the fault generators of one run. Faults are drawn one period at a time, so the time per
/// fault and the memory do not grow with the length of the run. The faults do not depend on how the
/// run is divided into periods. A fault whose trigger does not fire within the generator's longest
/// gap begins without it.
///
/// A generator limits which nodes a fault may target:
/// - With `minority_down`, at most a minority of the nodes is unavailable at any time. A node is
///   unavailable while, according to the planned times, it is crashed, paused, isolated, on the
///   smaller side of a partition, or cut off in one direction. A generator with `among` counts only
///   the outages of those nodes. If there are several kinds of machine, the limit applies to each
///   kind. A kind with one or two nodes has no minority, so it is affected only as a part of a zone
///   or rack, or if it fires a trigger.
/// - A node is never crashed or paused by two faults at once.
///
/// These limits count the faults of earlier generators too. They ignore scripted faults, so that
/// adding one changes no generated fault. If the drawn target would break a limit, the next allowed
/// node in `nodes` replaces it. If no node is allowed, the fault is omitted; see skipped().
class FaultGenerators {
 public:
  /// No fault begins at or after `run_time`.
  /// REQUIRES: the generators are valid and have unique ids, the node names are unique, and
  /// `decisions` and `nodes` outlive this object. `layout` has the zones or racks that they target.
  FaultGenerators(Decisions& decisions, const std::vector<std::string>& nodes,
                  const std::vector<RandomFaults>& generators, Duration run_time,
                  NodeLayout layout = {});

  /// Returns, for each generator, its faults that begin up to and including `until` and have not
  /// been returned before, in order of time.
  /// REQUIRES: `now` is zero or at most the `until` of the previous call.
  std::vector<std::vector<PlannedFault>> draw(Time now, Time until);
  /// Forgets the faults that begin after `now`, so that draw() generates them again, normally from
  /// another seed. The new faults take all ongoing faults into account, including those of later
  /// generators. Apart from that, the same seed yields the same faults as before.
  void forget_after(Time now);
  /// Returns the omitted faults, without repetitions.
  const std::vector<SkippedFault>& skipped() const { return skipped_; }

  /// An interval during which a fault makes a node unavailable. Internal.
  struct Outage {
    std::string node;  ///< Empty if it is the node that fires the trigger.
    Time begin{};
    Time end{};
    bool is_stopped = false;    ///< Crashed or paused, rather than only disconnected.
    std::size_t generator = 0;  ///< The position of the first generator that counts this outage.
  };

 private:
  struct Upcoming {
    Time at;
    std::optional<PlannedFault> fault;  // Empty if it was omitted or draw() has returned it.
  };
  struct Generator {
    RandomFaults options;
    std::vector<std::string> targets;  // The machines that it chooses from.
    std::uint64_t past_count = 0;      // The number of faults before those in `upcoming`.
    Time past_at{};                    // The start of the last of them.
    std::deque<Upcoming> upcoming = {};
    std::optional<Time> next_at = {};  // The start of the fault after `upcoming`, once drawn.
  };

  void discard_past(Time now);
  void extend(std::size_t position, Time until);

  Decisions& decisions_;
  const std::vector<std::string>& nodes_;
  const NodeLayout layout_;
  const Time end_;
  Time forgotten_after_{};
  std::vector<Generator> generators_;
  std::vector<Outage> outages_;
  std::vector<SkippedFault> skipped_;
};

/// Returns all faults of a run at once, ordered by generator and then by time. The arguments are as
/// for FaultGenerators.
std::vector<PlannedFault> draw_faults(Decisions& decisions, const std::vector<std::string>& nodes,
                                      const std::vector<RandomFaults>& generators,
                                      Duration run_time);

}  // namespace ordeal::sim
