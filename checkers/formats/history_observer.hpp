#pragma once

#include <cstdint>

#include "checkers/history/history.hpp"
#include "checkers/options/semantics.hpp"

namespace ordeal::checkers {

/// Whether the events read so far are in the order of the final history.
enum class EventOrder : std::uint8_t {
  final,
  sorted_so_far,  ///< they are, unless a later line has an earlier time
  unsorted,       ///< the reader will sort them by time
};

/// Watches a history while read_history() reads it. Only the formats with
/// HistoryFormat::is_streamable call it.
class HistoryObserver {
 public:
  virtual ~HistoryObserver() = default;

  /// Called once before the first event. May set the builder's listener and make it discard
  /// operations. `semantics` are the conventions of the format, as far as they are known yet.
  virtual void begin(HistoryBuilder& builder, const Semantics& semantics) = 0;
  /// Called after each event in the file. If it returns false, the history ends there.
  virtual bool after_event(HistoryBuilder& builder, EventOrder order) = 0;
};

}  // namespace ordeal::checkers
