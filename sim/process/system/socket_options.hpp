#pragma once
// Sets and gets the options of sockets. Sources: socket(7), ip(7), ipv6(7), tcp(7), netlink(7).

#include <string>

#include "sim/process/net/socket.hpp"
#include "sim/process/system/call.hpp"

namespace ordeal::sim::process {

/// Implements setsockopt(2). Throws CallError if it fails. An unknown option is also reported.
void set_socket_option(const Call& call, Socket& socket, int level, int name, Buffer setting,
                       socklen_t size);

/// Returns the value of an option for getsockopt(2). Fails like set_socket_option().
std::string get_socket_option(const Call& call, Socket& socket, int level, int name);

}  // namespace ordeal::sim::process
