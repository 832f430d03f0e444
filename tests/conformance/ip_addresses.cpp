// Conformance cases for IPv6, for distinct loopback addresses, and for sockets that share a port.
// Cases whose names begin with "ipv6" need the address ::1.

#include <initializer_list>

#include "tests/conformance/case.hpp"

namespace conformance {
namespace {

// An address of either family.
struct IpName {
  IpName() = default;
  IpName(const char* text, in_port_t port) {
    auto* v4 = reinterpret_cast<sockaddr_in*>(&name);
    name.sin6_family = strchr(text, ':') != nullptr ? AF_INET6 : AF_INET;
    name.sin6_port = port;
    inet_pton(name.sin6_family, text,
              is_v6() ? static_cast<void*>(&name.sin6_addr) : &v4->sin_addr);
    size = is_v6() ? sizeof name : sizeof *v4;
  }
  bool is_v6() const { return name.sin6_family == AF_INET6; }
  sockaddr* raw() { return reinterpret_cast<sockaddr*>(&name); }
  void print(const char* label) {
    char text[INET6_ADDRSTRLEN] = "";
    const void* v4 = &reinterpret_cast<sockaddr_in*>(&name)->sin_addr;
    inet_ntop(name.sin6_family, is_v6() ? &name.sin6_addr : v4, text, sizeof text);
    dprintf(1, "%s %s\n", label, text);
  }

