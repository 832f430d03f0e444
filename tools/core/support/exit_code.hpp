#pragma once
// Defines the exit codes shared by all subcommands.

#include <csignal>
#include <cstdint>

namespace ordeal::tools {

enum class ExitCode : std::uint8_t {
  ok = 0,             ///< all runs passed, or every violation was expected
  violation = 1,      ///< at least one unexpected violation
  inconclusive = 2,   ///< no violation, but at least one unknown verdict
  broken = 3,         ///< the code under test crashed, hung or was nondeterministic
  usage = 64,         ///< invalid command line
  invalid_file = 65,  ///< malformed scenario or history
  not_found = 66,     ///< no such file
  unavailable = 69,   ///< in a checkout, a module cannot be built or loaded
  bug = 70,           ///< a bug in sim
  output_lost = 74,   ///< output could not be written, e.g. on a full disk
  // The command was stopped early, and no completed run had a violation.
  interrupted = 130,  ///< Ctrl-C (SIGINT)
  broken_pipe = 141,  ///< the output pipe was closed, e.g. by `| head` (SIGPIPE)
  terminated = 143,   ///< SIGTERM, or the terminal was closed
};

/// Returns the more severe code, in the order 70 > 1 > 3 > 2 > 0. Every other code ranks with 70,
/// and `a` wins ties.
constexpr ExitCode worse(ExitCode a, ExitCode b) {
  constexpr auto weight = [](ExitCode code) {
    switch (code) {
      case ExitCode::ok:
        return 0;
      case ExitCode::inconclusive:
        return 1;
      case ExitCode::broken:
        return 2;
      case ExitCode::violation:
        return 3;
      default:
        return 4;
    }
  };
  return weight(a) < weight(b) ? b : a;
}

/// Returns the exit code for a signal reported by `Watchdog::interrupted()`, and `ok` for 0.
constexpr ExitCode interrupted_by(int signal) {
  if (signal == 0) return ExitCode::ok;
  if (signal == SIGPIPE) return ExitCode::broken_pipe;
  return signal == SIGINT ? ExitCode::interrupted : ExitCode::terminated;
}

/// Returns the exit code of a command that had reached `exit` when `signal`, unless it is 0,
/// stopped it.
constexpr ExitCode exit_after_signal(ExitCode exit, int signal) {
  return signal != 0 && worse(exit, ExitCode::violation) != exit ? interrupted_by(signal) : exit;
}

}  // namespace ordeal::tools
