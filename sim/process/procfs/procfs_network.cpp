// Generates the files of /proc and /sys that describe sockets and network interfaces. Traffic is
// not counted. Sources: proc_pid_net(5), and Documentation/networking/proc_net_tcp.rst of Linux.

#include <netinet/in.h>
#include <netinet/tcp.h>

#include <algorithm>
#include <cstring>

#include "sim/process/net/interfaces.hpp"
#include "sim/process/net/socket.hpp"
#include "sim/process/procfs/procfs.hpp"

namespace ordeal::sim::process::procfs {
namespace {

// Returns the sockets of a family that processes have open, by their inode numbers.
std::map<ino_t, Socket*> open_sockets(System& system, int family) {
  std::map<ino_t, Socket*> sockets;
  for (const Thread& thread : system.kernel.tasks.threads()) {
    if (thread.id != thread.process.id) continue;
    for (const auto& [descriptor, file] : thread.process.files) {
      auto* socket = dynamic_cast<Socket*>(file.get());
      if (socket != nullptr && socket->family == family)
        sockets[inode_of(system, thread, descriptor)] = socket;
    }
  }
  return sockets;
}

// Returns e.g. "0100007F:1F90" for a `struct sockaddr_in` or `sockaddr_in6`, which may be empty.
std::string endpoint_text(int family, std::string name) {
  name.resize(sizeof(sockaddr_in6));
  const std::size_t begin =
      family == AF_INET ? offsetof(sockaddr_in, sin_addr) : offsetof(sockaddr_in6, sin6_addr);
  const std::size_t size = family == AF_INET ? sizeof(in_addr) : sizeof(in6_addr);
  std::string text;
  for (std::size_t at = begin; at < begin + size; at += sizeof(std::uint32_t)) {
    std::uint32_t word = 0;
    std::memcpy(&word, &name[at], sizeof word);
    text += printed("%08X", word);
  }
  return text + printed(":%02X%02X", name[2] & 0xff, name[3] & 0xff);
}

int connection_state(System& system, Socket& socket) {
  if (socket.is_listening()) return TCP_LISTEN;
  if (socket.peer_name(false).empty()) return TCP_CLOSE;
  const bool has_ended = (socket.poll(system.kernel.tasks.threads().front()) & POLLRDHUP) != 0;
  return has_ended ? TCP_CLOSE_WAIT : TCP_ESTABLISHED;
}

template <int kFamily, int kKind>
std::string internet_sockets(System& system, const Location&) {
  std::string text =
      "  sl  local_address rem_address   st tx_queue rx_queue tr tm->when retrnsmt   uid  timeout "
      "inode\n";
  int slot = 0;
  for (const auto& [inode, socket] : open_sockets(system, kFamily)) {
    const std::string local = endpoint_text(kFamily, socket->local_name());
    const int state = connection_state(system, *socket);
    if (socket->kind != kKind || local.ends_with(":0000")) continue;
    if (kKind == SOCK_STREAM && state == TCP_CLOSE) continue;
    text +=
        printed("%4d: %s %s %02X %08zX:%08zX 00:00000000 00000000 %5u        0 %lu 1 %016x %s\n",
                slot++, local.c_str(), endpoint_text(kFamily, socket->peer_name(false)).c_str(),
                state, socket->unsent_bytes(), socket->readable_bytes(), kSandboxUser, inode, 0,
                kKind == SOCK_STREAM ? "20 0 0 10 -1" : "0");
  }
  return text;
}

std::string unix_sockets(System& system, const Location&) {
  constexpr int kAcceptsConnections = 0x10000, kUnconnected = 1, kConnected = 3;
  std::string text = "Num       RefCount Protocol Flags    Type St Inode Path\n";
  for (const auto& [inode, socket] : open_sockets(system, AF_UNIX)) {
    std::string path = socket->local_name().substr(sizeof(sa_family_t));
    if (!path.empty() && path.front() != '\0') path.resize(std::strlen(path.c_str()));
    std::ranges::replace(path, '\0', '@');
    text += printed("0000000000000000: 00000002 00000000 %08X %04X %02X %5lu%s%s\n",
                    socket->is_listening() ? kAcceptsConnections : 0, socket->kind,
                    socket->peer_name(false).empty() ? kUnconnected : kConnected, inode,
                    path.empty() ? "" : " ", path.c_str());
  }
  return text;
}

std::string socket_counts(System& system, const Location&) {
  const std::map<ino_t, Socket*> sockets = open_sockets(system, AF_INET);
  const long streams =
      std::ranges::count(sockets, SOCK_STREAM, [](const auto& each) { return each.second->kind; });
  return printed("sockets: used %zu\nTCP: inuse %ld orphan 0 tw 0 alloc %ld mem 0\n",
                 sockets.size() + open_sockets(system, AF_UNIX).size(), streams, streams) +
         printed("UDP: inuse %ld mem 0\nRAW: inuse 0\n", std::ssize(sockets) - streams);
}

std::string hardware_address(System& system, const Location&) {
  const std::uint32_t address = ip_address_of(system.kernel.node.id());
  return printed("02:00:%02x:%02x:%02x:%02x\n", address >> 24, address >> 16 & 0xff,
                 address >> 8 & 0xff, address & 0xff);
}

std::string ipv6_addresses(System& system, const Location&) {
  return if_inet6_text(system.network);
}

constexpr Entry kNetworkEntries[] = {
    {"/proc/net", Kind::link},
    {"/proc/PID/net/arp",
     "IP address       HW type     Flags       HW address            Mask     Device"},
    {"/proc/PID/net/dev",
     "Inter-|   Receive                                                |  Transmit\n"
     " face |bytes    packets errs drop fifo frame compressed multicast|"
     "bytes    packets errs drop fifo colls carrier compressed\n"
     "    lo: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0\n  eth0: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0"},
    {"/proc/PID/net/if_inet6", ipv6_addresses},
    {"/proc/PID/net/ipv6_route", ""},
    {"/proc/PID/net/netlink",
     "sk               Eth Pid        Groups   Rmem     Wmem     Dump  Locks    Drops    Inode"},
    {"/proc/PID/net/netstat",
     "TcpExt: ListenOverflows ListenDrops\nTcpExt: 0 0\n"
     "IpExt: InOctets OutOctets\nIpExt: 0 0"},
    {"/proc/PID/net/packet", Kind::absent},
    {"/proc/PID/net/psched", Kind::absent},
    {"/proc/PID/net/raw", internet_sockets<AF_INET, SOCK_RAW>},
    {"/proc/PID/net/raw6", internet_sockets<AF_INET6, SOCK_RAW>},
    {"/proc/PID/net/route",
     "Iface\tDestination\tGateway \tFlags\tRefCnt\tUse\tMetric\tMask\t\tMTU\tWindow\tIRTT\n"
     "eth0\t0000000A\t00000000\t0001\t0\t0\t0\t000000FF\t0\t0\t0"},
    {"/proc/PID/net/snmp",
     "Ip: Forwarding DefaultTTL\nIp: 2 64\n"
     "Tcp: ActiveOpens PassiveOpens AttemptFails EstabResets CurrEstab InSegs OutSegs RetransSegs "
     "InErrs OutRsts\nTcp: 0 0 0 0 0 0 0 0 0 0\n"
     "Udp: InDatagrams NoPorts InErrors OutDatagrams RcvbufErrors SndbufErrors\nUdp: 0 0 0 0 0 0"},
    {"/proc/PID/net/snmp6", ""},
    {"/proc/PID/net/sockstat", socket_counts},
    {"/proc/PID/net/sockstat6", Kind::absent},
    {"/proc/PID/net/tcp", internet_sockets<AF_INET, SOCK_STREAM>},
    {"/proc/PID/net/tcp6", internet_sockets<AF_INET6, SOCK_STREAM>},
    {"/proc/PID/net/udp", internet_sockets<AF_INET, SOCK_DGRAM>},
    {"/proc/PID/net/udp6", internet_sockets<AF_INET6, SOCK_DGRAM>},
    {"/proc/PID/net/unix", unix_sockets},

    {"/proc/sys/net/core/netdev_max_backlog", "1000"},
    {"/proc/sys/net/core/rmem_default", "212992"},
    {"/proc/sys/net/core/rmem_max", "212992"},
    {"/proc/sys/net/core/somaxconn", "4096"},
    {"/proc/sys/net/core/wmem_default", "212992"},
    {"/proc/sys/net/core/wmem_max", "212992"},
    {"/proc/sys/net/ipv4/ip_forward", "0"},
    {"/proc/sys/net/ipv4/ip_local_port_range", "32768\t60999"},
    {"/proc/sys/net/ipv4/tcp_fastopen", "0"},
    {"/proc/sys/net/ipv4/tcp_fin_timeout", "60"},
    {"/proc/sys/net/ipv4/tcp_keepalive_intvl", "75"},
    {"/proc/sys/net/ipv4/tcp_keepalive_probes", "9"},
    {"/proc/sys/net/ipv4/tcp_keepalive_time", "7200"},
    {"/proc/sys/net/ipv4/tcp_max_syn_backlog", "4096"},
    {"/proc/sys/net/ipv4/tcp_retries2", "15"},
    {"/proc/sys/net/ipv4/tcp_rmem", "4096\t131072\t6291456"},
    {"/proc/sys/net/ipv4/tcp_syn_retries", "6"},
    {"/proc/sys/net/ipv4/tcp_wmem", "4096\t16384\t4194304"},
    {"/proc/sys/net/ipv6/bindv6only", "0"},
    {"/proc/sys/net/ipv6/conf/all/disable_ipv6", "0"},

    {"/sys/class/net/eth0/address", hardware_address},
    {"/sys/class/net/eth0/ifindex", "2"},
    {"/sys/class/net/eth0/mtu", "1500"},
    {"/sys/class/net/eth0/operstate", "up"},
    {"/sys/class/net/lo/address", "00:00:00:00:00:00"},
    {"/sys/class/net/lo/ifindex", "1"},
    {"/sys/class/net/lo/mtu", "65536"},
    {"/sys/class/net/lo/operstate", "unknown"},
};

}  // namespace

std::span<const Entry> network_entries() { return kNetworkEntries; }

}  // namespace ordeal::sim::process::procfs
