#pragma once
// Runs a scenario in real time, with each node in a process of its own on this machine. The
// clients, the fault plan and the checks are those of a simulated run: they run in a World whose
// time follows the real clock and whose network leads to the processes.

#include <filesystem>
#include <ostream>
#include <string>
#include <vector>

#include "tools/core/run/run.hpp"

namespace ordeal::tools {

inline constexpr sim::Duration kDefaultStartTimeout = std::chrono::seconds(20);

struct ClusterRunOptions {
  std::uint64_t seed = 1;  ///< Determines the faults and the clients' choices, but not the timing.
  /// The program that calls server_main(), and its first arguments.
  std::vector<std::string> server_command;
  std::filesystem::path folder;  ///< An empty directory for the peers file, logs and data.
  /// The time that each incarnation of a server has to become ready, not counting pauses.
  sim::Duration start_timeout = kDefaultStartTimeout;
  std::ostream* notices = nullptr;  ///< Gets a line when a start takes long. May be null.
};

struct ClusterRun {
  RunResult result;
  int stop_signal = 0;  ///< The signal that cut the run short, or 0.
};

/// Runs the scenario. No process is left when this returns or throws.
/// REQUIRES: restrict_to_real_processes() has been applied to `scenario`.
ClusterRun run_cluster(const Scenario& scenario, const protocols::ProtocolSpec& spec,
                       const ClusterRunOptions& options);

}  // namespace ordeal::tools
