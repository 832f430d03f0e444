#pragma once
// Handles the assumptions that a history file leaves open: the initial values of keys, whether a
// read of nil means "absent" or "unknown", and whether a failed operation can have taken effect.
// Applies `sim check --initial`, and warns when a verdict depends on such an assumption.

#include <string>
#include <vector>

#include "checkers/core/verdict.hpp"
#include "checkers/history/history.hpp"
#include "checkers/options/semantics.hpp"
#include "checkers/registry/history_checker.hpp"

namespace ordeal::tools {

inline constexpr const char* kDependsOnAssumption = "EVD005";

/// Applies the arguments of `--initial`: VALUE for all keys, KEY=VALUE for one key, or `unknown` to
/// infer the values from the first reads. A value is nil, an integer or a string. A string must be
/// quoted if it looks like nil or an integer.
void set_initial(const std::vector<std::string>& arguments, checkers::History& history,
                 checkers::Semantics& semantics);

/// Parses a command-line argument as a value, with the syntax of set_initial(). A string is
/// interned in the history's value pool.
checkers::Value parse_history_value(const std::string& argument, checkers::History& history);

/// Returns true if `--initial` applies to `model`. Sets, lists and strings always start empty.
bool accepts_initial_values(const std::string& model);

/// Returns the verdict under other `semantics`, of the `other` history if that is set. It is
/// unknown if the check exceeds a small step budget.
checkers::Verdict verdict_if(const checkers::HistoryChecker& history_checker,
                             const checkers::CheckerSpec& checker,
                             const checkers::Semantics& semantics,
                             const checkers::History* other = nullptr);

/// Adds a warning to a valid report if the history has no invocation and completion times, because
/// real-time anomalies such as stale reads were then not checked.
void warn_about_missing_times(const checkers::HistoryChecker& history_checker,
                              checkers::Report& report);

/// Adds a warning to `report` if the verdict would change under another interpretation of nil
/// reads, failed operations or initial values, or if `--initial` could explain the anomaly. May
/// rerun the checker.
void warn_about_assumptions(checkers::HistoryChecker& history_checker,
                            const checkers::CheckerSpec& checker, checkers::Report& report);

/// Changes a valid verdict to unknown if it depends on an initial state that was guessed from the
/// history, and adds a warning that names the flag to pass. Returns whether it changed the verdict.
bool downgrade_guessed_verdict(checkers::HistoryChecker& history_checker,
                               const checkers::CheckerSpec& checker, checkers::Report& report);

/// Changes a valid verdict to unknown if no update succeeded or was read. Returns whether it
/// changed the verdict.
bool downgrade_without_update(const checkers::HistoryChecker& history_checker,
                              checkers::Report& report);

}  // namespace ordeal::tools
