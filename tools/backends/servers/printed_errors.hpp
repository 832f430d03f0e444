#pragma once
// Separates the failed checks of a test program that prints neither results nor `FAIL:` lines, but
// an error message or a traceback for each. Its exit alone would have only the key of the last one.

#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "tools/backends/supervisor/exit_cause.hpp"

namespace ordeal::tools {

using LinePredicate = std::function<bool(const std::string& line)>;

/// Returns, for each error in the `output` of one program, the cause that an exit with `status`
/// would have directly after it. Returns nothing unless there are different errors of one form.
/// Errors of the network do not count, because programs log and tolerate them, unless `is_recorded`
/// shows that the program notes a failure after that line.
std::vector<ExitCause> printed_errors(sim::process::ExitStatus status, std::string_view output,
                                      const LinePredicate& is_recorded);

/// Returns true if a thread or an asyncio task of Python has ended with a failed assertion, which
/// does not fail its process. If `with_processes` is set, the same holds for a process of
/// `multiprocessing`.
bool has_failed_thread(std::string_view output, bool with_processes);

/// Returns true if `output` ends with the traceback of a failed assertion in Python, Node.js or
/// Java.
bool ends_with_failed_assertion(std::string_view output);

/// Returns true for an error of the network, which a test may well tolerate.
bool is_transient(const std::string& line);

/// Returns true for a line such as "ok: total" or "expected 9, got 9".
bool reports_success(const std::string& line);

}  // namespace ordeal::tools
