#pragma once
// Replays a failing run under gdb and stops just before the event that causes the failure.

#include <cstdint>
#include <string>
#include <vector>

#include "tools/core/run/run.hpp"
#include "tools/core/session/validated_scenario.hpp"

namespace ordeal::tools {

/// The environment variable that holds the slice at which the program stops under gdb (see
/// sim::Kernel::observe_slices()).
inline constexpr const char* kBreakSliceVariable = "SIM_BREAK_SLICE";

/// Returns the slice in which the run crashes, violates a property, or completes the operation that
/// a checker rejects.
/// REQUIRES: `result` is a failed run of `validated`.
std::uint64_t failing_slice(const ValidatedScenario& validated, const RunResult& result);

/// Returns the last slice that begins by `time`, before the trace event `event` and before a crash.
std::uint64_t slice_at(const ValidatedScenario& validated, const RunResult& result, sim::Time time,
                       std::uint64_t event = UINT64_MAX);

/// Replaces this process by gdb, which starts this program with `arguments` and stops it before
/// `slice`. Returns only if gdb cannot be started, with errno set.
void exec_debugger(const std::vector<std::string>& arguments, std::uint64_t slice);

/// Performs the run without any protection against crashes, and raises SIGTRAP before `slice`.
void run_under_debugger(const ValidatedScenario& validated, std::uint64_t seed, std::uint64_t slice,
                        Environment& env);

}  // namespace ordeal::tools
