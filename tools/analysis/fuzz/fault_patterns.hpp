#pragma once
// Draws the faults of a fuzzed scenario. A run has a few *patterns*. Each repeats one or a few
// forms of fault with its own timing, pace, duration and targets, so that a run does few things
// often instead of everything rarely (swarm testing: A. Groce et al., 2012).

#include <string>
#include <vector>

#include "protocols/api/fuzz_spec.hpp"
#include "sim/faults/plan.hpp"
#include "tools/analysis/fuzz/chooser.hpp"
#include "tools/core/scenario/node_backend.hpp"

namespace ordeal::tools {

/// The names that triggers and targets can refer to.
struct Vocabulary {
  std::vector<std::string> messages;
  std::vector<std::string> failpoints;
  std::vector<std::string> roles;
  // For unmodified servers:
  sim::Duration start_up_time{};
  bool writes_files = false;
};

/// The material from which the faults of one run are drawn.
struct FaultSpace {
  std::vector<const protocols::FuzzFault*> faults;  ///< Those that this run's settings tolerate.
  std::vector<std::string> nodes;
  std::vector<std::string> clients;
  Vocabulary vocabulary;
  sim::Duration run_time{};
  sim::Duration time_scale{};  ///< See FuzzSpec::run_time.
  bool is_gentle = false;      ///< Fewer faults, for servers that take seconds to restart.
  std::vector<sim::Target> domains = {};  ///< The zones and racks of the nodes.
  bool has_untargeted_peer = false;       ///< See sim::RandomFaults.
  std::vector<DeclaredNames::Command> commands = {};
  sim::Duration client_timeout{};
  bool may_target_all = true;  ///< False if faults must spare the nodes that are not in `nodes`.
};

/// Returns explicit faults that all begin, or begin to wait for their trigger, before
/// `space.run_time`. The k-th fault of pattern p has the id `f<p>/<k>`, followed by a letter if it
/// has several parts.
std::vector<sim::PlannedFault> draw_fault_patterns(const Chooser& choose, FaultSpace space);

/// A few faults in quick succession, for a run that starts from a snapshot.
struct Episode {
  std::vector<sim::PlannedFault> faults;
  sim::Time end;  ///< By then, all have been healed.
};

/// Draws an episode that begins after `begin`. `space.time_scale` is the length of a fault that the
/// cluster reacts to, and `space.run_time` is ignored. The ids are `<name>/<k>`. `earlier` counts
/// toward FuzzFault::count_max.
Episode draw_episode(const Chooser& choose, const std::string& name, FaultSpace space,
                     sim::Time begin, const std::vector<sim::PlannedFault>& earlier);

}  // namespace ordeal::tools
