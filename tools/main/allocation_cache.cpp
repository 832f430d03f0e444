// Replaces `operator new` and `operator delete` in the `sim` binary with per-thread free lists.
//
// A run constantly allocates and frees small objects, and glibc caches only seven freed blocks per
// size. Here each thread caches 512 KiB per size class, which saves 10% of a sweep's time. Every
// block comes from `malloc`, so other code may `free` it and `MemorySnapshot` still finds it.

#include <malloc.h>
#include <unistd.h>

#include <cstddef>
#include <cstdlib>
#include <new>
#include <utility>

namespace {

constexpr std::size_t kStep = 16;                  // bytes between size classes
constexpr std::size_t kHead = 8;                   // malloc's usable sizes are n * kStep + kHead
constexpr std::size_t kLists = 33;                 // covers blocks up to 520 bytes
constexpr std::size_t kCacheBytesMax = 512 << 10;  // cache limit per size class, in bytes

struct Free {
  Free* next;
};
struct List {
  Free* first;
  std::size_t size;  // total bytes in the list
};
[[gnu::tls_model("initial-exec")]] thread_local constinit List lists[kLists] = {};

constexpr std::size_t list_for(std::size_t size) {
  return size <= kStep + kHead ? 1 : (size + kStep - 1 - kHead) / kStep;
}

// Frees a thread's cached blocks when the thread exits. The main thread's blocks are left to
// process exit.
struct FreesAtThreadEnd {
  ~FreesAtThreadEnd() {
    if (::gettid() == ::getpid()) return;
    for (List& list : lists) {
      while (list.first != nullptr) std::free(std::exchange(list.first, list.first->next));
      list.size = kCacheBytesMax;  // mark as full so that later frees bypass the cache
    }
  }
};

[[gnu::noinline]] void* fresh_block(std::size_t size) {
  static thread_local const FreesAtThreadEnd at_thread_end;
  static_cast<void>(at_thread_end);
  while (true) {
    if (void* block = std::malloc(size)) return block;
    const std::new_handler handler = std::get_new_handler();
    if (handler == nullptr) throw std::bad_alloc();
    handler();
  }
}

[[gnu::always_inline]] inline void keep_or_free(void* block, std::size_t list) {
  if (list == 0 || list >= kLists || lists[list].size >= kCacheBytesMax) return std::free(block);
  lists[list].size += list * kStep;
  lists[list].first = new (block) Free{lists[list].first};
}

}  // namespace

void* operator new(std::size_t size) {
  const std::size_t number = list_for(size);
  if (number >= kLists) return fresh_block(size);
  List& list = lists[number];
  Free* const block = list.first;
  if (block == nullptr) return fresh_block(number * kStep + kHead);
  list.first = block->next;
  __builtin_prefetch(list.first, 1);
  list.size -= number * kStep;
  return block;
}

void operator delete(void* block, std::size_t size) noexcept {
  if (block != nullptr) keep_or_free(block, list_for(size));
}

void operator delete(void* block) noexcept {
  if (block != nullptr) keep_or_free(block, (::malloc_usable_size(block) - kHead) / kStep);
}
