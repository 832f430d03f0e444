#pragma once
// Implements one TCP connection that carries frames (see codec.hpp), optionally inside TLS.
// Internal to sim/real/, because it includes Boost.Asio.

#include <array>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/ssl/stream.hpp>
#include <boost/asio/steady_timer.hpp>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "sim/real/address.hpp"
#include "sim/real/tls.hpp"

namespace ordeal::sim::real {

/// Must be owned by a shared_ptr; pending I/O keeps it alive. The first frame from the peer is the
/// handshake, which must be short and must arrive in time.
class FrameStream : public std::enable_shared_from_this<FrameStream> {
 public:
  using Socket = boost::asio::ip::tcp::socket;
  /// Receives the body of a frame. Throws MalformedInput to close the connection.
  using OnFrame = std::function<void(FrameStream&, std::string_view body)>;
  /// Called once, last. `is_peer_at_fault` is true after malformed input or a failure of TLS.
  using OnClose =
      std::function<void(FrameStream&, const std::string& reason, bool is_peer_at_fault)>;

  /// Uses TLS unless `credentials` is null.
  FrameStream(Socket socket, const TlsCredentials* credentials, OnFrame on_frame, OnClose on_close);
  ~FrameStream();

  /// Connects to `address`, sends `handshake` and starts reading.
  void dial(const Address& address, std::string handshake);
  /// Sends `handshake` and starts reading. REQUIRES: the socket has been accepted.
  void accept(std::string handshake);
  /// Queues complete frames. All frames queued in one turn of the reactor share a system call.
  void send(std::string_view frames);
  /// Returns the number of bytes that the operating system has not accepted yet.
  std::size_t backlog() const { return queued_.size() + writing_.size(); }
  /// Returns true once the peer's handshake has been accepted.
  bool is_established() const { return is_established_; }
  /// Returns the node names in the peer's verified certificate.
  /// REQUIRES: the stream uses TLS, and a frame has arrived.
  std::vector<std::string> peer_names();
  void close(const std::string& reason, bool is_peer_at_fault = false);

  std::string remote_host;  ///< For the log; set once the socket is connected.
  /// The ids of the nodes that the peer runs; set by the owner at the handshake.
  std::uint32_t first_node = 0;
  std::uint32_t node_count = 0;

 private:
  using Side = boost::asio::ssl::stream_base::handshake_type;

  void start(Side side, std::string handshake);
  void limit_handshake();
  void fail(boost::system::error_code error);
  void read();
  void take_frames();
  void write();

  Socket socket_;
  std::optional<boost::asio::ssl::stream<Socket&>> tls_;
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
