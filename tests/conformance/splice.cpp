// Conformance cases for FIFOs, the size of pipes, and the calls that move bytes between
// descriptors.

#include <sys/sendfile.h>
#include <sys/uio.h>

#include "tests/conformance/files.hpp"

namespace conformance {
namespace {

CASE(fifo_waits_for_its_other_end) {
  MUST(mkfifo("fifo", 0600));
  const pid_t child = in_child([] { put(open("fifo", O_WRONLY | O_TRUNC), "hello"); });
  const int reader = open("fifo", O_RDONLY);
  show_read(reader);
  show_read(reader);
  show_exit(child);
  struct stat status {};
  SHOW(fstat(reader, &status) + (status.st_ino == status_of("fifo").st_ino));
  close(reader);
  count_signal(SIGALRM);
  start_alarms();
  SHOW(open("fifo", O_WRONLY));
}

CASE(fifo_without_blocking) {
  MUST(mkfifo("fifo", 0600));
  SHOW(open("fifo", O_WRONLY | O_NONBLOCK));
  const int reader = open("fifo", O_RDONLY | O_NONBLOCK);
  SHOW(events_of(reader));
  show_read(reader);
  const int first = open("fifo", O_WRONLY), second = open("fifo", O_RDWR);
  show_read(reader);
  put(first, "a");
  put(second, "b");
  close(first);
  SHOW(events_of(second));
  close(second);
  SHOW(events_of(reader));
  show_read(reader, 1);
  close(reader);
  SHOW(events_of(open("fifo", O_RDWR)));
}

CASE(pipe_sizes) {
  const Pair p = pipe_pair();
  SHOW(fcntl(p.b, F_SETPIPE_SZ, 10'000));
  SHOW(fcntl(p.a, F_GETPIPE_SZ));
  SHOW(fill(p.b));
  SHOW(fcntl(p.b, F_SETPIPE_SZ, 1));
  SHOW(fcntl(unix_pair().a, F_GETPIPE_SZ));
}

CASE(splice_between_files_pipes_and_sockets) {
  const int f = create("a", "0123456789"), g = create("b");
  const Pair p = pipe_pair(), q = pipe_pair(), s = tcp_pair();
  off_t from = 2, to = 1;
  SHOW(splice(f, &from, p.b, nullptr, 5, 0));
  SHOW(tee(p.a, q.b, 2, 0));
  show_read(q.a);
  SHOW(splice(p.a, nullptr, s.a, nullptr, 100, 0));
  SHOW(splice(s.b, nullptr, q.b, nullptr, 100, 0));
  put(g, "x");
  SHOW(splice(q.a, nullptr, g, &to, 100, 0));
  SHOW(100 * from + to);
  show_file("b");
  SHOW(splice(q.a, nullptr, g, nullptr, 1, SPLICE_F_NONBLOCK));
  SHOW(splice(q.a, &from, g, nullptr, 1, 0));
  SHOW(splice(f, nullptr, g, nullptr, 1, 0));
  SHOW(splice(q.b, nullptr, g, nullptr, 1, 0));
}

CASE(vmsplice_between_memory_and_pipes) {
  const Pair p = pipe_pair();
  char first[] = "abc", second[] = "de";
  const iovec text[] = {{first, 3}, {second, 2}}, space{buffer, sizeof buffer};
  SHOW(vmsplice(p.b, text, 2, 0));
  show_read(p.a, 4);
  SHOW(vmsplice(p.a, &space, 1, 0));
  SHOW(buffer[0]);
  SHOW(vmsplice(p.a, &space, 1, SPLICE_F_NONBLOCK));
  SHOW(vmsplice(p.b, text, 0, 0));
  SHOW(vmsplice(p.b, text, 2, 0x100));
  SHOW(vmsplice(-1, text, 2, 0));
  SHOW(vmsplice(create("a"), text, 2, 0));
  SHOW(vmsplice(unix_pair().a, text, 2, 0));
  count_signal(SIGPIPE);
  close(p.a);
  SHOW(vmsplice(p.b, text, 2, 0));
  SHOW(signals_seen);
}

CASE(vmsplice_waits_only_for_its_first_byte) {
  const Pair p = pipe_pair(), q = pipe_pair(O_NONBLOCK);
  const iovec space{buffer, sizeof buffer};
  const pid_t child = in_child([&] { put(p.b, "late"); });
  SHOW(vmsplice(p.a, &space, 1, 0));
  show_exit(child);
  const long count = vmsplice(q.b, &space, 1, 0);  // Depends on the alignment of the buffer.
  SHOW(count > 0 && count < static_cast<long>(sizeof buffer));
  SHOW(vmsplice(q.b, &space, 1, SPLICE_F_NONBLOCK));
  count_signal(SIGALRM);
  start_alarms();
  SHOW(vmsplice(q.b, &space, 1, 0));  // O_NONBLOCK has no effect.
}

CASE(copy_between_files) {
  const int f = create("a", "0123456789"), g = create("b");
  off_t from = 7, negative = -1;
  SHOW(copy_file_range(f, &from, g, nullptr, 100, 0));
  SHOW(copy_file_range(open("a", O_RDONLY), nullptr, g, nullptr, 2, 0));
  SHOW(copy_file_range(f, nullptr, g, nullptr, 2, 0));
  show_file("b");
  SHOW(copy_file_range(f, nullptr, pipe_pair().b, nullptr, 2, 0));
  SHOW(copy_file_range(f, nullptr, create("b", "", O_APPEND), nullptr, 2, 0));
  SHOW(sendfile(unix_pair().a, f, &negative, 1));
}

}  // namespace
}  // namespace conformance
