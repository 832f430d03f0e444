#pragma once
// Finds where the traces of two runs diverge: the first differing event, the events around it, and
// the state of the nodes at that point.

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "tools/core/session/referenced_run.hpp"

namespace ordeal::tools {

/// The running digest after each event of a run (8 bytes per event).
using DigestChain = std::vector<std::uint64_t>;

/// The point at which two traces diverge.
struct Divergence {
  std::uint64_t event = 0;          ///< 1-based index of the first differing event
  std::vector<std::string> before;  ///< the last common events, as text
  /// each run's events from `event` on; empty if the run had ended
  std::array<std::vector<std::string>, 2> after;
  /// The node states before `event`, common to both runs: "n1  leader of term 1   log 1 1 1".
  std::vector<std::string> nodes;
};

/// Finds the first difference in the digest chains and repeats both runs to collect the details.
/// Returns nullopt if the chains are equal.
std::optional<Divergence> find_divergence(const ReferencedRun& a, const DigestChain& chain_a,
                                          const ReferencedRun& b, const DigestChain& chain_b);

}  // namespace ordeal::tools
