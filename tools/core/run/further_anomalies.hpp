#pragma once
// Finds the anomalies of a history beyond the one that its checker reports, so that a frequent bug
// does not hide a rare one.

#include "tools/core/run/run.hpp"

namespace ordeal::tools {

/// Returns `outcome`, the result of a checker, with `anomaly` in the place of the reported one.
CheckResult with_anomaly(CheckResult outcome, const checkers::AnomalyReport& anomaly);

/// The linearizability checker stops at the first impossible operation. This function forgets the
/// result of that operation and checks again, a bounded number of times, and adds a result for each
/// new code. Forgetting a result only permits more orders, so each is an anomaly of the real
/// history. REQUIRES: the last of `result.checks` is a violation of `linearizable`.
void add_later_anomalies(const Scenario& scenario, RunResult& result);

}  // namespace ordeal::tools
