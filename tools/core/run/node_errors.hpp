#pragma once
// Diagnoses common mistakes in external node programs. Each message says what was observed, what
// was expected, and how to fix it in the program's language.

#include <string>
#include <string_view>
#include <vector>

#include "sim/core/failure.hpp"

namespace ordeal::tools {

enum class NodeError {
  ended,             ///< the program exited before the run ended
  not_json,          ///< an output line is not a valid message
  no_newline,        ///< a response has no trailing newline
  not_flushed,       ///< a response stayed buffered until stdin was closed
  no_init_response,  ///< no response to `init`
  no_destination,    ///< a message was sent to an unknown node
  invalid_report,
  wrong_response,  ///< a client received a malformed response
  never_waits,     ///< the program does not wait for more input
  cannot_start,    ///< a server or client program cannot be started
  message_storm,   ///< the traffic between nodes grows without bound
  invalid_record,  ///< a program sent a malformed record of an assertion
  no_tests,        ///< a test command succeeded without running any test
};

/// Returns the error's code, `title`, and the indented `details` with a fix for the language
/// inferred from `command`.
sim::FailureMessage node_error_text(NodeError error_kind, const std::string& title,
                                    const std::vector<std::string>& details,
                                    const std::vector<std::string>& command);

/// Returns true for the code of an error that a request or a fault can cause in a running program,
/// such as an exit or a malformed response.
bool is_runtime_error(std::string_view code);

}  // namespace ordeal::tools
