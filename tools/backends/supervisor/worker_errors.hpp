#pragma once
// Decides whether a child process has crashed although no signal has ended it. In a language with
// exceptions, a worker crashes by printing a traceback and exiting.

#include <cstdint>
#include <string_view>

#include "tools/backends/supervisor/file_reader.hpp"

namespace ordeal::tools {

/// The errors that count as bugs. Each kind includes the earlier ones.
enum class BugScope : std::uint8_t {
  /// The report of a sanitizer, or an error that only a bug explains, such as TypeError, unless a
  /// handler expected that type.
  programming_errors,
  /// An error that the program's own code has raised, that at most a general handler has caught,
  /// and that concerns neither the environment nor the input.
  raised_errors,
  /// Such an error about the input. It must not end a process that has run since the start.
  rejected_input,
};

/// Returns true if `output`, the last of a process that has exited with an error code, ends with an
/// error in `scope`.
bool ends_with_bug(std::string_view output, const FileReader& read_source, BugScope scope);

/// Returns true if the error at the end of `output` may be the expected result of a test for a
/// feature. It is in code from the command line, or the parent has waited for the process, which
/// lacks a name, fails an assertion outside any function, or raises an error of its own.
bool is_failed_probe(std::string_view output, const FileReader& read_source, bool is_awaited);

}  // namespace ordeal::tools
