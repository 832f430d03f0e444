#pragma once
// Applies one micro-operation of a transaction to a key's value.

#include <cstdint>
#include <vector>

#include "protocols/api/operation.hpp"

namespace ordeal::protocols {

/// Applies `part` to `value` in place. `value` is empty for an absent key, has one element for a
/// register or account, and any number of elements for a list. Returns false if an `add` makes the
/// balance negative. The transaction must then fail; `value` has been modified regardless.
inline bool apply_part(const MicroOperation& part, std::vector<std::int64_t>& value) {
  switch (part.function) {
    case MicroFunction::read:
      break;
    case MicroFunction::write:
      value = {part.value};
      break;
    case MicroFunction::append:
      value.push_back(part.value);
      break;
    case MicroFunction::add:
      value = {(value.empty() ? 0 : value.front()) + part.value};
      return value.front() >= 0;
  }
  return true;
}

}  // namespace ordeal::protocols
