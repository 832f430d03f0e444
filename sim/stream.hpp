#pragma once
// Provides blocking TCP streams for protocol code. Unlike messages, a stream delivers bytes in
// order and exactly once. It stalls during a partition, pushes back when the peer does not read,
// and can be refused, reset or half-closed. See sim/net/connection.hpp for the model.
//
//   sim::Acceptor acceptor(node, 7000);                    // on the server
//   sim::Stream stream = acceptor.accept();
//
//   sim::Stream stream(node, server, 7000);                // on the client
//   if (stream.write("ping", 1s) == 4) reply = stream.read(100, 1s);
//
// These objects must be members of a program or live on a fiber's stack, so that they are destroyed
// when the node crashes.

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "sim/net/transport.hpp"
#include "sim/sync.hpp"

namespace ordeal::sim {

/// One end of a connection. Destroying it closes the connection.
class Stream {
 public:
  /// Starts connecting to `port` on `server` and returns at once. The first read() or write() waits
  /// for the handshake.
  Stream(Node& node, NodeId server, std::uint16_t port);
  /// Takes ownership of `connection`.
  Stream(Node& node, std::shared_ptr<Connection> connection);
  Stream(Stream&&) = default;
  ~Stream();

  /// Blocks until data arrives and returns up to `limit` bytes of it. Returns an empty string at
  /// the end of the stream, and nullopt after `timeout` or if the connection has failed (see
  /// error()).
  std::optional<std::string> read(std::size_t limit, Duration timeout);
  /// Blocks until all of `bytes` are in the send buffer, `timeout` passes or the connection fails.
  /// Returns the number of bytes accepted. They may still be lost if the connection fails later.
  std::size_t write(std::string_view bytes, Duration timeout);
  /// Closes the sending direction. The peer reads the end of the stream and can still send.
  void shut_down() { connection_->shut_down(); }

  /// Returns the reason the connection failed, or StreamError::none.
  StreamError error() const { return connection_->error(); }
  NodeId peer() const { return connection_->peer().node; }

 private:
  Node& node_;
  std::shared_ptr<Connection> connection_;
  std::unique_ptr<Condition> changed_;  // On the heap, so that a Stream can be moved.
};

/// A listening port. Destroying it closes the port and resets the connections not yet accepted.
class Acceptor {
 public:
  /// REQUIRES: no other Acceptor of this node uses `port`.
  Acceptor(Node& node, std::uint16_t port);
  Acceptor(const Acceptor&) = delete;
  Acceptor& operator=(const Acceptor&) = delete;

  /// Blocks until a connection arrives and returns it. Must not be called from a destructor.
  Stream accept();

 private:
  Node& node_;
  Condition changed_;
  std::shared_ptr<Listener> listener_;
};

}  // namespace ordeal::sim
