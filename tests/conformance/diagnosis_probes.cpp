// Programs for tests/sim/process/diagnosis_test.cpp and call_log_test.cpp.

#include <sys/prctl.h>
#include <sys/un.h>

#include "tests/conformance/case.hpp"

namespace conformance {
namespace {

PROBE(unusable_paths) {
  open("/sys/no/such/setting", O_RDONLY);
  mkdir("/usr/no-such-folder", 0755);
  for (int i = 0; i < 5000; ++i) {  // More than are remembered.
    snprintf(buffer, 100, "/usr/share/locale/%d/messages.mo", i);
    open(buffer, O_RDONLY);
  }
  open("/usr/no/passwd", O_RDONLY);
  open("/etc/passwd", O_RDONLY);
  open("/usr/no/plugin.so", O_RDONLY);
  open("/etc/no/plugin.so", O_RDONLY);
  open("created", O_RDONLY);
  close(creat("created", 0644));
  close(creat("/tmp/removed", 0644));
  open("/tmp/removed", O_RDONLY);
  unlink("/tmp/removed");
  creat("/etc/no-such-file", 0644);
  open("/proc/no-such-file", O_RDONLY);
  const sockaddr_un name{AF_UNIX, "/tmp/no.sock"};
  connect(socket(AF_UNIX, SOCK_STREAM, 0), reinterpret_cast<const sockaddr*>(&name), sizeof name);
  openat(open("/usr", O_RDONLY), "settings", O_RDONLY);
}

PROBE(stuck_threads) {
  syscall(SYS_perf_event_open, 0, 0, 0, 0, 0);
  syscall(499);
  for (int i = 0; i < 3; ++i) {
    in_thread([] {
      prctl(PR_SET_NAME, "worker");
      int word = 7;
      syscall(SYS_futex, &word, 0, 7, nullptr);
    });
  }
  prctl(PR_SET_NAME, "main");
  pollfd polled{eventfd(0, 0), POLLIN, 0};
  poll(&polled, 1, -1);
}

PROBE(logged_calls) {
  prctl(PR_SET_NAME, "logged");
  open("/no/such\nfile", O_RDONLY | O_CLOEXEC);
  const int file = open("f", O_RDWR | O_CREAT, 0640);
  write(file, "abc\n", 4);
  pread(file, buffer, 100, 1);
  int ends[2];
  pipe(ends);
  signal(SIGUSR1, [](int) {});
  if (fork() == 0) {
    sleep(1);
    write(ends[1], "late", 4);
    _exit(3);
  }
  read(ends[0], buffer, 100);
  wait(nullptr);
  kill(getpid(), SIGUSR1);
  execl("/bin/true", "true", "x", nullptr);
}

}  // namespace
}  // namespace conformance
