#include "sim/process/interfaces.hpp"

#include <linux/rtnetlink.h>
#include <net/if.h>
#include <net/if_arp.h>
#include <netinet/in.h>
#include <sys/ioctl.h>

#include <cstddef>
#include <cstring>

#include "sim/process/pipe.hpp"

namespace ordeal::sim::process {
namespace {

constexpr std::uint8_t kPrefixBits = 8;  // The same for both networks.
constexpr std::uint32_t kNetworkMask = 0xff000000;

struct NetworkInterface {
  bool is_loopback() const { return (flags & IFF_LOOPBACK) != 0; }
  std::uint32_t broadcast() const { return is_loopback() ? 0 : address | ~kNetworkMask; }
  std::uint16_t hardware_type() const { return is_loopback() ? ARPHRD_LOOPBACK : ARPHRD_ETHER; }
  std::string hardware_address() const {
    return is_loopback() ? std::string(6, '\0') : std::string{2, 0} + bytes_of(htonl(address));
  }

  int index;
  std::string name;
  unsigned flags;
  std::uint32_t address;  // In host byte order.
  int mtu_bytes;
};

std::vector<NetworkInterface> interfaces_of(System& system) {
  return {
      {1, "lo", IFF_UP | IFF_RUNNING | IFF_LOOPBACK, INADDR_LOOPBACK, 65536},
      {2, "eth0", IFF_UP | IFF_RUNNING | IFF_BROADCAST, ip_address_of(system.node().id()), 1500}};
}

// Netlink

std::string netlink_attribute(std::uint16_t type, const std::string& value) {
  std::string bytes =
      bytes_of(rtattr{static_cast<std::uint16_t>(sizeof(rtattr) + value.size()), type}) + value;
  return bytes.append(-bytes.size() % RTA_ALIGNTO, '\0');
}

std::string link_message(const NetworkInterface& link) {
  return bytes_of(ifinfomsg{AF_UNSPEC, 0, link.hardware_type(), link.index, link.flags, 0}) +
         netlink_attribute(IFLA_IFNAME, link.name + '\0') +
         netlink_attribute(IFLA_MTU, bytes_of(link.mtu_bytes)) +
         netlink_attribute(IFLA_ADDRESS, link.hardware_address());
}

std::string address_message(const NetworkInterface& link) {
  const std::uint8_t scope = link.is_loopback() ? RT_SCOPE_HOST : RT_SCOPE_UNIVERSE;
  const std::string address = bytes_of(htonl(link.address));
  return bytes_of(ifaddrmsg{AF_INET, kPrefixBits, IFA_F_PERMANENT, scope,
                            static_cast<unsigned>(link.index)}) +
         netlink_attribute(IFA_ADDRESS, address) + netlink_attribute(IFA_LOCAL, address) +
         (link.is_loopback()
              ? ""
              : netlink_attribute(IFA_BROADCAST, bytes_of(htonl(link.broadcast())))) +
         netlink_attribute(IFA_LABEL, link.name + '\0');
}

// The interfaces never change, so a socket that subscribes to changes receives nothing.
class NetlinkSocket final : public Socket {
 public:
  NetlinkSocket(System& system, int socket_kind) : Socket(system, AF_NETLINK, socket_kind) {}

  Result bind(const SocketName& name) override {
    sockaddr_nl parsed{};
    if (name.bytes.copy(reinterpret_cast<char*>(&parsed), sizeof parsed) < sizeof parsed)
      return -EINVAL;
    if (parsed.nl_pid != 0) port_ = parsed.nl_pid;
    return 0;
  }
  Result connect(const SocketName&) override { return 0; }
  Result shut_down(bool, bool) override { return -EOPNOTSUPP; }
  std::string local_name() const override { return bytes_of(sockaddr_nl{AF_NETLINK, 0, port_, 0}); }
  std::string peer_name(bool) const override { return sender_name(); }
  std::string sender_name() const override { return bytes_of(sockaddr_nl{AF_NETLINK, 0, 0, 0}); }
  std::uint32_t poll(Thread&) override { return POLLOUT | (replies_.has_input() ? POLLIN : 0U); }
  Result read(std::string& out, std::size_t limit, bool peek) override {
    return replies_.read(out, limit, peek);
  }

