#pragma once
// Defines IP addresses, and the addresses of nodes: the n-th has 10.0.0.n and fd00::n.
// Sources: ip(7), ipv6(7), RFC 4291.

#include <netinet/in.h>

#include <cstdint>
#include <string>

#include "sim/core/node_id.hpp"

namespace ordeal::sim::process {

/// Returns the IPv4 address of a node in host byte order: 10.0.0.1 for the first.
constexpr std::uint32_t ip_address_of(NodeId node) { return (10U << 24) + node.value + 1; }

/// An IPv6 address, or an IPv4 address in its mapped form ::ffff:a.b.c.d. The default is ::.
struct IpAddress {
  /// `address` is in host byte order.
  static IpAddress v4(std::uint32_t address) { return {0, 0xffffULL << 32 | address}; }
  static IpAddress from(const in_addr& address) { return v4(ntohl(address.s_addr)); }
  static IpAddress from(const in6_addr& address);
  static IpAddress loopback(bool is_v4) { return is_v4 ? v4(INADDR_LOOPBACK) : IpAddress{0, 1}; }
  static IpAddress of(NodeId node, bool is_v4);

  bool is_v4() const { return high == 0 && low >> 32 == 0xffff; }
  /// Returns true for :: and 0.0.0.0.
  bool is_any() const { return *this == IpAddress{} || *this == v4(INADDR_ANY); }
  /// Returns true for ::1 and 127.0.0.0/8.
  bool is_loopback() const;
  /// Returns true for multicast and broadcast addresses.
  bool is_group() const;
  /// The inverse of of(). The node need not exist. Returns kNoNode outside of the nodes' networks.
  NodeId node() const;

  in_addr as_v4() const { return {htonl(static_cast<std::uint32_t>(low))}; }
  in6_addr as_v6() const;
  /// Returns e.g. "10.0.0.1" or "fd00::1".
  std::string text() const;
  bool operator==(const IpAddress&) const = default;

  std::uint64_t high = 0;  ///< The first eight bytes, in host byte order.
  std::uint64_t low = 0;
};

struct IpEndpoint {
  /// Returns the `struct sockaddr_in` or `struct sockaddr_in6` for a socket of `family`.
  std::string name(int family) const;
  bool operator==(const IpEndpoint&) const = default;

  IpAddress address;
  std::uint16_t port = 0;
};

/// The addresses of a packet.
struct Route {
  Route reversed() const { return {to, from}; }

  IpEndpoint from;
  IpEndpoint to;
};

}  // namespace ordeal::sim::process
