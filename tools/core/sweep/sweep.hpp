#pragma once
// Runs a range of seeds in independent worker processes and delivers the records in seed order, so
// the output is the same for any number of processes. If a worker dies, a new one repeats the seed
// with a probe (see guarded_run.hpp), so only the seeds that crash pay for surviving a crash.

#include <chrono>
#include <cstdint>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "tools/core/run/run_record.hpp"

namespace ordeal::tools {

/// The end of a worker that died while it ran a seed.
struct WorkerDeath {
  std::string text;         ///< E.g. "was killed by signal 11 (Segmentation fault)".
  bool was_killed = false;  ///< By SIGKILL, which usually comes from outside.
};

/// The seed range and callbacks of a sweep.
struct SweepOptions {
  std::uint64_t first = 1;
  std::uint64_t last = 1;              ///< inclusive; at least `first`
  std::vector<std::uint64_t> earlier;  ///< Further seeds below `first`, in ascending order.
  /// The seeds from `first` on form blocks of `block_size`, of which one in `stride` is run.
  std::uint64_t stride = 1;
  std::uint64_t block_size = 1;
  /// Where that keeps no worker idle, the seeds 1 to `group_size` go to one worker, and so on. A
  /// deadline may then leave gaps between the seeds that have run.
  std::uint64_t group_size = 1;
  int processes = 1;  ///< number of worker processes to fork
  /// After this deadline no seed is started, except up to `first`. Seeds in progress are finished.
  std::optional<std::chrono::steady_clock::time_point> until = {};
  std::optional<int> stall_seconds = {};  ///< for the workers' Watchdog; default: this process's
  bool probes = false;                    ///< Run every seed with a probe, as if it had crashed.

  /// Runs one seed. The result must depend only on the seed.
  std::function<RunRecord(std::uint64_t seed)> run;
  /// Optional. Returns the record of a seed that need not be run. Called in this process.
  std::function<std::optional<RunRecord>(std::uint64_t seed)> known;
  /// Optional. Called with the record of a seed that was repeated after its worker had died.
  std::function<void(RunRecord& record, const WorkerDeath& death)> repeated;
  /// Returns the record for a seed that killed its worker despite a probe. `message` is the cause.
  std::function<RunRecord(std::uint64_t seed, const std::string& message)> died;
  /// Optional. If `tick` stops the sweep, returns the record for a runaway seed: one that has run
  /// for seconds, and for ten times as long as the average seed. All finished seeds are then
  /// delivered, even if that leaves gaps, as they are at the Watchdog's time limit.
  std::function<RunRecord(std::uint64_t seed, sim::Duration time)> runaway;
  /// Seeds of `earlier` that are expected not to end. With `runaway` and `until`, each gets only
  /// half of the time, so that the sweep reaches new seeds.
  std::set<std::uint64_t> earlier_runaways = {};
  /// Receives the records in seed order. Returns false to stop the sweep.
  std::function<bool(RunRecord&& record)> take;
  /// Called at least ten times per second with the number of finished seeds. Returns false to stop
  /// because of an interrupt.
  std::function<bool(std::uint64_t finished)> tick;
};

/// Why a sweep ended: every seed ran or the deadline passed (`all`), `take` returned false
/// (`enough`), or `tick` returned false (`interrupted`).
enum class SweepEnd : std::uint8_t { all, enough, interrupted };

/// Runs the sweep. All workers have exited when it returns. Throws std::system_error if a process
/// cannot be created.
/// REQUIRES: all callbacks that are not optional are set.
SweepEnd run_sweep(const SweepOptions& seeds);

/// Runs `seed` with `seeds.run` and a probe, in a new process that runs nothing else. Returns
/// nullopt if the user interrupts.
std::optional<RunRecord> run_alone(const SweepOptions& seeds, std::uint64_t seed);

}  // namespace ordeal::tools
