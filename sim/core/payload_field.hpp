#pragma once
// Allows a Payload to be a field of a described struct, so that a message or trace event can carry
// a value whose type is opaque to the code that forwards it. Such a field can be hashed, printed
// and sent, but not written to disk with encode(). Include this header wherever such a struct is
// sent or emitted.

#include <string>

#include "sim/core/payload.hpp"

namespace ordeal::sim {

// Overloads of the templates in described.hpp and wire.hpp, selected for Payload fields.
inline void add_to_hash(Hasher& hasher, const Payload& value) {
  hasher.add(value ? value.type().name_hash : 0);
  hasher.add(value ? value.content_hash() : 0);
}
inline void add_to_text(std::string& out, const Payload& value, NodeNames names) {
  out += value ? value.text(names) : names.is_json ? "null" : "nil";
}
inline void transmit_field(Wire& wire, std::string_view /*name*/, Payload& value) {
  wire.transmit_payload(value);
}

}  // namespace ordeal::sim
