#pragma once
// Defines the transport layer of one node: its TCP connections, listening ports and UDP ports. All
// calls are non-blocking. Protocol code uses the blocking wrappers in sim/stream.hpp, and traced
// programs use the sockets in sim/process/.
//
// A crash that leaves the machine running (Machine::refuses_calls) closes the node's connections,
// and new ones are refused. After a power cut, and during a pause, the node is silent.

#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "sim/net/connection.hpp"

namespace ordeal::sim {

class Kernel;

/// The network interfaces on which a port is reachable.
enum class Interfaces : std::uint8_t { external = 1, loopback = 2, all = 3 };

/// A listening TCP port. The port closes when the last pointer to it is destroyed.
struct Listener {
  ~Listener() { reset_pending(); }
  void reset_pending();

  Interfaces interfaces = Interfaces::all;
  std::size_t backlog = 4096;  ///< Handshakes do not complete while more connections are pending.
  ConnectionOptions options;   ///< For new connections.
  std::deque<std::shared_ptr<Connection>> pending;  ///< Established and not yet accepted.
  std::function<void()> on_change;                  ///< Called when `pending` has grown.
};

/// A bound UDP port. The port closes when the last pointer to it is destroyed.
struct DatagramPort {
  /// Further datagrams are dropped, as when a socket's receive buffer is full.
  static constexpr std::size_t kQueuedMax = 256;
  struct Datagram {
    SocketAddress from;
    std::string bytes;
  };

  Interfaces interfaces = Interfaces::all;
  std::deque<Datagram> queued;
  std::function<void()> on_change;  ///< Called when `queued` has grown.
  /// Called when a datagram from this port has reached a closed port at `to`.
  std::function<void(const SocketAddress& to)> on_refused;
};

class Transport {
 public:
  Transport(Kernel& kernel, NodeId node) : kernel_(kernel), node_(node) {}

  /// Returns the next port of the ephemeral range that has no listener and no UDP socket.
  std::uint16_t ephemeral_port();
  /// Returns true if a listener is open on `port` on one of `interfaces`.
  bool is_listening(std::uint16_t port, Interfaces interfaces = Interfaces::all) const;
  /// Opens a listening port. Returns null if it is in use.
  std::shared_ptr<Listener> listen(std::uint16_t port, Interfaces interfaces);
  /// Starts a handshake with `peer` from the local `port`. The caller must close() the result.
  std::shared_ptr<Connection> connect(SocketAddress peer, std::uint16_t port,
                                      const ConnectionOptions& options = {});

  /// Opens a UDP port. Returns null if it is in use.
  std::shared_ptr<DatagramPort> bind(std::uint16_t port, Interfaces interfaces);
  void send_datagram(std::uint16_t port, SocketAddress to, std::string bytes);

  /// Defers what arrives on each open connection until the decision `<name>/connection/<k>` has
  /// passed, which is at most `delay_max`. A machine that wakes up serves its sockets in no
  /// particular order. If `.../first_segments` is not 0, only that many segments are delivered
  /// then, and the rest after `delay_max`, so that the backlogs of connections interleave.
  void stagger(Duration delay_max, const std::string& name);

  /// Records that the application has read data that `peer` sent.
  void record_read(NodeId peer);
  /// Returns the time of the latest record_read() for `peer`, in any incarnation of this node.
  std::optional<Time> last_read(NodeId peer) const;

  // For the World
  void receive(NodeId from, const Segment& segment);
  /// Closes all ports and connections when the node crashes.
  void crash();

  // For Connection
  Kernel& kernel() { return kernel_; }
  bool is_paused() const;
  void send(NodeId to, Segment segment);
  /// Hands a connection to its listener. Returns false if the listener is full or has closed.
  bool offer(const std::shared_ptr<Connection>& connection);
  void forget(std::uint64_t endpoint) { connections_.erase(endpoint); }

 private:
  void receive_datagram(const SocketAddress& from, const Segment& segment);
  void release_deferred(std::uint64_t endpoint);
  void refuse(NodeId from, const Segment& segment);

  Kernel& kernel_;
  NodeId node_;
  std::uint64_t connections_made_ = 0;
  std::uint64_t ports_taken_ = 0;
  std::map<std::uint64_t, std::shared_ptr<Connection>> connections_;           // By endpoint.
  std::map<std::uint64_t, std::vector<std::pair<NodeId, Segment>>> deferred_;  // Likewise.
  std::multimap<std::uint16_t, std::weak_ptr<Listener>> listeners_;
  std::multimap<std::uint16_t, std::weak_ptr<DatagramPort>> datagram_ports_;
  std::map<NodeId, Time> last_reads_;
};

}  // namespace ordeal::sim
