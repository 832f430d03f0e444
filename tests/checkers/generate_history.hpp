#pragma once

#include <cstdint>

#include "checkers/history/history.hpp"
#include "tests/checkers/splitmix.hpp"

namespace ordeal::checkers::testing {

// Configures a simulation of clients that use a correct register. Unless `stale_reads` is set, the
// history is linearizable by construction: each operation takes effect on the real value at one
// event between its invocation and its completion. An `info` operation may also take effect later,
// or never.
struct RegisterWorkload {
  std::uint64_t operations = 100;
  std::uint64_t clients = 5;
  std::uint64_t keys = 1;
  std::uint64_t values = 0;  // exclusive bound on values; 0 makes every write unique
  std::uint64_t read_percent = 50;
  std::uint64_t cas_percent = 0;
  // Percentage of updates with an unknown outcome. Their client is replaced by a new process.
  std::uint64_t info_percent = 0;
  // Number of reads that return a value that was overwritten before the read began.
  std::uint64_t stale_reads = 0;
};

// Returns a random history of `workload`. Makes `stale_reads` reads in the later part of the
// history stale, or fewer if there are not enough suitable reads.
// REQUIRES: written values are unique if `stale_reads` is nonzero.
History generate_history(const RegisterWorkload& workload, Splitmix& random);

}  // namespace ordeal::checkers::testing
