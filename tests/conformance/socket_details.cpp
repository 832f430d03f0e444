// Conformance cases for control messages, TCP_INFO and named Unix datagram sockets.

#include <netinet/tcp.h>
#include <sys/un.h>

#include "tests/conformance/case.hpp"

namespace conformance {
namespace {

// Receives a message and prints its control messages. Those at SOL_SOCKET vary between runs, so
// their values are not printed. Returns the first integer of the last value.
int show_controls(int socket, int flags = 0, std::size_t space = 256) {
  iovec piece{buffer, 100};
  alignas(cmsghdr) char control[256] = {};
  msghdr header{nullptr, 0, &piece, 1, control, space, 0};
  SHOW(recvmsg(socket, &header, flags));
  SHOW(header.msg_flags);
  int first = 0;
  for (cmsghdr* each = CMSG_FIRSTHDR(&header); each; each = CMSG_NXTHDR(&header, each)) {
    dprintf(1, "level %d, type %d, length %zu:", each->cmsg_level, each->cmsg_type, each->cmsg_len);
    for (std::size_t i = 0; each->cmsg_level != SOL_SOCKET && CMSG_LEN(i) < each->cmsg_len; ++i) {
      dprintf(1, " %d", CMSG_DATA(each)[i]);
    }
    dprintf(1, "\n");
    memcpy(&first, CMSG_DATA(each), sizeof first);
  }
  return first;
}

tcp_info info_of(int socket) {
  tcp_info info{};
  socklen_t size = sizeof info;
  MUST(getsockopt(socket, IPPROTO_TCP, TCP_INFO, &info, &size));
  return info;
}

CASE(udp_control_messages) {
  const int server = bound_socket(SOCK_DGRAM), client = bound_socket(SOCK_DGRAM);
  connect_to(client, server);
  set_option(server, SOL_SOCKET, SO_TIMESTAMP, 1);
  set_option(server, IPPROTO_IP, IP_PKTINFO, 1);
  set_option(server, IPPROTO_IP, IP_RECVTTL, 1);
  set_option(server, IPPROTO_IP, IP_RECVTOS, 1);
  set_option(client, IPPROTO_IP, IP_TTL, 7);
  put(client, "one");
  show_controls(server, MSG_PEEK);
  show_controls(server, 0, 52);
}

CASE(udp_error_queue) {
  const int client = bound_socket(SOCK_DGRAM), closed = bound_socket(SOCK_DGRAM);
  Endpoint nobody = endpoint_of(closed);
  close(closed);
  set_option(client, IPPROTO_IP, IP_RECVERR, 1);
  SHOW(recv(client, buffer, 9, MSG_ERRQUEUE));
  SHOW(sendto(client, "lost", 4, 0, nobody.raw(), nobody.size));
  await(client, POLLERR);
  show_controls(client, MSG_ERRQUEUE);
  SHOW(events_of(client));
}

CASE(unix_passes_credentials) {
  const Pair p = unix_pair();
  set_option(p.b, SOL_SOCKET, SO_PASSCRED, 1);
  const pid_t child = in_child([=] { put(p.a, "child"); });
  show_exit(child);
  put(p.a, "parent");
  SHOW(show_controls(p.b) == child);
  SHOW(show_controls(p.b) == getpid());
}

CASE(unix_named_datagrams) {
  const int server = socket(AF_UNIX, SOCK_DGRAM, 0), client = socket(AF_UNIX, SOCK_DGRAM, 0);
  sockaddr_un name{AF_UNIX, "socket"}, from{};
  auto* raw = reinterpret_cast<sockaddr*>(&name);
  socklen_t size = sizeof from;
  SHOW(bind(server, raw, sizeof name));
  SHOW(bind(client, raw, sizeof(sa_family_t)));
  SHOW(put(client, "x"));
  SHOW(sendto(client, "ping", 4, 0, raw, sizeof name));
  SHOW(recvfrom(server, buffer, 9, 0, reinterpret_cast<sockaddr*>(&from), &size));
  SHOW(size);
  SHOW(sendto(server, "pong", 4, 0, reinterpret_cast<sockaddr*>(&from), size));
  show_read(client);
  SHOW(connect(client, raw, sizeof name));
  fill(client);
  SHOW(events_of(client));
  const pthread_t reader = in_thread([=] {
    while (recv(server, buffer, 1, MSG_DONTWAIT) > 0) continue;
  });
  await(client, POLLOUT);
  join(reader);
  close(server);
  SHOW(put(client, "x"));
}

CASE(tcp_info_follows_the_connection) {
  const int listener = tcp_listener(5), client = socket(AF_INET, SOCK_STREAM, 0);
  SHOW(info_of(client).tcpi_state);
  connect_to(client, listener);
  await(listener, POLLIN);
  SHOW(info_of(listener).tcpi_state);
  SHOW(info_of(listener).tcpi_unacked);
  SHOW(info_of(listener).tcpi_sacked);
  const int server = accept(listener, nullptr, nullptr);
  sleep_ms(50);
  SHOW(info_of(server).tcpi_state);
  SHOW(info_of(server).tcpi_rtt > 0 && info_of(server).tcpi_last_data_recv >= 30);
  shutdown(client, SHUT_WR);
  await(server, POLLRDHUP);
  SHOW(info_of(server).tcpi_state);
}

// Sends to a port of the second node that never responds. The link is cut after 2.5 s.
PROBE(tcp_info_of_a_one_way_stream) {
  Endpoint peer{{AF_INET, htons(2), {inet_addr("10.0.0.2")}, {}}};
  const int s = socket(AF_INET, SOCK_STREAM, 0);
  MUST(connect(s, peer.raw(), peer.size));
  for (const int span_ms : {2000, 10, 1000, 1000}) {
    put(s, "x");
    const tcp_info info = info_of(s);
    sleep_ms(span_ms);
    dprintf(1, "silent %u s, then %d retransmissions\n", (info.tcpi_last_ack_recv + 500) / 1000,
            info_of(s).tcpi_retransmits);
  }
}

CASE(tcp_discards_and_counts_input) {
  const Pair p = tcp_pair();
  set_option(p.b, IPPROTO_TCP, TCP_INQ, 1);
  MUST(write(p.a, buffer, 110));
  SHOW(recv(p.b, nullptr, 3, MSG_TRUNC));
  show_controls(p.b);
}

CASE(tcp_disconnect_resets) {
  const Pair p = tcp_pair();
  const sockaddr none{AF_UNSPEC, {}};
  const pthread_t waiter = in_thread([=] { await(p.a, POLLHUP); });
  sleep_ms(10);
  SHOW(connect(p.a, &none, sizeof none));
  join(waiter);
  show_read(p.a);
  show_read(p.a);
  show_read(p.b);
}

CASE(counts_of_32_bits_ignore_the_upper_half) {
  const int s = bound_socket(SOCK_DGRAM);
  Endpoint own = endpoint_of(s);
  pollfd entry{s, POLLIN, 0};
  SHOW(syscall(SYS_sendto, s, "x", 1, 0, own.raw(), 1L << 32 | own.size));
  SHOW(syscall(SYS_poll, &entry, 1L << 32 | 1, -1));
}

}  // namespace
}  // namespace conformance
