#pragma once
// Distinguishes the crash that a regression guards from other crashes. An edit can change the
// function, the message and the site in a key, so only a crash that coexisted with the guarded one
// is certainly another bug.

#include <set>
#include <vector>

#include "tools/core/scenario/scenario.hpp"

namespace ordeal::tools {

/// Returns `guards.others` for the failure `key` of `original`, whose search has `seen` these keys.
/// REQUIRES: is_crash(key).
std::vector<FailurePattern> find_other_crashes(const FailureKey& key, const Scenario& original,
                                               const std::set<FailureKey>& seen);

/// Returns true if `key` differs from the guarded one, but may be the same crash after an edit.
bool may_be_renamed_crash(const RegressionGuard& guards, const FailureKey& key);

/// Returns true if another crash differs from the guarded one only in its site.
bool has_ambiguous_key(const RegressionGuard& guards);

}  // namespace ordeal::tools
