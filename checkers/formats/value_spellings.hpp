#pragma once

#include <cstdint>
#include <vector>

#include "checkers/formats/reading.hpp"

namespace ordeal::checkers {

/// Keeps strings apart from the values that are stored as strings: booleans, keywords, and numbers
/// that are not 64-bit integers (see edn_number()). A write of 1.5 or true would match a read of
/// "1.5" or "true", so a history that has both is refused.
class ValueSpellings {
 public:
  enum Spelling : std::uint8_t { unquoted = 1, quoted = 2 };
  struct Occurrence {
    Value value;  ///< a string
    Spelling spelling;
    TextPosition position;
  };
  /// The occurrences in one record. Only the complete record shows whether they are data.
  using Occurrences = std::vector<Occurrence>;

  /// Records `occurrences` and clears them. Throws a ReadError if a value has been written in both
  /// ways.
  void record(Occurrences& occurrences, const ValuePool& pool) {
    for (const auto& [value, spelling, position] : occurrences) {
      if (value.pool_id() >= spellings_.size()) spellings_.resize(value.pool_id() + std::size_t{1});
      if ((spellings_[value.pool_id()] |= spelling) != (unquoted | quoted)) continue;
      position.refuse(
          "the history has both the value ", pool.plain(value), " and the string ",
          pool.text(value),
          ", which the checkers cannot distinguish; record them in the same way if they "
          "are the same value, or else as different strings");
    }
    occurrences.clear();
  }

 private:
  std::vector<std::uint8_t> spellings_;  // by pool id
};

}  // namespace ordeal::checkers
