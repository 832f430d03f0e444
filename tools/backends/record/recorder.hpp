#pragma once
// Records the history of a real system in wall-clock time, from the first request to the final
// reads.
//
// The recorder avoids mistakes that are common in ad hoc recorders, and that nearly always make a
// history look valid:
// - A client that times out is restarted and continues as a new process, so a late response is
//   never attributed to the next operation.
// - A response without a value does not mean that the key was absent. The client must reply `nil`.
// - At the end, the recorder waits for all pending operations and then reads everything again with
//   new clients.

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "checkers/formats/read_history.hpp"
#include "sim/core/time.hpp"
#include "tools/backends/record/client_pool.hpp"
#include "tools/backends/record/driver_client.hpp"
#include "tools/backends/record/fault_injector.hpp"
#include "tools/backends/record/growing_file.hpp"
#include "tools/core/support/result.hpp"
#include "tools/core/workload/workload_spec.hpp"

namespace ordeal::tools {

struct RecordingPlan {
  /// The command that starts a client. `{client}` is replaced by the client's number, starting at
  /// 1. If empty, the drivers in `stores` are used.
  std::vector<std::string> command;
  DriverPlan stores;
  Workload workload;
  std::size_t clients = 10;
  /// How long the workload continues after the fault ends or, if there is no fault, after the
  /// clients' first responses.
  sim::Duration length{};
  /// The workload continues beyond `length` until this many operations have been invoked.
  std::uint64_t min_operations = 0;
  std::vector<sim::Duration> client_timeout;  ///< timeouts, assigned round-robin to clients
  int retries = 0;  ///< how often an operation with an unknown outcome is sent again
  std::optional<FaultPlan> fault;
  sim::Duration quiet_period{};  ///< between the last operation and the final reads
  /// How long the final reads wait for a missing element to appear; see FinalReadSource.
  sim::Duration settle{};
  bool marks_final_reads = false;  ///< for checkers of eventual consistency
  std::string file;                ///< path of the history file
  std::uint64_t seed = 1;
  /// Progress callback, called several times a second with the elapsed time and operation count.
  std::function<void(std::int64_t time_ns, std::uint64_t operations)> on_progress;
  HistoryWatch watch;  ///< sees the history as it is written
};

struct Recording {
  Status status;  ///< after an error, the recording is unusable
  std::uint64_t operations = 0;
  checkers::HistoryFile history;  ///< the file's parsed contents
  UnavailablePeriod outage;       ///< longest outage before the final reads
  int signal = 0;                 ///< the signal that interrupted it, or 0
  /// counts of the first few unrecognized responses
  std::map<std::string, std::uint64_t> malformed_responses;
  std::vector<std::string> stderr_lines;    ///< the last lines of the programs' stderr
  std::vector<std::string> fault_failures;  ///< see FaultInjector::failures()
  bool is_server_lost = false;              ///< the server did not come back after the fault
  std::vector<std::string> warnings;
  std::uint64_t retried = 0;  ///< operations that were sent more than once
  std::uint64_t unread = 0;   ///< final reads that were not completed
  std::uint64_t missing = 0;  ///< see FinalReadSource::missing()
};

/// Makes a recording. Even if it ends early, faults are healed and the file contains all completed
/// operations.
Recording record(const RecordingPlan& plan);

}  // namespace ordeal::tools
