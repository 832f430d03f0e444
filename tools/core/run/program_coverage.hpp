#pragma once
// The coverage of unmodified servers: the functions that ran, and the patterns of their log lines.
// See docs/design/snapshots.md.

#include "tools/core/run/run_record.hpp"

namespace ordeal::tools {

/// Categories of Coverage. The items of the first are those of sim::process::FunctionCoverage.
inline constexpr const char* kFunctionsCategory = "functions";
inline constexpr const char* kLogPatternsCategory = "log patterns";

/// Returns the first words of a log line without those that vary, such as times, numbers, addresses
/// and generated names.
std::string log_pattern_of(std::string_view line);

/// Adds the patterns of the servers' logs to `coverage`.
void add_log_patterns(const RunResult& result, Coverage& coverage);

/// Removes from `coverage` the functions and log patterns that are in `known`. Returns true if any
/// remain.
bool keep_new_program_coverage(const Coverage& known, Coverage& coverage);

}  // namespace ordeal::tools
