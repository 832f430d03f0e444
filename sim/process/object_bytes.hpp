#pragma once
// Converts between objects and their bytes, as they appear in the memory of a program or in a file.
// The types must be trivially copyable.

#include <string>
#include <string_view>

namespace ordeal::sim::process {

/// Returns the object representation of `value`, which must have no padding.
template <class T>
std::string bytes_of(const T& value) {
  return {reinterpret_cast<const char*>(&value), sizeof value};
}

/// Returns the T whose object representation begins with `bytes`. Missing bytes are zero.
template <class T>
T object_from(std::string_view bytes) {
  T value{};
  bytes.copy(reinterpret_cast<char*>(&value), sizeof value);
  return value;
}

}  // namespace ordeal::sim::process
