#pragma once
// Describes failures that abort a run. An aborted ("broken") run is not a property violation: it
// means that the code under test or the harness could not continue. A Failure records where that
// happened, so that one replay reproduces it.

#include <cstdint>
#include <stdexcept>
#include <string>
#include <vector>

#include "sim/core/backtrace.hpp"
#include "sim/core/node_id.hpp"
#include "sim/core/time.hpp"

namespace ordeal::sim {

/// The reason a run was aborted.
enum class FailureKind : std::uint8_t {
  event_limit,     ///< The run exceeded its total event limit.
  livelock,        ///< Too many events fired without time advancing.
  stack_overflow,  ///< A fiber overflowed its stack.
  contract,        ///< A require() check failed.
  exception,       ///< Protocol code threw an uncaught exception.
  script,          ///< The run diverged from the scenario's script.
  signal,          ///< Protocol code caused a fatal signal.
  exit,            ///< Protocol code called exit().
  program,         ///< An external program run by a node failed.
  spin,            ///< A thread of a traced program ran for too long without a system call.
  assertion,       ///< An assert() failed.
  sanitizer,       ///< AddressSanitizer or UndefinedBehaviorSanitizer reported an error.
  blocked,         ///< A fiber blocked in the operating system, which stops the whole simulation.
};

/// Returns a description of `kind`, e.g. "livelock" or "contract failed".
const char* failure_kind_text(FailureKind kind);

/// The text of a failure.
struct FailureMessage {
  std::string code;  ///< E.g. "NODE002"; may be empty.
  std::string title;
  std::string details = {};  ///< Further lines, without a final newline.
};

/// A failure, with the context needed to reproduce it.
struct Failure {
  FailureKind kind = FailureKind::contract;
  std::string code;  ///< This and the next two are the parts of a FailureMessage.
  std::string message;
  std::string details;
  /// The message of a failed require() without its source location, or the cause of an exit.
  std::string requirement;
  std::string node;   ///< E.g. "n3", or "the world" if no node was running.
  std::string fiber;  ///< E.g. "append_entries #17", or "-" if no fiber was running.
  std::uint64_t event = 0;
  std::uint64_t seed = 0;
  Time time{};
  /// The slice (see Kernel::observe_slices()) in which the code under test would have ended or hung
  /// the process. 0 if the failure is not such a crash.
  std::uint64_t crash_slice = 0;

  // These members depend on the build, and are only for reports.
  Backtrace backtrace;             ///< The stack at a crash or at an uncaught throw.
  std::vector<std::string> stack;  ///< `backtrace` with function names and source locations.
  std::string location;            ///< In the code under test, e.g. "log.c:120"; may be empty.
  std::string function;            ///< The function at `location`; may be empty.
  std::string caller;              ///< The location of the call of `function`; may be empty.
  std::string output;  ///< The last output of the crashing code, or a sanitizer's report.

  /// Returns the code, the message and the details.
  std::string full_message() const;
  /// Returns the kind and message without the location or seed, e.g. "contract failed: ...".
  std::string reason() const;
  /// Returns a one-line description, e.g.
  ///   contract failed: ... (node n3, fiber append_entries #17, event 4411, 12.019 s, seed 7)
  std::string text() const;
};

/// The exception thrown when a require() check fails.
class ContractFailed : public std::logic_error {
 public:
  using std::logic_error::logic_error;

  std::string requirement;  ///< what() without the source location; may be empty.
};

/// Throws ContractFailed with the message `requirement` and the source location.
[[noreturn]] void contract_failed(const char* requirement, const char* file, int line);

/// Checks a precondition or invariant, described by `requirement`, and throws ContractFailed if
/// `holds` is false. On a fiber or in the kernel's event loop, this aborts the run with
/// FailureKind::contract.
inline void require(bool holds, const char* requirement, const char* file = __builtin_FILE(),
                    int line = __builtin_LINE()) {
  if (!holds) [[unlikely]]
    contract_failed(requirement, file, line);
}

}  // namespace ordeal::sim
