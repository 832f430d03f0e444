#pragma once
// Describes the network interfaces of a node, `lo` and `eth0`, to programs that list them.
// Sources: netdevice(7), rtnetlink(7).

#include <memory>
#include <optional>

#include "sim/process/net/socket.hpp"
#include "sim/process/platform/parameters.hpp"

namespace ordeal::sim::process {

inline constexpr int kLoopbackIndex = 1;
inline constexpr int kEthernetIndex = 2;
inline constexpr int kLoopbackMtuBytes = 65536;
inline constexpr int kEthernetMtuBytes = 1500;

/// Returns a NETLINK_ROUTE socket that can list links, addresses and routes, and refuses other
/// requests.
std::shared_ptr<Socket> make_netlink_socket(NetworkStack& network, int kind);

/// Handles an ioctl(2) that queries `socket` or the interfaces. Returns nothing for other requests.
std::optional<Result> query_socket(NetworkStack& network, const Tracee& tracee,
                                   const Socket& socket, unsigned request, Pointer<> argument);

/// Returns the contents of /proc/net/if_inet6.
std::string if_inet6_text(NetworkStack& network);

}  // namespace ordeal::sim::process
