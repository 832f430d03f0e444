#pragma once
// Simulates clients that use in-memory objects on one server over a network. This covers workloads
// that no protocol provides.

#include <cstdint>
#include <string_view>

#include "checkers/history/history.hpp"

namespace ordeal::tools::simulated {

/// Returns the history of several clients on a correct object. Messages are dropped if that does
/// not weaken the check, and operations that time out are indeterminate. `kind` is one of: queue,
/// drained-queue, stack, priority-queue, append-list, kv, mutex, fenced-lock, unique-ids,
/// write-skew, atomic-commit, long-fork, causal-reverse, sequential-inserts, kafka.
checkers::History simulated_object(std::string_view kind, std::uint64_t seed);

}  // namespace ordeal::tools::simulated
