// Conformance cases for pipes, eventfd, poll, select and epoll.

#include <sys/select.h>
#include <sys/uio.h>

#include "tests/conformance/case.hpp"

namespace conformance {
namespace {

CASE(pipe_end_of_stream) {
  const Pair p = pipe_pair();
  put(p.b, "abc");
  close(p.b);
  SHOW(events_of(p.a));
  show_read(p.a);
  SHOW(events_of(p.a));
  show_read(p.a);
}

CASE(pipe_without_reader) {
  const Pair p = pipe_pair();
  close(p.a);
  SHOW(events_of(p.b));
  SHOW(put(p.b, "x"));
  SHOW(put(p.b, ""));
  show_exit(in_child([=] {
    signal(SIGPIPE, SIG_DFL);
    put(p.b, "x");
  }));
}

CASE(pipe_capacity) {
  const Pair p = pipe_pair();
  SHOW(fill(p.b) == fcntl(p.b, F_GETPIPE_SZ));
  SHOW(events_of(p.b));
  SHOW(read(p.a, buffer, 4096));
  SHOW(events_of(p.b));
  SHOW(write(p.b, buffer, 9000));
}

CASE(pipe_wrong_use) {
  const Pair p = pipe_pair(O_NONBLOCK);
  show_read(p.b);
  SHOW(put(p.a, "x"));
  SHOW(lseek(p.a, 0, SEEK_SET));
  SHOW(pwrite(p.b, "x", 1, 0));
  SHOW(fsync(p.b));
  SHOW(send(p.b, "x", 1, 0));
  SHOW(isatty(p.a));
  SHOW(read(p.a, buffer, 0));
  show_read(p.a);
}

CASE(pipe_vectors) {
  const Pair p = pipe_pair();
  strcpy(buffer, "abcdef");
  const iovec pieces[] = {{buffer + 3, 3}, {buffer, 0}, {buffer, 2}};
  SHOW(writev(p.b, pieces, 3));
  int queued = 0;
  ioctl(p.a, FIONREAD, &queued);
  SHOW(queued);
  SHOW(readv(p.a, pieces, 1));
  show_read(p.a);
}

CASE(pipe_bad_address_keeps_bytes) {
  const Pair p = pipe_pair(O_NONBLOCK);
  void* page = mmap(nullptr, 4096, PROT_NONE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
  SHOW(write(p.b, page, 1));
  show_read(p.a);
}

CASE(pipe_large_write) {
  const Pair p = pipe_pair();
  const pid_t child = in_child([=] { _exit(write(p.b, buffer, sizeof buffer) != sizeof buffer); });
  close(p.b);
  SHOW(drain(p.a));
  show_exit(child);
}

CASE(descriptor_duplicates_share_flags) {
  const Pair p = pipe_pair(O_CLOEXEC);
  const int copy = fcntl(p.a, F_DUPFD, 50);
  SHOW(copy);
  set_nonblocking(copy);
  SHOW(fcntl(p.a, F_GETFL) & (O_ACCMODE | O_NONBLOCK));
  SHOW(fcntl(copy, F_GETFD));
  SHOW(dup2(p.a, p.a) == p.a);
  dup2(p.a, p.b);
  show_read(copy);
}

CASE(descriptor_close_range) {
  const Pair p = pipe_pair();
  dup2(p.b, 60);
  close(p.b);
  SHOW(syscall(SYS_close_range, 60, 70, 0));
  show_read(p.a);
  SHOW(close(60));
}

CASE(descriptor_types) {
  struct stat status {};
  fstat(pipe_pair().a, &status);
  SHOW(status.st_mode & S_IFMT);
  fstat(tcp_listener(), &status);
  SHOW(status.st_mode & S_IFMT);
  fstat(open("/dev/urandom", O_RDONLY), &status);
  SHOW(status.st_mode & S_IFMT);
}

CASE(eventfd_counts) {
  const int e = eventfd(2, EFD_NONBLOCK);
  eventfd_t value = 0;
  eventfd_write(e, 3);
  SHOW(events_of(e));
  SHOW(eventfd_read(e, &value));
  SHOW(value);
  SHOW(eventfd_read(e, &value));
  SHOW(read(e, buffer, 4));
}

CASE(eventfd_semaphore) {
  const int e = eventfd(2, EFD_NONBLOCK | EFD_SEMAPHORE);
  eventfd_t value = 0;
  for (int i = 0; i < 3; ++i) SHOW(eventfd_read(e, &value));
  SHOW(value);
}

CASE(eventfd_overflow) {
  const int e = eventfd(0, EFD_NONBLOCK);
  SHOW(eventfd_write(e, UINT64_MAX));
  SHOW(eventfd_write(e, UINT64_MAX - 1));
  SHOW(events_of(e));
  SHOW(eventfd_write(e, 1));
}

CASE(invalid_creation_flags) {
  int ends[2];
  SHOW(eventfd(0, 0x100));
  SHOW(pipe2(ends, 0x100));
  SHOW(epoll_create1(0x100));
  SHOW(socket(AF_INET, SOCK_STREAM | 0x100, 0));
  SHOW(epoll_create(0));
}

CASE(poll_timeout) {
  pollfd entry{pipe_pair().a, POLLIN, 7};
  const long begin = now_ms();
  SHOW(poll(&entry, 1, 10));
  SHOW(entry.revents);
  SHOW(poll(nullptr, 0, 10));
  SHOW(now_ms() - begin >= 20);
}

CASE(poll_odd_descriptors) {
  pollfd entries[] = {{-1, POLLIN, 0},
                      {99, POLLIN, 0},
                      {open("file", O_RDWR | O_CREAT, 0600), POLLIN | POLLOUT, 0}};
  SHOW(poll(entries, 3, -1));
  for (const pollfd& entry : entries) SHOW(entry.revents);
}

CASE(select_sets) {
  const Pair p = pipe_pair();
  fd_set reads{}, writes{};
  FD_SET(p.a, &reads);
  FD_SET(p.b, &writes);
  SHOW(select(p.b + 1, &reads, &writes, nullptr, nullptr));
  SHOW(FD_ISSET(p.a, &reads));
  SHOW(FD_ISSET(p.b, &writes));
  close(p.b);
  SHOW(select(p.b + 1, nullptr, &writes, nullptr, nullptr));
}

CASE(select_stores_remaining_time) {
  timeval limit{0, 5000};
  SHOW(select(0, nullptr, nullptr, nullptr, &limit));
  SHOW(limit.tv_usec);
  count_signal(SIGALRM, SA_RESTART);
  start_alarms();
  limit = {100, 0};
  SHOW(select(0, nullptr, nullptr, nullptr, &limit));
  SHOW(limit.tv_sec < 100 && limit.tv_sec > 10);
}

CASE(epoll_level) {
  const Pair p = pipe_pair();
  const int e = epoll_create1(0);
  watch(e, p.a, EPOLLIN | EPOLLRDNORM);
  show_epoll(e, 5);
  put(p.b, "x");
  show_epoll(e);
  show_epoll(e);
  show_read(p.a);
  show_epoll(e);
  close(p.b);
  show_epoll(e);
}

CASE(epoll_edge) {
  const Pair p = unix_pair();
  const int e = epoll_create1(0);
  watch(e, p.a, EPOLLIN | EPOLLET);
  put(p.b, "x");
  show_epoll(e);
  show_epoll(e);
  put(p.b, "y");
  show_epoll(e);
  watch(e, p.a, EPOLLIN | EPOLLET, 1, EPOLL_CTL_MOD);
  show_epoll(e);
}

CASE(epoll_edge_eventfd) {
  const int counter = eventfd(0, 0), e = epoll_create1(0);
  watch(e, counter, EPOLLIN | EPOLLET);
  for (int i = 0; i < 2; ++i) {
    eventfd_write(counter, 1);
    show_epoll(e);
    show_epoll(e);
  }
}

CASE(epoll_edge_tcp) {
  const Pair p = tcp_pair();
  const int e = epoll_create1(0);
  watch(e, p.a, EPOLLIN | EPOLLOUT | EPOLLRDHUP | EPOLLET);
  show_epoll(e);
  show_epoll(e);
  put(p.b, "x");
  show_epoll(e, -1);
  close(p.b);
  show_epoll(e, -1);
}

CASE(epoll_edge_after_full_buffer) {
  const Pair p = tcp_pair();
  const int e = epoll_create1(0);
  fill(p.a);
  watch(e, p.a, EPOLLOUT | EPOLLET);
  const pthread_t reader = in_thread([=] { drain(p.b); });
  show_epoll(e, -1);
  close(p.a);
  join(reader);
}

CASE(epoll_oneshot) {
  const Pair p = pipe_pair();
  const int e = epoll_create1(0);
  watch(e, p.a, EPOLLIN | EPOLLONESHOT);
  put(p.b, "x");
  show_epoll(e);
  close(p.b);
  show_epoll(e);
  SHOW(watch(e, p.a, EPOLLIN, 1, EPOLL_CTL_MOD));
  show_epoll(e);
}

CASE(epoll_nested) {
  const Pair p = pipe_pair();
  const int inner = epoll_create1(0), outer = epoll_create1(0);
  watch(inner, p.a, EPOLLIN, 1);
  watch(outer, inner, EPOLLIN, 2);
  show_epoll(outer);
  put(p.b, "x");
  show_epoll(outer);
  SHOW(events_of(outer));
  show_read(p.a);
  show_epoll(outer);
  SHOW(watch(inner, outer, EPOLLIN));
}

CASE(epoll_follows_the_description) {
  const Pair p = pipe_pair();
  const int e = epoll_create1(0), copy = dup(p.a);
  watch(e, p.a, EPOLLIN, 1);
  SHOW(watch(e, copy, EPOLLIN, 1));
  close(p.a);
  put(p.b, "x");
  show_epoll(e);
  close(copy);
  show_epoll(e);
}

CASE(epoll_removes_one_of_two_descriptors) {
  const Pair p = pipe_pair();
  const int e = epoll_create1(0), copy = dup(p.a);
  watch(e, p.a, EPOLLIN, 1);
  watch(e, copy, EPOLLIN | EPOLLET, 2);
  put(p.b, "x");
  SHOW(watch(e, p.a, 0, 0, EPOLL_CTL_DEL));
  show_epoll(e);
  put(p.b, "x");
  show_epoll(e);
  SHOW(watch(e, copy, 0, 0, EPOLL_CTL_DEL));
  put(p.b, "x");
  show_epoll(e);
}

CASE(epoll_errors) {
  const Pair p = pipe_pair();
  const int e = epoll_create1(0);
  SHOW(watch(e, p.a, EPOLLIN, 0, EPOLL_CTL_MOD));
  watch(e, p.a, EPOLLIN);
  SHOW(watch(e, p.a, EPOLLIN));
  SHOW(watch(e, e, EPOLLIN));
  SHOW(watch(e, 99, EPOLLIN));
  SHOW(watch(p.a, p.b, EPOLLIN));
  SHOW(watch(e, open("file", O_RDWR | O_CREAT, 0600), EPOLLIN));
  show_epoll(e, 0, 0);
}

CASE(epoll_order_and_fairness) {
  const int e = epoll_create1(0);
  int counters[3];
  for (int i = 0; i < 3; ++i) watch(e, counters[i] = eventfd(0, 0), EPOLLIN, i);
  for (int i = 2; i >= 0; --i) eventfd_write(counters[i], 1);
  show_epoll(e, 0, 2);
  show_epoll(e, 0, 2);
}

CASE(epoll_add_wakes_waiter) {
  const int e = epoll_create1(0);
  const pthread_t waiter = in_thread([=] { show_epoll(e, -1); });
  sleep_ms(5);
  watch(e, eventfd(1, 0), EPOLLIN);
  join(waiter);
}

}  // namespace
}  // namespace conformance
