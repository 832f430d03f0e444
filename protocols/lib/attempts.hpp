#pragma once
// Retries aborted transactions with randomized exponential backoff. Such a transaction had no
// effect and was not at fault, so it is safe to retry.

#include <algorithm>
#include <utility>

#include "protocols/api/operation.hpp"
#include "protocols/api/protocol_spec.hpp"
#include "sim/node.hpp"

namespace ordeal::protocols {

/// The result of one attempt at a transaction.
struct AttemptResult {
  Outcome outcome;
  bool is_worth_another = false;  ///< True if the attempt was aborted and a retry might succeed.
};

/// Calls attempt(deadline), which returns an Attempted, until the result is not retryable, and
/// returns the last outcome. Stops early if `options.retries` is false or `options.timeout` would
/// expire before the next attempt. Between attempts it sleeps for a random time so that conflicting
/// transactions do not collide again. The maximum sleep starts at `patience / 4` and doubles up to
/// `2 * patience`. Blocks.
template <class Attempt>
Outcome try_until_done(sim::Node& machine, const ClientOptions& options,
                       sim::Duration response_timeout, const Attempt& attempt) {
  const sim::Duration deadline = machine.clock().monotonic() + options.timeout;
  sim::Duration longest = response_timeout / 4;
  while (true) {
    AttemptResult attempted = attempt(deadline);
    if (!attempted.is_worth_another || !options.retries) return std::move(attempted.outcome);
    const sim::Duration pause =
        machine.draw("retry_pause", sim::Distribution::uniform({}, longest));
    if (machine.clock().monotonic() + pause >= deadline) return std::move(attempted.outcome);
    machine.sleep(pause);
    longest = std::min(2 * longest, 2 * response_timeout);
  }
}

}  // namespace ordeal::protocols
