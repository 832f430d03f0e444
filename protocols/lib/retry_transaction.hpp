#pragma once
// Retries transactions that were aborted through no error of their own, for example by a conflict,
// with randomized exponential backoff. An aborted transaction had no effect, so a retry is safe.

#include <algorithm>
#include <utility>

#include "protocols/api/operation.hpp"
#include "protocols/api/protocol_spec.hpp"
#include "sim/node.hpp"

namespace ordeal::protocols {

/// The result of one attempt at a transaction.
struct AttemptResult {
  Outcome outcome;
  bool is_retryable = false;  ///< True if the attempt was aborted and a retry might succeed.
};

/// Calls attempt(deadline), which returns an AttemptResult, until the result is not retryable, and
/// returns the last outcome. Stops early if `options.retries` is false or `options.timeout` would
/// expire before the next attempt. Between attempts it sleeps for a random time so that conflicting
/// transactions do not collide again. The maximum sleep starts at `response_timeout / 4` and
/// doubles up to `2 * response_timeout`. Blocks.
template <class Attempt>
Outcome retry_transaction(sim::Node& machine, const ClientOptions& options,
                          sim::Duration response_timeout, const Attempt& attempt) {
  const sim::Duration deadline = machine.clock().monotonic() + options.timeout;
  sim::Duration max_backoff = response_timeout / 4;
  while (true) {
    AttemptResult result = attempt(deadline);
    if (!result.is_retryable || !options.retries) return std::move(result.outcome);
    const sim::Duration pause =
        machine.draw("retry_pause", sim::Distribution::uniform({}, max_backoff));
    if (machine.clock().monotonic() + pause >= deadline) return std::move(result.outcome);
    machine.sleep(pause);
    max_backoff = std::min(2 * max_backoff, 2 * response_timeout);
  }
}

}  // namespace ordeal::protocols
