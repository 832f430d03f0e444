#pragma once
// Formats the evidence about a server that did not start, and finds the likely culprit among
// several.

#include <cstddef>
#include <string>
#include <tuple>
#include <vector>

#include "protocols/api/property.hpp"
#include "sim/process/diagnosis.hpp"

namespace ordeal::tools {

/// Returns the last `count` lines of `log`, none of them shortened. If the first error comes before
/// them, a few lines from there precede them. Each omission is stated.
std::vector<std::string> log_excerpt(const std::string& log, std::size_t count);

/// Returns a section of the report for each part of the diagnosis of `node` that is not empty.
std::vector<protocols::Diagnostic> diagnosis_sections(const std::string& node,
                                                      const sim::process::Diagnosis& diagnosis);

/// Greater for a server that has a problem of its own than for one that waits for its peers.
/// Compares whether the log names a path that the server could not use, the number of different
/// errors in the log other than those of connections, and the number of such paths.
using Suspicion = std::tuple<bool, std::size_t, std::size_t>;
Suspicion suspicion_of(const std::string& log, const sim::process::Diagnosis& diagnosis);

}  // namespace ordeal::tools
