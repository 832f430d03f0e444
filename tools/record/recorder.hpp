#pragma once
// A recording of a real system, from the first request to the last read, by the wall clock.
//
// What recorders of one's own get wrong, nearly always so that a history looks valid:
// - a client that nobody answers is given up after its patience, and goes on as another process, by
//   a program started anew: a late answer is never taken for that of the next operation;
// - an answer without a value is not "nothing was there": a client has to say `nil`;
// - all who still wait are waited for, and then everything is read once more, by new programs.

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "checkers/formats/read_history.hpp"
#include "sim/core/time.hpp"
#include "tools/record/driver_client.hpp"
#include "tools/record/fault_injector.hpp"
#include "tools/record/working_clients.hpp"
#include "tools/run/workloads/workload_row.hpp"

namespace ordeal::tools {

struct RecordingPlan {
  /// Starts a client; `{client}` in it is its number, from 1. Empty: `stores` says whom to ask.
  std::vector<std::string> command;
  DriverPlan stores;
  Workload workload;
  std::size_t clients = 10;
  sim::Duration length{};  ///< from the end of the fault, or else from the clients' first responses
  std::vector<sim::Duration> patience;  ///< the clients have them in turn
  int retries = 0;  ///< how often an operation with an unknown outcome is sent again
  std::optional<FaultPlan> fault;
  sim::Duration quiet_period{};    ///< between the last operation and the final reads
  sim::Duration settle{};          ///< see LastReads
  bool marks_final_reads = false;  ///< for checkers of eventual consistency
  std::string file;                ///< the history's
  std::uint64_t seed = 1;
  /// Called a few times a second with what has been done so far: for progress.
  std::function<void(std::int64_t time_ns, std::uint64_t operations)> on_progress;
};

struct Recording {
  std::string error;  ///< why it ended before it was of any worth
  std::uint64_t operations = 0;
  checkers::HistoryFile history;                  ///< what the file holds, read already
  Silence silence;                                ///< before the last reads
  int signal = 0;                                 ///< by which somebody wanted the end
  std::map<std::string, std::uint64_t> oddities;  ///< answers that made no sense: the first kinds
  std::vector<std::string> complaints;            ///< the last lines that programs wrote to stderr
  std::vector<std::string> fault_failures;        ///< see FaultInjector::failures()
  bool is_server_lost = false;                    ///< it did not come back after the fault
  std::vector<std::string> warnings;
  std::uint64_t retried = 0;  ///< operations that were sent more than once
  std::uint64_t unread = 0;   ///< final reads that were not completed
  std::uint64_t missing = 0;  ///< see LastReads::missing()
};

/// Whatever ends it, faults are healed, and the file holds what was finished.
Recording record(const RecordingPlan& plan);

}  // namespace ordeal::tools
