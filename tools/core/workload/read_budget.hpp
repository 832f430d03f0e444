#pragma once
// Limits the volume of reads from collections that only grow. If a fixed share of the operations
// read a whole set, the time, memory and history of a run would be quadratic in its length.

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <vector>

#include "sim/world.hpp"
#include "tools/core/workload/workload_spec.hpp"

namespace ordeal::tools {

/// Counts the elements that each client reads after the first minute of a run. A client may read
/// 100,000 of them, and 16 more for each operation that it has issued. Final reads are not limited.
class ReadBudget {
 public:
  explicit ReadBudget(std::size_t clients) : spent_(clients) {}

  /// Returns false if the client should issue an update instead of a read.
  bool allows_read(const RequestContext& context) const {
    return spent_[context.index] <= kInitialElements + kElementsPerOperation * context.issued;
  }
  /// Records that an operation of the client returned `elements` elements.
  void spend(const RequestContext& context, std::size_t elements) {
    if (context.machine.world().now() > kUnlimitedUntil) spent_[context.index] += elements;
  }

 private:
  static constexpr sim::Time kUnlimitedUntil{std::chrono::minutes(1)};
  static constexpr std::uint64_t kInitialElements = 100'000;
  static constexpr std::uint64_t kElementsPerOperation = 16;

  std::vector<std::uint64_t> spent_;  // indexed by client
};

}  // namespace ordeal::tools
