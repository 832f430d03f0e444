#pragma once
// The generator: draws a plan of faults from the seed. The k-th fault that generator <id> draws is
// made of decisions of its own, faults/<id>/<k>/gap, /kind, /lasts, /target, ...; overriding one of
// them, or overriding faults/<id>/<k>/happens, leaves every other decision as it was. What is drawn
// is as explicit as a scripted plan: named nodes, absolute times.
//
// A generator that aims has its faults begin when a node does something, mostly: sends a message of
// some type, takes a role, reaches a mark; and most of them befall that very node. And each run has
// a character of its own, faults/<id>/kinds and /pace: few kinds of faults or all, at the pace that
// is written, or 4 or 16 times as fast (swarm testing: A. Groce and others, 2012).

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "sim/core/decision.hpp"
#include "sim/core/time.hpp"
#include "sim/faults/plan.hpp"

namespace ordeal::sim {

/// One generator.
struct RandomFaults {
  std::string id;
  Duration every_least{};  ///< from the beginning of one fault to that of the next; above zero
  Duration every_greatest{};
  std::vector<std::string>
      kinds;  ///< rows of the fault table that may be drawn; an equal share each
  Duration lasts_least{};
  Duration lasts_greatest{};
  std::vector<std::string> among;  ///< whom they may befall; empty: the cluster's nodes
  bool minority_down = true;  ///< never more nodes out of service at once than leave a majority
  bool aims = false;
  std::vector<Moment> moments;  ///< at which one that aims strikes, of any node
  /// If given, this fault comes again and again, and only its times are drawn. It counts as
  /// scripted: nobody minds whom it takes out of service. A `lasts` of zero means to the end.
  std::shared_ptr<const Fault> repeated;
  std::optional<Duration> first = {};  ///< start time of the first fault; empty: after one gap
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
};

/// The faults that begin before `run_time`, in the order of generators and then of time.
///
/// A fault whose moment does not come begins without it, after the longest gap there may be.
///
/// Out of service, by their planned times, are nodes that are crashed, paused, isolated, on the
/// smaller side of a partition, or deaf or mute by a one-way cut. Where the target that was drawn
/// is not allowed, the next one that is, in the order of `nodes`, stands in for it; where none is,
/// the fault is left out, and listed in `skipped` unless that is null. A node is never crashed or
/// paused twice at once. Later generators mind the faults of earlier ones; nobody minds scripted
/// faults, so that adding one moves nothing.
///
/// A generator that names whom its faults befall minds what befalls those, and nobody else.
///
/// Requires valid generators, with different ids, and nodes' names that differ.
std::vector<PlannedFault> draw_faults(Decisions& decisions, const std::vector<std::string>& nodes,
                                      const std::vector<RandomFaults>& generators,
                                      Duration run_time,
                                      std::vector<SkippedFault>* skipped = nullptr);

/// The luck changes: from now on `decisions` answer as `seed` does, and what had not begun by `now`
/// is drawn again. Returns those faults. They mind all that goes on, of later generators too; but
/// for that, the same seed draws the same faults.
std::vector<PlannedFault> redraw_faults(Decisions& decisions, const std::vector<std::string>& nodes,
                                        const std::vector<RandomFaults>& generators,
                                        Duration run_time, Time now, std::uint64_t seed);

}  // namespace ordeal::sim
