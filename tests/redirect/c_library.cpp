#include "tests/redirect/c_library.hpp"

#include <malloc.h>
#include <sys/random.h>
#include <sys/time.h>
#include <unistd.h>

#include <cstdlib>
#include <cstring>
#include <ctime>

std::size_t leak_with_every_function() {
  void* aligned = nullptr;
  const bool ok = malloc(1) && calloc(2, 1) && realloc(malloc(1), 4) &&
                  reallocarray(nullptr, 2, 4) && memalign(16, 16) && aligned_alloc(32, 32) &&
                  posix_memalign(&aligned, 64, 64) == 0 && strdup("ab") && strndup("abcdef", 4);
  free(malloc(1000));
  return ok ? 127 + 3 + 5 : 0;
}

char* allocate(std::size_t size) { return static_cast<char*>(malloc(size)); }

unsigned long long roll() {
  unsigned long long first = 0;
  unsigned long long second = 0;
  if (getrandom(&first, sizeof first, 0) != sizeof first) abort();
  if (getentropy(&second, sizeof second) != 0) abort();
  first += static_cast<unsigned>(rand());
  return first ^ second ^ static_cast<unsigned long>(random());
}

long seconds_of_day() {
  timeval coarse{};
  timespec fine{};
  gettimeofday(&coarse, nullptr);
  clock_gettime(CLOCK_REALTIME, &fine);
  return coarse.tv_sec == fine.tv_sec && time(nullptr) == fine.tv_sec ? fine.tv_sec : -1;
}
