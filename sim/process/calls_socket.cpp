// Handles the system calls that create, name, connect and configure sockets.

#include <linux/netlink.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/un.h>

#include <algorithm>
#include <cstring>

#include "sim/process/interfaces.hpp"
#include "sim/process/nested_calls.hpp"
#include "sim/process/socket.hpp"

namespace ordeal::sim::process {
namespace {

constexpr int kSocketKindMask = 0xf;
constexpr int kBufferBytesMax = 212'992;  // net.core.wmem_max

struct OptionSpec {
  int level;
  int name;
  int default_value = 0;
  socklen_t size = sizeof(int);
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

std::shared_ptr<Socket> socket_argument(const Call& call, Fd descriptor) {
  return call.file_as<Socket>(descriptor, ENOTSOCK);
}

// Stores as much of `value` as fits into the buffer, and then the length.
void put_sized(Pointer<> buffer, Pointer<socklen_t> length, const std::string& value,
               bool reports_full_size) {
  if (!buffer) return;
  const std::string part = value.substr(0, length.get());
  buffer.write(part);
  length.put(static_cast<socklen_t>((reports_full_size ? value : part).size()));
}

std::string read_bytes(Buffer buffer, socklen_t size) {
  if (size > sizeof(sockaddr_storage)) throw CallError{EINVAL};
  std::string bytes(size, '\0');
  buffer.read(bytes.data(), bytes.size());
  return bytes;
}

// Returns the path in the name of a Unix socket, or an empty string for an abstract name.
std::string unix_path(const std::string& name) {
  return name.size() > sizeof(sa_family_t) ? name.c_str() + sizeof(sa_family_t) : "";
}

// Other families fail as on a kernel that was built without them; programs expect that.
Result sys_socket(Call& call, int family, Flags type, int protocol) {
  const int kind = type & kSocketKindMask;
  if (type & ~(kSocketKindMask | SOCK_CLOEXEC | SOCK_NONBLOCK)) return -EINVAL;
  if (family == AF_UNIX)
    return call.open(make_unix_socket(call.system, kind, call.process.id), type);
  if (family == AF_NETLINK && protocol == NETLINK_ROUTE)
    return call.open(make_netlink_socket(call.system, kind), type);
  if (family != AF_INET) return -EAFNOSUPPORT;
  if (kind == SOCK_STREAM && (protocol == 0 || protocol == IPPROTO_TCP)) {
    return call.open(make_tcp_socket(call.system), type);
  }
  if (kind == SOCK_DGRAM && (protocol == 0 || protocol == IPPROTO_UDP)) {
    return call.open(make_udp_socket(call.system), type);
  }
  return -EPROTONOSUPPORT;
}

Result sys_socketpair(Call& call, int family, Flags type, int /*protocol*/,
                      Pointer<std::array<int, 2>> descriptors) {
  if (family != AF_UNIX) return -EOPNOTSUPP;
  return call.open_pair(make_socket_pair(call.system, type & kSocketKindMask, call.process.id),
                        type, descriptors);
}

// The path of a Unix socket is a real socket file, so that stat(), chmod() and unlink() work on it.
Result sys_bind(Call& call, Fd descriptor, Buffer name, socklen_t size) {
  const std::shared_ptr<Socket> socket = socket_argument(call, descriptor);
  const std::string path = unix_path(read_bytes(name, size));
  if (socket->family == AF_UNIX && !path.empty()) {
    call.tracee.write(kScratchAddress, path + '\0');
    const Result error = invoke_call(call, SYS_mknod, kScratchAddress, S_IFSOCK | 0777, 0);
    if (error != 0) return error == -EEXIST ? -EADDRINUSE : error;
  }
  return socket->bind(read_socket_name(call, *socket, name, size));
}

Result sys_connect(Call& call, Fd descriptor, Buffer name, socklen_t size) {
  const std::shared_ptr<Socket> socket = socket_argument(call, descriptor);
  const Result result = socket->connect(read_socket_name(call, *socket, name, size));
  if (result != -EINPROGRESS && result != -EALREADY) return result;
  if (socket->flags & O_NONBLOCK) return result;
  return call.block_on(socket, socket->send_timeout) == kBlock ? kBlock : -EINPROGRESS;
}

Result sys_listen(Call& call, Fd descriptor, int backlog) {
  return socket_argument(call, descriptor)->listen(backlog);
}

Result sys_accept4(Call& call, Fd descriptor, Pointer<> name, Pointer<socklen_t> size,
                   Flags flags) {
  const auto listener = call.awaited_file_as<Socket>(descriptor, ENOTSOCK);
  std::shared_ptr<Socket> accepted;
  const Result error = listener->accept(accepted);
  if (error == -EAGAIN) return call.block_on(listener, listener->receive_timeout);
  if (error != 0) return error;
  require(accepted != nullptr, "a successful accept yields a socket");
  put_sized(name, size, accepted->peer_name(true), true);
  return call.open(std::move(accepted), flags);
}

Result sys_accept(Call& call, Fd descriptor, Pointer<> name, Pointer<socklen_t> size) {
  return sys_accept4(call, descriptor, name, size, Flags{0});
}

Result put_socket_name(Pointer<> out, Pointer<socklen_t> size, const std::string& name) {
  if (name.empty()) return -ENOTCONN;
  put_sized(out, size, name, true);
  return 0;
}

Result sys_getsockname(Call& call, Fd descriptor, Pointer<> name, Pointer<socklen_t> size) {
  return put_socket_name(name, size, socket_argument(call, descriptor)->local_name());
}

Result sys_getpeername(Call& call, Fd descriptor, Pointer<> name, Pointer<socklen_t> size) {
  return put_socket_name(name, size, socket_argument(call, descriptor)->peer_name(false));
}

Result sys_shutdown(Call& call, Fd descriptor, int how) {
  const std::shared_ptr<Socket> socket = socket_argument(call, descriptor);
  if (how < SHUT_RD || how > SHUT_RDWR) return -EINVAL;
  return socket->shut_down(how != SHUT_WR, how != SHUT_RD);
}

// Returns the option that the call names. Reports it and throws CallError if it is not simulated.
const OptionSpec& option_argument(const Call& call, const Socket& socket, int level, int name) {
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

Result sys_setsockopt(Call& call, Fd descriptor, int level, int option, Buffer setting,
                      socklen_t size) {
  const std::shared_ptr<Socket> socket = socket_argument(call, descriptor);
  const OptionSpec& spec = option_argument(call, *socket, level, option);
  const auto is = [&](int name) { return spec.level == SOL_SOCKET && spec.name == name; };
  if (size < spec.size) return -EINVAL;
  std::string value = read_bytes(setting, spec.size);
  if (is(SO_RCVTIMEO) || is(SO_SNDTIMEO)) {
    const timeval time = setting.as<timeval>().get();
    (is(SO_RCVTIMEO) ? socket->receive_timeout : socket->send_timeout) =
        duration_of({time.tv_sec, time.tv_usec * 1000});
  } else if (is(SO_SNDBUF) || is(SO_RCVBUF)) {  // Linux doubles the value.
    value = bytes_of(2 * std::clamp(setting.as<int>().get(), 2304, kBufferBytesMax));
  } else if (is(SO_KEEPALIVE) || is(SO_REUSEADDR) ||
             (spec.level == IPPROTO_TCP && spec.name == TCP_NODELAY)) {
    value = bytes_of(int{setting.as<int>().get() != 0});
  } else if (spec.level == IPPROTO_TCP && spec.name >= TCP_KEEPIDLE && spec.name <= TCP_KEEPCNT) {
    if (setting.as<int>().get() < 1) return -EINVAL;
  }
  require(value.size() == spec.size, "a socket option is stored with its declared size");
  socket->options[{spec.level, spec.name}] = value;
  socket->apply_options();
  return 0;
}

std::string option_value(const Call& call, Socket& socket, int level, int option) {
  const int inet_protocol = socket.kind == SOCK_STREAM ? IPPROTO_TCP : IPPROTO_UDP;
  switch (level == SOL_SOCKET ? option : -1) {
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
      const OptionSpec& spec = option_argument(call, socket, level, option);
      const auto found = socket.options.find({spec.level, spec.name});
      if (found != socket.options.end()) return found->second;
      return bytes_of(spec.default_value).append(spec.size - sizeof(int), '\0');
  }
}

Result sys_getsockopt(Call& call, Fd descriptor, int level, int option, Pointer<> out,
                      Pointer<socklen_t> size) {
  put_sized(out, size, option_value(call, *socket_argument(call, descriptor), level, option),
            false);
  return 0;
}

constexpr CallSpec kSocketCalls[] = {
    handled<sys_accept>(SYS_accept),
    handled<sys_accept4>(SYS_accept4),
    handled<sys_bind>(SYS_bind),
    handled<sys_connect>(SYS_connect),
    handled<sys_getpeername>(SYS_getpeername),
    handled<sys_getsockname>(SYS_getsockname),
    handled<sys_getsockopt>(SYS_getsockopt),
    handled<sys_listen>(SYS_listen),
    handled<sys_setsockopt>(SYS_setsockopt),
    handled<sys_shutdown>(SYS_shutdown),
    handled<sys_socket>(SYS_socket),
    handled<sys_socketpair>(SYS_socketpair),
};

}  // namespace

SocketName read_socket_name(const Call& call, const Socket& socket, Buffer name, socklen_t size) {
  const std::string bytes = read_bytes(name, size);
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
