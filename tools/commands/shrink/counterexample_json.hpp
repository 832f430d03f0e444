#pragma once
// Describes counterexamples and lost writes for the `--json` of `sim shrink` and `sim explain`.

#include "tools/analysis/shrink/counterexample_file.hpp"
#include "tools/core/support/json.hpp"

namespace ordeal::tools {

/// Returns the counterexample's "file", whether it is "minimal", the number of "candidates" that
/// were tried, its "nodes", its "faults" and "steps" in the syntax of scenarios, its "overrides",
/// its "changed_settings", and the record of its "run".
Json counterexample_json(const CounterexampleFile& found);

Json losses_json(const DiskLosses& losses);

}  // namespace ordeal::tools
