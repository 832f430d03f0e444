#include "sim/core/pool_allocated.hpp"

namespace ordeal::sim {

thread_local constinit PoolAllocated::Free* PoolAllocated::lists_[] = {};

struct PoolAllocated::FreesAtThreadEnd {
  ~FreesAtThreadEnd() {
    for (Free*& list : lists_) {
      while (list != nullptr) {
        Free* const freed = list;
        list = freed->next;
        ::operator delete(freed);
      }
    }
  }
};

void* PoolAllocated::fresh_block(std::size_t size) {
  // Register the cleanup on this slow path. If the lists had their own destructor, every access
  // would need a thread_local initialization check.
  static thread_local const FreesAtThreadEnd at_thread_end;
  static_cast<void>(at_thread_end);
  return ::operator new((list_of(size) + 1) * kStep);
}

}  // namespace ordeal::sim
