#include "sim/process/net/tcp_info.hpp"

#include <netinet/tcp.h>

#include <cstring>

#include "sim/process/net/interfaces.hpp"
#include "sim/process/net/socket.hpp"

namespace ordeal::sim::process {
namespace {

constexpr std::uint32_t kRetransmissionTimeoutUs = 200'000;

// The fields after tcpi_total_retrans, which older versions of the C library do not declare.
struct TcpByteCounts {
  std::uint64_t pacing_rate = ~0ULL;
  std::uint64_t max_pacing_rate = ~0ULL;
  std::uint64_t acknowledged = 0;
  std::uint64_t received = 0;
};

std::uint8_t tcp_state_of(const Connection& connection, bool has_closed_first) {
  if (connection.state() == Connection::State::closed) return TCP_CLOSE;
  if (connection.state() == Connection::State::connecting) return TCP_SYN_SENT;
  if (!connection.is_shut_down()) {
    return connection.has_peer_closed() ? TCP_CLOSE_WAIT : TCP_ESTABLISHED;
  }
  if (connection.has_peer_closed()) return has_closed_first ? TCP_CLOSING : TCP_LAST_ACK;
  return connection.unacknowledged() > 0 ? TCP_FIN_WAIT1 : TCP_FIN_WAIT2;
}

void fill_defaults(tcp_info& info) {
  std::memset(&info, 0, sizeof info);  // Including the padding.
  info.tcpi_rto = kRetransmissionTimeoutUs;
  info.tcpi_snd_mss = info.tcpi_rcv_mss = info.tcpi_advmss = kMaximumSegmentBytes;
  info.tcpi_pmtu = kEthernetMtuBytes;
  info.tcpi_snd_ssthresh = INT32_MAX;
  info.tcpi_snd_cwnd = 10;
  info.tcpi_reordering = 3;
}

std::string info_bytes(const tcp_info& info, const TcpByteCounts& counts) {
  constexpr std::size_t kEnd = offsetof(tcp_info, tcpi_total_retrans) + sizeof(std::uint32_t);
  return bytes_of(info).substr(0, kEnd) + bytes_of(counts);
}

}  // namespace

std::string connection_info(const Connection& connection, const TcpStatistics& statistics,
                            Time now) {
  const auto u32 = [](auto value) { return static_cast<std::uint32_t>(value); };
  const auto age_ms = [&](Time time) { return u32((now - time) / std::chrono::milliseconds(1)); };
  const auto segments = [&](std::size_t bytes) {
    return u32((bytes + kMaximumSegmentBytes - 1) / kMaximumSegmentBytes);
  };
  tcp_info info;
  fill_defaults(info);
  info.tcpi_state = tcp_state_of(connection, statistics.has_closed_first);
  info.tcpi_unacked = segments(connection.unacknowledged());
  // There is no congestion control, so only the send buffer limits the data in flight.
  info.tcpi_snd_cwnd = segments(connection.unacknowledged() + connection.writable());
  info.tcpi_last_data_sent = age_ms(statistics.last_write);
  info.tcpi_last_data_recv = age_ms(statistics.last_arrival);
  info.tcpi_last_ack_recv = age_ms(std::max(connection.last_heard(), statistics.last_arrival));
  info.tcpi_retransmits = static_cast<std::uint8_t>(std::min(connection.retransmissions(), 255));
  info.tcpi_backoff = info.tcpi_retransmits;
  info.tcpi_rtt = u32(std::chrono::ceil<std::chrono::microseconds>(statistics.round_trip).count());
  info.tcpi_rttvar = info.tcpi_rtt / 2;
  return info_bytes(info, {.acknowledged = statistics.written_bytes - connection.unacknowledged(),
                           .received = statistics.read_bytes + connection.readable().size()});
}

std::string idle_info(int state, std::size_t pending, std::size_t backlog) {
  tcp_info info;
  fill_defaults(info);
  info.tcpi_state = static_cast<std::uint8_t>(state);
  info.tcpi_unacked = static_cast<std::uint32_t>(pending);
  info.tcpi_sacked = static_cast<std::uint32_t>(backlog);
  return info_bytes(info, {});
}

}  // namespace ordeal::sim::process
