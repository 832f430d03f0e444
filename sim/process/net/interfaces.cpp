#include "sim/process/net/interfaces.hpp"

#include <linux/rtnetlink.h>
#include <linux/sockios.h>
#include <net/if.h>
#include <net/if_arp.h>
#include <netinet/in.h>
#include <sys/ioctl.h>

#include <cstddef>
#include <cstdio>

#include "sim/process/kernel/pipe.hpp"

namespace ordeal::sim::process {
namespace {

constexpr std::uint32_t kNetworkMask = 0xff000000;  // The same for both IPv4 networks.
constexpr int kTransmitQueueLength = 1000;

struct NetworkInterface {
  bool is_loopback() const { return (flags & IFF_LOOPBACK) != 0; }
  std::uint32_t broadcast() const { return is_loopback() ? 0 : address | ~kNetworkMask; }
  std::uint16_t hardware_type() const { return is_loopback() ? ARPHRD_LOOPBACK : ARPHRD_ETHER; }
  std::string hardware_address() const {
    return is_loopback() ? std::string(6, '\0') : std::string{2, 0} + bytes_of(htonl(address));
  }
  IpAddress ip(bool is_v4) const {
    if (is_loopback()) return IpAddress::loopback(is_v4);
    return IpAddress::of(IpAddress::v4(address).node(), is_v4);
  }
  std::uint8_t prefix_bits(bool is_v4) const { return is_v4 ? 8 : is_loopback() ? 128 : 64; }

  int index;
  std::string name;
  unsigned flags;
  std::uint32_t address;  // In host byte order.
  int mtu_bytes;
};

std::vector<NetworkInterface> interfaces_of(NetworkStack& network) {
  return {{kLoopbackIndex, "lo", IFF_UP | IFF_RUNNING | IFF_LOOPBACK, INADDR_LOOPBACK,
           kLoopbackMtuBytes},
          {kEthernetIndex, "eth0", IFF_UP | IFF_RUNNING | IFF_BROADCAST,
           ip_address_of(network.kernel.node.id()), kEthernetMtuBytes}};
}

// Netlink

std::string netlink_attribute(std::uint16_t type, const std::string& value) {
  std::string bytes =
      bytes_of(rtattr{static_cast<std::uint16_t>(sizeof(rtattr) + value.size()), type}) + value;
  return bytes.append(-bytes.size() % RTA_ALIGNTO, '\0');
}

std::string address_attribute(std::uint16_t type, const IpAddress& address) {
  return netlink_attribute(type,
                           address.is_v4() ? bytes_of(address.as_v4()) : bytes_of(address.as_v6()));
}

std::string link_message(const NetworkInterface& link) {
  constexpr unsigned kLowerUp = 1 << 16;  // IFF_LOWER_UP
  constexpr char kUp = 6;                 // IF_OPER_UP
  return bytes_of(
             ifinfomsg{AF_UNSPEC, 0, link.hardware_type(), link.index, link.flags | kLowerUp, 0}) +
         netlink_attribute(IFLA_IFNAME, link.name + '\0') +
         netlink_attribute(IFLA_MTU, bytes_of(link.mtu_bytes)) +
         netlink_attribute(IFLA_TXQLEN, bytes_of(kTransmitQueueLength)) +
         netlink_attribute(IFLA_OPERSTATE, {link.is_loopback() ? '\0' : kUp}) +
         netlink_attribute(IFLA_ADDRESS, link.hardware_address());
}

std::string address_message(const NetworkInterface& link, bool is_v4) {
  const std::uint8_t scope = link.is_loopback() ? RT_SCOPE_HOST : RT_SCOPE_UNIVERSE;
  const std::uint8_t family = is_v4 ? AF_INET : AF_INET6;
  std::string message = bytes_of(ifaddrmsg{family, link.prefix_bits(is_v4), IFA_F_PERMANENT, scope,
                                           static_cast<unsigned>(link.index)}) +
                        address_attribute(IFA_ADDRESS, link.ip(is_v4));
  if (!is_v4) return message;
  message += address_attribute(IFA_LOCAL, link.ip(true));
  if (!link.is_loopback())
    message += address_attribute(IFA_BROADCAST, IpAddress::v4(link.broadcast()));
  return message + netlink_attribute(IFA_LABEL, link.name + '\0');
}

// Describes the route to the network of `link`. There is no gateway.
std::string route_message(const NetworkInterface& link, bool is_v4) {
  const std::uint8_t family = is_v4 ? AF_INET : AF_INET6;
  const IpAddress network =
      is_v4 ? IpAddress::v4(link.address & kNetworkMask) : IpAddress{link.ip(false).high, 0};
  return bytes_of(rtmsg{family, link.prefix_bits(is_v4), 0, 0, RT_TABLE_MAIN, RTPROT_KERNEL,
                        RT_SCOPE_LINK, RTN_UNICAST, 0}) +
         address_attribute(RTA_DST, network) + address_attribute(RTA_PREFSRC, link.ip(is_v4)) +
         netlink_attribute(RTA_OIF, bytes_of(link.index));
}

// Returns the messages that answer a request for a list. `family` may be AF_UNSPEC.
std::vector<std::string> dump_messages(NetworkStack& network, int request, int family) {
  std::vector<std::string> messages;
  for (const bool is_v4 : {true, false}) {
    const bool is_wanted = family != (is_v4 ? AF_INET6 : AF_INET);
    for (const NetworkInterface& link : interfaces_of(network)) {
      if (request == RTM_GETLINK && is_v4) messages.push_back(link_message(link));
      if (request == RTM_GETADDR && is_wanted) messages.push_back(address_message(link, is_v4));
      if (request == RTM_GETROUTE && is_wanted && !link.is_loopback())
        messages.push_back(route_message(link, is_v4));
    }
  }
  return messages;
}

// The interfaces never change, so a socket that subscribes to changes receives nothing.
class NetlinkSocket final : public Socket {
 public:
  NetlinkSocket(NetworkStack& network, int socket_kind)
      : Socket(network, AF_NETLINK, socket_kind) {}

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

