#pragma once

#include <cstdint>
#include <vector>

#include "checkers/formats/reading.hpp"

namespace ordeal::checkers {

// Keeps numbers and strings apart. A number that is not a 64-bit integer is stored as a string (see
// edn_number()), so a write of 1.5 would match a read of "1.5". A history that has both is refused.
class NumberSpellings {
 public:
  enum Spelling : std::uint8_t { kNumber = 1, kQuoted = 2 };

  // Records how `value` was written at `position`, and ignores it if it is not a string. Throws a
  // ReadError if it was written in the other way before.
  void record(Value value, Spelling spelling, const ValuePool& pool, TextPosition position) {
    if (!value.is_string()) return;
    if (value.pool_id() >= spellings_.size()) spellings_.resize(value.pool_id() + std::size_t{1});
    if ((spellings_[value.pool_id()] |= spelling) != (kNumber | kQuoted)) return;
    position.refuse("the history has both the number ", pool.plain(value), " and the string ",
                    pool.text(value),
                    ", which cannot be told apart because the number is not a 64-bit integer; "
                    "record them in the same way if they are the same value");
  }

 private:
  std::vector<std::uint8_t> spellings_;  // by pool id
};

}  // namespace ordeal::checkers
