#pragma once
// Records which functions of the servers' programs have run, with a breakpoint at the entry of each
// function that no run has reached yet. This needs no symbols and no special build, and has no
// effect on a run. Shared libraries, interpreters and generated code are not measured.
// Source: S. Nagy and M. Hicks, "Full-speed Fuzzing", IEEE S&P 2019.

#include <string>
#include <vector>

namespace ordeal::sim::process {

/// The coverage of all runs of this process and of its forks.
struct FunctionCoverage {
  /// If true, the programs that start from now on are measured.
  bool is_enabled = false;
  /// The functions that were reached for the first time, as "PROGRAM NAME", or as "PROGRAM 0x1a2b"
  /// without a symbol. The tracer only appends to this list.
  std::vector<std::string> reached;
};

inline FunctionCoverage& function_coverage() {
  static FunctionCoverage coverage;
  return coverage;
}

}  // namespace ordeal::sim::process
