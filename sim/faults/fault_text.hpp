#pragma once
// Formats fault parameters in scenario syntax, for reports and resolved scenarios. The formatting
// is lossless: parsing the text yields the original value.

#include <string>
#include <vector>

#include "sim/core/distribution.hpp"
#include "sim/faults/fault.hpp"

namespace ordeal::sim {

/// Formats a percentage such as "0%" or "12.5%", with at most four decimals, the precision that
/// scenarios support.
std::string percent_text(Probability probability);

/// Formats a non-negative number of hundredths without trailing zeros: "3", "2.5".
std::string factor_text(std::int64_t hundredths);

/// Formats a distribution as one of:
///   5ms
///   1ms..5ms
///   {kind: exponential, mean: 5ms}
///   {kind: lognormal, median: 5ms, sigma: 0.5}
std::string distribution_text(const Distribution& distribution);

/// Truncates a drawn duration to milliseconds. One that is shorter than a millisecond, or a whole
/// number of microseconds, is returned unchanged.
Duration rounded_for_reports(Duration span);
Distribution rounded_for_reports(Distribution distribution);

/// Formats a target in scenario syntax, e.g. "n1", "{role: leader}", "any", "minority" or "all".
std::string target_text(const Target& target);

/// Describes a target in prose, e.g. "n1", "the leader" or "any node". Used to report that no node
/// matched.
std::string target_phrase(const Target& target);

/// Formats the name or the pattern of a file, in quotation marks if YAML needs them.
std::string file_text(const std::string& file);

/// Formats a YAML list, e.g. "[n1, n2]".
std::string names_text(const std::vector<std::string>& names);

}  // namespace ordeal::sim
