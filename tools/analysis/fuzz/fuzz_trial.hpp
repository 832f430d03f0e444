#pragma once
// Learns the message types, roles and failpoints of a protocol that does not declare them.

#include "tools/analysis/fuzz/fuzz_template.hpp"

namespace ordeal::tools {

/// Returns the names that occur in a few trial runs with fixed seeds, sorted. The runs take place
/// in a child process, and their verdicts are ignored. Performs none for a protocol that declares
/// both its messages and a FuzzSpec. `stall_seconds` is as in SweepOptions.
Vocabulary observe_vocabulary(FuzzTemplate base, int stall_seconds);

}  // namespace ordeal::tools
