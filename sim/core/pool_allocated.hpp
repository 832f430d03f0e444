#pragma once
// Provides a free-list allocator for small objects that are created and destroyed with every event,
// such as message payloads and spawned tasks. A freed block is reused, still in cache, by the next
// object of its size class. A general-purpose allocator accounts for a tenth of the instructions
// per event.

#include <cstddef>
#include <cstdint>
#include <new>

#include "sim/core/sanitizer.hpp"

namespace ordeal::sim {

/// A base class that allocates derived objects from per-thread free lists, which are released at
/// thread exit. Objects larger than kSizeMax bytes use the global allocator, as do all objects
/// under AddressSanitizer so that use-after-free is detected. An object may be deleted by a
/// different thread than the one that created it.
/// REQUIRES: the derived type's alignment is at most 16.
class PoolAllocated {
 public:
  static constexpr std::size_t kSizeMax = 256;

  static void* operator new(std::size_t size) {
    if (!is_pooled(size)) return ::operator new(size);
    Free*& list = lists_[list_of(size)];
    if (list == nullptr) [[unlikely]]
      return fresh_block(size);
    Free* const block = list;
    list = block->next;
    return block;
  }
  static void operator delete(void* block, std::size_t size) {
    if (!is_pooled(size)) return ::operator delete(block);
    Free*& list = lists_[list_of(size)];
    list = new (block) Free{list};
  }

 private:
  struct Free {
    Free* next;
  };
  struct FreesAtThreadEnd;

  static constexpr std::size_t kStep = 16;
  static bool is_pooled(std::size_t size) { return !kAddressSanitized && size <= kSizeMax; }
  static constexpr std::size_t list_of(std::size_t size) { return (size - 1) / kStep; }
  static void* fresh_block(std::size_t size);

  static thread_local constinit Free* lists_[kSizeMax / kStep];
};

}  // namespace ordeal::sim
