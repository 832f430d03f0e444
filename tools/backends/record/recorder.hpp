#pragma once
// Runs a scenario against a running system in real time, and records the history. The workload, the
// final reads, the fault plan and the checks are those of a simulated run. Only the end of each
// phase is decided here, because real clients and servers need an unknown time to start.

#include <functional>
#include <string>
#include <vector>

#include "tools/backends/record/history_writer.hpp"
#include "tools/backends/record/node_fault.hpp"
#include "tools/core/run/run.hpp"

namespace ordeal::tools {

struct RecordingOptions {
  std::string file;                     ///< The path of the history.
  Proxies& proxies;                     ///< From prepare_system().
  bool failed_cas_is_evidence = false;  ///< See RealClients.
  // Each of these may be null.
  std::function<void(checkers::HistoryBuilder&)> on_start = {};
  HistoryWriter::OnOperation on_operation = {};
  /// Called several times a second, with the elapsed time and the number of operations.
  std::function<void(sim::Time, std::uint64_t operations)> on_progress = {};
};

struct Recording {
  Status status;                  ///< After an error, the recording is unusable.
  checkers::HistoryFile history;  ///< As `sim check` would read it.
  /// The results of the scenario's checks, apart from those of the history.
  std::vector<CheckResult> service_checks;
  /// The longest time between the first success and the final reads in which nothing succeeded.
  Outage outage;
  int signal = 0;                           ///< The signal that interrupted the recording, or 0.
  std::vector<std::string> fault_failures;  ///< Nemesis::failures, and unusable overrides.
  bool is_server_lost = false;              ///< A server did not come back after a fault.
  bool lacks_final_reads = false;
  std::optional<std::string> missing_update;  ///< See missing_update_reason().
  std::uint64_t operations = 0;
  std::uint64_t retried = 0;  ///< Operations that were sent more than once.
  std::vector<std::string> warnings;
  std::vector<std::string> stderr_lines;  ///< The clients' last errors, if they may help.
};

/// Makes a recording with the scenario's first seed. Even if it ends early, the faults are healed
/// and the file contains all completed operations.
/// REQUIRES: `scenario` has a running system.
Recording record(const Scenario& scenario, const RecordingOptions& options);

}  // namespace ordeal::tools
