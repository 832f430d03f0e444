#pragma once
// Implements `sim check --missing`, for clients that return a zero value instead of nil for a key
// that does not exist.

#include "checkers/core/verdict.hpp"
#include "checkers/history/history.hpp"
#include "checkers/options/semantics.hpp"
#include "checkers/registry/history_checker.hpp"

namespace ordeal::tools {

/// Makes `missing` the content of every register that was never written or was deleted. It replaces
/// any initial values that were guessed, but not those that the file states.
void set_missing(checkers::Value missing, checkers::History& history,
                 checkers::Semantics& semantics);

/// Adds a warning that suggests --missing if `report` is not valid, some read returned "", 0 or
/// false, and the history would be valid if that value meant that the key does not exist.
void suggest_missing_value(const checkers::HistoryChecker& history_checker,
                           const checkers::CheckerSpec& checker, checkers::Report& report);

}  // namespace ordeal::tools
