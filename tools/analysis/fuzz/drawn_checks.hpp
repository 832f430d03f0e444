#pragma once
// Adapts the checks of a drawn scenario to the rest of it.

#include "tools/analysis/fuzz/fuzz_template.hpp"

namespace ordeal::tools {

/// Limits the searches of checkers, and adds or removes the checks of liveness.
void adapt_checks(const FuzzTemplate& base, const protocols::FuzzSpec& fuzz, Scenario& scenario);

}  // namespace ordeal::tools
