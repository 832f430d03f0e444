#pragma once
// Describes a simulated TCP socket as the option TCP_INFO does. Source: <linux/tcp.h> of Linux 4.1.
// The totals of segments and of retransmissions are not counted, and are zero.

#include <cstdint>
#include <string>

#include "sim/net/connection.hpp"

namespace ordeal::sim::process {

/// The statistics that a socket keeps about its connection.
struct TcpStatistics {
  Duration round_trip{};  ///< Of the handshake. Zero if it is not known.
  std::uint64_t written_bytes = 0;
  std::uint64_t read_bytes = 0;
  Time last_write{};
  Time last_arrival{};
  bool has_closed_first = false;  ///< The output was shut down before the last arrival.
};

/// Returns the `struct tcp_info` of a connection.
std::string connection_info(const Connection& connection, const TcpStatistics& statistics,
                            Time now);

/// Returns the `struct tcp_info` of a socket without a connection. `state` is TCP_LISTEN or
/// TCP_CLOSE, and `pending` is the number of connections that have not been accepted.
std::string idle_info(int state, std::size_t pending, std::size_t backlog);

}  // namespace ordeal::sim::process
