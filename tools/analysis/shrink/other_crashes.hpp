#pragma once
// Distinguishes the crash that a regression guards from other crashes. An edit can change the
// function, the message and the site in a key, so only a crash that coexisted with the guarded one
// is certainly another bug.

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "tools/core/scenario/scenario.hpp"

namespace ordeal::tools {

/// Returns `guards.others` for the failure `key` of `original`, whose search has `seen` these keys.
/// REQUIRES: is_crash(key).
std::vector<FailurePattern> find_other_crashes(const FailureKey& key, const Scenario& original,
                                               const std::set<FailureKey>& seen);

/// Returns the reason for doubt if a known failure among `seen` may be the guarded one after an
/// edit: it has the guarded key at another site, is a new crash of the same program, or ends
/// the same script.
std::optional<std::string> doubt_about_known_failures(const Scenario& regression,
                                                      const std::set<FailureKey>& seen);

/// Returns true if another crash differs from the guarded one only in its site.
bool has_ambiguous_key(const RegressionGuard& guards);

}  // namespace ordeal::tools
