#pragma once
// Applies one micro-operation of a transaction to a key's value.

#include <cstdint>
#include <vector>

#include "protocols/api/operation.hpp"

namespace ordeal::protocols {

/// Applies `step` to `value` in place. `value` is empty for an absent key, has one element for a
/// register or account, and any number of elements for a list. Returns false if an `add` makes the
/// balance negative. The transaction must then fail; `value` has been modified regardless.
inline bool apply_micro_operation(const MicroOperation& step, std::vector<std::int64_t>& value) {
  switch (step.function) {
    case MicroFunction::read:
      break;
    case MicroFunction::write:
      value = {step.value};
      break;
    case MicroFunction::append:
      value.push_back(step.value);
      break;
    case MicroFunction::add:
      value = {(value.empty() ? 0 : value.front()) + step.value};
      return value.front() >= 0;
  }
  return true;
}

}  // namespace ordeal::protocols
