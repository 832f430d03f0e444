#pragma once
// Implements `sim keep --adopt`.

#include <map>
#include <string>
#include <vector>

#include "tools/core/scenario/scenario.hpp"
#include "tools/core/support/result.hpp"

namespace ordeal::tools {

/// The result of adopt_source_edits().
struct Adoption {
  Scenario regression;
  std::vector<std::string>
      changes;  ///< The changed keys, apart from those that the loader repaired.
  bool is_changed = false;
  bool is_guessed_source = false;  ///< The source is missing, and a similar scenario stands in.
  bool is_whole_source = false;    ///< The saved run did not fit, so it is gone, as is the rate.
  std::map<std::string, std::string> renamed_commands = {};  ///< See find_renamed_commands().
};

/// Returns `regression` with all edited keys of its source. Only the user knows whether such an
/// edit fixes the bug or hides it. A later edit, including a revert, is noticed again. Fails if the
/// source cannot be loaded, or if no faults fit it.
Result<Adoption> adopt_source_edits(const Scenario& regression);

}  // namespace ordeal::tools
