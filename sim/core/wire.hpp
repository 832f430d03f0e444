#pragma once
// Models a message on the wire: computes its encoded size and optionally flips one bit, both based
// on the message's description (see described.hpp). Only booleans and the lowest byte of an integer
// can be corrupted. Lengths, strings, enumerators, node ids and map keys never change, so a
// corrupted message can still be parsed.

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>

#include "sim/core/described.hpp"

namespace ordeal::sim {

/// Visits the fields of one message in order, accumulating its size and applying at most one bit
/// flip.
class Wire {
 public:
  /// Only bits in fields named `field` can flip, or in any field if `field` is empty. `flip` is the
  /// zero-based index, among those bits, of the bit to flip.
  /// REQUIRES: the string behind `field` outlives this object.
  explicit Wire(std::string_view field = {}, std::optional<std::uint64_t> flip = {})
      : field_(field), flip_(flip) {}

  /// Adds the encoded size of `value` and returns the value as received. Only its lowest `bits`
  /// bits can flip.
  std::uint64_t transmit_number(std::string_view field, std::uint64_t value, unsigned bits = 8);
  /// Adds `count` bytes that cannot be corrupted.
  void transmit_bytes(std::uint64_t count) { size_ += count; }

  /// Returns the number of bytes that encode() would have written so far.
  std::uint64_t size() const { return size_; }
  /// Returns the number of flippable bits seen so far.
  std::uint64_t bit_count() const { return bit_count_; }
  /// Returns a description of the flip, e.g. "value 5 arrives as 7". Empty if no bit has flipped.
  const std::string& damage() const { return damage_; }

 private:
  std::string_view field_;
  std::optional<std::uint64_t> flip_;
  std::uint64_t size_ = 0;
  std::uint64_t bit_count_ = 0;
  std::string damage_;
};

/// Passes `value` through `wire` and updates it in place to the value as received. Const values
/// only contribute to the size.
template <class Field>
[[gnu::cold]] void transmit_field(Wire& wire, std::string_view name, Field& value) {
  using namespace described_detail;
  using T = std::remove_const_t<Field>;
  if constexpr (std::is_integral_v<T> && !std::is_const_v<Field>) {
    const unsigned bits = std::is_same_v<T, bool> ? 1 : 8;
    value = static_cast<T>(wire.transmit_number(name, static_cast<std::uint64_t>(value), bits));
  } else if constexpr (std::is_integral_v<T> || std::is_enum_v<T>) {
    wire.transmit_number(name, static_cast<std::uint64_t>(value), 0);
  } else if constexpr (std::is_same_v<T, NodeId>) {
    wire.transmit_number(name, value.value, 0);
  } else if constexpr (IsDuration<T>::value) {
    wire.transmit_number(name, static_cast<std::uint64_t>(value.count()), 0);
  } else if constexpr (std::is_same_v<T, std::string> || std::is_same_v<T, std::vector<bool>>) {
    wire.transmit_bytes(wire.transmit_number(name, value.size(), 0));
  } else if constexpr (IsOptional<T>::value) {
    wire.transmit_bytes(1);
    if (value) transmit_field(wire, name, *value);
  } else if constexpr (IsPair<T>::value) {
    transmit_field(wire, name, value.first);
    transmit_field(wire, name, value.second);
  } else if constexpr (IsVector<T>::value || IsMap<T>::value) {
    wire.transmit_number(name, value.size(), 0);
    for (auto& element : value) transmit_field(wire, name, element);
  } else {
    for_each_member(value,
                    [&](std::string_view own, auto& field) { transmit_field(wire, own, field); });
  }
}

}  // namespace ordeal::sim
