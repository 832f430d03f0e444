#pragma once
// Provides the benchmark harness, which repeats a measurement, takes the median and prints it with
// its unit.

#include <chrono>
#include <functional>
#include <string>
#include <vector>

namespace ordeal::bench {

/// One measurement. `name` must stay stable, because tools that track results use it as the key.
struct Row {
  std::string name;
  double value = 0;
  std::string unit;
  std::string beside;  ///< Reference values: the baseline, other tools, or the target.
};

/// A baseline for a benchmark: a bare fiber loop or heap that does the same work without named
/// decisions, network or trace.
struct Limit {
  std::string name;
  std::string unit;
  std::function<double()> work;  ///< Returns the amount of work done.
  std::string target;            ///< Target, as a fraction of the baseline.
};

/// Collects measurements in order and prints each one as it is added.
class Table {
 public:
  explicit Table(int rounds) : rounds_(rounds) {}

  /// Runs `work` once per round, then records and returns the median rate per second. `work`
  /// returns the amount of work done.
  double rate(const std::string& name, const std::string& unit, const std::string& beside,
              const std::function<double()>& work);
  /// Like the overload above, but alternates `work` with its baseline `limit`. Also records the
  /// baseline's rate and the median ratio of the two, which is insensitive to changes in the host's
  /// speed.
  double rate(const std::string& name, const std::string& unit, const std::string& beside,
              const std::function<double()>& work, const Limit& limit);
  /// Runs `work` once per round, then records and returns the median CPU time in seconds, or -1 if
  /// `work` ever returns false. Wall-clock time would also reflect other load on the host.
  double seconds(const std::string& name, const std::string& beside,
                 const std::function<bool()>& work);
  void add(const std::string& name, double value, const std::string& unit,
           const std::string& beside = "");
  const std::vector<Row>& rows() const { return rows_; }

 private:
  int rounds_;
  std::vector<Row> rows_;
};

// Baselines, defined in limits.cpp.
Limit limit_of_ring(const std::string& target);
Limit limit_of_ping_pong(const std::string& target);
Limit limit_of_timers(const std::string& target);
Limit limit_of_spawn(const std::string& target);
Limit limit_of_switch(const std::string& target);

/// Returns the current resident memory of this process, in bytes.
double resident_bytes();
/// Returns the peak resident memory of this process, in bytes.
double peak_resident_bytes();
/// Resets the peak to the current resident size, if the OS allows it, and returns the new peak.
double reset_peak_bytes();
/// Returns the peak resident memory since the last reset, in bytes.
double peak_bytes();
/// Returns the CPU time used by this process so far, in seconds.
double processor_seconds();
/// Returns the sorted paths of the recorded histories in $ORDEAL_SHARED_DATA/`folder`, or an empty
/// vector if the directory is unavailable. Skips verdict tables (.tsv).
std::vector<std::string> recorded_files(const std::string& folder);

// Benchmark groups, each defined in its own file.
void bench_kernel(Table& table);
void bench_memory(Table& table);
void bench_raft(Table& table);
void bench_long_runs(Table& table);
void bench_continuations(Table& table);
void bench_shrink(Table& table);
void bench_driven(Table& table);
void bench_linearizability(Table& table);
void bench_readers(Table& table);
void bench_transactions(Table& table);
void bench_sessions(Table& table);
void bench_checkers(Table& table);
void bench_exec(Table& table);

}  // namespace ordeal::bench
