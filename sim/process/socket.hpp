#pragma once
// Emulates sockets: TCP and UDP over IPv4 on the node's Transport, and Unix sockets within a node.
// Sources: socket(7), tcp(7), udp(7), unix(7).

#include <sys/socket.h>

#include <map>
#include <memory>
#include <string>
#include <utility>

#include "sim/process/call.hpp"

namespace ordeal::sim::process {

/// The name of a socket. `bytes` is the `struct sockaddr` of the program.
struct SocketName {
  std::string bytes;
  std::string key = {};  ///< Identifies a Unix socket in System::unix_names.
};

/// The methods return what the system calls of the same names return for a non-blocking socket.
class Socket : public File, public std::enable_shared_from_this<Socket> {
 public:
  Socket(System& system, int socket_family, int socket_kind)
      : File(system), family(socket_family), kind(socket_kind) {}
  mode_t type() const override { return S_IFSOCK; }

  virtual Result bind(const SocketName& name) = 0;
  virtual Result listen(int /*backlog*/) { return -EOPNOTSUPP; }
  virtual Result accept(std::shared_ptr<Socket>& /*accepted*/) { return -EOPNOTSUPP; }
  virtual Result connect(const SocketName& name) = 0;
  virtual Result shut_down(bool reading, bool writing) = 0;
  virtual Result send_to(std::string_view bytes, const SocketName& /*name*/) {
    return write(bytes);
  }
  /// Like write(), and passes `files` to the peer if it accepts any bytes.
  virtual Result send_files(std::string_view /*bytes*/, const PassedFiles& /*files*/) {
    return -EINVAL;
  }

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

  /// Returns an integer option, or `default_value` if it has not been set.
  int option(int level, int name, int default_value) const;

  const int family;  ///< AF_INET, AF_UNIX or AF_NETLINK.
  const int kind;    ///< SOCK_STREAM, SOCK_DGRAM or SOCK_SEQPACKET.
  std::map<std::pair<int, int>, std::string> options;  ///< By level and name.
  pid_t owner = 0;                                     ///< The process that created a Unix socket.
  pid_t peer_owner = 0;                                ///< See SO_PEERCRED.
};

std::shared_ptr<Socket> make_tcp_socket(System& system);
std::shared_ptr<Socket> make_udp_socket(System& system);
std::shared_ptr<Socket> make_unix_socket(System& system, int kind, pid_t owner);
std::pair<std::shared_ptr<File>, std::shared_ptr<File>> make_socket_pair(System& system, int kind,
                                                                         pid_t owner);

/// Reads the name of a peer for `socket` from the program. Throws CallError if it is too long, or
/// if it is a path that does not exist.
SocketName read_socket_name(const Call& call, const Socket& socket, Buffer name, socklen_t size);

/// Returns the IPv4 address of a node in host byte order: 10.0.0.1 for the first.
constexpr std::uint32_t ip_address_of(NodeId node) { return (10U << 24) + node.value + 1; }

}  // namespace ordeal::sim::process
