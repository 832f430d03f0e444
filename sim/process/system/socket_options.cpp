#include "sim/process/system/socket_options.hpp"

#include <linux/netlink.h>
#include <netinet/tcp.h>
#include <netinet/udp.h>

#include <algorithm>

namespace ordeal::sim::process {
namespace {

constexpr int kBufferBytesMax = 212'992;  // net.core.wmem_max
// From <linux/in6.h> and <linux/netfilter_ipv4.h>, which conflict with the C library's headers.
constexpr int kFlowInfoSend = 33;
constexpr int kOriginalDestination = 80;

enum class OptionForm : std::uint8_t {
  integer,
  boolean,
  positive,
  byte,         // Up to 255; -1 restores the default.
  buffer_size,  // Linux doubles the value.
  timeout,      // A `struct timeval`.
  pair,         // Two integers.
  algorithm,    // The name of a congestion control algorithm.
  ignored,      // Any bytes, which are not stored.
  forced_size,  // Sets a buffer size without the limit. Servers that run as root rely on it.
  privileged,   // Fails as for a user without capabilities.
  unavailable,  // Fails as on a kernel without the feature. Programs probe for it.
};

struct OptionSpec {
  int level;
  int name;
  OptionForm form = OptionForm::boolean;
  int default_value = 0;
};

// The options that are simulated, or that cannot matter because the model has nothing for them to
// change: there is no Nagle delay, congestion control, TIME_WAIT state, routing, fragmentation,
// multicast or urgent data.
constexpr OptionSpec kSocketOptions[] = {
    {SOL_SOCKET, SO_BROADCAST},
    {SOL_SOCKET, SO_BUSY_POLL, OptionForm::integer},
    {SOL_SOCKET, SO_DEBUG},
    {SOL_SOCKET, SO_DONTROUTE},
    {SOL_SOCKET, SO_INCOMING_CPU, OptionForm::integer},
    {SOL_SOCKET, SO_KEEPALIVE},
    {SOL_SOCKET, SO_LINGER, OptionForm::pair},
    {SOL_SOCKET, SO_MARK, OptionForm::privileged},
    {SOL_SOCKET, SO_NO_CHECK},
    {SOL_SOCKET, SO_OOBINLINE},
    {SOL_SOCKET, SO_PASSCRED},
    {SOL_SOCKET, SO_PEERSEC, OptionForm::unavailable},
    {SOL_SOCKET, SO_PRIORITY, OptionForm::integer},
    {SOL_SOCKET, SO_RCVBUF, OptionForm::buffer_size, kSocketBufferBytes},
    {SOL_SOCKET, SO_RCVBUFFORCE, OptionForm::forced_size},
    {SOL_SOCKET, SO_RCVTIMEO, OptionForm::timeout},
    {SOL_SOCKET, SO_REUSEADDR},
    {SOL_SOCKET, SO_REUSEPORT},
    {SOL_SOCKET, SO_SNDBUF, OptionForm::buffer_size, kSocketBufferBytes},
    {SOL_SOCKET, SO_SNDBUFFORCE, OptionForm::forced_size},
    {SOL_SOCKET, SO_SNDLOWAT, OptionForm::unavailable},
    {SOL_SOCKET, SO_SNDTIMEO, OptionForm::timeout},
    {SOL_SOCKET, SO_TIMESTAMP},
    {SOL_SOCKET, SO_TIMESTAMPNS},
    {SOL_SOCKET, SO_ZEROCOPY, OptionForm::unavailable},
    {IPPROTO_IP, IP_BIND_ADDRESS_NO_PORT},
    {IPPROTO_IP, IP_FREEBIND},
    {IPPROTO_IP, IP_MTU_DISCOVER, OptionForm::integer, IP_PMTUDISC_WANT},
    {IPPROTO_IP, IP_MULTICAST_ALL, OptionForm::boolean, 1},
    {IPPROTO_IP, IP_MULTICAST_IF, OptionForm::ignored},
    {IPPROTO_IP, IP_MULTICAST_LOOP, OptionForm::boolean, 1},
    {IPPROTO_IP, IP_MULTICAST_TTL, OptionForm::byte, 1},
    {IPPROTO_IP, IP_PKTINFO},
    {IPPROTO_IP, IP_RECVERR},
    {IPPROTO_IP, IP_RECVTOS},
    {IPPROTO_IP, IP_RECVTTL},
    {IPPROTO_IP, IP_TOS, OptionForm::integer},
    {IPPROTO_IP, IP_TRANSPARENT, OptionForm::privileged},
    {IPPROTO_IP, IP_TTL, OptionForm::byte, 64},
    {IPPROTO_IP, kOriginalDestination, OptionForm::unavailable},
    {IPPROTO_IPV6, IPV6_DONTFRAG},
    {IPPROTO_IPV6, IPV6_FREEBIND},
    {IPPROTO_IPV6, IPV6_MTU, OptionForm::integer},
    {IPPROTO_IPV6, IPV6_MTU_DISCOVER, OptionForm::integer, IPV6_PMTUDISC_WANT},
    {IPPROTO_IPV6, IPV6_MULTICAST_ALL, OptionForm::boolean, 1},
    {IPPROTO_IPV6, IPV6_MULTICAST_HOPS, OptionForm::byte, 1},
    {IPPROTO_IPV6, IPV6_MULTICAST_IF, OptionForm::integer},
    {IPPROTO_IPV6, IPV6_MULTICAST_LOOP, OptionForm::boolean, 1},
    {IPPROTO_IPV6, IPV6_RECVERR},
    {IPPROTO_IPV6, IPV6_RECVHOPLIMIT},
    {IPPROTO_IPV6, IPV6_RECVPKTINFO},
    {IPPROTO_IPV6, IPV6_RECVTCLASS},
    {IPPROTO_IPV6, IPV6_TCLASS, OptionForm::byte},
    {IPPROTO_IPV6, IPV6_TRANSPARENT, OptionForm::privileged},
    {IPPROTO_IPV6, IPV6_UNICAST_HOPS, OptionForm::byte, 64},
    {IPPROTO_IPV6, IPV6_V6ONLY},
    {IPPROTO_IPV6, kFlowInfoSend},
    {IPPROTO_IPV6, kOriginalDestination, OptionForm::unavailable},
    {IPPROTO_TCP, TCP_CONGESTION, OptionForm::algorithm},
    {IPPROTO_TCP, TCP_CORK},
    {IPPROTO_TCP, TCP_DEFER_ACCEPT, OptionForm::integer},
    {IPPROTO_TCP, TCP_FASTOPEN, OptionForm::integer},
    {IPPROTO_TCP, TCP_FASTOPEN_CONNECT},
    {IPPROTO_TCP, TCP_INQ},
    {IPPROTO_TCP, TCP_KEEPCNT, OptionForm::positive, kKeepAliveProbes},
    {IPPROTO_TCP, TCP_KEEPIDLE, OptionForm::positive, kKeepAliveIdleSeconds},
    {IPPROTO_TCP, TCP_KEEPINTVL, OptionForm::positive, kKeepAliveIntervalSeconds},
    {IPPROTO_TCP, TCP_MAXSEG, OptionForm::integer, kMaximumSegmentBytes},
    {IPPROTO_TCP, TCP_NODELAY},
    {IPPROTO_TCP, TCP_NOTSENT_LOWAT, OptionForm::integer},
    {IPPROTO_TCP, TCP_QUICKACK, OptionForm::boolean, 1},
    {IPPROTO_TCP, TCP_THIN_LINEAR_TIMEOUTS},
    {IPPROTO_TCP, TCP_ULP, OptionForm::unavailable},
    {IPPROTO_TCP, TCP_USER_TIMEOUT, OptionForm::integer},
    {IPPROTO_TCP, TCP_WINDOW_CLAMP, OptionForm::integer},
    {IPPROTO_UDP, UDP_GRO},
    {IPPROTO_UDP, UDP_SEGMENT, OptionForm::unavailable},
    {SOL_NETLINK, NETLINK_ADD_MEMBERSHIP, OptionForm::ignored},
    {SOL_NETLINK, NETLINK_EXT_ACK},
    {SOL_NETLINK, NETLINK_GET_STRICT_CHK, OptionForm::unavailable},
};

bool has_option_level(const Socket& socket, int level) {
  if (level == SOL_SOCKET) return true;
  if (socket.family == AF_NETLINK) return level == SOL_NETLINK;
  return level == IPPROTO_IP || level == socket.protocol() ||
         (level == IPPROTO_IPV6 && socket.family == AF_INET6);
}

const OptionSpec& find_option(const Call& call, const Socket& socket, int level, int name) {
  if (level != SOL_SOCKET && socket.family == AF_UNIX) throw CallError{EOPNOTSUPP};
  if (!has_option_level(socket, level)) throw CallError{ENOPROTOOPT};
  for (const OptionSpec& spec : kSocketOptions) {
    if (spec.level != level || spec.name != name) continue;
    if (spec.form == OptionForm::unavailable) throw CallError{ENOPROTOOPT};
    return spec;
  }
  call.refuse("socket option " + std::to_string(name) + " at level " + std::to_string(level), 0);
  throw CallError{ENOPROTOOPT};
}

std::size_t option_size(OptionForm form) {
  if (form == OptionForm::timeout || form == OptionForm::algorithm) return 16;
  return form == OptionForm::pair ? 2 * sizeof(int) : sizeof(int);
}

// Returns the value that getsockopt(2) reports after a program has set `given`.
std::string stored_value(const OptionSpec& spec, const std::string& given) {
  const int number = object_from<int>(given);
  switch (spec.form) {
    case OptionForm::boolean:
      return bytes_of(int{number != 0});
    case OptionForm::positive:
      if (number < 1) throw CallError{EINVAL};
      return given;
    case OptionForm::byte:
      if (number < -1 || number > 255) throw CallError{EINVAL};
      return bytes_of(number == -1 ? spec.default_value : number);
    case OptionForm::buffer_size:
      return bytes_of(2 * std::clamp(number, 2304, kBufferBytesMax));
    case OptionForm::forced_size:
      return bytes_of(2 * std::clamp(number, 2304, 1 << 29));
    case OptionForm::privileged:
      throw CallError{EPERM};
    default:
      return given;
  }
}

std::optional<int> socket_property(Socket& socket, int name) {
  switch (name) {
    case SO_ACCEPTCONN:
      return socket.is_listening();
    case SO_DOMAIN:
      return socket.family;
    case SO_ERROR:
      return socket.take_error();
    case SO_INCOMING_NAPI_ID:  // The JVM probes it. As on loopback, there is no device queue.
      return 0;
    case SO_PROTOCOL:
      return socket.protocol();
    case SO_RCVLOWAT:
    case SO_SNDLOWAT:
      return 1;
    case SO_TYPE:
      return socket.kind;
    default:
      return std::nullopt;
  }
}

}  // namespace

void set_socket_option(const Call& call, Socket& socket, int level, int name, Buffer setting,
                       socklen_t size) {
  const OptionSpec& spec = find_option(call, socket, level, name);
  std::string given(option_size(spec.form), '\0');
  const bool may_be_short = level == IPPROTO_IP || spec.form == OptionForm::algorithm;
  if (size < (may_be_short ? 1 : given.size())) throw CallError{EINVAL};
  setting.read(given.data(), std::min<std::size_t>(size, given.size()));
  const bool is_bound = object_from<sockaddr_in6>(socket.local_name()).sin6_port != 0;
  if (level == IPPROTO_IPV6 && name == IPV6_V6ONLY && is_bound) throw CallError{EINVAL};
  if (spec.form == OptionForm::ignored) return;
  if (spec.form == OptionForm::timeout) {
    const auto time = object_from<timeval>(given);
    if (time.tv_usec < 0 || time.tv_usec >= 1'000'000) throw CallError{EDOM};
    (name == SO_RCVTIMEO ? socket.receive_timeout : socket.send_timeout) =
        duration_of({time.tv_sec, time.tv_usec * 1000});
  }
  if (spec.form == OptionForm::forced_size) name = name == SO_RCVBUFFORCE ? SO_RCVBUF : SO_SNDBUF;
  socket.options[{level, name}] = stored_value(spec, given);
  socket.apply_options();
}

std::string get_socket_option(const Call& call, Socket& socket, int level, int name) {
  if (level == SOL_SOCKET && name == SO_PEERCRED) {
    const auto [user, group] =
        socket.peer_owner != 0 ? ids_of_process(call.kernel, socket.peer_owner) : Owner(~0U, ~0U);
    return bytes_of(ucred{socket.peer_owner, user, group});
  }
  if (level == SOL_SOCKET) {
    if (const std::optional<int> property = socket_property(socket, name))
      return bytes_of(*property);
  }
  if (const auto computed = socket.computed_option(level, name)) return *computed;
  const OptionSpec& spec = find_option(call, socket, level, name);
  const auto found = socket.options.find({level, name});
  if (found != socket.options.end()) return found->second;
  std::string value = spec.form == OptionForm::algorithm ? "cubic" : bytes_of(spec.default_value);
  value.resize(option_size(spec.form));
  return value;
}

}  // namespace ordeal::sim::process
