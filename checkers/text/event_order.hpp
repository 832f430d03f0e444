#pragma once

#include <vector>

#include "checkers/history/history.hpp"

namespace ordeal::checkers {

/// The invocation or completion of an operation.
struct HistoryEvent {
  OperationId operation = 0;
  bool is_completion = false;
};

/// Returns all events of `history` in order, for writers that output one event at a time.
std::vector<HistoryEvent> events_in_order(const History& history);

}  // namespace ordeal::checkers
