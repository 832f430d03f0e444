#pragma once
// Quantifies the evidence from a sweep: an upper bound on the failure rate after many passing
// seeds, and the number of seeds needed to confirm a fix. Both use the binomial distribution at 95%
// confidence. For large n the bound approaches the "rule of three", 3/n (J. Hanley and A.
// Lippman-Hand 1983).

#include <cstdint>

namespace ordeal::tools {

/// Returns the upper confidence bound on the failure rate after `clean_seeds` seeds without a
/// failure.
/// REQUIRES: clean_seeds > 0.
double failure_bound(std::uint64_t clean_seeds);

/// Returns the number of passing seeds needed to confirm the fix of a failure that occurred in
/// `failed` of `run` seeds.
/// REQUIRES: 0 < failed <= run.
std::uint64_t clean_seeds_needed(std::uint64_t failed, std::uint64_t run);

}  // namespace ordeal::tools
