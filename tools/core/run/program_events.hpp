#pragma once
// Declares the trace events and diagnostics of external programs that reports treat specially.

#include <boost/describe.hpp>
#include <string>

namespace ordeal::tools {

/// The role that a server takes when the probe of its role no longer succeeds.
inline constexpr const char* kNoRole = "none";

/// Trace event: a program wrote a line to its log.
struct Log {
  std::string line;
};
BOOST_DESCRIBE_STRUCT(Log, (), (line))

/// Trace event: a program reported its state.
struct StateReport {
  std::string changes;  ///< E.g. "commit = 3, log[4..] = 2 2".
};
BOOST_DESCRIBE_STRUCT(StateReport, (), (changes))

/// The property that no server ends unexpectedly.
inline constexpr const char* kNoCrashProperty = "no-crash";

/// The title of the diagnostic that lists the messages for which programs had no handler.
inline constexpr const char* kUnhandledMessagesTitle = "Unhandled messages";
/// Begins the title of a diagnostic that quotes a node's log. Its lines are wrapped only on a
/// screen.
inline constexpr const char* kLogTitlePrefix = "The log of ";
/// Likewise for the output of a test.
inline constexpr const char* kOutputTitlePrefix = "The output of ";
/// Begin the titles of the difference between two replicas, and of the stack at a crash.
inline constexpr const char* kStatesTitlePrefix = "The states of ";
inline constexpr const char* kStackTitlePrefix = "The stack of ";
/// The title of the difference between a twin and the original.
inline constexpr const char* kTwinDifferenceTitle =
    "The first difference, after the commands and faults that led to it";
/// Returns true if the diagnostic with this title shows the failure itself, and so comes first.
inline bool is_failure_title(const std::string& title) {
  return title.starts_with(kOutputTitlePrefix) || title.starts_with(kStackTitlePrefix) ||
         title.starts_with(kStatesTitlePrefix) || title == kTwinDifferenceTitle;
}
/// The title of the diagnostic whose lines name log files. The report gives their paths in the
/// run's folder, and omits the diagnostic if the run is not saved.
inline constexpr const char* kLogFilesTitle = "Complete logs";

}  // namespace ordeal::tools
