#pragma once
// Computes the verdict of a finished run from its history, its properties and its availability.

#include "tools/core/run/run.hpp"
#include "tools/core/scenario/scenario.hpp"

namespace ordeal::tools {

/// Runs the scenario's checks on the recorded run and fills in `result.checks`, `result.warnings`
/// and `result.verdict`.
void check_run(const Scenario& scenario, RunResult& result);

/// Returns true if the verdict holds only for a run that has reached its final state.
bool needs_end_of_run(const Check& check, const checkers::Report& report);

/// Returns true if the final reads so far only miss updates, or leave a checker undecided.
bool may_converge_later(const Scenario& scenario, const checkers::HistoryBuilder& builder);

/// Adds the strongest satisfied and weakest violated consistency models to the report of each
/// checker that found a violation or has `classify` set. Unless `classify` is set, the search is
/// limited in operations and steps (see `checkers::ModelBoundsLimits`).
void classify_histories(const Scenario& scenario, RunResult& result);

}  // namespace ordeal::tools
