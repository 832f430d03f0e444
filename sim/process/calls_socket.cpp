// Handles the system calls that create, name, connect and configure sockets.

#include <linux/netlink.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/un.h>

#include <algorithm>
#include <cstring>

#include "sim/process/interfaces.hpp"
#include "sim/process/socket.hpp"

namespace ordeal::sim::process {
namespace {

constexpr int kSocketKindMask = 0xf;
constexpr int kBufferBytesMax = 212'992;  // net.core.wmem_max

struct OptionSpec {
  int level;
  int name;
  int default_value = 0;
  std::size_t size = sizeof(int);
};

// The options that are simulated, or that cannot matter because the model has nothing for them to
// change: there is no Nagle delay, no TIME_WAIT state, no routing and no urgent data.
constexpr OptionSpec kSocketOptions[] = {
    {SOL_SOCKET, SO_BROADCAST},
    {SOL_SOCKET, SO_KEEPALIVE},
    {SOL_SOCKET, SO_LINGER, 0, sizeof(linger)},
    {SOL_SOCKET, SO_OOBINLINE},
    {SOL_SOCKET, SO_PRIORITY},
    {SOL_SOCKET, SO_RCVBUF, 256 * 1024},
    {SOL_SOCKET, SO_RCVTIMEO, 0, sizeof(timeval)},
    {SOL_SOCKET, SO_REUSEADDR},
    {SOL_SOCKET, SO_REUSEPORT},
    {SOL_SOCKET, SO_SNDBUF, 256 * 1024},
    {SOL_SOCKET, SO_SNDTIMEO, 0, sizeof(timeval)},
    {IPPROTO_IP, IP_BIND_ADDRESS_NO_PORT},
    {IPPROTO_IP, IP_MTU_DISCOVER},
    {IPPROTO_IP, IP_MULTICAST_ALL},
    {IPPROTO_IP, IP_RECVERR},
    {IPPROTO_IP, IP_TOS},
    {IPPROTO_IP, IP_TTL, 64},
    {IPPROTO_TCP, TCP_CORK},
    {IPPROTO_TCP, TCP_DEFER_ACCEPT},
    {IPPROTO_TCP, TCP_FASTOPEN},
    {IPPROTO_TCP, TCP_KEEPCNT, 9},
    {IPPROTO_TCP, TCP_KEEPIDLE, 7200},
    {IPPROTO_TCP, TCP_KEEPINTVL, 75},
    {IPPROTO_TCP, TCP_MAXSEG, 1448},
    {IPPROTO_TCP, TCP_NODELAY},
    {IPPROTO_TCP, TCP_QUICKACK, 1},
    {IPPROTO_TCP, TCP_USER_TIMEOUT},
};

std::shared_ptr<Socket> socket_argument(const Call& call) {
  return call.file_as<Socket>(call.integer(0), ENOTSOCK);
}

// Stores as much of `value` as fits into the buffer, and then the length.
void put_sized(const Call& call, Address buffer, Address length, const std::string& value,
               bool reports_full_size) {
  if (buffer == 0) return;
  const std::string part = value.substr(0, call.tracee.get<socklen_t>(length));
  call.tracee.write(buffer, part);
  call.tracee.put(length, static_cast<socklen_t>((reports_full_size ? value : part).size()));
}

std::string read_bytes(const Call& call, Address address, std::uint64_t size) {
  if (static_cast<socklen_t>(size) > sizeof(sockaddr_storage)) throw CallError{EINVAL};
  std::string bytes(static_cast<socklen_t>(size), '\0');
  call.tracee.read(address, bytes.data(), bytes.size());
  return bytes;
}

// Returns the path in the name of a Unix socket, or an empty string for an abstract name.
std::string unix_path(const std::string& name) {
  return name.size() > sizeof(sa_family_t) ? name.c_str() + sizeof(sa_family_t) : "";
}

// Other families fail as on a kernel that was built without them; programs expect that.
Result sys_socket(Call& call) {
  const int kind = call.integer(1) & kSocketKindMask;
  const int protocol = call.integer(2);
  if (call.integer(1) & ~(kSocketKindMask | SOCK_CLOEXEC | SOCK_NONBLOCK)) return -EINVAL;
  if (call.integer(0) == AF_UNIX)
    return call.open(make_unix_socket(call.system, kind, call.process.id), call[1]);
  if (call.integer(0) == AF_NETLINK && protocol == NETLINK_ROUTE)
    return call.open(make_netlink_socket(call.system, kind), call[1]);
  if (call.integer(0) != AF_INET) return -EAFNOSUPPORT;
  if (kind == SOCK_STREAM && (protocol == 0 || protocol == IPPROTO_TCP)) {
    return call.open(make_tcp_socket(call.system), call[1]);
  }
  if (kind == SOCK_DGRAM && (protocol == 0 || protocol == IPPROTO_UDP)) {
    return call.open(make_udp_socket(call.system), call[1]);
  }
  return -EPROTONOSUPPORT;
}

Result sys_socketpair(Call& call) {
  if (call.integer(0) != AF_UNIX) return -EOPNOTSUPP;
  return call.open_pair(
      make_socket_pair(call.system, call.integer(1) & kSocketKindMask, call.process.id), call[1],
      call[3]);
}

// The path of a Unix socket is a real socket file, so that stat(), chmod() and unlink() work on it.
Result sys_bind(Call& call) {
  const std::shared_ptr<Socket> socket = socket_argument(call);
  const std::string path = unix_path(read_bytes(call, call[1], call[2]));
  if (socket->family == AF_UNIX && !path.empty()) {
    call.tracee.write(kScratchAddress, path + '\0');
    const Result error = call.tracee.execute(SYS_mknod, {kScratchAddress, S_IFSOCK | 0777, 0});
    if (error != 0) return error == -EEXIST ? -EADDRINUSE : error;
  }
  return socket->bind(read_socket_name(call, *socket, call[1], call[2]));
}

Result sys_connect(Call& call) {
  const std::shared_ptr<Socket> socket = socket_argument(call);
  const Result result = socket->connect(read_socket_name(call, *socket, call[1], call[2]));
  if (result != -EINPROGRESS && result != -EALREADY) return result;
  if (socket->flags & O_NONBLOCK) return result;
  return call.block_on(socket, socket->send_timeout) == kBlock ? kBlock : -EINPROGRESS;
}

Result accept_connection(Call& call, std::uint64_t flags) {
  const std::shared_ptr<Socket> listener =
      call.wait.files.empty() ? socket_argument(call)
                              : std::static_pointer_cast<Socket>(call.wait.files[0]);
  std::shared_ptr<Socket> accepted;
  const Result error = listener->accept(accepted);
  if (error == -EAGAIN) return call.block_on(listener, listener->receive_timeout);
  if (error != 0) return error;
  put_sized(call, call[1], call[2], accepted->peer_name(true), true);
  return call.open(std::move(accepted), flags);
}

Result put_socket_name(Call& call, const std::string& name) {
  if (name.empty()) return -ENOTCONN;
  put_sized(call, call[1], call[2], name, true);
  return 0;
}

Result sys_shutdown(Call& call) {
  const std::shared_ptr<Socket> socket = socket_argument(call);
  const int how = call.integer(1);
  if (how < SHUT_RD || how > SHUT_RDWR) return -EINVAL;
  return socket->shut_down(how != SHUT_WR, how != SHUT_RD);
}

// Returns the option that the call names. Reports it and throws CallError if it is not simulated.
const OptionSpec& option_argument(const Call& call, const Socket& socket) {
  const int level = call.integer(1), name = call.integer(2);
  if (level != SOL_SOCKET && socket.family == AF_UNIX) throw CallError{EOPNOTSUPP};
  if (level == IPPROTO_IPV6 || (level == IPPROTO_TCP && socket.kind != SOCK_STREAM)) {
    throw CallError{ENOPROTOOPT};
  }
  for (const OptionSpec& spec : kSocketOptions) {
    if (spec.level == level && spec.name == name) return spec;
  }
  call.refuse("socket option " + std::to_string(name) + " at level " + std::to_string(level), 0);
  throw CallError{ENOPROTOOPT};
}

Result sys_setsockopt(Call& call) {
  const std::shared_ptr<Socket> socket = socket_argument(call);
  const OptionSpec& spec = option_argument(call, *socket);
  const auto is = [&](int name) { return spec.level == SOL_SOCKET && spec.name == name; };
  if (static_cast<socklen_t>(call[4]) < spec.size) return -EINVAL;
  std::string value = read_bytes(call, call[3], spec.size);
  if (is(SO_RCVTIMEO) || is(SO_SNDTIMEO)) {
    const auto time = call.tracee.get<timeval>(call[3]);
    (is(SO_RCVTIMEO) ? socket->receive_timeout : socket->send_timeout) =
        duration_of({time.tv_sec, time.tv_usec * 1000});
  } else if (is(SO_SNDBUF) || is(SO_RCVBUF)) {  // Linux doubles the value.
    value = bytes_of(2 * std::clamp(call.tracee.get<int>(call[3]), 2304, kBufferBytesMax));
  } else if (is(SO_KEEPALIVE) || is(SO_REUSEADDR) ||
             (spec.level == IPPROTO_TCP && spec.name == TCP_NODELAY)) {
    value = bytes_of(int{call.tracee.get<int>(call[3]) != 0});
  } else if (spec.level == IPPROTO_TCP && spec.name >= TCP_KEEPIDLE && spec.name <= TCP_KEEPCNT) {
    if (call.tracee.get<int>(call[3]) < 1) return -EINVAL;
  }
  socket->options[{spec.level, spec.name}] = value;
  socket->apply_options();
  return 0;
}

std::string option_value(const Call& call, Socket& socket) {
  const int inet_protocol = socket.kind == SOCK_STREAM ? IPPROTO_TCP : IPPROTO_UDP;
  switch (call.integer(1) == SOL_SOCKET ? call.integer(2) : -1) {
    case SO_ACCEPTCONN:
      return bytes_of(int{socket.is_listening()});
    case SO_DOMAIN:
      return bytes_of(socket.family);
    case SO_ERROR:
      return bytes_of(socket.take_error());
    case SO_INCOMING_NAPI_ID:  // The JVM probes it. As on loopback, there is no device queue.
      return bytes_of(0);
    case SO_PEERCRED:
      return bytes_of(ucred{socket.peer_owner, kSandboxUser, kSandboxUser});
    case SO_PROTOCOL:
      return bytes_of(socket.family == AF_INET ? inet_protocol : 0);
    case SO_TYPE:
      return bytes_of(socket.kind);
    default:
      const OptionSpec& spec = option_argument(call, socket);
      const auto found = socket.options.find({spec.level, spec.name});
      if (found != socket.options.end()) return found->second;
      return bytes_of(spec.default_value).append(spec.size - sizeof(int), '\0');
  }
}

Result sys_getsockopt(Call& call) {
  put_sized(call, call[3], call[4], option_value(call, *socket_argument(call)), false);
  return 0;
}

constexpr CallSpec kSocketCalls[] = {
    {SYS_accept, [](Call& call) { return accept_connection(call, 0); }},
    {SYS_accept4, [](Call& call) { return accept_connection(call, call[3]); }},
    {SYS_bind, sys_bind},
    {SYS_connect, sys_connect},
    {SYS_getpeername,
     [](Call& call) { return put_socket_name(call, socket_argument(call)->peer_name(false)); }},
    {SYS_getsockname,
     [](Call& call) { return put_socket_name(call, socket_argument(call)->local_name()); }},
    {SYS_getsockopt, sys_getsockopt},
    {SYS_listen, [](Call& call) { return socket_argument(call)->listen(call.integer(1)); }},
    {SYS_setsockopt, sys_setsockopt},
    {SYS_shutdown, sys_shutdown},
    {SYS_socket, sys_socket},
    {SYS_socketpair, sys_socketpair},
};

}  // namespace

SocketName read_socket_name(const Call& call, const Socket& socket, Address address,
                            std::uint64_t size) {
  const std::string bytes = read_bytes(call, address, size);
  const std::string path = unix_path(bytes);
  if (socket.family != AF_UNIX || path.empty()) return {bytes, bytes};
  const Descriptor file = call.system.sandbox().open(call.resolve(AT_FDCWD, path), O_PATH);
  struct stat status {};
  if (::fstat(file.number(), &status) != 0) throw CallError{ENOENT};
  return {bytes.substr(0, sizeof(sa_family_t)) + path + '\0',
          std::to_string(status.st_dev) + ':' + std::to_string(status.st_ino)};
}

std::span<const CallSpec> socket_calls() { return kSocketCalls; }

}  // namespace ordeal::sim::process
