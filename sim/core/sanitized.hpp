#pragma once
// Detects AddressSanitizer builds, which gcc and clang indicate in different ways.

#if defined(__SANITIZE_ADDRESS__)
#define ORDEAL_ASAN 1
#elif defined(__has_feature)
#if __has_feature(address_sanitizer)
#define ORDEAL_ASAN 1
#endif
#endif

namespace ordeal::sim {
/// True in AddressSanitizer builds, where reusing freed memory immediately would hide
/// use-after-free bugs.
#ifdef ORDEAL_ASAN
inline constexpr bool kAddressSanitized = true;
#else
inline constexpr bool kAddressSanitized = false;
#endif

}  // namespace ordeal::sim
