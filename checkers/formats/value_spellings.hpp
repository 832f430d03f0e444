#pragma once

#include <cstdint>
#include <vector>

#include "checkers/formats/reading.hpp"

namespace ordeal::checkers {

// Keeps strings apart from the values that are stored as strings: booleans, keywords, and numbers
// that are not 64-bit integers (see edn_number()). A write of 1.5 or true would match a read of
// "1.5" or "true", so a history that has both is refused.
class ValueSpellings {
 public:
  enum Spelling : std::uint8_t { kUnquoted = 1, kQuoted = 2 };

  // Records how `value` was written at `position`, and ignores it if it is not a string. Throws a
  // ReadError if it was written in the other way before.
  void record(Value value, Spelling spelling, const ValuePool& pool, TextPosition position) {
    if (!value.is_string()) return;
    if (value.pool_id() >= spellings_.size()) spellings_.resize(value.pool_id() + std::size_t{1});
    if ((spellings_[value.pool_id()] |= spelling) != (kUnquoted | kQuoted)) return;
    position.refuse("the history has both the value ", pool.plain(value), " and the string ",
                    pool.text(value),
                    ", which the checkers cannot tell apart; record them in the same way if they "
                    "are the same value, or else as different strings");
  }

 private:
  std::vector<std::uint8_t> spellings_;  // by pool id
};

}  // namespace ordeal::checkers
