#pragma once
// Declares the trace events and diagnostics of external programs that reports treat specially.

#include <boost/describe.hpp>
#include <string>

namespace ordeal::tools {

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

/// The title of the diagnostic that lists the messages for which programs had no handler.
inline constexpr const char* kUnhandledMessagesTitle = "Unhandled messages";

}  // namespace ordeal::tools
