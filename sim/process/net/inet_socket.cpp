#include "sim/process/net/inet_socket.hpp"

#include <algorithm>

#include "sim/process/net/interfaces.hpp"

namespace ordeal::sim::process {

InetSocket::InetSocket(NetworkStack& network, int socket_family, int ip_protocol)
    : Socket(network, socket_family, ip_protocol == IPPROTO_TCP ? SOCK_STREAM : SOCK_DGRAM),
      protocol_(ip_protocol) {
  if (family == AF_INET) local_.address = bound_address_ = IpAddress::v4(INADDR_ANY);
}

std::optional<std::string> InetSocket::computed_option(int level, int name) const {
  if (level == IPPROTO_IP && name == IP_OPTIONS) return "";
  const bool is_mtu = (level == IPPROTO_IP && name == IP_MTU) ||
                      (level == IPPROTO_IPV6 && name == IPV6_MTU && family == AF_INET6);
  if (!is_mtu) return std::nullopt;
  if (!peer_) throw CallError{ENOTCONN};
  if (node_at(peer_->address) != own_node()) return bytes_of(kEthernetMtuBytes);
  return bytes_of(kLoopbackMtuBytes - peer_->address.is_v4());  // The length of IPv4 has 16 bits.
}

// Addresses

IpEndpoint InetSocket::parse(const SocketName& name, bool allows_v4_name) const {
  const auto v4 = object_from<sockaddr_in>(name.bytes);
  const auto v6 = object_from<sockaddr_in6>(name.bytes);
  const bool is_v4 = family == AF_INET || (allows_v4_name && v4.sin_family == AF_INET);
  if (name.bytes.size() < (is_v4 ? sizeof v4 : offsetof(sockaddr_in6, sin6_scope_id))) {
    throw CallError{EINVAL};
  }
  if (v4.sin_family != (is_v4 ? AF_INET : AF_INET6)) throw CallError{EAFNOSUPPORT};
  return {is_v4 ? IpAddress::from(v4.sin_addr) : IpAddress::from(v6.sin6_addr), ntohs(v4.sin_port)};
}

NodeId InetSocket::node_at(const IpAddress& address) const {
  if (address.is_loopback()) return own_node();
  return address.node().value < kernel().node.world().node_count() ? address.node() : kNoNode;
}

Route InetSocket::route_to(const SocketName& name, const IpAddress& source) const {
  return route_to(parse(name, kind == SOCK_DGRAM), source);
}

Route InetSocket::route_to(IpEndpoint peer, IpAddress source) const {
  if (peer.address.is_any()) {
    const bool is_v4 = peer.address.is_v4() || source.is_v4();
    const bool keeps_source = peer.address.is_v4() && source.is_v4() && !source.is_any();
    peer.address = keeps_source ? source : IpAddress::loopback(is_v4);
  }
  const bool is_v4 = peer.address.is_v4();
  if (peer.address.is_group() && kind == SOCK_DGRAM) {
    kernel().report_unsupported("UDP multicast and broadcast (refused)");
  }
  if (!is_v4 && source.is_v4()) throw CallError{EAFNOSUPPORT};
  const bool is_v6_socket = is_v6_only() || (!source.is_v4() && !source.is_any());
  if (node_at(peer.address) == kNoNode || (is_v4 && is_v6_socket)) throw CallError{ENETUNREACH};
  if (source.is_any()) {
    source =
        peer.address.is_loopback() ? IpAddress::loopback(is_v4) : IpAddress::of(own_node(), is_v4);
  }
  if (node_at(source) != own_node()) throw CallError{ENETUNREACH};
  if (source.is_loopback() && node_at(peer.address) != own_node()) throw CallError{EINVAL};
  return {{source, local_.port}, peer};
}

void InetSocket::forget_peer() {
  peer_.reset();
  local_.address = bound_address_;
}

// Ports

Result InetSocket::bind(const SocketName& name) {
  const IpEndpoint wanted = parse(name, false);
  if (wanted.address.is_v4() && is_v6_only()) return -EINVAL;
  if (wanted.address.is_group() && kind == SOCK_DGRAM) {
    kernel().report_unsupported("UDP multicast and broadcast (refused)");
  }
  const bool is_free = is_set(IPPROTO_IP, IP_FREEBIND) || is_set(IPPROTO_IPV6, IPV6_FREEBIND);
  if (!wanted.address.is_any() && node_at(wanted.address) != own_node() && !is_free) {
    return -EADDRNOTAVAIL;
  }
  if (local_.port != 0) return -EINVAL;
  const IpEndpoint before = std::exchange(local_, wanted);
  try {
    occupy_port();
  } catch (const CallError&) {
    local_ = before;
    throw;
  }
  bound_address_ = wanted.address;
  return 0;
}

void InetSocket::occupy_port() {
  if (local_.port == 0) local_.port = free_port();
  for (const InetSocket* other : sockets_on(network(), protocol_, local_.port)) {
    if (other != this && conflicts_with(*other)) throw CallError{EADDRINUSE};
  }
  if (!entry_) entry_ = network().ports.bound.emplace(local_.port, this);
  require((*entry_)->first == local_.port, "a bound socket must keep its port");
}

std::uint16_t InetSocket::free_port() const {
  for (std::size_t tries = 0; tries <= network().ports.bound.size(); ++tries) {
    const std::uint16_t port = transport().ephemeral_port();
    if (!network().ports.bound.contains(port)) return port;
  }
  throw CallError{EADDRINUSE};
}

void InetSocket::release_port() {
  if (!entry_) return;
  require((*entry_)->second == this, "a socket must release only its own port");
  network().ports.bound.erase(*entry_);
}

bool InetSocket::accepts(const IpAddress& address) const {
  if (!local_.address.is_any()) return address == local_.address;
  return local_.address.is_v4() ? address.is_v4() : !address.is_v4() || !is_v6_only();
}

bool InetSocket::conflicts_with(const InetSocket& other) const {
  const auto both_set = [&](int name) {
    return is_set(SOL_SOCKET, name) && other.is_set(SOL_SOCKET, name);
  };
  if (both_set(SO_REUSEPORT) || (both_set(SO_REUSEADDR) && !other.is_listening())) return false;
  return accepts(other.local_.address) || other.accepts(local_.address);
}

std::vector<InetSocket*> InetSocket::sockets_on(NetworkStack& host, int ip_protocol,
                                                std::uint16_t port) {
  std::vector<InetSocket*> sockets;
  for (auto [entry, end] = host.ports.bound.equal_range(port); entry != end; ++entry) {
    if (entry->second->protocol_ == ip_protocol) sockets.push_back(entry->second);
  }
  return sockets;
}

// The most specific socket wins. Equal ones share the peers with SO_REUSEPORT; otherwise the newest
// gets all.
InetSocket* InetSocket::receiver_of(NetworkStack& host, int ip_protocol, const Route& route) {
  const auto rank = [](const InetSocket* socket) {
    return std::tuple(socket->peer_.has_value(), !socket->local_.address.is_any(),
                      socket->family == AF_INET);
  };
  std::vector<InetSocket*> best;
  for (InetSocket* socket : sockets_on(host, ip_protocol, route.to.port)) {
    if (!socket->is_receiving() || !socket->accepts(route.to.address)) continue;
    if (socket->peer_ && socket->peer_ != route.from) continue;
    if (!best.empty() && rank(socket) > rank(best.back())) best.clear();
    if (best.empty() || rank(socket) == rank(best.back())) best.push_back(socket);
  }
  if (best.empty()) return nullptr;
  if (!best.back()->is_set(SOL_SOCKET, SO_REUSEPORT)) return best.back();
  return best[fold(route.from.address.low, route.from.port) % best.size()];
}

}  // namespace ordeal::sim::process
