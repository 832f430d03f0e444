#pragma once
// Decides whether a child process has crashed although no signal has ended it. In a language with
// exceptions, a worker crashes by printing a traceback and exiting.

#include <string_view>

#include "tools/backends/supervisor/file_reader.hpp"

namespace ordeal::tools {

/// Returns true if `output`, the last of a process that has exited with an error code, ends with:
/// - the report of a sanitizer;
/// - an error that only a bug explains, such as TypeError, unless a handler expected that type; or
/// - another error that the program's own code has raised, that at most a general handler has
///   caught, and that does not concern the environment.
/// The last does not count if the server `is_starting`, because its dependencies may not be ready.
bool ends_with_bug(std::string_view output, const FileReader& read_source,
                   bool is_starting = false);

}  // namespace ordeal::tools
