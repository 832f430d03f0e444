#pragma once
// Reads the tracebacks that Python, Node.js, Java, Go, Ruby and Rust print.

#include <string>
#include <string_view>
#include <vector>

namespace ordeal::tools {

struct SourceFrame {
  std::string function;     ///< Empty if it has no name.
  std::string location;     ///< A path and a line, or a binary and an address.
  std::string source = {};  ///< The text of that line, if Python has printed it.
};

struct Traceback {
  std::vector<SourceFrame> frames;  ///< The innermost is first.
  std::string exception;
  std::string message = {};       ///< Only from Python.
  bool is_of_thread = false;      ///< Python has reported the end of a thread, not of the process.
  std::string heading = {};       ///< The line that names the exception, except in Python.
  bool has_second_panic = false;  ///< A deferred function of Go has had an unrelated panic.
  bool is_python = false;
  bool has_later_output = false;  ///< More than the line of the exception follows the frames.
};

/// Returns the last traceback of `output`. It is empty if much other output follows, because the
/// error was then handled.
Traceback final_traceback(std::string_view output);

/// Returns true if nothing follows `traceback` in `output`, except for the announcement of an exit.
/// The program may otherwise have handled the error, and have exited for another reason.
bool is_last_error(const Traceback& traceback, std::string_view output);

/// Returns true for a line such as "KeyError: 'term'".
bool is_exception_line(const std::string& line);

/// Returns the traceback in the last line of `output` if that is a JSON record, or else `output`.
std::string with_logged_traceback(std::string_view output);

/// Removes the reports of Python about the errors that it ignores, as in `atexit` and `__del__`.
std::string without_ignored_exceptions(std::string_view output);

}  // namespace ordeal::tools
