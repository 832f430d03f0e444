#pragma once
// Implements a Merkle tree over ranges of key hashes (R. Merkle 1988; DeCandia et al. 2007, section
// 4.7). Replicas with equal roots have equal contents. If the roots differ, descending the tree
// finds the differing ranges by exchanging only a few hashes.

#include <array>
#include <cstddef>
#include <cstdint>
#include <string>

namespace ordeal::protocols::lww_quorum {

class MerkleTree {
 public:
  static constexpr std::uint64_t kChildren = 4;
  static constexpr std::size_t kDepth = 3;      ///< depth of the leaves; the root is at 0
  static constexpr std::uint64_t kRanges = 64;  ///< number of leaves: kChildren^kDepth

  /// Returns the range (leaf) that contains `key`.
  static std::uint64_t range_of(const std::string& key);

  /// Adds `key` with `contents`, the hash of its versions. Keys may be added in any order.
  /// REQUIRES: finish() has not been called.
  void add(const std::string& key, std::uint64_t contents);
  /// Computes the hashes of the inner nodes. Call once, after the last add().
  void finish();
  /// Returns the hash of node number `index` at `depth`.
  /// REQUIRES: index < kChildren^depth, and finish() has been called.
  std::uint64_t hash(std::size_t depth, std::uint64_t index) const {
    return hashes_[first_of(depth) + index];
  }

 private:
  static constexpr std::size_t first_of(std::size_t depth) {
    std::size_t first = 0;
    for (std::size_t size = 1; depth > 0; --depth, size *= kChildren) first += size;
    return first;
  }
  /// Stored in level order. The children of node i start at index kChildren * i + 1.
  std::array<std::uint64_t, (kChildren * kRanges - 1) / (kChildren - 1)> hashes_{};
};

}  // namespace ordeal::protocols::lww_quorum
