#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "checkers/history/history.hpp"
#include "checkers/options/check_options.hpp"

namespace ordeal::checkers::testing {

// Maps an anomaly code to its number of occurrences.
using Counts = std::map<std::string, std::uint64_t>;

// Selects whether check_counts() compares exact counts or only the presence of each code.
enum class Compared : std::uint8_t { count, presence };

// Fails the test unless the checker reports the expected anomalies for each code and the witness
// alone reproduces the explained anomaly. `seen` accumulates, per code, the number of histories in
// which the code was found.
void check_counts(const History& history, const std::string& checker, const Counts& expected,
                  Compared compared, Counts& seen, const CheckOptions& options = {});

// Fails the test unless each code was seen often enough for the comparison to be meaningful.
void check_all_seen(const Counts& seen);

}  // namespace ordeal::checkers::testing
