#pragma once
// Represents and renders scenario errors and warnings. A diagnostic gives the problem, its location
// and a suggested fix, in the style of rustc:
//
//   error[YAML104]: unknown key "partiton"
//     --> scenarios/raft.yaml:14:13
//      |
//   14 |   - {at: 13s, partiton: [[n1, n2], [n3, n4, n5]]}
//      |               ^^^^^^^^ did you mean "partition"?
//      = a fault has one of: partition, isolate, ...

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "tools/core/scenario/scenario.hpp"

namespace ordeal::tools {

enum class Severity : std::uint8_t { error, warning };

struct Diagnostic {
  Severity severity = Severity::error;
  std::string code;         ///< a code from codes.hpp
  std::string message;      ///< one line, without a trailing period
  SourceLocation location;  ///< for an option, line is 0 and file is "--set a.b=c"
  std::string source_line;  ///< the entire line at `location`; not shown if empty
  int caret_length = 1;     ///< in characters
  std::string suggestion;   ///< the "did you mean" replacement; may be empty
  std::string help;         ///< describes valid input; may be empty
};

/// Sorts by line and column. Diagnostics without a position in the file come last.
void sort_by_location(std::vector<Diagnostic>& diagnostics);

/// Formats a diagnostic as shown at the top of this file, with a trailing newline. Control
/// characters are shown as '?', and a long source line is trimmed to the part around the error.
std::string render(const Diagnostic& diagnostic, bool color);

/// Returns a summary such as "2 errors, 1 warning", or "nothing wrong". `omitted_count` is the
/// number of further diagnostics that are not shown.
std::string summary_text(const std::vector<Diagnostic>& diagnostics, std::size_t omitted_count);

}  // namespace ordeal::tools
