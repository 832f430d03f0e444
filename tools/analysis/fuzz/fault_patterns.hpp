#pragma once
// Draws the faults of a fuzzed scenario. A run has a few *patterns*. Each repeats one or a few
// forms of fault with its own timing, pace, duration and targets, so that a run does few things
// often instead of everything rarely (swarm testing: A. Groce et al., 2012).

#include <string>
#include <vector>

#include "protocols/api/fuzz_spec.hpp"
#include "sim/faults/plan.hpp"
#include "tools/analysis/fuzz/chooser.hpp"

namespace ordeal::tools {

/// The names that triggers and targets can refer to.
struct Vocabulary {
  std::vector<std::string> messages;
  std::vector<std::string> failpoints;
  std::vector<std::string> roles;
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
};

/// Returns explicit faults that all begin, or begin to wait for their trigger, before
/// `space.run_time`. The k-th fault of pattern p has the id `f<p>/<k>`, followed by a letter if it
/// has several parts.
std::vector<sim::PlannedFault> draw_fault_patterns(const Chooser& choose, FaultSpace space);

}  // namespace ordeal::tools
