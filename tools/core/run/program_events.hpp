#pragma once
// Declares the trace events and diagnostics of external programs that reports treat specially.

#include <boost/describe.hpp>
#include <cstdint>
#include <string>

#include "protocols/api/property.hpp"

namespace ordeal::tools {

/// The role that a server takes when the probe of its role no longer succeeds.
inline constexpr const char* kNoRole = "none";

/// Trace event: a program wrote a line to its log.
struct Log {
  std::string line;
};
BOOST_DESCRIBE_STRUCT(Log, (), (line))

/// Trace event: the simulator acted on a server, a test or a command, or observed its outcome.
struct ServerEvent {
  enum class Kind : std::uint8_t {
    note,
    started,
    ready,
    ended,       ///< The server or one of its processes.
    state_read,  ///< A state command has succeeded.
  };
  BOOST_DESCRIBE_NESTED_ENUM(Kind, note, started, ready, ended, state_read)

  /// Returns the line for the node's log.
  std::string line() const { return "[sim] " + text; }

  std::string text;
  Kind kind = Kind::note;
};
BOOST_DESCRIBE_STRUCT(ServerEvent, (), (text, kind))

/// Trace event: a program reported its state.
struct StateReport {
  std::string changes;  ///< E.g. "commit = 3, log[4..] = 2 2".
};
BOOST_DESCRIBE_STRUCT(StateReport, (), (changes))

/// The property that no server ends unexpectedly.
inline constexpr const char* kNoCrashProperty = "no-crash";
/// The property that the two systems of a twin run give equal responses.
inline constexpr const char* kTwinsAgree = "twins-agree";

using SectionKind = protocols::Diagnostic::Kind;

/// Returns true if the diagnostic shows the failure itself, and so comes first.
inline bool shows_failure(const protocols::Diagnostic& section) {
  return section.kind == SectionKind::test_output || section.kind == SectionKind::stack ||
         section.kind == SectionKind::difference || section.kind == SectionKind::commands;
}

}  // namespace ordeal::tools
