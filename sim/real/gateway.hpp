#pragma once
// Carries the messages of a World to and from other processes, over TCP. Every process has a World
// with all nodes of the cluster, so that ids and names agree, but runs only some of them.
//
// A process sends to a server on a connection that it opens on demand. Clients have no address: a
// server sends to a client on the connection that the client opened. The messages of one link
// arrive in order and at most once. They are lost if a connection breaks or a queue is full, which
// protocols must tolerate anyway. With TLS, a peer may run only the nodes that its certificate
// names.

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "sim/real/address.hpp"
#include "sim/real/codec.hpp"
#include "sim/real/reactor.hpp"
#include "sim/real/tls.hpp"

namespace ordeal::sim::real {

class FrameStream;
class Generations;

struct GatewayOptions {
  std::string protocol;          ///< Peers must run a protocol of the same name.
  std::vector<Address> servers;  ///< By node id. The nodes with higher ids are clients.
  /// This process runs the nodes with `local_count` consecutive ids.
  NodeId first_local;
  std::uint32_t local_count = 1;
  std::optional<Address> listen = {};
  bool logs_connections = true;  ///< If false, only errors of peers are logged.
  /// If empty, peers are not authenticated and nothing is encrypted.
  std::optional<TlsCredentials> tls = {};
  /// A peer that has another value for one of these settings is refused. If most servers are,
  /// and this one has never met any, Reactor::wait() throws SetupError.
  std::map<std::string, std::string> fixed_settings = {};
};

class Gateway final : public ExternalNetwork {
 public:
  /// Attaches itself to the network of the reactor's World. Throws SetupError if it cannot listen,
  /// or if its certificate lacks the name of a local node. REQUIRES: the World has all its nodes,
  /// and neither it nor `reactor` runs after this object.
  Gateway(Reactor& reactor, GatewayOptions options);
  Gateway(const Gateway&) = delete;
  Gateway& operator=(const Gateway&) = delete;
  ~Gateway();

  bool send(NodeId from, NodeId to, const Payload& message, CallTag call) override;
  /// Checks the data directories of this server and its peers at each handshake, and stays
  /// connected to every peer. Reactor::wait() then throws as Generations::check() does for this
  /// server.
  /// REQUIRES: the reactor has not waited yet, and does not after `generations` is destroyed.
  void check_directories(Generations& generations);
  /// Sends the position of the data directory to each connected server that does not know it, and
  /// returns false if there is none. Every message to a server is also preceded by the position.
  bool announce_position();
  /// Drops each outgoing message for whose receiver `drops` returns true.
  void filter(std::function<bool(NodeId to)> drops) { drops_ = std::move(drops); }
  /// Returns true if messages wait for a connection, or have not been written to one yet.
  bool has_backlog() const;

 private:
  struct Link;
  struct Listener;
  using StreamPointer = std::shared_ptr<FrameStream>;

  bool is_local(NodeId node) const;
  const TlsCredentials* credentials() const { return options_.tls ? &*options_.tls : nullptr; }
  void enqueue(const Envelope& envelope);
  bool announce_position(Link& link);
  void schedule_dial(Link& link);
  void dial(Link& link);
  std::string handshake() const;
  void on_link_frame(Link& link, std::string_view body);
  void on_link_close(Link& link, const std::string& reason, bool is_peer_at_fault);
  void accept();
  void on_accepted_frame(FrameStream& stream, std::string_view body);
  void on_accepted_close(FrameStream& stream, const std::string& reason, bool is_peer_at_fault);
  void check_handshake(FrameStream& stream, std::string_view body);
  void compare_settings(const Hello& peer);
  void receive(const FrameStream& stream, std::string_view body);
  bool is_overloaded(const Envelope& envelope);
  void warn(const std::string& text);

  Reactor& reactor_;
  World& world_;
  GatewayOptions options_;
  Hello hello_;
  Generations* generations_ = nullptr;
  // Masks the tags of our calls. A restarted process numbers its calls from the beginning again,
  // and must not mistake a late reply to its predecessor for a reply to one of them.
  std::uint64_t call_mask_;
  std::vector<std::unique_ptr<Link>> links_;  // By server.
  std::unique_ptr<Listener> listener_;
  std::vector<StreamPointer> accepted_;  // By node id: the latest connection from its process.
  std::function<bool(NodeId)> drops_;
  // The local fibers at the World's time `counted_at_`, plus the requests injected since.
  std::size_t load_ = 0;
  Time counted_at_{};
  std::map<std::string, Time> warned_at_;
};

}  // namespace ordeal::sim::real
