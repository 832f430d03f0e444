// Conformance cases for UDP and Unix sockets.

#include <sys/un.h>

#include "tests/conformance/case.hpp"

namespace conformance {
namespace {

Pair udp_pair() {
  const Pair p{bound_socket(SOCK_DGRAM), bound_socket(SOCK_DGRAM)};
  MUST(connect_to(p.a, p.b));
  return p;
}

// Calls bind() or connect() with a path.
int at_path(int (*function)(int, const sockaddr*, socklen_t), int socket, const char* path) {
  sockaddr_un name{AF_UNIX, {}};
  strcpy(name.sun_path, path);
  return function(socket, reinterpret_cast<sockaddr*>(&name), sizeof name);
}

int unix_socket() { return MUST(socket(AF_UNIX, SOCK_STREAM, 0)); }

int unix_listener(const char* path) {
  const int listener = unix_socket();
  MUST(at_path(bind, listener, path));
  MUST(listen(listener, 4));
  return listener;
}

long send_descriptor(int socket, const char* text, int descriptor) {
  iovec piece{const_cast<char*>(text), strlen(text)};
  alignas(cmsghdr) char control[CMSG_SPACE(sizeof(int))] = {};
  const msghdr header{nullptr, 0, &piece, 1, control, sizeof control, 0};
  *CMSG_FIRSTHDR(&header) = {CMSG_LEN(sizeof(int)), SOL_SOCKET, SCM_RIGHTS};
  memcpy(control + CMSG_LEN(0), &descriptor, sizeof descriptor);
  return sendmsg(socket, &header, 0);
}

int receive_descriptor(int socket, int flags = 0, std::size_t space = 64) {
  iovec piece{buffer, 100};
  alignas(cmsghdr) char control[64] = {};
  msghdr header{nullptr, 0, &piece, 1, control, space, 0};
  SHOW(recvmsg(socket, &header, flags));
  SHOW(header.msg_controllen);
  SHOW(header.msg_flags & MSG_CTRUNC);
  int descriptor = -1;
  if (header.msg_controllen > 0) memcpy(&descriptor, control + CMSG_LEN(0), sizeof descriptor);
  return descriptor;
}

CASE(udp_keeps_boundaries) {
  const Pair p = udp_pair();
  put(p.a, "one");
  put(p.a, "three");
  show_read(p.b, 2);
  show_read(p.b);
}

CASE(udp_reply_to_sender) {
  const Pair p = udp_pair();
  put(p.a, "ping");
  Endpoint from;
  SHOW(recvfrom(p.b, buffer, 9, 0, from.raw(), &from.size));
  SHOW(sendto(p.b, "pong", 4, 0, from.raw(), from.size));
  show_read(p.a);
}

CASE(udp_truncation) {
  const Pair p = udp_pair();
  put(p.a, "abcdef");
  SHOW(recv(p.b, buffer, 2, MSG_PEEK | MSG_TRUNC));
  iovec piece{buffer, 2};
  msghdr header{nullptr, 0, &piece, 1, nullptr, 0, 0};
  SHOW(recvmsg(p.b, &header, 0));
  SHOW(header.msg_flags);
}

CASE(udp_empty_datagram) {
  const Pair p = udp_pair();
  SHOW(send(p.a, "", 0, 0));
  await(p.b, POLLIN);
  show_read(p.b);
  SHOW(events_of(p.b));
}

CASE(udp_refusal) {
  const Pair p = udp_pair();
  connect_to(p.b, p.b);
  close(p.b);
  SHOW(put(p.a, "x"));
  await(p.a, POLLERR);
  show_read(p.a);
  SHOW(events_of(p.a));
}

CASE(udp_errors) {
  const Pair p = udp_pair();
  SHOW(put(p.b, "x"));
  SHOW(write(p.a, buffer, 70'000));
  SHOW(listen(p.a, 1));
  Endpoint taken = endpoint_of(p.b);
  SHOW(bind(socket(AF_INET, SOCK_DGRAM, 0), taken.raw(), taken.size));
  shutdown(p.a, SHUT_WR);
  SHOW(put(p.a, "x"));
}

CASE(udp_connected_ignores_others) {
  const Pair p = udp_pair();
  const int other = bound_socket(SOCK_DGRAM);
  connect_to(other, p.a);
  connect_to(p.b, p.a);
  put(other, "stranger");
  put(p.b, "peer");
  show_read(p.a);
}

CASE(udp_many_messages) {
  const Pair p = udp_pair();
  iovec piece{buffer, 3};
  mmsghdr messages[2] = {};
  for (mmsghdr& each : messages) each.msg_hdr = {nullptr, 0, &piece, 1, nullptr, 0, 0};
  SHOW(sendmmsg(p.a, messages, 1, 0));
  const pthread_t late = in_thread([=] {
    sleep_ms(5);
    put(p.a, "xy");
  });
  SHOW(recvmmsg(p.b, messages, 2, 0, nullptr));
  SHOW(messages[1].msg_len);
  join(late);
}

CASE(unix_stream_pair) {
  const Pair p = unix_pair();
  put(p.a, "ab");
  put(p.a, "cd");
  show_read(p.b);
  close(p.a);
  SHOW(events_of(p.b));
  show_read(p.b);
  SHOW(put(p.b, "x"));
}

CASE(unix_close_with_unread_bytes) {
  const Pair p = unix_pair();
  put(p.a, "x");
  close(p.b);
  SHOW(events_of(p.a));
  show_read(p.a);
  show_read(p.a);
}

CASE(unix_half_close) {
  const Pair p = unix_pair();
  shutdown(p.a, SHUT_WR);
  SHOW(events_of(p.a));
  SHOW(events_of(p.b));
  show_read(p.b);
  SHOW(put(p.b, "x"));
  shutdown(p.a, SHUT_RD);
  SHOW(put(p.b, "y"));
  show_read(p.a);
}

CASE(unix_packets) {
  const Pair p = unix_pair(SOCK_SEQPACKET);
  put(p.a, "one");
  put(p.a, "two");
  show_read(p.b, 1);
  show_read(p.b);
  close(p.a);
  show_read(p.b);
}

CASE(unix_datagram_peer_closes) {
  const Pair p = unix_pair(SOCK_DGRAM | SOCK_NONBLOCK);
  put(p.a, "one");
  close(p.a);
  show_read(p.b);
  show_read(p.b);
  SHOW(events_of(p.b));
  SHOW(put(p.b, "x"));
}

CASE(unix_backpressure) {
  const Pair p = unix_pair();
  const long sent = fill(p.a);
  SHOW(events_of(p.a));
  close(p.a);
  SHOW(drain(p.b) == sent);
}

CASE(unix_path) {
  const int listener = unix_listener("socket"), s = unix_socket();
  SHOW(at_path(connect, s, "socket"));
  SHOW(put(s, "early"));
  show_read(accept(listener, nullptr, nullptr));
  struct stat status {};
  stat("socket", &status);
  SHOW(status.st_mode);
  sockaddr_un name{};
  socklen_t size = sizeof name;
  SHOW(getpeername(s, reinterpret_cast<sockaddr*>(&name), &size));
  SHOW(size);
}

CASE(unix_stale_path) {
  SHOW(at_path(connect, unix_socket(), "socket"));
  close(unix_listener("socket"));
  SHOW(at_path(connect, unix_socket(), "socket"));
  SHOW(at_path(bind, unix_socket(), "socket"));
  unlink("socket");
  SHOW(at_path(bind, unix_socket(), "socket"));
}

CASE(unix_closed_listener_resets_pending) {
  const int listener = unix_listener("socket"), s = unix_socket();
  at_path(connect, s, "socket");
  close(listener);
  show_read(s);
}

CASE(unix_peer_credentials) {
  const int listener = unix_listener("socket");
  const pid_t child = in_child([] { at_path(connect, unix_socket(), "socket"); });
  ucred peer{};
  socklen_t size = sizeof peer;
  SHOW(getsockopt(accept(listener, nullptr, nullptr), SOL_SOCKET, SO_PEERCRED, &peer, &size));
  SHOW(peer.uid == getuid());
  SHOW(peer.pid == child);
}

CASE(unix_passes_socket_to_child) {
  const Pair p = unix_pair();
  const pid_t child = in_child([=] { put(receive_descriptor(p.b), "from the child"); });
  const Pair passed = tcp_pair();
  MUST(send_descriptor(p.a, "x", passed.a));
  close(passed.a);
  show_exit(child);
  SHOW(drain(passed.b));
}

CASE(unix_passes_file) {
  const Pair p = unix_pair(SOCK_DGRAM);
  const int file = open("file", O_RDWR | O_CREAT, 0600);
  put(file, "ab");
  SHOW(send_descriptor(p.a, "", file));
  close(file);
  const int received = receive_descriptor(p.b, MSG_CMSG_CLOEXEC);
  SHOW(received == file);
  SHOW(fcntl(received, F_GETFD));
  put(received, "cd");
  show_read(open("file", O_RDONLY));
}

CASE(unix_read_stops_after_descriptors) {
  const Pair p = unix_pair(), passed = pipe_pair(O_NONBLOCK);
  put(p.a, "a");
  send_descriptor(p.a, "bc", passed.b);
  send_descriptor(p.a, "d", passed.b);
  send_descriptor(p.a, "e", passed.b);
  SHOW(send_descriptor(p.a, "f", 999));
  close(passed.b);
  close(receive_descriptor(p.b));
  receive_descriptor(p.b, 0, 0);
  show_read(passed.a);
  show_read(p.b);
  show_read(passed.a);
}

}  // namespace
}  // namespace conformance
