#include "sim/core/bytes.hpp"

#include "sim/core/described.hpp"
#include "sim/core/unicode.hpp"

namespace ordeal::sim {
namespace {

// Returns the length in bytes of the printable character that starts `text`, or 0 if there is none.
std::size_t printable_length(std::string_view text) {
  const CodePoint first = code_point_at(text, 0);
  return is_unprintable(first.code) ? 0 : first.bytes;
}

}  // namespace

void encode_large_integer(std::string& out, std::uint64_t value) {
  char bytes[10];
  std::size_t count = 0;
  while (value >= 0x80) {
    bytes[count++] = static_cast<char>((value & 0x7f) | 0x80);
    value >>= 7;
  }
  bytes[count++] = static_cast<char>(value);
  out.append(bytes, count);
}

bool decode_integer(std::string_view& in, std::uint64_t& value) {
  value = 0;
  for (unsigned shift = 0; shift < 64 && !in.empty(); shift += 7) {
    const auto byte = static_cast<unsigned char>(in.front());
    in.remove_prefix(1);
    if (shift == 63 && byte > 1) return false;
    value |= static_cast<std::uint64_t>(byte & 0x7f) << shift;
    if (byte < 0x80) return true;
  }
  return false;
}

std::string NodeNames::of(NodeId node) const {
  if (node == kNoNode) return "-";
  if (names != nullptr && node.value < names->size()) return (*names)[node.value];
  return "#" + std::to_string(node.value);
}

void add_identifier(std::string& out, std::string_view identifier, NodeNames names) {
  if (names.is_json) return add_quoted(out, identifier, names);
  out += identifier;
}

// A byte that is not part of a printable character is written as `\xff`. JSON has no such escape,
// so there the four characters are part of the string, except for ASCII, which has `\u001b`.
void add_quoted(std::string& out, std::string_view text, NodeNames names) {
  static constexpr std::string_view kDigits = "0123456789abcdef";
  out += '"';
  while (!text.empty()) {
    const char c = text.front();
    const auto byte = static_cast<unsigned char>(c);
    const std::size_t length = printable_length(text);
    if (c == '\\' || (c == '"' && names.is_json)) {
      out += {'\\', c};
    } else if (length > 0) {
      out += text.substr(0, length);
    } else if (c == '\n' || c == '\r' || c == '\t') {
      out += c == '\n' ? "\\n" : c == '\r' ? "\\r" : "\\t";
    } else {
      out += !names.is_json ? "\\x" : byte < 0x80 ? "\\u00" : "\\\\x";
      out += {kDigits[byte >> 4], kDigits[byte & 15]};
    }
    text.remove_prefix(length > 0 ? length : 1);
  }
  out += '"';
}

}  // namespace ordeal::sim