  sockaddr_in6 name{};
  socklen_t size = sizeof name;
};

IpName own_name(int socket) {
  IpName own;
  MUST(getsockname(socket, own.raw(), &own.size));
  return own;
}

in_port_t port_of(int socket) { return own_name(socket).name.sin6_port; }

// Returns a bound socket, which listens if it is a stream, or -1. One option may be turned on.
int serve(int kind, const char* address, in_port_t port = 0, int level = 0, int option = 0) {
  IpName local(address, port);
  const int s = MUST(socket(local.name.sin6_family, kind, 0));
  if (local.is_v6()) set_option(s, IPPROTO_IPV6, IPV6_V6ONLY, 0);
  if (option != 0) MUST(set_option(s, level, option, 1));
  if (bind(s, local.raw(), local.size) != 0) return -1;
  return kind == SOCK_STREAM && listen(s, 64) != 0 ? -1 : s;
}

// Returns a connected socket, or -1.
int dial(int kind, const char* address, in_port_t port) {
  IpName peer(address, port);
  const int s = MUST(socket(peer.name.sin6_family, kind, 0));
  return connect(s, peer.raw(), peer.size) == 0 ? s : -1;
}

void show_accepted(int listener) {
  IpName peer;
  own_name(MUST(accept(listener, peer.raw(), &peer.size))).print("to");
  peer.print("from");
}

void echo_datagram(int server) {
  IpName peer;
  const int count = MUST(recvfrom(server, buffer, 9, 0, peer.raw(), &peer.size));
  peer.print("from");
  MUST(sendto(server, buffer, count, 0, peer.raw(), peer.size));
}

CASE(ipv6_dual_stack_tcp) {
  const int listener = MUST(serve(SOCK_STREAM, "::"));
  for (const char* address : {"::1", "127.0.0.1", "::ffff:127.0.0.1", "::"}) {
    own_name(MUST(dial(SOCK_STREAM, address, port_of(listener)))).print("client");
    show_accepted(listener);
  }
  SHOW(serve(SOCK_STREAM, "0.0.0.0", port_of(listener)));
  SHOW(set_option(listener, IPPROTO_IPV6, IPV6_V6ONLY, 1));
  SHOW(get_option(listener, SOL_SOCKET, SO_DOMAIN));
}

CASE(ipv6_only_shares_a_port) {
  const int v4 = MUST(serve(SOCK_STREAM, "0.0.0.0"));
  const in_port_t port = port_of(v4);
  SHOW(dial(SOCK_STREAM, "::1", port));
  SHOW(serve(SOCK_STREAM, "::", port));
  const int v6 = MUST(serve(SOCK_STREAM, "::", port, IPPROTO_IPV6, IPV6_V6ONLY));
  MUST(dial(SOCK_STREAM, "::1", port));
  const int client = MUST(dial(SOCK_STREAM, "127.0.0.1", port));
  await(v4, POLLIN);
  close(v4);
  show_read(client);
  show_accepted(v6);
  SHOW(events_of(v6));
  SHOW(dial(SOCK_STREAM, "127.0.0.1", port));
  SHOW(serve(SOCK_STREAM, "::ffff:127.0.0.1", 0, IPPROTO_IPV6, IPV6_V6ONLY));
  SHOW(serve(SOCK_STREAM, "2001:db8::1"));
}

CASE(ipv6_dual_stack_udp) {
  const int server = MUST(serve(SOCK_DGRAM, "::"));
  for (const char* address : {"::1", "127.0.0.1", "::ffff:127.0.0.1"}) {
    const int client = MUST(dial(SOCK_DGRAM, address, port_of(server)));
    put(client, "ping");
    echo_datagram(server);
    show_read(client);
  }
  const int stranger = dial(SOCK_DGRAM, "::1", port_of(serve(SOCK_DGRAM, "127.0.0.1")));
  put(stranger, "x");
  show_read(stranger);
}

// getaddrinfo(3) does this to sort addresses.
CASE(ipv6_udp_reconnects_to_ipv4) {
  const int s = MUST(dial(SOCK_DGRAM, "::1", htons(9)));
  IpName none, v4("127.0.0.1", htons(9));
  SHOW(connect(s, v4.raw(), v4.size));
  SHOW(connect(s, none.raw(), none.size));
  SHOW(connect(s, v4.raw(), v4.size));
  own_name(s).print("source");
}

CASE(loopback_addresses_are_distinct) {
  const int second = MUST(serve(SOCK_STREAM, "127.0.0.2"));
  const int third = MUST(serve(SOCK_STREAM, "127.0.0.3", port_of(second)));
  SHOW(dial(SOCK_STREAM, "127.0.0.4", port_of(second)));
  MUST(dial(SOCK_STREAM, "127.0.0.3", port_of(second)));
  show_accepted(third);
  SHOW(events_of(second));
  const int server = serve(SOCK_DGRAM, "127.0.0.2"), client = serve(SOCK_DGRAM, "127.0.0.5");
  connect_to(client, server);
  put(client, "ping");
  echo_datagram(server);
  show_read(client);
}

CASE(reuse_port_spreads_connections) {
  const int one = MUST(serve(SOCK_STREAM, "127.0.0.1", 0, SOL_SOCKET, SO_REUSEPORT));
  const int other = MUST(serve(SOCK_STREAM, "127.0.0.1", port_of(one), SOL_SOCKET, SO_REUSEPORT));
  SHOW(serve(SOCK_STREAM, "127.0.0.1", port_of(one)));
  for (int i = 0; i < 40; ++i) MUST(dial(SOCK_STREAM, "127.0.0.1", port_of(one)));
  show_accepted(one);
  close(one);
  show_accepted(other);
}

// Recent kernels lack UDP-Lite, so this cannot be compared.
PROBE(udp_lite) {
  const int udp = MUST(serve(SOCK_DGRAM, "127.0.0.1"));
  const int lite = MUST(socket(AF_INET, SOCK_DGRAM, IPPROTO_UDPLITE));
  IpName name = own_name(udp);
  MUST(bind(lite, name.raw(), name.size));
  MUST(sendto(lite, "x", 1, 0, name.raw(), name.size));
  show_read(lite);
  show("udp", recv(udp, buffer, 1, MSG_DONTWAIT));
}

// These two run on different nodes. The server has one port for both families and one for IPv4.
PROBE(dual_stack_server) {
  const int listener = serve(SOCK_STREAM, "::", htons(1)), udp = serve(SOCK_DGRAM, "::", htons(1));
  for (const int kind : {SOCK_STREAM, SOCK_DGRAM}) serve(kind, "0.0.0.0", htons(2));
  for (int i = 0; i < 2; ++i) {
    show_accepted(listener);
    echo_datagram(udp);
  }
  sleep(10);
}

PROBE(dual_stack_client) {
  for (const char* address : {"fd00::1", "10.0.0.1"}) {
    MUST(dial(SOCK_STREAM, address, htons(1)));
    const int udp = dial(SOCK_DGRAM, address, htons(1));
    put(udp, "ping");
    show_read(udp);
  }
  show("tcp", dial(SOCK_STREAM, "fd00::1", htons(2)));
  const int udp = dial(SOCK_DGRAM, "fd00::1", htons(2));
  put(udp, "ping");
  show_read(udp);
  show("outside", dial(SOCK_STREAM, "fd00::3", htons(1)));
}

// Sends datagrams or a stream to the dual-stack echo server at $PEER, and times the responses.
void time_echoes(int kind) {
  const long start_ms = now_ms();
  const int s = dial(kind, getenv("PEER"), htons(1));
  if (s < 0) return show("connect", s);
  set_timeout(s, SO_RCVTIMEO, 2000);
  for (char text[] = "a"; text[0] <= 'h'; ++text[0]) put(s, text);
  for (char byte = 0; read(s, &byte, 1) == 1;) dprintf(1, "%d at %ld\n", byte, now_ms() - start_ms);
}

PROBE(echo_tcp_client) { time_echoes(SOCK_STREAM); }
PROBE(echo_udp_client) { time_echoes(SOCK_DGRAM); }

PROBE(echo_both_server) {
  const int listener = serve(SOCK_STREAM, "::", htons(1)), udp = serve(SOCK_DGRAM, "::", htons(1));
  in_thread([=] {
    while (true) echo_datagram(udp);
  });
  const int s = MUST(accept(listener, nullptr, nullptr));
  for (char byte = 0; read(s, &byte, 1) == 1;) MUST(write(s, &byte, 1));
}

}  // namespace
}  // namespace conformance
