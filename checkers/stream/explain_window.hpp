#pragma once

#include "checkers/stream/register_window.hpp"
#include "checkers/stream/stream_checker.hpp"

namespace ordeal::checkers {

/// Explains a violation by running check_linearizable() on the window of `key` and on the key's
/// recently discarded operations. If the explanation depends on still older operations, its first
/// reason says so.
/// REQUIRES: `window` is not linearizable after `event`.
StreamViolation explain_window(const History& names, CheckOptions options, KeyId key,
                               const RegisterWindow& window, const DiscardedOperations& discarded,
                               EventNumber event);

}  // namespace ordeal::checkers
