#pragma once
// Finds the anomalies of a history beyond the one that its checker reports, so that a frequent bug
// does not hide a rare one.

#include <functional>
#include <vector>

#include "tools/core/run/run.hpp"

namespace ordeal::tools {

/// The code and the reason of the verdict if only known anomalies were found, in a part of a
/// history.
inline constexpr const char* kPartlyCheckedCode = "EVD052";
inline constexpr const char* kPartlyCheckedText =
    "a part of the history was not checked, because it follows too many known anomalies; shorten "
    "time.run";

struct AnomalyList {
  std::vector<checkers::Report> reports;  ///< One for each code, beginning with the reported one.
  bool is_complete = false;
};

/// Returns the anomalies of `history`, given the `report` of `check` that it is invalid. Some
/// checkers stop at the first impossible operation. Its result is then forgotten, and `recheck` is
/// called, on about `budget` operations in all. That only permits more orders, so each further
/// anomaly is one of the real history.
AnomalyList list_anomalies(const Scenario& scenario, const Check& check,
                           const checkers::History& history, const checkers::Report& report,
                           const std::function<checkers::Report(const checkers::History&)>& recheck,
                           std::size_t budget = 20'000);

}  // namespace ordeal::tools
