// Programs with races, busy loops and instructions that depend on the processor, for
// tests/sim/process/thread_pauses_test.cpp and busy_loops_test.cpp.

#include <cpuid.h>

#include <atomic>

#include "tests/conformance/case.hpp"

namespace conformance {
namespace {

constexpr int kIncrements = 40;
pthread_mutex_t counter_mutex = PTHREAD_MUTEX_INITIALIZER;
std::atomic<int> shared_counter;
volatile int is_released;

// Calls `increment` from two threads, and prints whether an update was lost.
void race_with(void (*increment)()) {
  const auto work = [increment] {
    for (int i = 0; i < kIncrements; ++i, sleep_ms(2)) increment();
  };
  const pthread_t other = in_thread(work);
  work();
  join(other);
  put(1, shared_counter == 2 * kIncrements ? "complete\n" : "lost\n");
}

// Releases the caller, which spins, after 10 ms.
void release_later() {
  in_thread([] {
    sleep_ms(10);
    is_released = 1;
  });
}

}  // namespace

void increment_in_two_sections() {
  pthread_mutex_lock(&counter_mutex);
  const int seen = shared_counter;
  pthread_mutex_unlock(&counter_mutex);
  pthread_mutex_lock(&counter_mutex);
  shared_counter.store(seen + 1, std::memory_order_relaxed);
  pthread_mutex_unlock(&counter_mutex);
}

PROBE(race_at_lock) { race_with(increment_in_two_sections); }

PROBE(race_at_atomic) {
  race_with([] { shared_counter.exchange(shared_counter + 1); });
}

// The call is one that the tracer passes through.
PROBE(race_at_call) {
  race_with([] {
    const int seen = shared_counter;
    getppid();
    shared_counter.store(seen + 1, std::memory_order_relaxed);
  });
}

// The generated function is: mov (%rdi), %eax; lock cmpxchg %eax, (%rdi); sete %al; ret.
PROBE(race_in_generated_code) {
  constexpr char kCode[] = "\x8b\x07\xf0\x0f\xb1\x07\x0f\x94\xc0\xc3";
  static void* code =
      mmap(nullptr, 4096, PROT_READ | PROT_WRITE | PROT_EXEC, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
  std::memcpy(code, kCode, sizeof kCode);
  race_with([] {
    int seen = shared_counter;
    reinterpret_cast<void (*)(int*)>(code)(&seen);
    shared_counter.store(seen + 1, std::memory_order_relaxed);
  });
}

PROBE(no_race) {
  race_with([] { ++shared_counter; });
}

// A function that the next probe copies, and a table that looks like sites but is not code.
asm(R"(
  .text
copied_increment:
  .cfi_startproc
  .fill 8, 1, 0x90
  lock incl (%rdi)
  ret
  .cfi_endproc
table_in_text:
  .byte 0x0f, 0xa2, 0xf0, 0xff, 0x07, 0x0f, 0x05, 0xc3
)");
extern "C" const char copied_increment[12], table_in_text[8];
extern "C" const char __executable_start[];  // NOLINT: the linker defines it

// Copies a function to shared read-only memory while it has another thread, as .NET does.
PROBE(copy_own_code) {
  in_thread([] { pause(); });
  sleep_ms(1);
  const int file = MUST(memfd_create("code", 0));
  MUST(write(file, copied_increment, sizeof copied_increment));
  int count = 0;
  reinterpret_cast<void (*)(int*)>(mmap(nullptr, 4096, PROT_READ | PROT_EXEC, MAP_SHARED, file, 0))(
      &count);
  std::printf("%d %d\n", count, std::memchr(table_in_text, 0xcc, sizeof table_in_text) != nullptr);
}

PROBE(own_breakpoint) {
  count_signal(SIGTRAP);
  race_with([] { ++shared_counter; });
  asm volatile("int3; int3");
  SHOW(signals_seen);
}

PROBE(block_all_signals) {
  sigset_t mask;
  sigfillset(&mask);
  sigprocmask(SIG_BLOCK, &mask, nullptr);
  race_with([] { ++shared_counter; });
  sigprocmask(SIG_BLOCK, nullptr, &mask);
  SHOW(sigismember(&mask, SIGTRAP));
}

// Puts data that looks like `syscall` instructions where it had mapped code.
PROBE(reuse_unmapped_code) {
  constexpr std::size_t kBytes = sizeof buffer;
  const int file = MUST(open("/proc/self/exe", O_RDONLY));
  void* place = mmap(nullptr, kBytes, PROT_READ | PROT_EXEC, MAP_PRIVATE, file, 0);
  mmap(place, kBytes, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS | MAP_FIXED, -1, 0);
  for (std::size_t i = 0; i < kBytes; i += 2)
    std::memcpy(static_cast<char*>(place) + i, "\x0f\x05", 2);
  join(in_thread([] {}));
  std::puts(std::memchr(place, 0xcc, kBytes) != nullptr ? "corrupt" : "intact");
}

PROBE(spin_on_flag) {
  release_later();
  while (is_released == 0) continue;
  std::printf("released after %ld us\n", clock());
}

PROBE(spin_until_signal) {
  count_signal(SIGALRM);
  alarm(1);
  while (signals_seen == 0) continue;
  std::puts("signaled");
}

PROBE(spin_and_ignore_trap) {
  signal(SIGTRAP, SIG_IGN);
  release_later();
  while (is_released == 0) continue;
  std::puts(signal(SIGTRAP, SIG_DFL) == SIG_IGN ? "ignored" : "reset");
}

// The kernel ends this call early for a signal, or for an interrupt by a tracer.
PROBE(read_many_zeros) {
  constexpr long kBytes = 128 << 20;
  std::puts(read(open("/dev/zero", O_RDONLY), std::malloc(kBytes), kBytes) == kBytes ? "all"
                                                                                     : "some");
}

PROBE(spin_and_count) {
  release_later();
  long spins = 0;
  while (is_released == 0) ++spins;
  std::printf("released after %ld spins\n", spins);
}

// Only memory changes in this loop, so its registers repeat although it is not waiting.
PROBE(count_in_memory) {
  int left = 100'000'000;
  asm volatile("1: decl %0; setz %%al; test %%al, %%al; jz 1b" : "+m"(left) : : "eax", "cc");
  std::puts("counted");
}

PROBE(calibrate) {
  timespec begin{}, end{};
  for (long count = 1; end.tv_nsec - begin.tv_nsec < 5000; count *= 2) {
    clock_gettime(CLOCK_MONOTONIC, &begin);
    for (long i = 0; i < count; ++i) asm volatile("");
    clock_gettime(CLOCK_MONOTONIC, &end);
  }
  std::puts("calibrated");
}

PROBE(processor) {
  unsigned name[13] = {}, a = 0, b = 0, c = 0, d = 0;
  for (unsigned i = 0; i < 3; ++i)
    __get_cpuid(0x80000002 + i, &name[4 * i], &name[4 * i + 1], &name[4 * i + 2], &name[4 * i + 3]);
  __get_cpuid(1, &a, &b, &c, &d);
  const bool has_rdrand = (c & bit_RDRND) != 0;
  __get_cpuid_count(7, 0, &a, &b, &c, &d);
  std::printf("%s, %d %d\n", reinterpret_cast<char*>(name), has_rdrand, (b & bit_RDSEED) != 0);
  std::uint64_t wide = 0, narrow = ~0UL;
  bool is_valid = false;
  asm volatile("rdrand %0; rdseed %k1" : "=r"(wide), "+r"(narrow), "=@ccc"(is_valid));
  std::printf("%d %lu %lx %lx\n", is_valid, narrow >> 32, wide, narrow);
}

PROBE(processor_number) {
  std::uint64_t number = ~0UL;
  bool is_equal = false;
  asm volatile("cmp %0, %0; rdpid %0" : "+r"(number), "=@ccz"(is_equal));
  dprintf(1, "%lu %d\n", number, is_equal);
}

// Replaces the first page of its code by a writable mapping, and then uses the rest.
PROBE(remap_own_code) {
  mmap(const_cast<char*>(__executable_start) + 4096, 4096, PROT_READ | PROT_WRITE | PROT_EXEC,
       MAP_PRIVATE | MAP_FIXED, MUST(open("/proc/self/exe", O_RDONLY)), 4096);
  case_processor();
}

}  // namespace conformance