  Result send(std::string_view bytes, const Envelope&) override {
    if (bytes.size() <= sizeof(nlmsghdr)) return -EINVAL;
    const auto request = object_from<nlmsghdr>(bytes);
    const std::string_view body = bytes.substr(sizeof request);
    const int type = request.nlmsg_type;
    const bool is_dump = (request.nlmsg_flags & NLM_F_DUMP) != 0;
    if (is_dump && (type == RTM_GETLINK || type == RTM_GETADDR || type == RTM_GETROUTE)) {
      for (const std::string& message : dump_messages(network(), type, body[0])) {
        reply(request, type - (RTM_GETLINK - RTM_NEWLINK), NLM_F_MULTI, message);
      }
      reply(request, NLMSG_DONE, NLM_F_MULTI, bytes_of(0));
    } else if (type == RTM_GETLINK) {
      describe_link(request, body);
    } else {
      kernel().report_unsupported("netlink request " + std::to_string(type) + " (refused)");
      return -EOPNOTSUPP;
    }
    return std::ssize(bytes);
  }

 private:
  void reply(const nlmsghdr& request, int type, std::uint16_t reply_flags,
             const std::string& body) {
    const nlmsghdr header{static_cast<std::uint32_t>(sizeof header + body.size()),
                          static_cast<std::uint16_t>(type), reply_flags, request.nlmsg_seq, port_};
    replies_.write(bytes_of(header) + body, 0);
  }

