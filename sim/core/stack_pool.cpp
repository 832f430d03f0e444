#include "sim/core/stack_pool.hpp"

#include <sys/mman.h>
#include <unistd.h>

#include <algorithm>
#include <new>

#include "sim/core/sanitizer.hpp"

namespace ordeal::sim {

StackPool::StackPool(std::size_t stack_size)
    : page_size_(static_cast<std::size_t>(sysconf(_SC_PAGESIZE))) {
  stack_size_ = std::max<std::size_t>(stack_size, 16 * 1024);
  // Instrumented frames are larger, and the sanitizer writes its report on the current stack.
  if (kAddressSanitized) stack_size_ = stack_size_ * 4;
  stack_size_ = (stack_size_ + page_size_ - 1) / page_size_ * page_size_;
}

StackPool::~StackPool() {
  // Clear any poisoning left by fibers, which would otherwise affect the next mapping at these
  // addresses.
  for (const Stack& stack : all_) sanitizer_unpoison(stack.bottom, stack.size);
  for (const Slab& slab : slabs_) munmap(slab.begin, slab.size);
}

Stack StackPool::take() {
  if (free_.empty()) grow();
  const Stack stack = free_.back();
  free_.pop_back();
  return stack;
}

void StackPool::grow() {
  // Start with a few stacks, and allocate larger slabs as the simulation grows.
  const std::size_t count = std::clamp<std::size_t>(all_.size(), 8, 1024);
  const bool guarded = all_.size() + count <= kGuardedMax;
  // ARM64 may have pages of 16 or 64 KiB.
  const std::size_t guard_size = (kGuardSize + page_size_ - 1) / page_size_ * page_size_;
  const std::size_t stride = stack_size_ + (guarded ? guard_size : 0);
  const std::size_t size = stride * count;
  void* memory = mmap(nullptr, size, PROT_READ | PROT_WRITE,
                      MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE | MAP_STACK, -1, 0);
  if (memory == MAP_FAILED) throw std::bad_alloc();
  auto* begin = static_cast<std::byte*>(memory);
  slabs_.push_back({begin, size});
  // With huge pages, the entire stack of every parked fiber would be resident.
  madvise(memory, size, MADV_NOHUGEPAGE);
  for (std::size_t i = count; i > 0; --i) {
    std::byte* lowest = begin + (i - 1) * stride;
    bool has_guard = guarded;
    if (guarded) {
      if (mprotect(lowest, guard_size, PROT_NONE) != 0) has_guard = false;
      lowest += guard_size;
    }
    all_.push_back({lowest, stack_size_, has_guard});
    free_.push_back(all_.back());
  }
}

}  // namespace ordeal::sim
