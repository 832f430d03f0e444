// Programs for the tests in tests/sim/process that run in the simulator only.

#include <sys/random.h>
#include <sys/timerfd.h>

#include "tests/conformance/case.hpp"

namespace conformance {
namespace {

PROBE(interleaving) {
  pthread_t threads[3];
  for (int i = 0; i < 3; ++i) {
    threads[i] = in_thread([i] {
      for (int k = 0; k < 10; ++k) dprintf(1, "%d", i);
    });
  }
  for (const pthread_t thread : threads) join(thread);
}

PROBE(entropy) {
  unsigned random[2] = {};
  getrandom(&random[0], 4, 0);
  read(open("/dev/urandom", O_RDONLY), &random[1], 4);
  dprintf(1, "%u %u %p %p %d %llu\n", random[0], random[1], static_cast<void*>(random), malloc(1),
          getpid(), __builtin_ia32_rdtsc());
}

PROBE(unsupported) {
  SHOW(syscall(499));
  SHOW(set_option(tcp_listener(), SOL_SOCKET, SO_RCVLOWAT, 5));
}

PROBE(spin) {
  while (signals_seen == 0) continue;
}

// Prints the seconds on the monotonic clock and on the wall clock that a sleep of 10 s takes.
PROBE(sleep) {
  const long begin = now_ms(), wall = now_ms(CLOCK_REALTIME);
  sleep(10);
  dprintf(1, "%ld %ld", (now_ms() - begin) / 1000, (now_ms(CLOCK_REALTIME) - wall) / 1000);
}

PROBE(wall_deadline) {
  const timespec due{time(nullptr) + 100, 0};
  clock_nanosleep(CLOCK_REALTIME, TIMER_ABSTIME, &due, nullptr);
}

PROBE(wall_timer) {
  const int timer = timerfd_create(CLOCK_REALTIME, 0);
  const itimerspec due{{}, {time(nullptr) + 100, 0}};
  timerfd_settime(timer, TFD_TIMER_ABSTIME, &due, nullptr);
  show_read(timer);
}

// Listens on port 7000, echoes on the first connection, and never accepts another.
PROBE(echo_server) {
  const int listener = socket(AF_INET, SOCK_STREAM, 0);
  Endpoint local{{AF_INET, htons(7000), {INADDR_ANY}, {}}};
  MUST(bind(listener, local.raw(), local.size));
  listen(listener, 4);
  const int s = accept(listener, nullptr, nullptr);
  for (long count = 0; (count = read(s, buffer, 100)) > 0;) write(s, buffer, count);
}

// Connects to the loopback port in $PORT, and then to an address outside the cluster.
PROBE(reach_out) {
  Endpoint peer;
  peer.name.sin_port = htons(atoi(getenv("PORT")));
  show("loopback", connect(socket(AF_INET, SOCK_STREAM, 0), peer.raw(), peer.size));
  peer.name.sin_addr.s_addr = inet_addr("192.0.2.1");
  show("outside", connect(socket(AF_INET, SOCK_STREAM, 0), peer.raw(), peer.size));
}

}  // namespace
}  // namespace conformance
