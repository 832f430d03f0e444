// Implements UDP sockets. UDP-Lite works only within a node, where checksums cannot matter.
// Sources: udp(7), udplite(7), ip(7), RFC 3542.
//
// A datagram for the same node arrives at once, as in Linux, and does not pass the Transport. That
// frees the loopback bit of the Transport's datagrams, which here means that the packet is IPv6.

#include <ctime>
// The next header needs the previous one.
#include <linux/errqueue.h>
#include <netinet/icmp6.h>
#include <netinet/ip_icmp.h>

#include "sim/process/net/inet_socket.hpp"
#include "sim/process/net/interfaces.hpp"

namespace ordeal::sim::process {
namespace {

constexpr std::size_t kDatagramBytesMax = 65507;  // For IPv6, it is 20 more.

struct UdpPacket {
  bool is_v4() const { return route.to.address.is_v4(); }

  Route route;
  std::string bytes = {};
  int hop_limit = 64;  // This and the traffic class are carried only within a node.
  int traffic_class = 0;
  Duration arrival{};  // The time of day.
  NodeId remote_sender = kNoNode;
};

// Returns the route of a packet that the Transport has brought to `port` of `host`.
Route route_from(NetworkStack& host, const SocketAddress& from, std::uint16_t port) {
  const bool is_v4 = !from.is_loopback;
  return {{IpAddress::of(from.node, is_v4), from.port},
          {IpAddress::of(host.kernel.node.id(), is_v4), port}};
}

// Returns the control message that describes an ICMP "port unreachable" from `sender`.
ControlMessage port_unreachable(int family, const IpAddress& sender) {
  sock_extended_err error{};
  error.ee_errno = ECONNREFUSED;
  error.ee_origin = sender.is_v4() ? SO_EE_ORIGIN_ICMP : SO_EE_ORIGIN_ICMP6;
  error.ee_type = sender.is_v4() ? ICMP_DEST_UNREACH : ICMP6_DST_UNREACH;
  error.ee_code = sender.is_v4() ? ICMP_PORT_UNREACH : ICMP6_DST_UNREACH_NOPORT;
  const std::string value = bytes_of(error) + IpEndpoint{sender}.name(family);
  if (family == AF_INET) return {IPPROTO_IP, IP_RECVERR, value};
  return {IPPROTO_IPV6, IPV6_RECVERR, value};
}

class UdpSocket final : public InetSocket {
 public:
  using InetSocket::InetSocket;

  Result bind(const SocketName& name) override {
    const Result error = InetSocket::bind(name);
    if (error == 0) open();
    network().has_bound_udp_socket |= error == 0;
    return error;
  }

  Result connect(const SocketName& name) override {
    if (is_unspecified(name)) {
      forget_peer();
      return 0;
    }
    const Route route = route_to(name, bound_address_);
    open();
    local_.address = route.from.address;
    peer_ = route.to;
    return 0;
  }

  Result shut_down(bool reading, bool writing) override {
    is_read_shut_ |= reading;
    is_write_shut_ |= writing;
    changed(POLLIN);
    return peer_ ? 0 : -ENOTCONN;
  }

  std::uint32_t poll(Thread&) override {
    return POLLOUT | (!queued_.empty() || is_read_shut_ ? POLLIN : 0U) |
           (error_ != 0 || !refused_.empty() ? POLLERR : 0U);
  }

  Result read(std::string& out, std::size_t limit, bool peek) override {
    if (const int error = take_error()) return -error;
    if (queued_.empty()) return is_read_shut_ ? 0 : -EAGAIN;
    const std::size_t size = readable_bytes();
    out = queued_.front().bytes.substr(0, limit);
    describe(queued_.front());
    if (const NodeId sender = queued_.front().remote_sender; sender != kNoNode)
      transport().record_read(sender);
    if (!peek) queued_.pop_front();
    return static_cast<Result>(size);
  }

