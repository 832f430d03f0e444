#include "sim/real/address.hpp"

#include <boost/asio/ip/address.hpp>
#include <charconv>

namespace ordeal::sim::real {

std::optional<Address> Address::parse(std::string_view text) {
  const std::size_t colon = text.rfind(':');
  std::string_view host = colon == std::string_view::npos ? "127.0.0.1" : text.substr(0, colon);
  const bool is_bracketed = host.starts_with('[') && host.ends_with(']');
  if (is_bracketed) host = host.substr(1, host.size() - 2);
  if (host.empty() || (!is_bracketed && host.find_first_of(":/") != std::string_view::npos))
    return std::nullopt;
  Address address{std::string(host)};
  const char* end = text.data() + text.size();
  const auto parsed = std::from_chars(text.data() + (colon + 1), end, address.port);
  if (parsed.ptr != end || address.port == 0) return std::nullopt;
  return address;
}

std::string Address::text() const {
  const bool is_ipv6 = host.contains(':');
  return (is_ipv6 ? '[' + host + ']' : host) + ':' + std::to_string(port);
}

bool Address::is_loopback() const {
  boost::system::error_code error;
  return host == "localhost" || boost::asio::ip::make_address(host, error).is_loopback();
}

}  // namespace ordeal::sim::real
