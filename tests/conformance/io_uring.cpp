// Programs that use io_uring(7). Many hosts disable it, so they are probes that check their own
// results. All but the last also print nothing on a real kernel that has it.

#include <sys/uio.h>

#include "tests/conformance/files.hpp"
#include "tests/conformance/ring.hpp"

namespace conformance {
namespace {

constexpr timespec kShortTimeout{0, 5'000'000}, kLongTimeout{100, 0};

PROBE(ring_files) {
  Ring ring;
  ring.add(IORING_OP_OPENAT, AT_FDCWD, "file", 0644).open_flags = O_RDWR | O_CREAT;
  const int f = MUST(ring.result());
  char text[] = "hello";
  iovec piece{buffer, 3};
  struct statx status {};
  ring.add(IORING_OP_WRITE, f, text, 5, 1).flags = IOSQE_IO_LINK;
  ring.add(IORING_OP_FSYNC, f).flags = IOSQE_IO_LINK;
  ring.add(IORING_OP_READV, f, &piece, 1, 2).flags = IOSQE_IO_LINK;
  ring.add(IORING_OP_STATX, AT_FDCWD, "file", STATX_SIZE,
           reinterpret_cast<std::uintptr_t>(&status));
  EXPECT(ring.submit(), 4);
  piece = {};  // The request has its own copy.
  EXPECT(ring.result(1), 5);
  EXPECT(ring.result(2), 0);
  EXPECT(ring.result(3), 3);
  EXPECT(ring.result(4), 0);
  EXPECT(buffer[0] == 'e' && status.stx_size == 6 && piece.iov_len == 0, 1);
  ring.add(IORING_OP_READ, f, buffer, 100).flags = IOSQE_IO_LINK;
  ring.add(IORING_OP_NOP);
  EXPECT(ring.result(), -ECANCELED);  // The read was short.
  ring.add(IORING_OP_CLOSE, f);
  EXPECT(ring.result(), 0);
  EXPECT(close(f), -EBADF);
}

PROBE(ring_registered_resources) {
  Ring ring;
  const Pair p = pipe_pair();
  const int files[] = {create("file", "abc"), open("file", O_RDONLY), p.b, -1};
  const iovec area{buffer, 10};
  EXPECT(ring.enroll(IORING_REGISTER_FILES, files, 4), 0);
  EXPECT(ring.enroll(IORING_REGISTER_BUFFERS, &area, 1), 0);
  for (int i = 0; i < 3; ++i) close(files[i]);
  ring.add(IORING_OP_READ_FIXED, 1, buffer, 10).flags = IOSQE_FIXED_FILE;
  EXPECT(ring.result(), 3);
  ring.add(IORING_OP_WRITE_FIXED, 0, buffer, 2, 3).flags = IOSQE_FIXED_FILE;
  EXPECT(ring.result() + status_of("file").st_size, 7);
  ring.add(IORING_OP_WRITE_FIXED, 2, buffer + 9, 2).flags = IOSQE_FIXED_FILE;
  EXPECT(ring.result(), -EFAULT);
  ring.add(IORING_OP_FSYNC, 3).flags = IOSQE_FIXED_FILE;
  EXPECT(ring.result(), -EBADF);
  ring.add(IORING_OP_OPENAT, AT_FDCWD, "file").file_index = IORING_FILE_INDEX_ALLOC;
  EXPECT(ring.result(), 3);
  ring.add(IORING_OP_READ, 3, buffer, 10).flags = IOSQE_FIXED_FILE;
  EXPECT(ring.result(), 5);
  EXPECT(events_of(p.a), 0);
  EXPECT(ring.enroll(IORING_UNREGISTER_FILES, nullptr, 0), 0);
  EXPECT(drain(p.a), 0);
  auto* probe = reinterpret_cast<io_uring_probe*>(memset(buffer, 0, 4096));
  EXPECT(ring.enroll(IORING_REGISTER_PROBE, probe, 256), 0);
  EXPECT(probe->ops[IORING_OP_RECV].flags, IO_URING_OP_SUPPORTED);
}

PROBE(ring_sockets) {
  Ring ring;
  const int listener = tcp_listener(), client = socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK, 0);
  Endpoint peer = endpoint_of(listener);
  ring.add(IORING_OP_ACCEPT, listener).ioprio = IORING_ACCEPT_MULTISHOT;
  ring.add(IORING_OP_CONNECT, client, peer.raw(), 0, peer.size);
  EXPECT(ring.result(), 0);
  const int server = MUST(ring.result(0));
  MUST(connect_to(socket(AF_INET, SOCK_STREAM, 0), listener));
  MUST(ring.result(0));
  char text[] = "ping";
  iovec sent{text, 4}, received{buffer, 100};
  msghdr out{nullptr, 0, &sent, 1, nullptr, 0, 0}, in{nullptr, 0, &received, 1, nullptr, 0, 0};
  ring.add(IORING_OP_RECV, client, buffer + 100, 100);
  ring.add(IORING_OP_RECVMSG, server, &in, 1).flags = IOSQE_IO_LINK;
  ring.add(IORING_OP_SEND, server, buffer, 2);
  ring.add(IORING_OP_SENDMSG, client, &out, 1);
  EXPECT(ring.result(2), 2);
  EXPECT(ring.result(3), 4);
  EXPECT(strcmp(buffer + 100, "pi") == 0, 1);
  ring.add(IORING_OP_ASYNC_CANCEL);
  EXPECT(ring.result(), 0);
  EXPECT(ring.result(0), -ECANCELED);
}

// The thread is in other calls while its requests complete.
PROBE(ring_completes_in_the_background) {
  Ring ring;
  const int counter = eventfd(0, 0), listener = tcp_listener();
  EXPECT(ring.enroll(IORING_REGISTER_EVENTFD, &counter, 1), 0);
  ring.add(IORING_OP_ACCEPT, listener);
  ring.submit();
  const pid_t child = in_child([=] { connect_to(socket(AF_INET, SOCK_STREAM, 0), listener); });
  EXPECT(read(counter, buffer, 8), 8);
  MUST(ring.result() + waitpid(child, nullptr, 0));
  const Pair p = pipe_pair();
  const int f = open("/dev/zero", O_RDONLY);
  ring.add(IORING_OP_READ, p.a, buffer, 1).flags = IOSQE_IO_LINK;
  ring.add(IORING_OP_READ, f, buffer, 7);
  ring.submit();
  put(p.b, "x");
  EXPECT(read(f, buffer + 100, 3), 3);  // The kernel executes this call after the second request.
  await(ring.descriptor, POLLIN);
  EXPECT(ring.result(), 7);
}

PROBE(ring_polls_and_timeouts) {
  Ring ring;
  const Pair p = pipe_pair();
  const long begin = now_ms();
  ring.add(IORING_OP_POLL_ADD, p.a).poll32_events = POLLIN;
  ring.add(IORING_OP_TIMEOUT, 0, &kShortTimeout, 1);
  EXPECT(ring.result(), -ETIME);
  EXPECT(now_ms() - begin >= 5, 1);
  ring.add(IORING_OP_POLL_REMOVE);
  EXPECT(ring.result(), 0);
  EXPECT(ring.result(0), -ECANCELED);
  ring.add(IORING_OP_READ, p.a, buffer, 1).flags = IOSQE_IO_LINK;
  ring.add(IORING_OP_LINK_TIMEOUT, 0, &kShortTimeout, 1);
  EXPECT(ring.result(), -ETIME);
  EXPECT(ring.result(3), -ECANCELED);
  const io_uring_getevents_arg limit{0, 0, 0, reinterpret_cast<std::uintptr_t>(&kShortTimeout)};
  EXPECT(syscall(SYS_io_uring_enter, ring.descriptor, 0, 1,
                 IORING_ENTER_GETEVENTS | IORING_ENTER_EXT_ARG, &limit, sizeof limit),
         -ETIME);
  ring.add(IORING_OP_TIMEOUT, 0, &kLongTimeout, 1, 1);
  ring.add(IORING_OP_POLL_ADD, p.a, nullptr, IORING_POLL_ADD_MULTI).poll32_events = POLLIN;
  ring.submit();
  for (int i = 0; i < 2; ++i) {
    put(p.b, "x");
    EXPECT(ring.result(6) & POLLIN, POLLIN);
  }
  EXPECT(ring.result(5), 0);
}

PROBE(ring_order_and_overflow) {
  Ring ring(2);
  for (int i = 0; i < 10; ++i) {
    ring.add(IORING_OP_NOP);
    ring.submit();
  }
  for (int i = 0; i < 10; ++i) EXPECT(ring.result(i), 0);
  const Pair p = pipe_pair();
  const int epoll = epoll_create1(0);
  epoll_event event{EPOLLIN, {}};
  ring.add(IORING_OP_READ, p.a, buffer, 1);
  ring.add(IORING_OP_EPOLL_CTL, epoll, &event, EPOLL_CTL_ADD, p.b).flags = IOSQE_IO_DRAIN;
  ring.submit();
  EXPECT(watch(epoll, p.b, EPOLLOUT), 0);
  put(p.b, "x");
  EXPECT(ring.result(), -EEXIST);
  Ring polled(2, IORING_SETUP_SQPOLL);
  polled.add(IORING_OP_NOP);
  MUST(syscall(SYS_io_uring_enter, polled.descriptor, 0, 0, IORING_ENTER_SQ_WAKEUP, nullptr, 0));
  await(polled.descriptor, POLLIN);
}

PROBE(ring_refusals) {
  Ring ring;
  ring.add(IORING_OP_PROVIDE_BUFFERS);
  EXPECT(ring.result(), -EINVAL);
  EXPECT(ring.enroll(IORING_REGISTER_PBUF_RING, buffer, 1), -EINVAL);
  io_uring_params parameters{};
  parameters.flags = 1 << 14;  // Of Linux 6.5.
  EXPECT(syscall(SYS_io_uring_setup, 1, &parameters), -EINVAL);
}

}  // namespace
}  // namespace conformance
