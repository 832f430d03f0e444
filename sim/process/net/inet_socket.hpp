#pragma once
// Defines what TCP and UDP sockets have in common: the local address, the rules for sharing a port,
// and the choice of the source address. Sources: ip(7), ipv6(7), SO_REUSEPORT in socket(7).

#include <optional>
#include <vector>

#include "sim/net/transport.hpp"
#include "sim/process/net/socket.hpp"

namespace ordeal::sim::process {

class InetSocket : public Socket {
 public:
  InetSocket(NetworkStack& network, int socket_family, int ip_protocol);
  ~InetSocket() override { release_port(); }

  Result bind(const SocketName& name) override;
  std::string local_name() const override { return local_.name(family); }
  int protocol() const override { return protocol_; }
  int take_error() override { return std::exchange(error_, 0); }
  std::optional<std::string> computed_option(int level, int name) const override;

  /// Returns the sockets of a host that occupy `port`, oldest first.
  static std::vector<InetSocket*> sockets_on(NetworkStack& host, int ip_protocol,
                                             std::uint16_t port);
  /// Returns the socket of a host that gets a datagram or a new connection, or null.
  static InetSocket* receiver_of(NetworkStack& host, int ip_protocol, const Route& route);

 protected:
  Transport& transport() const { return kernel().node.transport(); }
  NodeId own_node() const { return kernel().node.id(); }
  /// Returns the node that has `address`, or kNoNode.
  NodeId node_at(const IpAddress& address) const;
  /// Returns the route to the peer `name`. Throws CallError if the name is invalid or unreachable.
  Route route_to(const SocketName& name, const IpAddress& source) const;
  Route route_to(IpEndpoint peer, IpAddress source) const;
  /// Occupies the local port, after choosing a free one if there is none. Throws CallError with
  /// EADDRINUSE if another socket prevents that.
  void occupy_port();
  /// Forgets the peer, and the source address that was chosen for it.
  void forget_peer();
  /// Returns true if packets for the local port should be offered to this socket.
  virtual bool is_receiving() const = 0;

  IpEndpoint local_;
  IpAddress bound_address_;  ///< The argument of bind(2), or the wildcard.
  std::optional<IpEndpoint> peer_;
  int error_ = 0;

 private:
  IpEndpoint parse(const SocketName& name, bool allows_v4_name) const;
  bool is_v6_only() const { return is_set(IPPROTO_IPV6, IPV6_V6ONLY); }
  bool accepts(const IpAddress& address) const;
  bool conflicts_with(const InetSocket& other) const;
  std::uint16_t free_port() const;
  void release_port();

  int protocol_;
  std::optional<decltype(Ports::bound)::iterator> entry_;
};

}  // namespace ordeal::sim::process
