#pragma once
// Distinguishes the fatal errors of a program. Many programs use one exit code for all of them, so
// the cause includes the innermost frame of the program's own code.

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/process/host.hpp"
#include "tools/backends/supervisor/message_pattern.hpp"
#include "tools/backends/supervisor/traceback.hpp"

namespace ordeal::tools {

/// `cause` and `site` become the fields of the same names in protocols::ViolationKey.
struct ExitCause {
  std::string cause;  ///< E.g. "exit 70", "SIGABRT in apply" or "exit 1 in replay (KeyError)".
  std::string site;   ///< E.g. "server.c:12, called at main.c:40". May be empty.
  std::string suffix = {};  ///< The part of `cause` after the status, e.g. " in apply".
  bool is_step = false;     ///< `cause` names a failed check or target of a script, not a status.
  /// The checks of a script that share this cause and this site, if there are several.
  std::vector<std::string> suspects = {};
};

/// Returns the expression of the last failed assert(3) in `output`, or an empty string.
std::string failed_assertion(std::string_view output);

/// Returns the first of `frames` that is outside libraries, interpreters and helpers such as
/// `fatal`, with a short location.
std::optional<SourceFrame> own_frame(const std::vector<SourceFrame>& frames);

/// Takes the frame from a traceback of Python, Node.js, Java, Go, Ruby or Rust at the end of
/// `output`, or else from `stack`. Skips libraries, interpreters, and helpers such as `fatal`.
/// If `ends_with_message` is set and there is no traceback, adds exit_message_pattern() with
/// `mask`.
ExitCause exit_cause(sim::process::ExitStatus status, std::string_view output,
                     const std::vector<sim::process::Frame>& stack = {},
                     bool ends_with_message = false, const ValueMask& mask = {});

/// Returns true if `output` ends with a traceback of Python's main program. The process then
/// returns from main(), which `stack` must show, but only once its other threads have ended.
bool ends_with_uncaught_exception(std::string_view output,
                                  const std::vector<sim::process::Frame>& stack);

/// Returns the failure that fail_at_exit() reports.
sim::Failure failure_of_exit(const sim::Kernel& kernel, const sim::FailureMessage& message,
                             const std::string& subject, const ExitCause& exit);

/// Like Kernel::fail(), for the exit of a program. The failure's key has `subject` and `exit`.
void fail_at_exit(sim::Kernel& kernel, const sim::FailureMessage& message,
                  const std::string& subject, const ExitCause& exit);

}  // namespace ordeal::tools
