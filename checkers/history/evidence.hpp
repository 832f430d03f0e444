#pragma once

#include <array>
#include <map>

#include "checkers/core/verdict.hpp"
#include "checkers/history/history.hpp"

namespace ordeal::checkers {

/// Returns true if no operation succeeded. Such a history is vacuously valid under every model.
bool has_no_ok_operation(const History& history);

/// Adds the number of ok, fail and info completions of each function to `report`. Adds an EVD001
/// warning for each function that never succeeded, since the history does not test it, or a single
/// warning if nothing succeeded at all. If `refusals_are_evidence` is true, a failed cas counts as
/// evidence because it observed a different value.
void count_evidence(const History& history, Report& report, bool refusals_are_evidence = false);

/// The number of operations of each function, indexed by Completion.
using OutcomeCounts = std::map<Function, std::array<std::uint64_t, 3>>;
/// As above, for operations that are already counted. `history` only supplies the function names.
void add_evidence(const OutcomeCounts& counts, const History& history, Report& report,
                  bool refusals_are_evidence);

/// Returns a KeyReport that covers the entire history and carries the current verdict of `report`.
KeyReport whole_history_report(const History& history, const Report& report,
                               std::string_view method);

}  // namespace ordeal::checkers
