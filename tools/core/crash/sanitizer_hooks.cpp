#include "tools/core/crash/sanitizer_hooks.hpp"

#include <array>
#include <cstdio>

#include "tools/core/run/run.hpp"

// NOLINTBEGIN(bugprone-reserved-identifier)
// Weak references, which are null unless the corresponding runtime is linked.
extern "C" {
[[gnu::weak]] const char* __asan_get_report_description();
[[gnu::weak]] void __ubsan_get_current_report_data(const char** kind, const char** message,
                                                   const char** file, unsigned* line,
                                                   unsigned* column, char** address);
[[gnu::weak]] void __gcov_dump();  // clang, and gcc only if the program refers to it
[[gnu::weak]] void __gcov_exit();  // gcc
[[gnu::weak]] int __llvm_profile_write_file();
}

namespace ordeal::tools {
namespace {

void (*sanitizer_callback)(const SanitizerError&) = nullptr;

}  // namespace

// The sanitizers call these functions if the program defines them.
extern "C" void __asan_on_error() {
  if (sanitizer_callback == nullptr) return;
  std::array<char, 128> message{};
  std::snprintf(message.data(), message.size(), "AddressSanitizer: %s",
                __asan_get_report_description());
  sanitizer_callback({message.data(), "", true});
}

extern "C" void __ubsan_on_report() {
  if (sanitizer_callback == nullptr || __ubsan_get_current_report_data == nullptr) return;
  const char* kind = "";
  const char* text = "";
  const char* file = "";
  unsigned line = 0;
  unsigned column = 0;
  char* address = nullptr;
  __ubsan_get_current_report_data(&kind, &text, &file, &line, &column, &address);
  std::array<char, 128> message{};
  std::array<char, 256> location{};
  std::snprintf(message.data(), message.size(), "UndefinedBehaviorSanitizer: %s", kind);
  if (line != 0) std::snprintf(location.data(), location.size(), "%s:%u", file, line);
  std::fprintf(stderr, "%s:%u:%u: runtime error: %s\n", file, line, column, text);
  sanitizer_callback({message.data(), location.data(), false});
}

// LeakSanitizer does not scan the stacks of the fibers of an abandoned run.
extern "C" [[gnu::weak]] int __lsan_is_turned_off() { return OngoingRun::was_any_abandoned(); }
// NOLINTEND(bugprone-reserved-identifier)

void set_sanitizer_callback(void (*callback)(const SanitizerError& error)) {
  sanitizer_callback = callback;
}

bool has_coverage() {
  return __gcov_dump != nullptr || __gcov_exit != nullptr || __llvm_profile_write_file != nullptr;
}

void write_coverage() {
  if (__gcov_dump != nullptr) {
    __gcov_dump();
  } else if (__gcov_exit != nullptr) {
    __gcov_exit();
  }
  if (__llvm_profile_write_file != nullptr) __llvm_profile_write_file();
}

}  // namespace ordeal::tools
