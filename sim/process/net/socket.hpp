#pragma once
// Emulates sockets: TCP and UDP over IPv4 and IPv6 on the node's Transport, and Unix sockets within
// a node. Sources: socket(7), tcp(7), udp(7), unix(7).

#include <sys/socket.h>

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "sim/process/ip_address.hpp"
#include "sim/process/kernel/file.hpp"
#include "sim/process/net/network_stack.hpp"

namespace ordeal::sim::process {

/// The defaults of socket options.
inline constexpr int kKeepAliveIdleSeconds = 7200, kKeepAliveIntervalSeconds = 75,
                     kKeepAliveProbes = 9;
inline constexpr int kMaximumSegmentBytes = 1448;
inline constexpr int kSocketBufferBytes = 256 * 1024;

/// The name of a socket. `bytes` is the `struct sockaddr` of the program.
struct SocketName {
  std::string bytes;
  std::string key = {};  ///< Identifies a Unix socket in NetworkStack::unix_names.
};

/// Returns true if `name` has the family AF_UNSPEC, with which connect(2) disconnects a socket.
inline bool is_unspecified(const SocketName& name) {
  return name.bytes.starts_with(bytes_of(sa_family_t{AF_UNSPEC}));
}

/// Ancillary data; see cmsg(3).
struct ControlMessage {
  int level;
  int type;
  std::string value;
};

/// Everything that a send passes besides the bytes.
struct Envelope {
  /// Returns the value of one of `controls`, or nothing.
  std::optional<std::string_view> find(int level, int type) const;

  std::optional<SocketName> to = {};
  PassedFiles files = {};  ///< The peer gets them if the socket accepts any bytes.
  std::vector<ControlMessage> controls = {};
  pid_t sender = 0;  ///< 0 if it is not known.
};

/// The methods return what the system calls of the same names return for a non-blocking socket.
/// Those that take a name may also throw CallError.
class Socket : public File, public std::enable_shared_from_this<Socket> {
 public:
  Socket(NetworkStack& network, int socket_family, int socket_kind)
      : File(network.kernel), family(socket_family), kind(socket_kind), network_(network) {}
  mode_t type() const override { return S_IFSOCK; }

  virtual Result bind(const SocketName& name) = 0;
  virtual Result listen(int /*backlog*/) { return -EOPNOTSUPP; }
  virtual Result accept(std::shared_ptr<Socket>& /*accepted*/) { return -EOPNOTSUPP; }
  virtual Result connect(const SocketName& name) = 0;
  /// Returns the node at the other end of a TCP connection, or kNoNode.
  virtual NodeId peer_node() const { return kNoNode; }
  virtual Result shut_down(bool reading, bool writing) = 0;
  virtual Result send(std::string_view bytes, const Envelope& envelope) = 0;
  Result write(std::string_view bytes) final { return send(bytes, {}); }
  /// Removes an entry of the error queue, and returns the packet and its destination.
  virtual Result read_error(std::string& /*bytes*/, std::string& /*name*/) { return -EAGAIN; }

  virtual std::string local_name() const = 0;
  /// Empty if the socket is not connected, unless it has been and `even_if_closed` is true.
  virtual std::string peer_name(bool even_if_closed) const = 0;
  /// Returns the sender of the datagram that read() returns next. Empty for other sockets.
  virtual std::string sender_name() const { return {}; }
  /// Returns the pending error number, or 0, and clears it.
  virtual int take_error() { return 0; }
  virtual bool is_listening() const { return false; }
  /// Returns the result of the SIOCOUTQ request.
  virtual std::size_t unsent_bytes() const { return 0; }
  /// Called after `options` has changed.
  virtual void apply_options() {}
  /// Returns the value of an option that describes the state of the socket, or nothing.
  virtual std::optional<std::string> computed_option(int /*level*/, int /*name*/) const {
    return std::nullopt;
  }

  /// Returns an integer option, or `default_value` if it has not been set.
  int option(int level, int name, int default_value) const;
  bool is_set(int level, int name) const { return option(level, name, 0) != 0; }
  /// Returns IPPROTO_TCP, IPPROTO_UDP, IPPROTO_UDPLITE or 0.
  virtual int protocol() const { return 0; }

  const int family;  ///< AF_INET, AF_INET6, AF_UNIX or AF_NETLINK.
  const int kind;    ///< SOCK_STREAM, SOCK_DGRAM or SOCK_SEQPACKET.
  std::map<std::pair<int, int>, std::string> options;  ///< By level and name.
  pid_t owner = 0;                                     ///< The process that created a Unix socket.
  pid_t peer_owner = 0;                                ///< See SO_PEERCRED.
  /// Describes the data of the last read() or read_error(), as the options request.
  std::vector<ControlMessage> received_controls;

 protected:
  NetworkStack& network() const { return network_; }
  /// Returns the node's time of day, even outside of the processor's fiber.
  Duration wall_time() const;
  /// Adds a time of day to `received_controls` if SO_TIMESTAMP or SO_TIMESTAMPNS is set.
  void add_timestamp(Duration arrival);

 private:
  NetworkStack& network_;
};

std::shared_ptr<Socket> make_tcp_socket(NetworkStack& network, int family);
std::shared_ptr<Socket> make_udp_socket(NetworkStack& network, int family, int protocol);
std::shared_ptr<Socket> make_unix_socket(NetworkStack& network, int kind, pid_t owner);
std::pair<std::shared_ptr<File>, std::shared_ptr<File>> make_socket_pair(NetworkStack& network,
                                                                         int kind, pid_t owner);

}  // namespace ordeal::sim::process
