#pragma once

#include <cstdint>
#include <string_view>

#include "checkers/history/history.hpp"

namespace ordeal::bench {

struct Workload {
  std::string_view model = "register";  // The checkers' name for the model.
  std::uint64_t operations = 10'000;
  std::uint64_t clients = 5;
  std::uint64_t keys = 1;
  std::uint64_t crash_per_mille = 0;  // Share of updates with an indeterminate outcome.
  bool stale = false;                 // One read near the end returns a stale value.
};

/// Generates the history that always-busy clients observe on correct objects, where each operation
/// takes effect atomically at a distinct instant. Half of the operations are updates. Their values
/// are unique, except that a counter is always incremented by 1.
checkers::History object_history(const Workload& workload);

}  // namespace ordeal::bench
