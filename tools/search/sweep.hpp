#pragma once
// Runs a range of seeds in independent worker processes and delivers the records in seed order, so
// the output is the same for any number of processes. If a worker dies, only its current seed is
// reported as broken; the other seeds still run.

#include <chrono>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>

#include "tools/run/run_record.hpp"

namespace ordeal::tools {

/// The seed range and callbacks of a sweep.
struct SweepOptions {
  std::uint64_t first = 1;
  std::uint64_t last = 1;  ///< inclusive; at least `first`
  int processes = 1;       ///< number of worker processes to fork
  /// After this deadline no seed is started, except the first. Seeds in progress are finished.
  std::optional<std::chrono::steady_clock::time_point> until = {};

  /// Runs one seed. The result must depend only on the seed.
  std::function<RunRecord(std::uint64_t seed)> run;
  /// Called once in each worker before its first run. A record written to `report_fd` with
  /// write_crash_record() becomes the result of the current seed.
  std::function<void(int report_fd)> enter_worker;
  /// Returns the record for a seed whose worker died. `message` describes the cause.
  std::function<RunRecord(std::uint64_t seed, const std::string& message)> died;
  /// Receives the records in seed order. Returns false to stop the sweep.
  std::function<bool(const RunRecord& record)> take;
  /// Called at least ten times per second with the number of finished seeds. Returns false to stop
  /// because the user interrupted.
  std::function<bool(std::uint64_t finished)> tick;
};

/// Why a sweep ended: every seed ran or the deadline passed (`all`), `take` returned false
/// (`enough`), or `tick` returned false (`interrupted`).
enum class SweepEnd : std::uint8_t { all, enough, interrupted };

/// Runs the sweep. All workers have exited when it returns. Throws std::system_error if a process
/// cannot be created.
/// REQUIRES: all callbacks are set; only `enter_worker` is optional.
SweepEnd run_sweep(const SweepOptions& seeds);

/// Sends the record of the current run from a worker that is about to die because of that run.
void write_crash_record(int report_fd, const RunRecord& record);

}  // namespace ordeal::tools
