#pragma once
// Summarizes a violation in two or three sentences.

#include <string>

#include "tools/run/run_record.hpp"

namespace ordeal::tools {

/// Returns the checker's explanation of the violation in `record`, followed by the faults known to
/// be necessary. Returns an empty string if the verdict is not a violation.
std::string violation_summary(const RunRecord& record);

}  // namespace ordeal::tools
