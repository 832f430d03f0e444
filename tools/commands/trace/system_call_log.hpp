#pragma once
// Implements `sim trace --syscalls`, which prints the system calls of traced programs.

#include <string>

#include "tools/commands/trace/trace_text.hpp"
#include "tools/core/session/execute_run.hpp"
#include "tools/core/session/referenced_run.hpp"

namespace ordeal::tools {

struct LoggedRun {
  FinishedRun finished;
  std::string text;  ///< A line for each entry of the log, or a JSON document.
};

/// Executes `run` and formats its system calls. Of `requested`, only the nodes, the times and the
/// format apply. The text is collected first, because a slow reader would look like a stalled run.
LoggedRun log_system_calls(const ReferencedRun& run, const TraceViewOptions& requested,
                           sim::StackPool& stacks);

}  // namespace ordeal::tools
