#pragma once
// Allocates fiber stacks from large memory mappings and reuses them. One mmap per fiber was
// measured to cost 180 times as much. Each stack has an inaccessible guard area below it, so that
// an overflow faults instead of corrupting its neighbor. The operating system's limit on mappings
// allows only about 32,000 guarded stacks, so beyond kGuardedMax the pool hands out unguarded
// stacks and fibers check a canary instead.

#include <cstddef>
#include <cstdint>
#include <vector>

namespace ordeal::sim {

/// A stack of `size` usable bytes whose lowest address is `bottom`.
struct Stack {
  std::byte* bottom = nullptr;
  std::size_t size = 0;
  bool guarded = false;
};

/// Owns stacks of a single size. Several worlds on one thread may share a pool, sequentially or
/// interleaved; data that one world leaves on a stack is never read by the next.
class StackPool {
 public:
  static constexpr std::size_t kDefaultSize = 64 * 1024;
  static constexpr std::size_t kGuardedMax = 16'000;
  /// In bytes. A function whose frame is larger than the guard area could skip over it. The extra
  /// page keeps the stacks from competing for the same cache sets.
  static constexpr std::size_t kGuardSize = (1024 + 4) * 1024;

  /// Creates a pool of stacks of `stack_size` bytes, rounded up to whole pages and to at least 16
  /// KiB. Under AddressSanitizer, stacks are four times as large.
  explicit StackPool(std::size_t stack_size = kDefaultSize);
  StackPool(const StackPool&) = delete;
  StackPool& operator=(const StackPool&) = delete;
  /// REQUIRES: no stack is used afterwards.
  ~StackPool();

  /// Returns a free stack, mapping more memory if needed. Throws std::bad_alloc if the address
  /// space is exhausted.
  Stack take();
  void give_back(const Stack& stack) { free_.push_back(stack); }

  std::size_t stack_size() const { return stack_size_; }
  std::size_t page_size() const { return page_size_; }

 private:
  struct Slab {
    std::byte* begin;
    std::size_t size;
  };

  void grow();

  std::size_t page_size_;
  std::size_t stack_size_;
  std::vector<Stack> all_;
  std::vector<Stack> free_;
  std::vector<Slab> slabs_;
};

}  // namespace ordeal::sim
