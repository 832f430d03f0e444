// Conformance cases for host names and network interfaces.

#include <ifaddrs.h>
#include <net/if.h>
#include <netdb.h>

#include <initializer_list>

#include "tests/conformance/case.hpp"

namespace conformance {
namespace {

void show_address(const char* label, const sockaddr* address) {
  dprintf(1, "%s %s\n", label, inet_ntoa(reinterpret_cast<const sockaddr_in*>(address)->sin_addr));
}

void show_lookup(const char* name, int flags = 0) {
  addrinfo hints{}, *found = nullptr;
  hints.ai_family = AF_INET;
  hints.ai_flags = flags;
  if (getaddrinfo(name, "80", &hints, &found) == 0) return show_address(name, found->ai_addr);
  dprintf(1, "%s is unknown\n", name);
}

// Prints the first IPv4 address of an interface that has `flag`, from netlink and then from
// ioctl().
void show_interfaces(unsigned flag) {
  ifaddrs* each = nullptr;
  MUST(getifaddrs(&each));
  for (; each != nullptr; each = each->ifa_next) {
    if (each->ifa_addr == nullptr || each->ifa_addr->sa_family != AF_INET ||
        (each->ifa_flags & flag) == 0)
      continue;
    show_address(each->ifa_name, each->ifa_addr);
    show_address("mask", each->ifa_netmask);
    break;
  }
  const int s = socket(AF_INET, SOCK_DGRAM, 0);
  ifconf list{};
  MUST(ioctl(s, SIOCGIFCONF, &list));
  list.ifc_buf = static_cast<char*>(malloc(list.ifc_len));
  MUST(ioctl(s, SIOCGIFCONF, &list));
  for (std::size_t i = 0; i < list.ifc_len / sizeof(ifreq); ++i) {
    ifreq request = list.ifc_req[i];
    MUST(ioctl(s, SIOCGIFFLAGS, &request));
    if (request.ifr_flags & flag) return show_address(request.ifr_name, &list.ifc_req[i].ifr_addr);
  }
}

CASE(name_of_loopback) {
  show_lookup("localhost");
  show_lookup("192.0.2.1");
  show_lookup("text", AI_NUMERICHOST);
}

CASE(interface_list) { show_interfaces(IFF_LOOPBACK); }

CASE(interface_index) {
  SHOW(if_nametoindex("lo"));
  SHOW(if_nametoindex("missing"));
  SHOW(strcmp(if_indextoname(1, buffer), "lo"));
  SHOW(strcmp(if_nameindex()->if_name, "lo"));
}

PROBE(ipv6_names) {
  const auto print = [](const char* label, const sockaddr* address) {
    getnameinfo(address, sizeof(sockaddr_in6), buffer, 100, nullptr, 0, NI_NUMERICHOST);
    dprintf(1, "%s %s\n", label, buffer);
  };
  for (const char* name : {"n2", "localhost"}) {
    for (const int family : {AF_UNSPEC, AF_INET6}) {
      addrinfo hints{AI_ADDRCONFIG, family, SOCK_STREAM, 0, 0, nullptr, nullptr, nullptr}, *found;
      MUST(getaddrinfo(name, "80", &hints, &found));
      for (; found != nullptr; found = found->ai_next) print(name, found->ai_addr);
    }
  }
  ifaddrs* each = nullptr;
  for (MUST(getifaddrs(&each)); each != nullptr; each = each->ifa_next) {
    if (each->ifa_addr->sa_family == AF_INET6) print(each->ifa_name, each->ifa_addr);
  }
}

PROBE(node_names) {
  gethostname(buffer, 100);
  show_lookup(buffer, AI_ADDRCONFIG);
  show_lookup("n2");
  show_lookup("example.org");
  show_interfaces(IFF_BROADCAST);
}

}  // namespace
}  // namespace conformance
