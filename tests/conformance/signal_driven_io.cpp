// Conformance cases for O_ASYNC and SIGIO.

#include <linux/sockios.h>

#include <initializer_list>

#include "tests/conformance/case.hpp"

namespace conformance {
namespace {

// Waits for SIGIO, which must be blocked, and returns 1 if it came.
int take_sigio(long timeout_s) {
  const sigset_t set = set_of(SIGIO);
  const timespec timeout{timeout_s, 0};
  return sigtimedwait(&set, nullptr, &timeout) == SIGIO;
}

void enable_sigio(int descriptor) {
  block_signal(SIGIO);
  MUST(fcntl(descriptor, F_SETOWN, getpid()));
  MUST(fcntl(descriptor, F_SETFL, fcntl(descriptor, F_GETFL) | O_ASYNC));
}

CASE(sigio_for_input) {
  const Pair pipe = pipe_pair();
  for (const Pair p : {pipe, unix_pair(), unix_pair(SOCK_DGRAM), tcp_pair()}) {
    enable_sigio(p.a);
    SHOW(fcntl(p.a, F_GETFL) & O_ASYNC);
    SHOW(take_sigio(0));
    put(p.b, "x");
    SHOW(take_sigio(30));
  }
  close(pipe.b);
  SHOW(take_sigio(30));
}

CASE(sigio_for_output_only_after_a_failed_write) {
  const Pair p = unix_pair();
  enable_sigio(p.a);
  put(p.a, "x");
  show_read(p.b);
  SHOW(take_sigio(0));
  fill(p.a);
  enable_sigio(p.a);
  SHOW(put(p.a, "x"));
  MUST(read(p.b, buffer, sizeof buffer));
  SHOW(take_sigio(30));
}

CASE(sigio_interrupts_a_call) {
  const Pair p = unix_pair();
  int on = 1, owner = getpid();
  count_signal(SIGIO);
  block_signal(SIGIO);
  SHOW(ioctl(p.a, FIOASYNC, &on));
  SHOW(ioctl(p.a, FIOSETOWN, &owner));
  SHOW(fcntl(p.a, F_GETOWN) == owner);
  const pid_t child = in_child([=] { put(p.b, "x"); });
  const sigset_t none = set_of(0);
  SHOW(sigsuspend(&none));
  show_exit(child);
  on = 0;
  SHOW(ioctl(p.a, FIOASYNC, &on));
  put(p.b, "x");
  SHOW(take_sigio(0));
}

CASE(sigio_owners) {
  const Pair p = unix_pair();
  enable_sigio(p.a);
  const f_owner_ex thread{F_OWNER_TID, gettid()};
  SHOW(fcntl(p.a, F_SETOWN_EX, &thread));
  put(p.b, "x");
  SHOW(take_sigio(30));
  setpgid(0, 0);
  SHOW(fcntl(p.a, F_SETOWN, -getpgrp()));
  SHOW(fcntl(p.a, F_GETOWN) == -getpgrp());
  put(p.b, "x");
  SHOW(take_sigio(30));
  SHOW(fcntl(p.a, F_SETOWN, 1 << 30));
  const int counter = eventfd(0, 0);
  enable_sigio(counter);
  eventfd_write(counter, 1);
  SHOW(take_sigio(0));
}

}  // namespace
}  // namespace conformance
