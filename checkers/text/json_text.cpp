#include "checkers/text/json_text.hpp"

#include "checkers/text/utf8.hpp"

namespace ordeal::checkers {

void add_json_text(std::string& out, std::string_view text) {
  constexpr std::string_view kEscaped = "\"\\\b\f\n\r\t";
  constexpr std::string_view kLetters = "\"\\bfnrt";
  constexpr std::string_view kHex = "0123456789abcdef";
  out += '"';
  for (std::size_t size = 1; !text.empty(); text.remove_prefix(size)) {
    const auto byte = static_cast<unsigned char>(text[0]);
    size = byte < 0x80 ? 1 : broken_code_point_size(text);
    if (byte >= 0x80) {
      out += code_point_size(text) == 0 ? "\xEF\xBF\xBD" : text.substr(0, size);
    } else if (byte >= 0x20 && byte != '"' && byte != '\\') {
      out += text[0];
    } else if (const std::size_t index = kEscaped.find(text[0]); index != std::string_view::npos) {
      out += {'\\', kLetters[index]};
    } else {
      out += {'\\', 'u', '0', '0', kHex[byte / 16], kHex[byte % 16]};
    }
  }
  out += '"';
}

}  // namespace ordeal::checkers
