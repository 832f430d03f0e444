#pragma once
// Defines the address of a real server. Host names are resolved again for each connection, so a
// server may move to another machine.

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace ordeal::sim::real {

struct Address {
  std::string host;  ///< A host name, or an IPv4 or IPv6 address.
  std::uint16_t port = 0;

  /// Parses "HOST:PORT", "[IPV6]:PORT", or "PORT" on 127.0.0.1. Returns nullopt if `text` is
  /// malformed or the port is not between 1 and 65535.
  static std::optional<Address> parse(std::string_view text);
  std::string text() const;
  /// Returns true for "localhost", ::1 and the addresses 127.x.x.x.
  bool is_loopback() const;
  bool operator==(const Address&) const = default;
};

}  // namespace ordeal::sim::real
