#pragma once
// Implements one end of a TCP connection as a non-blocking state machine: the three-way handshake,
// ordered delivery with retransmission and exponential backoff, flow control, half-close, reset and
// keep-alive. Timeouts and the errors that an application sees follow Linux.
//
// Not modeled: congestion control, Nagle's algorithm, fast retransmit, urgent data and TIME_WAIT.
// Source: RFC 9293, sections 3.5, 3.6 and 3.8; tcp(7).

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "sim/core/event_queue.hpp"
#include "sim/net/segment.hpp"

namespace ordeal::sim {

class Transport;

/// The address of a socket. `is_loopback` selects the loopback interface of `node`.
struct SocketAddress {
  NodeId node = kNoNode;
  std::uint16_t port = 0;
  bool is_loopback = false;
};

/// The reason a connection failed.
enum class StreamError : std::uint8_t {
  none,
  refused,      ///< No socket listens on the port.
  reset,        ///< The peer aborted the connection or has no record of it.
  broken_pipe,  ///< The peer closed the connection and then rejected more data.
  timed_out,    ///< The peer stopped acknowledging segments.
};

/// The tunable behavior of a connection, as set by the socket options of the same names.
struct ConnectionOptions {
  bool keep_alive = false;
  Duration keep_alive_idle = std::chrono::hours(2);
  Duration keep_alive_interval = std::chrono::seconds(75);
  int keep_alive_probes = 9;
  Duration user_timeout{};  ///< Limit on the age of unacknowledged data; zero for the default.
  std::size_t send_buffer_bytes = 256 * 1024;
  std::size_t receive_buffer_bytes = 256 * 1024;
};

/// Bits that describe a change of a connection, for Connection::on_change.
enum StreamChange : std::uint8_t { kReadable = 1, kWritable = 2 };

/// One end of a connection. Created by Transport::connect() or by a Listener.
class Connection : public std::enable_shared_from_this<Connection> {
 public:
  enum class State : std::uint8_t { connecting, accepting, established, closed };

  Connection(Transport& transport, std::uint64_t endpoint, std::uint16_t port, SocketAddress peer);

  State state() const { return state_; }
  std::uint16_t port() const { return port_; }
  const SocketAddress& peer() const { return peer_; }
  void set_options(const ConnectionOptions& options);

  /// Returns the bytes that have arrived in order and have not been consumed.
  std::string_view readable() const { return received_; }
  /// Discards the first `count` readable bytes, which opens the receive window.
  void consume(std::size_t count);
  /// Returns true if the peer has closed its direction and all of its data has arrived.
  bool has_peer_closed() const { return has_peer_closed_; }

  /// Returns how many bytes write() would accept now.
  std::size_t writable() const;
  /// Queues as much of `bytes` as fits into the send buffer and returns that count.
  /// REQUIRES: the state is `established` and is_shut_down() is false.
  std::size_t write(std::string_view bytes);
  std::size_t unacknowledged() const { return outgoing_.size(); }
  /// Returns true if less than a third of the send buffer is free. poll(2) then reports no POLLOUT.
  bool is_congested() const { return 2 * writable() < outgoing_.size(); }
  /// Closes the sending direction after the queued data (half-close).
  void shut_down();
  bool is_shut_down() const { return is_shut_down_; }

  /// Returns the arrival time of the peer's latest segment, or time zero if there has been none.
  Time last_heard() const { return last_heard_; }
  /// Returns how often the oldest unacknowledged segment has been sent again. Probes of a closed
  /// window do not count.
  int retransmissions() const {
    return state_ != State::established || next_to_send_ > acknowledged_ ? retries_ : 0;
  }

  StreamError error() const { return error_; }
  /// Returns the pending error and clears it.
  StreamError take_error() { return std::exchange(error_, StreamError::none); }

  /// Gives up the connection. Queued data is still delivered, unless there is unread data, in which
  /// case the peer gets a reset.
  void close();
  /// Resets the connection and discards queued data.
  void abort();

  /// Called with StreamChange bits whenever the connection may have become readable or writable.
  std::function<void(unsigned changes)> on_change;

 private:
  friend class Transport;

  void open(State state, const ConnectionOptions& options);
  void receive(const Segment& segment);
  void take_acknowledgment(const Segment& segment);
  void take_bytes(const Segment& segment);
  void send(SegmentKind kind, std::uint64_t sequence = 0, std::string bytes = {});
  void send_queued();
  bool is_waiting_for_peer() const;
  void restart_timer();
  void on_timeout();
  void start_keep_alive(Duration delay);
  void on_keep_alive();
  void schedule(EventHandle& timer, Duration delay, void (Connection::*action)());
  void finish(StreamError error);
  void notify(unsigned changes) const;

  Transport& transport_;
  std::uint64_t endpoint_;
  std::uint16_t port_;
  SocketAddress peer_;
  ConnectionOptions options_;
  State state_ = State::closed;
  StreamError error_ = StreamError::none;
  bool is_orphan_ = false;  // The application has closed it.

  std::string outgoing_;  // Unacknowledged and unsent bytes; the first has number acknowledged_.
  std::uint64_t acknowledged_ = 0;
  std::uint64_t next_to_send_ = 0;
  std::uint64_t peer_window_end_ = 0;
  bool is_shut_down_ = false;
  bool is_fin_acknowledged_ = false;

  std::string received_;
  std::uint64_t next_expected_ = 0;
  std::uint64_t advertised_end_ = 0;
  std::map<std::uint64_t, Segment> out_of_order_;  // By sequence number.
  bool has_peer_closed_ = false;

  EventHandle timer_;
  EventHandle keep_alive_timer_;
  int retries_ = 0;
  int probes_ = 0;
  Time waiting_since_{};
  Time last_heard_{};
};

}  // namespace ordeal::sim
