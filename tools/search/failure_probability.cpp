#include "tools/search/failure_probability.hpp"

#include <algorithm>
#include <chrono>
#include <cstddef>

namespace ordeal::tools {
namespace {

constexpr int kInstantsFirst = 16;  // initial samples after time zero
constexpr int kParts = 4;           // subdivisions per refined interval
constexpr sim::Duration kGapMax = std::chrono::milliseconds(1);

bool fails_always(const FailureRate& share) { return share.failed == share.continued; }
bool is_open(const FailureRate& share) { return share.failed * 4 <= share.continued * 3; }

// Appends the instants that divide the interval from `begin` to `end` into `parts` equal parts.
void part(sim::Time begin, sim::Time end, int parts, std::vector<sim::Time>& instants) {
  for (int i = 1; i < parts; ++i) instants.push_back(begin + (end - begin) * i / parts);
}

// The indices of the `open` and `bound` samples (see FailureProbability).
struct Borders {
  explicit Borders(const std::vector<FailureRate>& shares) : bound(shares.size()) {
    while (bound > 0 && fails_always(shares[bound - 1])) --bound;
    open = bound;
    while (open > 0 && !is_open(shares[open - 1])) --open;
    if (open > 0) --open;
  }
  std::size_t open;
  std::size_t bound;
};

// Returns the instants to sample next. Empty once the intervals after `open` and before `bound` are
// small enough.
std::vector<sim::Time> instants_between(const std::vector<FailureRate>& shares) {
  const Borders borders(shares);
  std::vector<sim::Time> instants;
  const auto look_into = [&](std::size_t gap) {
    const sim::Time begin = shares[gap].from;
    const sim::Time end = shares[gap + 1].from;
    if (end - begin > kGapMax) part(begin, end, kParts, instants);
  };
  if (fails_always(shares[borders.open])) return instants;
  if (is_open(shares[borders.open])) look_into(borders.open);
  if (borders.bound - 1 != borders.open) look_into(borders.bound - 1);
  return instants;
}

}  // namespace

std::optional<FailureProbability> find_bound_to_come(const Scenario& scenario,
                                                     const protocols::ProtocolSpec& spec,
                                                     const RunOptions& options,
                                                     const Expectation& claim, sim::Time broken_at,
                                                     const ContinuationOptions& continuing) {
  std::vector<FailureRate> shares;
  std::vector<sim::Time> instants = {sim::Time{}};
  part(sim::Time{}, broken_at, kInstantsFirst, instants);
  instants.push_back(broken_at);
  while (!instants.empty()) {
    for (const FailureRate& share :
         failing_shares(scenario, spec, options, claim, instants, continuing)) {
      if (share.continued < continuing.tries) return std::nullopt;
      shares.push_back(share);
    }
    std::ranges::sort(shares, {}, &FailureRate::from);
    if (!fails_always(shares.back())) return std::nullopt;
    instants = instants_between(shares);
  }
  const Borders borders(shares);
  const FailureRate open = shares[borders.open];
  // If all continuations fail from the start, ignore an occasional pass at a later instant.
  const FailureRate bound = fails_always(open) ? open : shares[borders.bound];
  return FailureProbability{std::move(shares), open, bound};
}

}  // namespace ordeal::tools
