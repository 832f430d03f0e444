#pragma once
// Turns the results of a recording's checks into the reports that `sim record` prints.

#include "tools/backends/record/recorder.hpp"
#include "tools/core/run/run.hpp"

namespace ordeal::tools {

/// Makes a verdict unknown if the recording does not support it: a pass needs the fault, an update
/// and all final reads, and the loss of an element needs the final reads.
checkers::Report supported_report(const Recording& recording, const Check& check,
                                  checkers::Report report);

/// Presents the result of a check of availability or load like that of a checker.
checkers::Report report_of(const CheckResult& check);

}  // namespace ordeal::tools
