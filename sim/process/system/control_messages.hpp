#pragma once
// Reads and writes the control messages of sendmsg(2) and recvmsg(2), and passes descriptors
// between processes. Sources: cmsg(3), and SCM_RIGHTS in unix(7).

#include "sim/process/net/socket.hpp"
#include "sim/process/system/call.hpp"

namespace ordeal::sim::process {

/// Returns the files and the other control messages of a sendmsg(2). Throws CallError if one is
/// invalid, or is unknown, which is reported as unsupported.
Envelope read_control_messages(const Call& call, const msghdr& header);

/// Stores as much of `controls` as fits into the control buffer of a recvmsg(2), and gives the
/// caller a descriptor for each of `files` that fits. Updates the length and the flags in `header`.
void deliver_control_messages(Call& call, const std::vector<ControlMessage>& controls,
                              const PassedFiles& files, msghdr& header, bool close_on_exec);

/// Reads the bytes of a socket's name from the program. Throws CallError if it is too long.
std::string read_name_bytes(Buffer buffer, socklen_t size);
/// Returns the path in the name of a Unix socket, or an empty string for an abstract name.
std::string unix_path(const std::string& name);
/// Reads the name of a peer for `socket` from the program. Throws CallError if it is too long, or
/// if it is a path that does not exist.
SocketName read_socket_name(const Call& call, const Socket& socket, Buffer name, socklen_t size);
/// Gives the program a descriptor for the open file description of `real`. Returns the lowest free
/// number, which now refers to it, or a negative error number.
Result inject_descriptor(Call& call, const Descriptor& real, bool close_on_exec);

}  // namespace ordeal::sim::process
