#pragma once
// The flags of `sim record` that describe a fault: --fault, --at, --hold and --heal.

#include <optional>
#include <string>
#include <vector>

#include "tools/cli/record_flags.hpp"
#include "tools/scenario/document.hpp"

namespace ordeal::tools {

/// Declares the flags; parsing the command line fills `words`.
void add_record_fault_flags(CommandLine& line, RecordArgs& words);

/// Sets the fault and the holds of `request`, or returns the first error. A cut link begins to
/// forward connections here.
std::optional<UsageError> read_record_fault(const RecordArgs& words, RecordRequest& request);

/// Parses a positive duration such as "500ms", the value of `flag`.
std::optional<UsageError> read_span(const char* flag, const std::string& word, sim::Duration& span);

/// Parses a list such as "1s,10s", and appends its items to `words` and `spans`.
std::optional<UsageError> read_spans(const char* flag, const std::string& list, Args& words,
                                     std::vector<sim::Duration>& spans);

/// The first error in a flag's value that was read like a part of a scenario, if there is one.
std::optional<UsageError> first_error_in(const char* flag, const Document& document);

}  // namespace ordeal::tools