  Result read_error(std::string& bytes, std::string& name) override {
    if (refused_.empty()) return -EAGAIN;
    const UdpPacket& packet = refused_.front();
    bytes = packet.bytes;
    name = packet.route.to.name(family);
    received_controls = {port_unreachable(family, packet.route.to.address)};
    refused_.pop_front();
    error_ = refused_.empty() ? 0 : ECONNREFUSED;
    return std::ssize(bytes);
  }

  Result send(std::string_view bytes, const Envelope& envelope) override {
    open();
    if (!envelope.to && !peer_) return -EDESTADDRREQ;
    const IpAddress source = source_for(envelope);
    const Route route = envelope.to ? route_to(*envelope.to, source) : route_to(*peer_, source);
    UdpPacket packet{route, std::string(bytes)};
    if (route.to.port == 0 && envelope.to) return -EINVAL;
    if (bytes.size() > kDatagramBytesMax + (packet.is_v4() ? 0 : 20)) return -EMSGSIZE;
    if (is_write_shut_) return -EPIPE;
    if (const int error = take_error()) return -error;
    set_header(packet, envelope);
    if (const NodeId node = node_at(route.to.address); node != own_node()) {
      if (protocol() == IPPROTO_UDPLITE) {
        kernel().report_unsupported("UDP-Lite between nodes (refused)");
        return -ENETUNREACH;
      }
      transport().send_datagram(local_.port, {node, route.to.port, !packet.is_v4()},
                                std::move(packet.bytes));
    } else if (!deliver(network(), protocol(), packet)) {
      report_refusal(network(), protocol(), packet);
    }
    return std::ssize(bytes);
  }

  std::size_t readable_bytes() const override {
    return queued_.empty() ? 0 : queued_.front().bytes.size();
  }
  std::string peer_name(bool) const override { return peer_ ? peer_->name(family) : ""; }
  std::string sender_name() const override {
    return queued_.empty() ? "" : queued_.front().route.from.name(family);
  }

 private:
  bool is_receiving() const override { return true; }

  // All sockets on a port share one DatagramPort.
  void open() {
    if (open_port_) return;
    if (local_.port == 0) occupy_port();
    if (protocol() == IPPROTO_UDPLITE) return;
    for (const InetSocket* other : sockets_on(network(), IPPROTO_UDP, local_.port)) {
      if (!open_port_) open_port_ = static_cast<const UdpSocket*>(other)->open_port_;
    }
    if (open_port_) return;
    open_port_ = transport().bind(local_.port, Interfaces::all);
    require(open_port_ != nullptr, "only the sockets of a host open its UDP ports");
    open_port_->on_change = [&host = network(), shared = open_port_.get(), port = local_.port] {
      receive_remote(host, port, std::move(shared->queued.back()));
      shared->queued.clear();
    };
    open_port_->on_refused = [&host = network(), port = local_.port](const SocketAddress& to) {
      report_refusal(host, IPPROTO_UDP, {route_from(host, to, port).reversed()});
    };
  }

  static void receive_remote(NetworkStack& host, std::uint16_t port,
                             DatagramPort::Datagram datagram) {
    const SocketAddress& from = datagram.from;
    UdpPacket packet{route_from(host, from, port), std::move(datagram.bytes)};
    packet.remote_sender = from.node;
    if (deliver(host, IPPROTO_UDP, packet)) return;
    host.kernel.node.transport().send(
        from.node, {SegmentKind::reset, 0, port, from.port, from.is_loopback, 0, 0, 0, ""});
  }

  // Returns false, and leaves the packet intact, if no socket is open for it.
  static bool deliver(NetworkStack& host, int ip_protocol, UdpPacket& packet) {
    auto* socket = static_cast<UdpSocket*>(receiver_of(host, ip_protocol, packet.route));
    if (socket == nullptr) return false;
    if (socket->queued_.size() >= DatagramPort::kQueuedMax) return true;
    packet.arrival = socket->wall_time();
    socket->queued_.push_back(std::move(packet));
    socket->changed(POLLIN);
    return true;
  }

