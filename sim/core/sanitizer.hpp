#pragma once
// Detects AddressSanitizer at run time, so that one build of the library serves programs that are
// linked with the sanitizer and programs that are not.

#include <cstddef>

namespace ordeal::sim {

/// True if the process runs under AddressSanitizer. Freed memory must then not be reused
/// immediately, which would hide use-after-free bugs.
extern const bool kAddressSanitized;

/// Notify AddressSanitizer before and after a stack switch.
/// REQUIRES: kAddressSanitized.
void sanitizer_start_switch(void** save, const void* bottom, std::size_t size);
void sanitizer_finish_switch(void* saved, const void** old_bottom, std::size_t* old_size);

/// Marks a memory range as addressable. Does nothing without AddressSanitizer.
void sanitizer_unpoison(void* begin, std::size_t size);

}  // namespace ordeal::sim
