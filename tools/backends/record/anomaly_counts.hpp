#pragma once
// Counts lost writes and stale reads in a history, whereas a checker explains only one anomaly. The
// counts distinguish a rollback from a lagging replica.

#include <cstdint>
#include <vector>

#include "checkers/history/history.hpp"

namespace ordeal::tools {

struct LostWrites {
  /// Operations that added an element to a set, list or queue and were acknowledged before its last
  /// read began. An operation appears once per element.
  std::vector<checkers::OperationId> acknowledged;
  /// The entries of `acknowledged` whose element was missing.
  std::vector<checkers::OperationId> lost;
  /// Register reads that returned a value overwritten before the read began.
  std::vector<checkers::OperationId> stale;
  /// The maximum staleness: the time from an overwrite to the start of a stale read.
  std::int64_t stale_for_ns = 0;
};

/// Finds the lost writes and stale reads in `history`.
/// REQUIRES: each value is written at most once.
LostWrites count_lost_writes(const checkers::History& history);

}  // namespace ordeal::tools
