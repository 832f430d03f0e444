#pragma once
// The check `available` demands two things. Clients are served for a share of the time, whatever
// faults there were. And they are served soon while as many nodes are whole as the protocol needs
// (Room::serves_with): an outage with fewer nodes is no violation, and neither is one that the
// protocol's LeaderCondition excludes.

#include "tools/run/run.hpp"
#include "tools/scenario/scenario.hpp"

namespace ordeal::tools {

inline constexpr const char* kNothingCode = "EVD003";  ///< of a run that says nothing
inline constexpr const char* kOutageCode = "AVL001";   ///< of an outage longer than allowed
inline constexpr const char* kPromiseCode = "AVL002";  ///< of a promise to serve that was broken

/// Requires a check of kind `available`, and the result of a run of that scenario.
CheckResult judge_availability(const Scenario& scenario, const Check& check,
                               const RunResult& result);

}  // namespace ordeal::tools
