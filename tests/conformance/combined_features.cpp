// Programs in which features of the tracer meet, for tests/sim/process/combined_features_test.cpp.

#include <linux/aio_abi.h>
#include <sys/sendfile.h>

#include "tests/conformance/files.hpp"
#include "tests/conformance/ring.hpp"

namespace conformance {
namespace {

CASE(fifo_reopened_through_link) {
  MUST(mkfifo("fifo", 0600));
  const int fifo = MUST(open("fifo", O_RDWR | O_NONBLOCK));
  snprintf(buffer, 100, "/dev/fd/%d", fifo);
  put(MUST(open(buffer, O_WRONLY)), "line");
  show_read(fifo);
}

PROBE(numbers_in_proc) {
  struct stat status {};
  fstat(tcp_listener(), &status);
  char wanted[64], link[64] = {};
  readlink("/proc/self/fd/3", link, sizeof link);
  snprintf(wanted, sizeof wanted, "socket:[%lu]", status.st_ino);
  EXPECT(strcmp(link, wanted), 0);
  mmap(nullptr, 1, PROT_READ, MAP_SHARED, create("mapped", "x"), 0);
  read(open("/proc/self/maps", O_RDONLY), buffer, sizeof buffer);
  snprintf(wanted, sizeof wanted, " fe:10 %lu ", status_of("mapped").st_ino);
  EXPECT(strstr(buffer, wanted) != nullptr, 1);
}

// Prints five bytes of a file for each of AIO, io_uring and splice(2), and then the next five.
void print_in_every_way(const char* path) {
  const int file = MUST(open(path, O_RDONLY));
  aio_context_t context = 0;
  MUST(syscall(SYS_io_setup, 1, &context));
  iocb request{}, *requests = &request;
  request.aio_fildes = file;
  request.aio_buf = reinterpret_cast<std::uintptr_t>(buffer);
  request.aio_nbytes = 5;
  request.aio_offset = 6;
  MUST(syscall(SYS_io_submit, context, 1, &requests));
  Ring ring;
  ring.add(IORING_OP_READ, file, buffer + 5, 5, 14);
  MUST(ring.result());
  write(1, buffer, 10);
  MUST(splice(file, nullptr, 1, nullptr, 5, 0));
  write(1, buffer, read(file, buffer, 5));
  sendfile(1, file, nullptr, 5);
}

PROBE(every_read_of_proc) { print_in_every_way("/proc/version"); }
PROBE(every_read_of_urandom) { print_in_every_way("/dev/urandom"); }

PROBE(spin_on_completions) {
  constexpr timespec kDelay{0, 5'000'000};
  Ring ring;
  ring.add(IORING_OP_TIMEOUT, 0, &kDelay, 1);
  ring.submit();
  while (!ring.has_completion()) continue;
  EXPECT(ring.result(), -ETIME);
  std::puts("completed");
}

// Requests make calls while their thread is blocked at a site that another thread keeps reaching.
PROBE(completions_in_blocked_calls) {
  const Pair p = pipe_pair();
  const int zeros = open("/dev/zero", O_RDONLY), counter = eventfd(0, 0);
  in_thread([=] {
    for (;; sleep_ms(40)) {
      read(zeros, buffer, 1);
      for (int i = 0; i < 20; ++i) sleep_ms(1);
      put(p.b, "x");
    }
  });
  Ring ring;
  EXPECT(ring.enroll(IORING_REGISTER_EVENTFD, &counter, 1), 0);
  for (int i = 0; i < 10; ++i) {
    ring.add(IORING_OP_READ, p.a, buffer, 1).flags = IOSQE_IO_LINK;
    ring.add(IORING_OP_READ, zeros, buffer, 7);
    ring.submit();
    EXPECT(read(counter, buffer, 8), 8);
    EXPECT(ring.result(), 7);
  }
  std::puts("completed");
}

PROBE(spin_until_profiled) {
  count_signal(SIGPROF);
  const itimerval once{{}, {0, 50'000}};
  setitimer(ITIMER_PROF, &once, nullptr);
  while (signals_seen == 0) continue;
  std::puts("profiled");
}

PROBE(spin_with_calls) {
  while (true) getppid();
}

}  // namespace
}  // namespace conformance
