#include "sim/process/ip_address.hpp"

#include <arpa/inet.h>
#include <endian.h>

#include <array>
#include <bit>

#include "sim/process/object_bytes.hpp"

namespace ordeal::sim::process {
namespace {

using AddressHalves = std::array<std::uint64_t, 2>;

constexpr std::uint64_t kNodePrefix = 0xfd00ULL << 48;
constexpr std::uint32_t kHostMask = 0xffffff;  // The host part of 10.0.0.0/8.

}  // namespace

IpAddress IpAddress::from(const in6_addr& address) {
  const auto halves = std::bit_cast<AddressHalves>(address);
  return {be64toh(halves[0]), be64toh(halves[1])};
}

IpAddress IpAddress::of(NodeId node, bool is_v4) {
  return is_v4 ? v4(ip_address_of(node)) : IpAddress{kNodePrefix, node.value + 1};
}

bool IpAddress::is_loopback() const {
  return is_v4() ? (low >> 24 & 255) == IN_LOOPBACKNET : *this == loopback(false);
}

bool IpAddress::is_group() const {
  if (!is_v4()) return high >> 56 == 0xff;
  return (low >> 29 & 7) == 7 || *this == v4(ip_address_of({0}) | kHostMask);
}

NodeId IpAddress::node() const {
  const NodeId candidate{(static_cast<std::uint32_t>(low) & kHostMask) - 1};
  return *this == of(candidate, is_v4()) ? candidate : kNoNode;
}

in6_addr IpAddress::as_v6() const {
  return std::bit_cast<in6_addr>(AddressHalves{htobe64(high), htobe64(low)});
}

std::string IpAddress::text() const {
  char out[INET6_ADDRSTRLEN];
  const std::string bytes = is_v4() ? bytes_of(as_v4()) : bytes_of(as_v6());
  return ::inet_ntop(is_v4() ? AF_INET : AF_INET6, bytes.data(), out, sizeof out);
}

std::string IpEndpoint::name(int family) const {
  if (family == AF_INET) return bytes_of(sockaddr_in{AF_INET, htons(port), address.as_v4(), {}});
  return bytes_of(sockaddr_in6{AF_INET6, htons(port), 0, address.as_v6(), 0});
}

}  // namespace ordeal::sim::process
