#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "checkers/options/quota.hpp"
#include "checkers/options/semantics.hpp"

namespace ordeal::checkers {

/// Options for checking a history. The defaults are Jepsen's conventions and a budget of a few
/// seconds.
struct CheckOptions {
  std::string model;    ///< empty: the first model that supports every function in the history
  Semantics semantics;  ///< meaning of fail, failed cas and nil reads; initial values

  std::optional<std::int64_t> total;  ///< bank workload: the sum of all balances
  Quota quota = {};                   ///< semaphore and rate-limit workloads

  /// Search budget per key. It measures work rather than time, so results are the same on every
  /// machine. A step takes tens of nanoseconds. Memory is the size of the cached configurations in
  /// bytes.
  std::uint64_t steps_max = 200'000'000;
  std::uint64_t memory_max = std::uint64_t{1} << 30;

  bool keep_order = false;  ///< report a proof of the verdict and an order for each valid key
  bool shrink = true;       ///< if false, report the first invalid subhistory found
};

}  // namespace ordeal::checkers
