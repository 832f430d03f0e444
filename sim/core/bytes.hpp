#pragma once
// Serializes described values (see described.hpp) for the network and the disk. Integers are
// little-endian base-128 varints, and strings and containers are length-prefixed. decode() is the
// inverse of encode() and fails safely on malformed input.

#include <cstdint>
#include <string>
#include <string_view>

#include "sim/core/described.hpp"

namespace ordeal::sim {

/// Both functions append `value` as a varint of 1 to 10 bytes. encode_integer() handles the common
/// case, values below 128, inline.
void encode_large_integer(std::string& out, std::uint64_t value);
inline void encode_integer(std::string& out, std::uint64_t value) {
  if (value >= 0x80) return encode_large_integer(out, value);
  out.push_back(static_cast<char>(value));
}

/// Consumes one varint from the front of `in`. Returns false, leaving `in` unspecified, if the
/// varint is truncated or overflows 64 bits.
bool decode_integer(std::string_view& in, std::uint64_t& value);

/// Appends the encoding of `value` to `out`.
template <class T>
void encode(std::string& out, const T& value) {
  using namespace described_detail;
  if constexpr (std::is_integral_v<T> || std::is_enum_v<T>) {
    encode_integer(out, static_cast<std::uint64_t>(value));
  } else if constexpr (std::is_same_v<T, NodeId>) {
    encode_integer(out, value.value);
  } else if constexpr (std::is_same_v<T, std::string>) {
    encode_integer(out, value.size());
    out += value;
  } else if constexpr (IsDuration<T>::value) {
    encode_integer(out, static_cast<std::uint64_t>(value.count()));
  } else if constexpr (IsOptional<T>::value) {
    encode_integer(out, value.has_value() ? 1 : 0);
    if (value) encode(out, *value);
  } else if constexpr (IsPair<T>::value) {
    encode(out, value.first);
    encode(out, value.second);
  } else if constexpr (IsVector<T>::value || IsMap<T>::value) {
    encode_integer(out, value.size());
    for (const auto& element : value) encode(out, element);
  } else {
    for_each_member(value, [&](std::string_view, const auto& field) { encode(out, field); });
  }
}

/// Consumes one encoded value from the front of `in`. Returns false, leaving `value` unspecified,
/// if the bytes are not a valid encoding. Callers must check the result, because a crash can tear
/// or lose disk writes.
template <class T>
[[nodiscard]] bool decode(std::string_view& in, T& value) {
  using namespace described_detail;
  std::uint64_t word = 0;
  if constexpr (std::is_integral_v<T> || std::is_enum_v<T>) {
    if (!decode_integer(in, word)) return false;
    value = static_cast<T>(word);
    return static_cast<std::uint64_t>(value) == word;
  } else if constexpr (std::is_same_v<T, NodeId>) {
    return decode(in, value.value);
  } else if constexpr (std::is_same_v<T, std::string>) {
    if (!decode_integer(in, word) || word > in.size()) return false;
    value.assign(in.substr(0, word));
    in.remove_prefix(word);
    return true;
  } else if constexpr (IsDuration<T>::value) {
    if (!decode_integer(in, word)) return false;
    value = T{static_cast<typename T::rep>(word)};
    return true;
  } else if constexpr (IsOptional<T>::value) {
    if (!decode_integer(in, word) || word > 1) return false;
    value.reset();
    return word == 0 || decode(in, value.emplace());
  } else if constexpr (IsPair<T>::value) {
    return decode(in, value.first) && decode(in, value.second);
  } else if constexpr (IsVector<T>::value) {
    // Each element takes at least one byte.
    if (!decode_integer(in, word) || word > in.size()) return false;
    value.clear();
    for (; word > 0; --word) {
      if (!decode(in, value.emplace_back())) return false;
    }
    return true;
  } else if constexpr (IsMap<T>::value) {
    if (!decode_integer(in, word) || word > in.size()) return false;
    value.clear();
    for (; word > 0; --word) {
      std::pair<typename T::key_type, typename T::mapped_type> entry;
      if (!decode(in, entry) || !value.insert(std::move(entry)).second) return false;
    }
    return true;
  } else {
    bool is_valid = true;
    for_each_member(
        value, [&](std::string_view, auto& field) { is_valid = is_valid && decode(in, field); });
    return is_valid;
  }
}

}  // namespace ordeal::sim
