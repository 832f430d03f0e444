#pragma once

#include <string_view>

#include "checkers/history/history.hpp"
#include "tests/checkers/splitmix.hpp"

namespace ordeal::checkers::testing {

// A bug that the object exhibits once, after half of the operations.
enum class Slip : std::uint8_t {
  none,
  lost,     // an update has no effect
  doubled,  // a removal leaves the element in place; an add is applied twice
  swapped,  // a removal takes the element after the next one
  stale,    // a read returns an old state; a removal finds nothing
};

// Configures a history of one object with a few repeated values and clients that are always busy.
// Each operation takes effect at some point during its interval, so the history is linearizable if
// `slip` is `none`.
struct RepeatedWorkload {
  std::string_view model;  // any linearizability model except multi-register
  std::uint64_t operations = 1000;
  std::uint64_t clients = 5;
  std::uint64_t values = 100;
  // Percentage of indeterminate operations, which may not have taken effect.
  std::uint64_t doubt_percent = 0;
  Slip slip = Slip::none;
};

// Returns a random history of `workload`.
History repeated_objects(const RepeatedWorkload& workload, Splitmix& rng);

}  // namespace ordeal::checkers::testing
