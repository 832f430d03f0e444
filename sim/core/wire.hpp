#pragma once
// Passes a message through a wire, field by field, based on its description (see described.hpp).
// The simulated wire computes the encoded size and optionally flips one bit. Only booleans and the
// lowest byte of an integer can be corrupted. Lengths, strings, enumerators, node ids and map keys
// never change, so a corrupted message can still be parsed.
//
// The encoder and the decoder for real connections (sim/real/codec.hpp) are wires too, so that one
// traversal is compiled for each message type.

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>

#include "sim/core/described.hpp"

namespace ordeal::sim {

class Payload;

/// Visits the fields of one message in order, accumulating its size and applying at most one bit
/// flip. Each transmit method receives a value as sent, and yields it as received.
class Wire {
 public:
  /// Only bits in fields named `field` can flip, or in any field if `field` is empty. `flip` is the
  /// zero-based index, among those bits, of the bit to flip.
  /// REQUIRES: the string behind `field` outlives this object.
  explicit Wire(std::string_view field = {}, std::optional<std::uint64_t> flip = {})
      : field_(field), flip_(flip) {}
  virtual ~Wire() = default;

  /// Only the lowest `bits` bits of `value` can flip.
  virtual std::uint64_t transmit_number(std::string_view field, std::uint64_t value,
                                        unsigned bits = 8);
  /// The length of `text` cannot change, and only the lowest `bits` bits of each byte can flip.
  virtual void transmit_string(std::string_view field, std::string& text, unsigned bits = 0);
  /// Transmits the number of a container's elements, each of which occupies `element_bytes`.
  virtual std::size_t transmit_count(std::size_t count, std::size_t element_bytes);
  virtual void transmit_node(NodeId& node);
  virtual void transmit_payload(Payload& payload);
  /// Adds `count` bytes that cannot be corrupted.
  void transmit_bytes(std::uint64_t count) { size_ += count; }

  /// These two enclose the fields of a struct.
  virtual void begin_struct() {}
  virtual void end_struct() {}
  /// Returns false if the current struct ends here, because its sender knows fewer fields.
  virtual bool has_field() const { return true; }
  /// Returns true if the values come from elsewhere, so that those passed in are meaningless.
  virtual bool is_decoding() const { return false; }
  /// Reports that the last value received is not valid for its type.
  virtual void reject() {}
  /// No bit flips between a call with 1 and the matching call with -1.
  void protect(int change) { protection_ += change; }

  /// Returns the number of bytes that encode() would have written so far.
  std::uint64_t size() const { return size_; }
  /// Returns the number of flippable bits seen so far.
  std::uint64_t bit_count() const { return bit_count_; }
  /// Returns a description of the flip, e.g. "value 5 arrives as 7". Empty if no bit has flipped.
  const std::string& damage() const { return damage_; }

 private:
  std::string_view field_;
  std::optional<std::uint64_t> flip_;
  int protection_ = 0;
  std::uint64_t size_ = 0;
  std::uint64_t bit_count_ = 0;
  std::string damage_;
};

template <class T>
[[gnu::cold]] void transmit_field(Wire& wire, std::string_view name, T& value);

namespace wire_detail {

template <class T>
void transmit_scalar(Wire& wire, std::string_view name, T& value, unsigned bits) {
  const std::uint64_t word = wire.transmit_number(name, static_cast<std::uint64_t>(value), bits);
  if constexpr (boost::describe::has_describe_enumerators<T>::value) {
    bool is_known = false;
    boost::mp11::mp_for_each<boost::describe::describe_enumerators<T>>(
        [&](auto known) { is_known |= static_cast<std::uint64_t>(known.value) == word; });
    if (!is_known) return wire.reject();
  }
  value = static_cast<T>(word);
  if (static_cast<std::uint64_t>(value) != word) wire.reject();
}

template <class T>
void transmit_vector(Wire& wire, std::string_view name, std::vector<T>& elements) {
  const std::size_t count = wire.transmit_count(elements.size(), sizeof(T));
  if (wire.is_decoding()) elements = std::vector<T>(count);
  for (auto&& element : elements) {
    if constexpr (std::is_same_v<T, bool>) {
      bool bit = element;
      transmit_scalar(wire, name, bit, 0);
      element = bit;
    } else {
      transmit_field(wire, name, element);
    }
  }
}

template <class K, class V>
void transmit_map(Wire& wire, std::string_view name, std::map<K, V>& entries) {
  const std::size_t count = wire.transmit_count(entries.size(), sizeof(K) + sizeof(V));
  if (wire.is_decoding()) entries.clear();
  auto entry = entries.begin();
  for (std::size_t i = 0; i < count; ++i, ++entry) {
    K key = wire.is_decoding() ? K{} : entry->first;
    wire.protect(1);
    transmit_field(wire, name, key);
    wire.protect(-1);
    if (wire.is_decoding()) entry = entries.insert({std::move(key), V{}}).first;
    transmit_field(wire, name, entry->second);
  }
  if (entries.size() != count) wire.reject();  // a key occurred twice
}

}  // namespace wire_detail

/// Passes `value` through `wire` and updates it in place to the value as received.
template <class T>
void transmit_field(Wire& wire, std::string_view name, T& value) {
  using namespace described_detail;
  if constexpr (std::is_integral_v<T> || std::is_enum_v<T>) {
    wire_detail::transmit_scalar(wire, name, value,
                                 std::is_enum_v<T>         ? 0
                                 : std::is_same_v<T, bool> ? 1
                                                           : 8);
  } else if constexpr (std::is_same_v<T, NodeId>) {
    wire.transmit_node(value);
  } else if constexpr (IsDuration<T>::value) {
    typename T::rep count = value.count();
    wire_detail::transmit_scalar(wire, name, count, 0);
    value = T(count);
  } else if constexpr (std::is_same_v<T, std::string>) {
    wire.transmit_string(name, value);
  } else if constexpr (IsOptional<T>::value) {
    bool has_value = value.has_value();
    wire_detail::transmit_scalar(wire, name, has_value, 0);
    if (wire.is_decoding()) value = has_value ? T(typename T::value_type{}) : T();
    if (value) transmit_field(wire, name, *value);
  } else if constexpr (IsPair<T>::value) {
    transmit_field(wire, name, value.first);
    transmit_field(wire, name, value.second);
  } else if constexpr (IsVector<T>::value) {
    wire_detail::transmit_vector(wire, name, value);
  } else if constexpr (IsMap<T>::value) {
    wire_detail::transmit_map(wire, name, value);
  } else {
    wire.begin_struct();
    for_each_member(value, [&](std::string_view own, auto& field) {
      if (wire.has_field()) transmit_field(wire, own, field);
    });
    wire.end_struct();
  }
}

}  // namespace ordeal::sim