  // Answers a request for one link, by its index or by its name.
  void describe_link(const nlmsghdr& request, std::string_view body) {
    int error = -ENODEV;
    for (const NetworkInterface& link : interfaces_of(network())) {
      const bool is_named = body.contains(bytes_of(std::uint16_t{IFLA_IFNAME}) + link.name + '\0');
      if (!is_named && object_from<ifinfomsg>(body).ifi_index != link.index) continue;
      reply(request, RTM_NEWLINK, 0, link_message(link));
      error = 0;
    }
    if (error != 0 || (request.nlmsg_flags & NLM_F_ACK) != 0) {
      reply(request, NLMSG_ERROR, 0, bytes_of(nlmsgerr{error, request}));
    }
  }

  std::uint32_t port_ = static_cast<std::uint32_t>(kernel().sequence.next());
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

Result list_interfaces(NetworkStack& network, const Tracee& tracee, Pointer<ifconf> argument) {
  const ifconf list = argument.get();
  std::string records;
  for (const NetworkInterface& link : interfaces_of(network)) {
    if (list.ifc_buf != nullptr && static_cast<int>(records.size() + sizeof(ifreq)) > list.ifc_len)
      break;
    records += interface_record(link, interface_address(link.address));
  }
  if (list.ifc_buf != nullptr) tracee.write(reinterpret_cast<Address>(list.ifc_buf), records);
  argument.as<int>(offsetof(ifconf, ifc_len)).put(static_cast<int>(records.size()));
  return 0;
}

std::optional<std::string> interface_property(const NetworkInterface& link, int request) {
  switch (request) {
    case SIOCGIFADDR:
    case SIOCGIFDSTADDR:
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
    case SIOCGIFMAP:
    case SIOCGIFMETRIC:
      return "";
    case SIOCGIFTXQLEN:
      return bytes_of(kTransmitQueueLength);
    case SIOCGIFMTU:
      return bytes_of(link.mtu_bytes);
    case SIOCGIFNETMASK:
      return interface_address(kNetworkMask);
    default:
      return std::nullopt;
  }
}

std::optional<Result> query_interfaces(NetworkStack& network, const Tracee& tracee, int request,
                                       Pointer<> argument) {
  if (request == SIOCGIFCONF) return list_interfaces(network, tracee, argument.as<ifconf>());
  for (const NetworkInterface& link : interfaces_of(network)) {
    const std::optional<std::string> value = interface_property(link, request);
    if (!value) return std::nullopt;
    const bool matches = request == SIOCGIFNAME
                             ? argument.as<int>(IFNAMSIZ).get() == link.index
                             : tracee.read_string(argument.address()) == link.name;
    if (!matches) continue;
    argument.write(interface_record(link, *value));
    return 0;
  }
  return -ENODEV;
}

}  // namespace

std::shared_ptr<Socket> make_netlink_socket(NetworkStack& network, int kind) {
  return std::make_shared<NetlinkSocket>(network, kind);
}

std::optional<Result> query_socket(NetworkStack& network, const Tracee& tracee,
                                   const Socket& socket, unsigned request, Pointer<> argument) {
  if (request == SIOCETHTOOL) return -EOPNOTSUPP;  // The interfaces have no driver.
  if (request != SIOCOUTQ && request != SIOCATMARK) {
    return query_interfaces(network, tracee, static_cast<int>(request), argument);
  }
  argument.as<int>().put(request == SIOCOUTQ ? static_cast<int>(socket.unsent_bytes()) : 0);
  return 0;
}

std::string if_inet6_text(NetworkStack& network) {
  constexpr unsigned kHostScope = 0x10;  // IPV6_ADDR_LOOPBACK
  std::string text;
  for (const NetworkInterface& link : interfaces_of(network)) {
    char line[80];
    std::snprintf(line, sizeof line, "%016lx%016lx %02x %02x %02x %02x %8s\n", link.ip(false).high,
                  link.ip(false).low, link.index, link.prefix_bits(false),
                  link.is_loopback() ? kHostScope : 0, IFA_F_PERMANENT, link.name.c_str());
    text += line;
  }
  return text;
}

}  // namespace ordeal::sim::process
