#pragma once
// Summarizes a violation in a few sentences.

#include <string>

#include "tools/core/run/run_record.hpp"

namespace ordeal::tools {

/// Returns the checker's explanation of the violation in `record`, followed by the faults known to
/// be necessary. Returns an empty string if the verdict is not a violation.
std::string violation_summary(const RunRecord& record);

/// Returns the operations of the witness with the nodes that served them, one per line, and then
/// the checker's complete explanation. Returns an empty string if the checker gave none.
std::string violation_details(const RunRecord& record);

}  // namespace ordeal::tools
