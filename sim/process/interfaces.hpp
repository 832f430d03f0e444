#pragma once
// Describes the network interfaces of a node, `lo` and `eth0`, to programs that list them.
// Sources: netdevice(7), rtnetlink(7).

#include <memory>
#include <optional>

#include "sim/process/socket.hpp"

namespace ordeal::sim::process {

/// Returns a NETLINK_ROUTE socket that can list links and addresses, and refuses other requests.
std::shared_ptr<Socket> make_netlink_socket(System& system, int kind);

/// Handles an ioctl(2) on a socket that queries the interfaces. Returns nothing for other requests.
std::optional<Result> query_interfaces(Call& call, int request, Pointer<> argument);

}  // namespace ordeal::sim::process
