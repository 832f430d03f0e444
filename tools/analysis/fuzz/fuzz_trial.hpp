#pragma once
// Learns the message types, roles and failpoints of a protocol that does not declare them.

#include "tools/analysis/fuzz/fuzz_template.hpp"
#include "tools/core/session/run_config.hpp"
#include "tools/core/support/result.hpp"

namespace ordeal::tools {

/// Returns the names that occur in a few trial runs with fixed seeds, sorted. The runs take place
/// in a child process, and their verdicts are ignored. Performs none for a protocol that declares
/// both its messages and a FuzzSpec. Sets the Watchdog's time limit, and fails if the runs exceed
/// it.
Result<Vocabulary> observe_vocabulary(FuzzTemplate base, const RunFlags& flags);

}  // namespace ordeal::tools
