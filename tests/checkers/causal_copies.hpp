#pragma once

#include <cstdint>
#include <string_view>

#include "checkers/history/history.hpp"

namespace ordeal::checkers::testing {

// Selects how register replicas apply remote writes:
// - `latest_wins`: in causal order, and the highest Lamport timestamp wins (causal convergence).
// - `last_comes`: in causal order, and the last write delivered wins (causal memory).
// - `in_order`: in FIFO order per sending replica only (PRAM).
enum class Delivery : std::uint8_t { latest_wins, last_comes, in_order };

// Configures the history that causal_copies() generates.
struct CopiesPlan {
  Delivery delivery = Delivery::latest_wins;
  std::size_t operations = 10'000;
  std::size_t copies = 5;
  std::size_t processes = 10;  // each process uses one replica
  std::size_t keys = 10;
  std::uint64_t values = 10;  // distinct values per key; 0 makes every write unique
  std::uint64_t delay = 40;   // maximum message delay, in operations
  // The anomaly to inject in the middle of the history, using values that occur nowhere else. Empty
  // for none. One of:
  // - The name of the model to violate: `read-your-writes`, `monotonic-reads`, `monotonic-writes`,
  //   `writes-follow-reads`, `causal`, `causal-convergence` or `causal-memory`.
  // - `cycle`: a cycle in the causal order.
  // - `older`: a violation of monotonic reads in which the value read has two possible writes.
  std::string_view planted;
};

// Returns the history that processes observe on replicated registers. Deterministic for a given
// seed.
History causal_copies(std::uint64_t seed, const CopiesPlan& plan);

}  // namespace ordeal::checkers::testing
