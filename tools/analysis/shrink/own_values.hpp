#pragma once
// Handles the values that a regression did not get from its scenario file, but from `--set` or from
// a draw of `sim fuzz`. The bug may need them, so they must follow an edit of that file.

#include <string>
#include <vector>

#include "tools/analysis/shrink/renaming.hpp"
#include "tools/core/scenario/scenario.hpp"

namespace ordeal::tools {

/// Returns the keys of the system whose values in the original scenario are not those that `source`
/// had when the failure was kept.
std::vector<std::string> keys_with_own_values(const Scenario& regression, const Scenario& source);

/// Gives each renamed key of `source` the regression's own value. A key counts as renamed if one
/// new key with the same parent or name has its former value. If `source` has any new key, returns
/// the other lost keys with own values, which may have been renamed too.
std::vector<std::string> move_own_values(const Scenario& regression, Scenario& source);

/// Returns the key `count` of each group whose drawn size `source` no longer offers. A group
/// appears under its new name in `groups`.
std::vector<std::string> withdrawn_counts(const Scenario& regression, const Scenario& source,
                                          const Renaming& groups);

}  // namespace ordeal::tools
