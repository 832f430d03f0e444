#pragma once

#include <cstdint>
#include <vector>

#include "checkers/transactions/transaction_table.hpp"

namespace ordeal::checkers {

// The state of all keys while an order of transactions is replayed. An undo log lets the replay go
// back to any earlier place of the order. Requires: changes come in ascending order of place.
class ReplayedKeys {
 public:
  struct State {
    WriteId version = kNone;  // the latest one; kNone for the initial version
    std::uint32_t index = 0;  // of that write, among all final writes
    TxnId holder = kNone;     // with snapshots: a writer that has begun and not yet committed
  };

  explicit ReplayedKeys(std::uint32_t key_count) : states_(key_count) {}

  const State& operator[](std::uint32_t key) const { return states_[key]; }

  // Returns the state of a key, to be changed by the node at this place.
  State& change(std::uint32_t key, std::uint32_t position) {
    undo_log_.push_back({position, key, states_[key]});
    return states_[key];
  }

  // Undoes the changes from this place on.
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
