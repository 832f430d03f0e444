#pragma once
// Connects to the runtimes of AddressSanitizer, UndefinedBehaviorSanitizer and code coverage, if
// the user's program is linked with them. Ordeal's own libraries need not be instrumented.

#include <string_view>

namespace ordeal::tools {

/// An error that a sanitizer has detected.
struct SanitizerError {
  std::string_view message;   ///< E.g. "AddressSanitizer: heap-use-after-free".
  std::string_view location;  ///< "FILE:LINE", or empty.
  /// True if the sanitizer prints a longer report and ends the process once the callback returns.
  bool is_printed_next = false;
};

/// Makes the sanitizers call `callback` for each error, before they print it.
void set_sanitizer_callback(void (*callback)(const SanitizerError& error));

/// Returns true if the program is instrumented for code coverage, by gcc or by clang.
bool has_coverage();
/// Writes the coverage counters, as exit() would. For a process that ends with _exit().
void write_coverage();

}  // namespace ordeal::tools
