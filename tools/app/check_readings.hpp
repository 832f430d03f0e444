#pragma once
// Applies `--initial`, and warns when a verdict depends on an unstated assumption, such as the
// meaning of nil reads or the initial values of keys.

#include <string>
#include <vector>

#include "checkers/core/verdict.hpp"
#include "checkers/history/history.hpp"
#include "checkers/options/semantics.hpp"
#include "checkers/registry/history_checker.hpp"

namespace ordeal::tools {

/// Applies the arguments of `--initial`: VALUE for all keys, KEY=VALUE for one key, or `unknown` to
/// infer the values from the first reads. A value is nil, an integer or a string. A string must be
/// quoted if it looks like nil or an integer.
void set_initial(const std::vector<std::string>& words, checkers::History& history,
                 checkers::Semantics& semantics);

/// Returns the value that a command-line argument stands for, as in set_initial(). A text is added
/// to the history's pool.
checkers::Value parse_history_value(const std::string& word, checkers::History& history);

/// Returns true if `--initial` applies to `model`. Sets, lists and strings always start empty.
bool may_hold_something(const std::string& model);

/// Adds a warning to a valid report if the history has no invocation and completion times, because
/// real-time anomalies such as stale reads were then not checked.
void report_missing_times(const checkers::HistoryChecker& history_checker,
                          checkers::Report& report);

/// Adds a warning to `report` if the verdict would change under another interpretation of nil
/// reads, failed operations or initial values, or if `--initial` could explain the anomaly. May
/// rerun the checker.
void report_readings(checkers::HistoryChecker& history_checker,
                     const checkers::CheckerSpec& checker, checkers::Report& report);

/// Changes a valid verdict to unknown if it depends on an initial state that was guessed from the
/// history, and adds a warning that names the flag to pass. Returns whether it changed the verdict.
bool withhold_guessed_verdict(checkers::HistoryChecker& history_checker,
                              const checkers::CheckerSpec& checker, checkers::Report& report);

}  // namespace ordeal::tools
