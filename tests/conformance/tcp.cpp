// Conformance cases for TCP over the loopback interface.

#include <netinet/tcp.h>
#include <sys/sendfile.h>
#include <sys/uio.h>

#include "tests/conformance/case.hpp"

namespace conformance {
namespace {

int tcp_socket(int flags = 0) { return MUST(socket(AF_INET, SOCK_STREAM | flags, 0)); }

void abort_connection(int socket) {
  const linger at_once{1, 0};
  MUST(setsockopt(socket, SOL_SOCKET, SO_LINGER, &at_once, sizeof at_once));
  close(socket);
}

CASE(tcp_echo) {
  const Pair p = tcp_pair();
  SHOW(put(p.a, "ping"));
  show_read(p.b);
  SHOW(put(p.b, "pong"));
  show_read(p.a, 2);
  show_read(p.a);
}

CASE(tcp_refusal) {
  const int s = tcp_socket();
  SHOW(connect_to(s, bound_socket(SOCK_STREAM)));
  SHOW(get_option(s, SOL_SOCKET, SO_ERROR));
  SHOW(connect_to(s, tcp_listener()));
}

CASE(tcp_nonblocking_connect) {
  const int s = tcp_socket(SOCK_NONBLOCK), listener = tcp_listener();
  SHOW(connect_to(s, listener));
  await(s, POLLOUT);
  SHOW(get_option(s, SOL_SOCKET, SO_ERROR));
  SHOW(connect_to(s, listener));
  SHOW(connect_to(s, listener));
  show_read(s);
}

CASE(tcp_nonblocking_refusal) {
  const int s = tcp_socket(SOCK_NONBLOCK);
  SHOW(connect_to(s, bound_socket(SOCK_STREAM)));
  await(s, POLLOUT);
  SHOW(events_of(s));
  SHOW(get_option(s, SOL_SOCKET, SO_ERROR));
  SHOW(events_of(s));
  SHOW(put(s, "x"));
  show_read(s);
}

CASE(tcp_unconnected) {
  const int s = tcp_socket();
  Endpoint peer;
  SHOW(events_of(s));
  show_read(s);
  SHOW(put(s, "x"));
  SHOW(getpeername(s, peer.raw(), &peer.size));
  SHOW(accept(s, nullptr, nullptr));
  SHOW(shutdown(s, SHUT_RDWR));
}

CASE(tcp_close_gives_end_of_stream) {
  const Pair p = tcp_pair();
  put(p.a, "last");
  close(p.a);
  await(p.b, POLLRDHUP);
  SHOW(events_of(p.b));
  show_read(p.b);
  show_read(p.b);
}

CASE(tcp_first_write_after_close) {
  const Pair p = tcp_pair();
  close(p.a);
  show_read(p.b);
  SHOW(put(p.b, "x"));
  await(p.b, POLLERR);
  SHOW(events_of(p.b));
  show_read(p.b);
  SHOW(put(p.b, "x"));
  SHOW(events_of(p.b));
}

CASE(tcp_close_with_unread_bytes_resets) {
  const Pair p = tcp_pair();
  put(p.a, "x");
  await(p.b, POLLIN);
  close(p.b);
  show_read(p.a);
  show_read(p.a);
  SHOW(put(p.a, "x"));
}

CASE(tcp_linger_zero_resets) {
  const Pair p = tcp_pair();
  abort_connection(p.a);
  await(p.b, POLLHUP);
  SHOW(events_of(p.b));
  SHOW(put(p.b, "x"));
  SHOW(put(p.b, "x"));
  Endpoint peer;
  SHOW(getpeername(p.b, peer.raw(), &peer.size));
  SHOW(shutdown(p.b, SHUT_WR));
}

CASE(tcp_linger_delivers) {
  const Pair p = tcp_pair();
  const linger wait{1, 5};
  SHOW(setsockopt(p.a, SOL_SOCKET, SO_LINGER, &wait, sizeof wait));
  put(p.a, "kept");
  SHOW(close(p.a));
  SHOW(drain(p.b));
}

CASE(tcp_bytes_before_reset) {
  const Pair p = tcp_pair();
  put(p.a, "early");
  await(p.b, POLLIN);
  abort_connection(p.a);
  await(p.b, POLLHUP);
  show_read(p.b);
  show_read(p.b);
}

CASE(tcp_half_close) {
  const Pair p = tcp_pair();
  SHOW(shutdown(p.a, SHUT_WR));
  SHOW(put(p.a, "x"));
  show_read(p.b);
  SHOW(put(p.b, "reply"));
  show_read(p.a);
  SHOW(events_of(p.a));
  shutdown(p.b, SHUT_WR);
  show_read(p.a);
  SHOW(events_of(p.a));
}

CASE(tcp_shutdown_wakes_reader) {
  const Pair p = tcp_pair();
  const pthread_t reader = in_thread([=] { show_read(p.a); });
  sleep_ms(5);
  shutdown(p.a, SHUT_RD);
  join(reader);
  SHOW(events_of(p.a));
}

CASE(tcp_shutdown_wakes_accept) {
  const int listener = tcp_listener();
  const pthread_t acceptor = in_thread([=] { SHOW(accept(listener, nullptr, nullptr)); });
  sleep_ms(5);
  shutdown(listener, SHUT_RDWR);
  join(acceptor);
}

CASE(tcp_backpressure) {
  const Pair p = tcp_pair();
  const long sent = fill(p.a);
  SHOW(errno == EAGAIN);
  const pid_t reader = in_child([=] {
    close(p.a);
    _exit(drain(p.b) != sent);
  });
  await(p.a, POLLOUT);
  close(p.a);
  show_exit(reader);
}

CASE(tcp_short_write) {
  const Pair p = tcp_pair();
  set_option(p.a, SOL_SOCKET, SO_SNDBUF, 8192);
  const long sent = send(p.a, buffer, sizeof buffer, MSG_DONTWAIT);
  SHOW(sent > 0 && sent < long{sizeof buffer});
  close(p.a);
  SHOW(drain(p.b) == sent);
}

CASE(tcp_blocking_write_is_complete) {
  const Pair p = tcp_pair();
  const pid_t reader = in_child([=] {
    close(p.a);
    _exit(drain(p.b) != sizeof buffer);
  });
  const long sent = write(p.a, buffer, sizeof buffer);
  close(p.a);
  show_exit(reader);
  SHOW(sent);
}

CASE(tcp_small_receive_buffer) {
  const int listener = tcp_listener(), s = tcp_socket();
  set_option(s, SOL_SOCKET, SO_RCVBUF, 4096);
  connect_to(s, listener);
  const int server = accept(listener, nullptr, nullptr);
  fill(server);
  sleep_ms(10);
  int queued = 0;
  ioctl(s, FIONREAD, &queued);
  SHOW(queued < 20'000);
}

CASE(tcp_receive_timeout) {
  const Pair p = tcp_pair();
  set_timeout(p.a, SO_RCVTIMEO, 20);
  const long begin = now_ms();
  show_read(p.a);
  SHOW(recv(p.a, buffer, 1, 0));
  const iovec piece{buffer, 1};
  SHOW(readv(p.a, &piece, 1));
  SHOW(now_ms() - begin >= 30);
}

CASE(tcp_send_timeout) {
  const Pair p = tcp_pair();
  set_timeout(p.a, SO_SNDTIMEO, 10);
  while (write(p.a, buffer, sizeof buffer) > 0) continue;
  SHOW(errno == EAGAIN);
}

CASE(tcp_accept_timeout) {
  const int listener = tcp_listener();
  set_timeout(listener, SO_RCVTIMEO, 10);
  SHOW(accept(listener, nullptr, nullptr));
  SHOW(events_of(listener));
  show_read(listener);
}

CASE(tcp_full_backlog_delays_connect) {
  const int listener = tcp_listener(0), late = tcp_socket();
  SHOW(connect_to(tcp_socket(), listener));
  await(listener, POLLIN);
  set_timeout(late, SO_SNDTIMEO, 20);
  SHOW(connect_to(late, listener));
  SHOW(events_of(late));
}

CASE(tcp_closed_listener_resets_pending) {
  const int listener = tcp_listener(), s = tcp_socket();
  connect_to(s, listener);
  await(listener, POLLIN);
  close(listener);
  show_read(s);
}

CASE(tcp_accept_inherits) {
  const int listener = tcp_listener();
  set_nonblocking(listener);
  set_option(listener, IPPROTO_TCP, TCP_NODELAY, 1);
  connect_to(tcp_socket(), listener);
  await(listener, POLLIN);
  const int s = accept4(listener, nullptr, nullptr, SOCK_CLOEXEC);
  SHOW(fcntl(s, F_GETFL));
  SHOW(fcntl(s, F_GETFD));
  SHOW(get_option(s, IPPROTO_TCP, TCP_NODELAY));
}

CASE(tcp_names) {
  const Pair p = tcp_pair();
  Endpoint peer;
  SHOW(getpeername(p.b, peer.raw(), &peer.size));
  SHOW(peer.size);
  SHOW(ntohl(peer.name.sin_addr.s_addr));
  SHOW(peer.name.sin_port == endpoint_of(p.a).name.sin_port);
}

CASE(tcp_port_in_use) {
  Endpoint listening = endpoint_of(tcp_listener()), bound = endpoint_of(bound_socket(SOCK_STREAM)),
           any;
  SHOW(bind(tcp_socket(), listening.raw(), listening.size));
  SHOW(bind(tcp_socket(), bound.raw(), bound.size));
  SHOW(bind(tcp_listener(), any.raw(), any.size));
}

CASE(tcp_reuse_address) {
  const int one = tcp_socket(), other = tcp_socket();
  set_option(one, SOL_SOCKET, SO_REUSEADDR, 1);
  set_option(other, SOL_SOCKET, SO_REUSEADDR, 1);
  Endpoint local;
  SHOW(bind(one, local.raw(), local.size));
  local = endpoint_of(one);
  SHOW(bind(other, local.raw(), local.size));
  SHOW(listen(one, 1));
  SHOW(listen(other, 1));
}

CASE(tcp_peek_and_wait_all) {
  const Pair p = tcp_pair();
  put(p.a, "abc");
  SHOW(recv(p.b, buffer, 9, MSG_PEEK));
  const pthread_t writer = in_thread([=] {
    sleep_ms(5);
    put(p.a, "def");
  });
  SHOW(recv(p.b, buffer, 6, MSG_WAITALL));
  join(writer);
  SHOW(recv(p.b, buffer, 6, MSG_DONTWAIT));
}

CASE(tcp_options) {
  const int s = tcp_socket();
  SHOW(get_option(s, SOL_SOCKET, SO_TYPE));
  SHOW(get_option(tcp_listener(), SOL_SOCKET, SO_ACCEPTCONN));
  SHOW(set_option(s, SOL_SOCKET, SO_KEEPALIVE, 7));
  SHOW(get_option(s, SOL_SOCKET, SO_KEEPALIVE));
  SHOW(set_option(s, IPPROTO_TCP, TCP_KEEPIDLE, 0));
  SHOW(set_option(s, SOL_SOCKET, SO_SNDBUF, 10'000));
  SHOW(get_option(s, SOL_SOCKET, SO_SNDBUF));
  SHOW(get_option(pipe_pair().a, SOL_SOCKET, SO_TYPE));
}

CASE(tcp_sendfile) {
  const Pair p = tcp_pair();
  const int file = open("file", O_RDWR | O_CREAT, 0600);
  put(file, "0123456789");
  off_t offset = 4;
  SHOW(sendfile(p.a, file, &offset, 100));
  SHOW(offset);
  show_read(p.b);
}

CASE(tcp_stays_open_in_child) {
  const Pair p = tcp_pair();
  const pid_t child = in_child([=] {
    sleep_ms(5);
    put(p.a, "child");
  });
  close(p.a);
  SHOW(drain(p.b));
  show_exit(child);
}

CASE(tcp_sigpipe) {
  const Pair p = tcp_pair();
  count_signal(SIGPIPE);
  shutdown(p.a, SHUT_WR);
  SHOW(send(p.a, "x", 1, MSG_NOSIGNAL));
  SHOW(signals_seen);
  SHOW(put(p.a, "x"));
  SHOW(signals_seen);
}

}  // namespace
}  // namespace conformance
