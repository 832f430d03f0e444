#pragma once
// Describes a counterexample in the syntax of its scenario file.

#include <string>

#include "tools/analysis/shrink/shrink.hpp"

namespace ordeal::tools {

/// Returns the report section on `counterexample`: its heading, one line per fault and step in time
/// order, one per overridden decision, what else the run consists of, and changed_settings_text().
std::string counterexample_text(const ShrinkResult& counterexample);

/// Returns lines that name each setting that shrinking changed, with both values, or an empty
/// string if there is none. Each line begins with `margin`.
std::string changed_settings_text(const std::vector<ChangedSetting>& changes,
                                  const std::string& margin);

/// Returns "Minimal counterexample with " and size_text(). Says only "Counterexample" if the search
/// did not finish, or if operations of the workload remain.
std::string counterexample_heading(const ShrinkResult& counterexample);

/// Returns which parts of the counterexample are known to be needed, e.g. "each is required".
std::string necessity_text(const ShrinkResult& counterexample);

/// Returns a summary such as "1 fault, 3 operations and 1 decision on 3 nodes". It includes the
/// operations that the workload issues.
std::string size_text(const ShrinkResult& counterexample);

}  // namespace ordeal::tools
