#pragma once
// Defines the state that the sockets of a host share. A Transport knows only nodes and port
// numbers, so the sockets of a host share its ports, and choose the receiver of a packet by its IP
// addresses.

#include <map>
#include <tuple>

#include "sim/core/time.hpp"
#include "sim/process/ip_address.hpp"
#include "sim/process/kernel/guest_kernel.hpp"

namespace ordeal::sim::process {

class InetSocket;
class Socket;

struct Ports {
  /// The facts about a TCP connection that its segments do not carry.
  struct Handshake {
    Route route;            ///< From the client to the server.
    Duration round_trip{};  ///< Zero if it is not known.
  };

  /// The sockets that occupy each port, oldest first.
  std::multimap<std::uint16_t, InetSocket*> bound;
  /// The connections that this host has started, by the local port, the peer and the peer's port.
  /// The peer's host removes an entry when it hands the connection to a listener.
  std::map<std::tuple<std::uint16_t, NodeId, std::uint16_t>, Handshake> handshakes;
};

struct NetworkStack {
  /// Returns the stack of a node, or null if that has no host.
  using Lookup = NetworkStack* (*)(Node& node);

  GuestKernel& kernel;
  Lookup stack_of;
  Ports ports = {};
  /// Unix sockets by their abstract name, or by the device and inode of their path.
  std::map<std::string, std::weak_ptr<Socket>> unix_names = {};
  std::set<std::uint16_t> listened_ports = {};  ///< See Host::listened_ports().
  bool has_bound_udp_socket = false;
};

}  // namespace ordeal::sim::process