  Result write(std::string_view bytes) override {
    nlmsghdr request{};
    if (bytes.size() <= sizeof request) return -EINVAL;
    std::memcpy(&request, bytes.data(), sizeof request);
    const bool lists_links = request.nlmsg_type == RTM_GETLINK;
    const bool lists_addresses = request.nlmsg_type == RTM_GETADDR;
    // The list of routes is empty, because all nodes are neighbors and there is no gateway.
    const bool is_known = lists_links || lists_addresses || request.nlmsg_type == RTM_GETROUTE;
    if ((request.nlmsg_flags & NLM_F_DUMP) == 0 || !is_known) {
      system().report_unsupported("netlink request " + std::to_string(request.nlmsg_type) +
                                  " (refused)");
      return -EOPNOTSUPP;
    }
    const auto reply = [&](std::uint16_t type, const std::string& body) {
      const auto size = static_cast<std::uint32_t>(sizeof(nlmsghdr) + body.size());
      replies_.write(bytes_of(nlmsghdr{size, type, NLM_F_MULTI, request.nlmsg_seq, port_}) + body,
                     0);
    };
    for (const NetworkInterface& link : interfaces_of(system())) {
      if (lists_links) reply(RTM_NEWLINK, link_message(link));
      if (lists_addresses && bytes[sizeof request] != AF_INET6)
        reply(RTM_NEWADDR, address_message(link));
    }
    reply(NLMSG_DONE, bytes_of(0));
    return std::ssize(bytes);
  }

 private:
  std::uint32_t port_ = static_cast<std::uint32_t>(system().next_sequence_number());
  Channel replies_{SIZE_MAX, true, this, this};
};

// ioctl(2)

std::string interface_address(std::uint32_t address) {
  return bytes_of(sockaddr_in{AF_INET, 0, {htonl(address)}, {}});
}

// Returns a `struct ifreq`.
std::string interface_record(const NetworkInterface& link, const std::string& value) {
  std::string record = link.name;
  record.resize(IFNAMSIZ);
  return (record + value).append(sizeof(ifreq) - IFNAMSIZ - value.size(), '\0');
}

Result list_interfaces(Call& call, Pointer<ifconf> argument) {
  const ifconf list = argument.get();
  std::string records;
  for (const NetworkInterface& link : interfaces_of(call.system)) {
    if (list.ifc_buf != nullptr && static_cast<int>(records.size() + sizeof(ifreq)) > list.ifc_len)
      break;
    records += interface_record(link, interface_address(link.address));
  }
  if (list.ifc_buf != nullptr) call.tracee.write(reinterpret_cast<Address>(list.ifc_buf), records);
  argument.as<int>(offsetof(ifconf, ifc_len)).put(static_cast<int>(records.size()));
  return 0;
}

std::optional<std::string> interface_property(const NetworkInterface& link, int request) {
  switch (request) {
    case SIOCGIFADDR:
      return interface_address(link.address);
    case SIOCGIFBRDADDR:
      return interface_address(link.broadcast());
    case SIOCGIFFLAGS:
      return bytes_of(link.flags);
    case SIOCGIFHWADDR:
      return bytes_of(link.hardware_type()) + link.hardware_address();
    case SIOCGIFINDEX:
    case SIOCGIFNAME:
      return bytes_of(link.index);
    case SIOCGIFMTU:
      return bytes_of(link.mtu_bytes);
    case SIOCGIFNETMASK:
      return interface_address(kNetworkMask);
    default:
      return std::nullopt;
  }
}

}  // namespace

std::shared_ptr<Socket> make_netlink_socket(System& system, int kind) {
  return std::make_shared<NetlinkSocket>(system, kind);
}

std::optional<Result> query_interfaces(Call& call, int request, Pointer<> argument) {
  if (request == SIOCGIFCONF) return list_interfaces(call, argument.as<ifconf>());
  for (const NetworkInterface& link : interfaces_of(call.system)) {
    const std::optional<std::string> value = interface_property(link, request);
    if (!value) return std::nullopt;
    const bool matches = request == SIOCGIFNAME
                             ? argument.as<int>(IFNAMSIZ).get() == link.index
                             : call.tracee.read_string(argument.address()) == link.name;
    if (!matches) continue;
    argument.write(interface_record(link, *value));
    return 0;
  }
  return -ENODEV;
}

}  // namespace ordeal::sim::process
