#pragma once
// Was a run on its way to what a regression guards against? Only then does a pass say anything.

#include <string>

#include "tools/run/run.hpp"
#include "tools/scenario/scenario.hpp"

namespace ordeal::tools {

/// Is it the failure that `breaks` names: a check's or a property's name, a code, or kBrokenRun?
bool breaks(const RunResult& result, const std::string& what);

/// Was it so in that run? Empty; else what was otherwise, in words.
std::string missing(const Circumstance& one, const RunResult& result);

/// What a run lacks to be one that was on its way to what `scenario` guards against; empty:
/// nothing. It went on to its end, there is a verdict on it, and every circumstance was so.
std::string missing_of_trigger(const Scenario& scenario, const RunResult& result);

}  // namespace ordeal::tools
