#pragma once
// Measures placements on a sample of keys, which is usually far larger than the run's workload. All
// arithmetic is in integers.

#include "protocols/patterns/partitioning/placement.hpp"

namespace ordeal::protocols::partitioning {

/// A quotient of two counts. It is 0 if `whole` is 0.
struct Fraction {
  bool exceeds_percent(std::uint64_t percent) const { return part * 100 > percent * whole; }
  /// Format the value as "12.5%" and as "1.25", rounded to the nearest.
  std::string percent_text() const;
  std::string decimal_text() const;

  std::uint64_t part = 0;
  std::uint64_t whole = 0;
};

/// Counts of keys or requests, by server.
using Counts = std::map<sim::NodeId, std::uint64_t>;
/// The owner of each key of a KeySample.
using Owners = std::vector<sim::NodeId>;

/// The difference between two placements.
struct Movement {
  Fraction moved;
  Fraction between_others;  ///< Keys that moved neither to nor from the changed server.
  Counts sources, targets;
};

class KeySample {
 public:
  /// The number of consecutive keys in the scans of servers_per_scan().
  static constexpr std::size_t kScanLength = 100;

  /// Generates the keys that `options` describes. REQUIRES: `options` outlives this object.
  explicit KeySample(const Options& options);

  Owners owners(const Placement& placement) const;
  /// Return the mean number of servers that a range scan and the read of a whole row contact.
  static Fraction servers_per_scan(const Owners& owners);
  Fraction servers_per_row(const Owners& owners) const;
  /// Returns the probability that all routers of a tenant are also those of a random other tenant.
  Fraction blast_radius() const;

 private:
  const Options& options_;
  std::vector<std::string> keys_;  // sorted by row, then by column
};

Counts count_keys(const Owners& owners);
Movement compare(const Owners& before, const Owners& after, sim::NodeId changed);

}  // namespace ordeal::protocols::partitioning