  static void report_refusal(NetworkStack& host, int ip_protocol, const UdpPacket& packet) {
    auto* socket = static_cast<UdpSocket*>(receiver_of(host, ip_protocol, packet.route.reversed()));
    if (socket == nullptr) return;
    const bool keeps_errors = packet.is_v4() ? socket->is_set(IPPROTO_IP, IP_RECVERR)
                                             : socket->is_set(IPPROTO_IPV6, IPV6_RECVERR);
    if (!keeps_errors && !socket->peer_) return;
    if (keeps_errors && socket->refused_.size() < DatagramPort::kQueuedMax) {
      socket->refused_.push_back(packet);
    }
    socket->error_ = ECONNREFUSED;
    socket->changed(POLLERR);
  }

  // Control messages

  IpAddress source_for(const Envelope& envelope) const {
    IpAddress source;
    if (const auto v4 = envelope.find(IPPROTO_IP, IP_PKTINFO)) {
      source = IpAddress::from(object_from<in_pktinfo>(*v4).ipi_spec_dst);
    } else if (const auto v6 = envelope.find(IPPROTO_IPV6, IPV6_PKTINFO)) {
      source = IpAddress::from(object_from<in6_pktinfo>(*v6).ipi6_addr);
    }
    return source.is_any() ? local_.address : source;
  }

  void set_header(UdpPacket& packet, const Envelope& envelope) const {
    const int level = packet.is_v4() ? int{IPPROTO_IP} : IPPROTO_IPV6;
    const auto set = [&](int& field, int control, int name) {
      const auto given = envelope.find(level, control);
      const int value = given ? object_from<int>(*given) : -1;
      if (value < -1 || value > 255) throw CallError{EINVAL};
      field = value == -1 ? option(level, name, field) : value;
    };
    if (packet.is_v4()) {
      set(packet.hop_limit, IP_TTL, IP_TTL);
      set(packet.traffic_class, IP_TOS, IP_TOS);
    } else {
      set(packet.hop_limit, IPV6_HOPLIMIT, IPV6_UNICAST_HOPS);
      set(packet.traffic_class, IPV6_TCLASS, IPV6_TCLASS);
    }
  }

  void describe(const UdpPacket& packet) {
    const auto add = [&](int level, int name, int type, const auto& value) {
      if (is_set(level, name)) received_controls.push_back({level, type, bytes_of(value)});
    };
    const IpAddress& to = packet.route.to.address;
    const int index = to.is_loopback() ? kLoopbackIndex : kEthernetIndex;
    received_controls.clear();
    add_timestamp(packet.arrival);
    add(IPPROTO_IPV6, IPV6_RECVPKTINFO, IPV6_PKTINFO,
        in6_pktinfo{to.as_v6(), static_cast<unsigned>(index)});
    if (packet.is_v4()) {
      add(IPPROTO_IP, IP_PKTINFO, IP_PKTINFO, in_pktinfo{index, to.as_v4(), to.as_v4()});
      add(IPPROTO_IP, IP_RECVTTL, IP_TTL, packet.hop_limit);
      add(IPPROTO_IP, IP_RECVTOS, IP_TOS, static_cast<std::uint8_t>(packet.traffic_class));
    } else {
      add(IPPROTO_IPV6, IPV6_RECVHOPLIMIT, IPV6_HOPLIMIT, packet.hop_limit);
      add(IPPROTO_IPV6, IPV6_RECVTCLASS, IPV6_TCLASS, packet.traffic_class);
    }
  }

  std::shared_ptr<DatagramPort> open_port_;
  std::deque<UdpPacket> queued_;
  std::deque<UdpPacket> refused_;  // The error queue; see IP_RECVERR.
  bool is_write_shut_ = false;
  bool is_read_shut_ = false;
};

}  // namespace

std::shared_ptr<Socket> make_udp_socket(NetworkStack& network, int family, int protocol) {
  return std::make_shared<UdpSocket>(network, family, protocol);
}

}  // namespace ordeal::sim::process
