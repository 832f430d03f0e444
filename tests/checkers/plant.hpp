#pragma once

#include "checkers/history/history.hpp"

namespace ordeal::checkers::testing {

// Returns `good` with all events of `small` inserted consecutively in the middle. The processes of
// `small` are renamed. The two histories should use disjoint keys and values.
History plant(const History& good, const History& small);

}  // namespace ordeal::checkers::testing
