#include "tools/record/drivers/store_address.hpp"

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

// Returns the part of `text` before `mark`, and removes it and `mark` from `text`. Consumes all of
// `text` if `mark` is absent.
std::string_view cut(std::string_view& text, char mark) {
  const std::string_view before = text.substr(0, text.find(mark));
  text.remove_prefix(before.size() == text.size() ? before.size() : before.size() + 1);
  return before;
}

}  // namespace

StoreAddress read_store_address(std::string_view text) {
  StoreAddress address;
  if (const std::size_t at = text.find("://"); at != std::string_view::npos) {
    text.remove_prefix(at + 3);
  }
  std::string_view place = cut(text, '/');
  address.name = decoded(cut(text, '?'));
  if (const std::size_t at = place.rfind('@'); at != std::string_view::npos) {
    std::string_view who = place.substr(0, at);
    place.remove_prefix(at + 1);
    address.user = decoded(cut(who, ':'));
    address.password = decoded(who);
  }
  const std::size_t colon = place.rfind(':');
  if (colon != std::string_view::npos && place.find(']', colon) == std::string_view::npos) {
    std::from_chars(place.data() + colon + 1, place.data() + place.size(), address.port);
    place = place.substr(0, colon);
  }
  if (place.starts_with('[') && place.ends_with(']')) place = place.substr(1, place.size() - 2);
  address.host = place;
  return address;
}

}  // namespace ordeal::tools
