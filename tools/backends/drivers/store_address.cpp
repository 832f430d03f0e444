#include "tools/backends/drivers/store_address.hpp"

#include <charconv>

namespace ordeal::tools {
namespace {

std::string decoded(std::string_view text) {
  std::string plain;
  while (!text.empty()) {
    int code = 0;
    const bool is_code =
        text[0] == '%' && text.size() > 2 &&
        std::from_chars(text.data() + 1, text.data() + 3, code, 16).ptr == text.data() + 3;
    plain += is_code ? static_cast<char>(code) : text[0];
    text.remove_prefix(is_code ? 3 : 1);
  }
  return plain;
}

// Returns the part of `text` before `separator`, and removes it and `separator` from `text`.
// Consumes all of `text` if `separator` is absent.
std::string_view cut(std::string_view& text, char separator) {
  const std::string_view before = text.substr(0, text.find(separator));
  text.remove_prefix(before.size() == text.size() ? before.size() : before.size() + 1);
  return before;
}

}  // namespace

StoreAddress read_store_address(std::string_view text) {
  StoreAddress address;
  if (const std::size_t at = text.find("://"); at != std::string_view::npos) {
    text.remove_prefix(at + 3);
  }
  std::string_view authority = cut(text, '/');
  address.name = decoded(cut(text, '?'));
  if (const std::size_t at = authority.rfind('@'); at != std::string_view::npos) {
    std::string_view credentials = authority.substr(0, at);
    authority.remove_prefix(at + 1);
    address.user = decoded(cut(credentials, ':'));
    address.password = decoded(credentials);
  }
  const std::size_t colon = authority.rfind(':');
  if (colon != std::string_view::npos && authority.find(']', colon) == std::string_view::npos) {
    std::from_chars(authority.data() + colon + 1, authority.data() + authority.size(),
                    address.port);
    authority = authority.substr(0, colon);
  }
  if (authority.starts_with('[') && authority.ends_with(']'))
    authority = authority.substr(1, authority.size() - 2);
  address.host = authority;
  return address;
}

}  // namespace ordeal::tools
