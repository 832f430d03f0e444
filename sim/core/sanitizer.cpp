#include "sim/core/sanitizer.hpp"

// Weak references, which are null unless the sanitizer's runtime is linked.
// NOLINTBEGIN(bugprone-reserved-identifier)
extern "C" {
[[gnu::weak]] void __sanitizer_start_switch_fiber(void**, const void*, std::size_t);
[[gnu::weak]] void __sanitizer_finish_switch_fiber(void*, const void**, std::size_t*);
[[gnu::weak]] void __asan_unpoison_memory_region(const volatile void*, std::size_t);
}
// NOLINTEND(bugprone-reserved-identifier)

namespace ordeal::sim {

const bool kAddressSanitized = __asan_unpoison_memory_region != nullptr;

void sanitizer_start_switch(void** save, const void* bottom, std::size_t size) {
  __sanitizer_start_switch_fiber(save, bottom, size);
}

void sanitizer_finish_switch(void* saved, const void** old_bottom, std::size_t* old_size) {
  __sanitizer_finish_switch_fiber(saved, old_bottom, old_size);
}

void sanitizer_unpoison(void* begin, std::size_t size) {
  if (kAddressSanitized) __asan_unpoison_memory_region(begin, size);
}

}  // namespace ordeal::sim
