#pragma once
// Implements one TCP connection that carries frames (see codec.hpp). Internal to sim/real/, because
// it includes Boost.Asio.

#include <array>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/steady_timer.hpp>
#include <functional>
#include <memory>
#include <string>

#include "sim/real/address.hpp"

namespace ordeal::sim::real {

/// Must be owned by a shared_ptr; pending I/O keeps it alive. The first frame from the peer is the
/// handshake, which must be short and must arrive in time.
class FrameStream : public std::enable_shared_from_this<FrameStream> {
 public:
  using Socket = boost::asio::ip::tcp::socket;
  /// Receives the body of a frame. Throws MalformedInput to close the connection.
  using OnFrame = std::function<void(FrameStream&, std::string_view body)>;
  /// Called once, last. `is_peer_at_fault` is true after malformed input.
  using OnClose =
      std::function<void(FrameStream&, const std::string& reason, bool is_peer_at_fault)>;

  FrameStream(Socket socket, OnFrame on_frame, OnClose on_close);
  ~FrameStream();

  /// Connects to `address` and then calls start().
  void dial(const Address& address, std::string handshake);
  /// Sends `handshake` and starts reading. REQUIRES: the socket is connected.
  void start(std::string_view handshake);
  /// Queues complete frames. All frames queued in one turn of the reactor share a system call.
  void send(std::string_view frames);
  /// Returns the number of bytes that the operating system has not accepted yet.
  std::size_t backlog() const { return queued_.size() + writing_.size(); }
  /// Returns true once the peer's handshake has been accepted.
  bool is_established() const { return is_established_; }
  void close(const std::string& reason, bool is_peer_at_fault = false);

  std::string remote_host;  ///< For the log; set by start().
  /// The ids of the nodes that the peer runs; set by the owner at the handshake.
  std::uint32_t first_node = 0;
  std::uint32_t node_count = 0;

 private:
  void limit_handshake();
  void read();
  void take_frames();
  void write();

  Socket socket_;
  boost::asio::ip::tcp::resolver resolver_;
  boost::asio::steady_timer deadline_;
  OnFrame on_frame_;
  OnClose on_close_;
  bool is_established_ = false;
  bool is_closed_ = false;
  std::array<char, 32 << 10> buffer_;
  std::string received_;  // Incomplete frames.
  std::string queued_;
  std::string writing_;
};

}  // namespace ordeal::sim::real
