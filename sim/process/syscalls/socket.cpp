// Handles the system calls that create, name, connect and configure sockets.

#include "sim/process/net/socket.hpp"

#include <linux/netlink.h>
#include <netinet/in.h>
#include <sys/un.h>

#include "sim/process/net/interfaces.hpp"
#include "sim/process/syscalls/nested_calls.hpp"
#include "sim/process/syscalls/table.hpp"
#include "sim/process/system/control_messages.hpp"
#include "sim/process/system/socket_options.hpp"

namespace ordeal::sim::process {
namespace {

constexpr int kSocketKindMask = 0xf;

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

Result open_inet_socket(Call& call, int family, int type, int protocol) {
  const int kind = type & kSocketKindMask;
  if (kind == SOCK_STREAM && (protocol == 0 || protocol == IPPROTO_TCP)) {
    return call.open(make_tcp_socket(call.network, family), type);
  }
  if (kind == SOCK_DGRAM &&
      (protocol == 0 || protocol == IPPROTO_UDP || protocol == IPPROTO_UDPLITE)) {
    return call.open(make_udp_socket(call.network, family, protocol != 0 ? protocol : IPPROTO_UDP),
                     type);
  }
  return kind == SOCK_RAW && protocol != 0 ? -EPERM : -EPROTONOSUPPORT;
}

// Other families and protocols fail as on a kernel without them; programs expect that.
Result sys_socket(Call& call, int family, Flags type, int protocol) {
  const int kind = type & kSocketKindMask;
  if (type & ~(kSocketKindMask | SOCK_CLOEXEC | SOCK_NONBLOCK)) return -EINVAL;
  if (family == AF_UNIX)
    return call.open(make_unix_socket(call.network, kind, call.process.id), type);
  if (family == AF_NETLINK && protocol == NETLINK_ROUTE)
    return call.open(make_netlink_socket(call.network, kind), type);
  if (family != AF_INET && family != AF_INET6) return -EAFNOSUPPORT;
  return open_inet_socket(call, family, type, protocol);
}

Result sys_socketpair(Call& call, int family, Flags type, int /*protocol*/,
                      Pointer<std::array<int, 2>> descriptors) {
  if (family != AF_UNIX) return -EOPNOTSUPP;
  return call.open_pair(make_socket_pair(call.network, type & kSocketKindMask, call.process.id),
                        type, descriptors);
}

// The path of a Unix socket is a real socket file, so that stat(), chmod() and unlink() work on it.
Result sys_bind(Call& call, Fd descriptor, Buffer name, socklen_t size) {
  const std::shared_ptr<Socket> socket = socket_argument(call, descriptor);
  const std::string path = unix_path(read_name_bytes(name, size));
  if (socket->family == AF_UNIX && !path.empty()) {
    call.tracee.write(kScratchAddress, path + '\0');
    const Result error = invoke_call(call, SYS_mknod, kScratchAddress, S_IFSOCK | 0777, 0);
    if (error != 0) return error == -EEXIST ? -EADDRINUSE : error;
  }
  return socket->bind(read_socket_name(call, *socket, name, size));
}

Result sys_connect(Call& call, Fd descriptor, Buffer name, socklen_t size) {
  const std::shared_ptr<Socket> socket = socket_argument(call, descriptor);
  const auto& notify = call.process.job->command.on_network_use;
  if (notify && socket->family != AF_UNIX) notify(call.process.id);
  const Result result = socket->connect(read_socket_name(call, *socket, name, size));
  const auto& on_connect = call.process.job->command.on_connect;
  const bool is_local = socket->family == AF_UNIX && socket->kind == SOCK_STREAM && result == 0;
  const NodeId peer = is_local ? call.kernel.node.id() : socket->peer_node();
  if (on_connect && peer != kNoNode) on_connect(peer, call.process.id);
  if (result != -EINPROGRESS && result != -EALREADY) return result;
  socket->awaits_output = true;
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

Result sys_setsockopt(Call& call, Fd descriptor, int level, int option, Buffer setting,
                      socklen_t size) {
  set_socket_option(call, *socket_argument(call, descriptor), level, option, setting, size);
  return 0;
}

Result sys_getsockopt(Call& call, Fd descriptor, int level, int option, Pointer<> out,
                      Pointer<socklen_t> size) {
  const std::shared_ptr<Socket> socket = socket_argument(call, descriptor);
  put_sized(out, size, get_socket_option(call, *socket, level, option), false);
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

std::span<const CallSpec> socket_calls() { return kSocketCalls; }

}  // namespace ordeal::sim::process
