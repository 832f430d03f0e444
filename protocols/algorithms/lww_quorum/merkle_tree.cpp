#include "protocols/algorithms/lww_quorum/merkle_tree.hpp"

#include "sim/core/hash.hpp"

namespace ordeal::protocols::lww_quorum {

std::uint64_t MerkleTree::range_of(const std::string& key) {
  return sim::hash_bytes(key) % kRanges;
}

void MerkleTree::add(const std::string& key, std::uint64_t contents) {
  hashes_[first_of(kDepth) + range_of(key)] ^= sim::fold(sim::hash_bytes(key), contents);
}

void MerkleTree::finish() {
  for (std::size_t parent = first_of(kDepth); parent-- > 0;) {
    for (std::size_t i = 1; i <= kChildren; ++i) {
      hashes_[parent] = sim::fold(hashes_[parent], hashes_[kChildren * parent + i]);
    }
  }
}

}  // namespace ordeal::protocols::lww_quorum
