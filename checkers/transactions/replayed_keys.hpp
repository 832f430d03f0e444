#pragma once

#include <cstdint>
#include <vector>

#include "checkers/transactions/transaction_table.hpp"

namespace ordeal::checkers {

/// The state of all keys while an order of transactions is replayed. An undo log lets the replay
/// return to any earlier position in the order.
/// REQUIRES: changes are made in ascending order of position.
class ReplayedKeys {
 public:
  struct State {
    WriteId version = kNone;  ///< the latest write; `kNone` for the initial version
    std::uint32_t index = 0;  ///< index of that write among all final writes
    TxnId holder = kNone;     ///< with snapshots: a writer that has begun and not yet committed
  };

  explicit ReplayedKeys(std::uint32_t key_count) : states_(key_count) {}

  const State& operator[](std::uint32_t key) const { return states_[key]; }

  /// Saves the state of `key` in the undo log and returns it, for the caller to apply the change
  /// that happens at `position` in the order.
  State& change(std::uint32_t key, std::uint32_t position) {
    undo_log_.push_back({position, key, states_[key]});
    return states_[key];
  }

  /// Undoes all changes made at or after `position`.
  void rewind(std::uint32_t position) {
    for (; !undo_log_.empty() && undo_log_.back().position >= position; undo_log_.pop_back()) {
      states_[undo_log_.back().key] = undo_log_.back().before;
    }
  }

 private:
  struct Undo {
    std::uint32_t position = 0;
    std::uint32_t key = 0;
    State before;
  };

  std::vector<State> states_;
  std::vector<Undo> undo_log_;
};

}  // namespace ordeal::checkers
