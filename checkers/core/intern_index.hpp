#pragma once

#include <cstdint>
#include <vector>

namespace ordeal::checkers {

/// The splitmix64 finalizer: a bijection on 64-bit words in which every output bit depends on every
/// input bit. Used instead of std::hash, which differs between platforms.
constexpr std::uint64_t mix64(std::uint64_t word) {
  word += 0x9e3779b97f4a7c15ULL;
  word = (word ^ (word >> 30)) * 0xbf58476d1ce4e5b9ULL;
  word = (word ^ (word >> 27)) * 0x94d049bb133111ebULL;
  return word ^ (word >> 31);
}

/// An open-addressing hash index that maps contents to dense ids. The caller stores and compares
/// the contents; the index holds only ids and hashes.
///
/// Ids are assigned in order of first appearance, so they are the same on every platform. Holds at
/// most 2^32 - 1 ids, with 8 bytes per slot and a load factor of at most 70%.
class InternIndex {
 public:
  /// Returns the id with this hash for which equals(id) is true. If there is none, inserts and
  /// returns `next_id`, and the caller must store the content under that id.
  template <class Equals>
  std::uint32_t find_or_insert(std::uint64_t hash, std::uint32_t next_id, Equals&& equals) {
    if ((used_ + 1) * 10 > slots_.size() * 7) grow();
    const auto tag = static_cast<std::uint32_t>(hash >> 32);
    std::size_t at = static_cast<std::size_t>(tag) & (slots_.size() - 1);
    while (slots_[at].id_plus_one != 0) {
      if (slots_[at].tag == tag && equals(slots_[at].id_plus_one - 1)) {
        return slots_[at].id_plus_one - 1;
      }
      at = (at + 1) & (slots_.size() - 1);
    }
    slots_[at] = {next_id + 1, tag};
    ++used_;
    return next_id;
  }

  std::size_t bytes() const { return slots_.size() * sizeof(Slot); }

 private:
  struct Slot {
    std::uint32_t id_plus_one = 0;  // 0: empty slot
    std::uint32_t tag = 0;          // upper half of the hash; its low bits pick the home slot
  };

  void grow() {
    std::vector<Slot> old(slots_.empty() ? 16 : slots_.size() * 2);
    old.swap(slots_);
    for (const Slot& slot : old) {
      if (slot.id_plus_one == 0) continue;
      std::size_t at = static_cast<std::size_t>(slot.tag) & (slots_.size() - 1);
      while (slots_[at].id_plus_one != 0) at = (at + 1) & (slots_.size() - 1);
      slots_[at] = slot;
    }
  }

  std::vector<Slot> slots_;
  std::size_t used_ = 0;
};

}  // namespace ordeal::checkers
