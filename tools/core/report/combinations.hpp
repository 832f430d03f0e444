#pragma once
// Reports the combinations of faults that a sweep with `each` has covered.

#include "tools/core/run/run_record.hpp"

namespace ordeal::tools {

/// Returns true if every fault of the seed's combination was injected. A fault is not injected if
/// its failpoint is reached too few times.
bool was_injected(const sim::FaultEnumeration& each, const RunRecord& record);

/// Returns the line of the summary, given the number of runs for which was_injected() holds.
std::string combinations_text(const sim::FaultEnumeration& each, std::uint64_t covered);

}  // namespace ordeal::tools
