#pragma once
// Defines the types of the parameters of system call handlers. A parameter is a plain integer or
// one of the types below, and its type says what the register means. A parameter of 32 bits ignores
// the upper half of its register, as in the kernel. Source: syscall(2).

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <type_traits>

#include "sim/process/platform/tracee.hpp"

namespace ordeal::sim::process {

/// The type of a parameter, as data.
enum class ParameterKind : std::uint8_t {
  none,  ///< The call does not use this register.
  int32,
  uint32,
  int64,
  uint64,
  descriptor,  ///< Fd
  flags,       ///< Flags
  long_flags,  ///< LongFlags
  pointer,     ///< Pointer
  buffer,      ///< Buffer
  path,        ///< Path
};

/// An integer with a special meaning. It converts implicitly to its value.
template <class Integer, ParameterKind kMeaning>
struct TaggedInteger {
  static constexpr ParameterKind kKind = kMeaning;
  constexpr operator Integer() const { return value; }

  Integer value;
};

/// The number of a descriptor of the program, which need not be open, or AT_FDCWD.
using Fd = TaggedInteger<int, ParameterKind::descriptor>;
/// Sets of 32 and of 64 bits.
using Flags = TaggedInteger<int, ParameterKind::flags>;
using LongFlags = TaggedInteger<std::uint64_t, ParameterKind::long_flags>;

/// Points to a T, or to an array of them, in the program's memory. `Pointer<>` is for memory whose
/// type is unknown or of no interest. Every access throws BadAddress if the memory is invalid.
template <class T = std::byte>
class Pointer {
 public:
  static constexpr ParameterKind kKind = ParameterKind::pointer;

  /// Creates a null pointer. REQUIRES: it is only tested or used with put().
  Pointer() = default;
  Pointer(const Tracee& tracee, Address target) : tracee_(&tracee), address_(target) {}

  Address address() const { return address_; }
  explicit operator bool() const { return address_ != 0; }
  /// Returns a pointer to an element of the array.
  Pointer at(std::size_t index) const { return {*tracee_, address_ + index * sizeof(T)}; }
  /// Returns a pointer to another type, `offset_bytes` further on.
  template <class Other>
  Pointer<Other> as(std::size_t offset_bytes = 0) const {
    return {*tracee_, address_ + offset_bytes};
  }

  T get() const { return tracee_->get<T>(address_); }
  /// Does nothing if the pointer is null, which system calls use for an unwanted result.
  void put(const T& value) const {
    if (address_ != 0) tracee_->put(address_, value);
  }
  void read(void* out, std::size_t size_bytes) const { tracee_->read(address_, out, size_bytes); }
  void write(std::string_view bytes) const { tracee_->write(address_, bytes); }

 protected:
  const Tracee* tracee_ = nullptr;
  Address address_ = 0;
};

/// Points to bytes whose number is the next parameter of the call.
class Buffer : public Pointer<> {
 public:
  static constexpr ParameterKind kKind = ParameterKind::buffer;
  using Pointer<>::Pointer;
};

/// Points to a path, or to another string that ends with a null character.
class Path : public Pointer<char> {
 public:
  static constexpr ParameterKind kKind = ParameterKind::path;
  using Pointer<char>::Pointer;

  std::string text() const { return tracee_->read_string(address_); }
};

template <class Parameter>
constexpr ParameterKind kind_of() {
  if constexpr (!std::is_integral_v<Parameter>) {
    return Parameter::kKind;
  } else if constexpr (sizeof(Parameter) == sizeof(std::int32_t)) {
    return std::is_signed_v<Parameter> ? ParameterKind::int32 : ParameterKind::uint32;
  } else {
    static_assert(sizeof(Parameter) == sizeof(std::int64_t), "a parameter has 32 or 64 bits");
    return std::is_signed_v<Parameter> ? ParameterKind::int64 : ParameterKind::uint64;
  }
}

/// Converts the value of one of `tracee`'s registers to a parameter.
template <class Parameter>
Parameter from_register([[maybe_unused]] const Tracee& tracee, std::uint64_t value) {
  if constexpr (std::is_integral_v<Parameter>) {
    return static_cast<Parameter>(value);
  } else if constexpr (std::is_aggregate_v<Parameter>) {  // A TaggedInteger.
    return {static_cast<decltype(Parameter::value)>(value)};
  } else {
    return {tracee, value};
  }
}

}  // namespace ordeal::sim::process
