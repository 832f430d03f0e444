#pragma once
// Defines Bytes, a field type for content that a library has serialized itself. Unlike a
// std::string, it prints as hexadecimal and the fault `corrupt` can flip any of its bits.
//
//   struct Packet {
//     sim::Bytes body;
//   };
//   BOOST_DESCRIBE_STRUCT(Packet, (), (body))
//   ... node.send(to, Packet{sim::Bytes(buffer, length)});

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>

#include "sim/core/bytes.hpp"
#include "sim/core/wire.hpp"

namespace ordeal::sim {

/// An opaque byte string in a message, a trace event or a record on the disk.
struct Bytes {
  Bytes() = default;
  explicit Bytes(std::string bytes) : content(std::move(bytes)) {}
  /// Copies `size` bytes. `begin` may be null if `size` is 0.
  Bytes(const void* begin, std::size_t size)
      : content(std::string_view(static_cast<const char*>(begin), size)) {}
  bool operator==(const Bytes&) const = default;

  std::string content;
};

// Overloads of the templates in described.hpp, bytes.hpp and wire.hpp, selected for Bytes fields.
inline void add_to_hash(Hasher& hasher, const Bytes& value) { add_to_hash(hasher, value.content); }
inline void encode(std::string& out, const Bytes& value) { encode(out, value.content); }
[[nodiscard]] inline bool decode(std::string_view& in, Bytes& value) {
  return decode(in, value.content);
}

/// Appends `<0a1b>`, or for more than 12 bytes their beginning and size, `<0a1b... 120 bytes>`. The
/// JSON form is a string with the hexadecimal digits of all bytes.
inline void add_to_text(std::string& out, const Bytes& value, NodeNames names = {}) {
  constexpr std::string_view kDigits = "0123456789abcdef";
  constexpr std::size_t kShownMax = 12;
  const std::string_view all = value.content;
  const std::string_view shown = names.is_json ? all : all.substr(0, kShownMax);
  out += names.is_json ? '"' : '<';
  for (const char byte : shown) {
    out += kDigits[static_cast<unsigned char>(byte) >> 4];
    out += kDigits[static_cast<unsigned char>(byte) & 15];
  }
  if (shown.size() < all.size()) out += "... " + std::to_string(all.size()) + " bytes";
  out += names.is_json ? '"' : '>';
}

inline void transmit_field(Wire& wire, std::string_view name, Bytes& value) {
  wire.transmit_string(name, value.content, 8);
}

}  // namespace ordeal::sim
