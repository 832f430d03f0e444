#pragma once
// Defines Payload, a type-erased, reference-counted box that holds a described struct: the contents
// of a message or trace event. A boxed value is immutable, so a duplicated message, the trace and a
// slow handler can all share it.

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <typeinfo>
#include <utility>

#include "sim/core/described.hpp"
#include "sim/core/pool_allocated.hpp"
#include "sim/core/wire.hpp"

namespace ordeal::sim {

class Payload;

/// Runtime type information for a payload. Each type has one instance, which is compared by address
/// because two protocols may have messages with the same name. The address is used for nothing
/// else: digests and decisions use the name.
struct PayloadType {
  std::string_view name;    ///< E.g. "RequestVote".
  std::uint64_t name_hash;  ///< hash_bytes(name)
  void (*destroy)(void* box);
  void (*add_text)(std::string& out, const void* box, NodeNames names);
  /// See Payload::transmit(). For a dispatch type, `message` may be null to decode a new value.
  Payload (*transmit)(Wire& wire, const Payload& message);
  /// The type used for dispatch to handlers and inboxes. It is normally this type itself. If a
  /// harness names messages at run time (payload_type_named()), it is the type of the boxed C++
  /// value.
  const PayloadType* dispatch_type;
  std::string_view component = {};  ///< The prefix of `name` if it is qualified, e.g. "shard2".
};

/// Returns `type` with its name qualified by `component` (see qualified_name.hpp). The result lives
/// as long as the process, because a trace outlives its World.
const PayloadType& qualified_type(const PayloadType& type, std::string_view component);

namespace payload_detail {

struct Box {
  const PayloadType* type;
  std::uint32_t ref_count;
  std::uint64_t content_hash;
};

template <class T>
struct BoxOf : Box, PoolAllocated {
  static_assert(alignof(T) <= alignof(std::max_align_t));
  T value;
  BoxOf(const PayloadType* box_type, T&& contents)
      : Box{box_type, 1, hash_of(contents)}, value(std::move(contents)) {}
};

template <class T>
[[gnu::cold]] Payload transmit(Wire& wire, const Payload& message);

}  // namespace payload_detail

/// The unique PayloadType of T.
template <class T>
inline constexpr PayloadType payload_type{
    type_name<T>(),
    hash_bytes(type_name<T>()),
    [](void* box) { delete static_cast<payload_detail::BoxOf<T>*>(box); },
    [](std::string& out, const void* box, NodeNames names) {
      add_to_text(out, static_cast<const payload_detail::BoxOf<T>*>(box)->value, names);
    },
    &payload_detail::transmit<T>,
    &payload_type<T>};

/// An entry in the list of all payload types that the program uses, from which a real connection
/// finds the decoder of a message. The compiler builds the list, so that protocols need not
/// declare their replies and nested payloads. Simulations never read it.
struct PayloadListing {
  PayloadListing(const PayloadType& listed, const std::type_info& listed_cpp_type);
  static const PayloadListing* first;

  const PayloadType& type;
  const std::type_info& cpp_type;
  const PayloadListing* next;
};
template <class T>
inline const PayloadListing payload_listing{payload_type<T>, typeid(T)};

/// Returns a PayloadType that boxes values of T under a custom name. Decisions, faults and traces
/// treat it as a distinct message type.
template <class T>
constexpr PayloadType payload_type_named(
    std::string_view name, void (*add_text)(std::string&, const void*, NodeNames),
    Payload (*transmit)(Wire&, const Payload&) = payload_type<T>.transmit) {
  return {name, hash_bytes(name), payload_type<T>.destroy, add_text, transmit, &payload_type<T>};
}

/// Returns the value in `box`, the argument of PayloadType::add_text for a payload that holds a T.
template <class T>
const T& boxed_value(const void* box) {
  return static_cast<const payload_detail::BoxOf<T>*>(box)->value;
}

/// A reference-counted pointer to an immutable boxed value; null by default. Not thread-safe.
class Payload {
 public:
  Payload() = default;
  /// Returns a payload that holds `value`.
  template <Described T>
  static Payload of(T value) {
    return Payload(new payload_detail::BoxOf<T>(&payload_type<T>, std::move(value)));
  }
  /// Returns a payload that holds `value` under a custom type name.
  /// REQUIRES: `type` was created by payload_type_named<T>() and outlives the box.
  template <Described T>
  static Payload of(T value, const PayloadType& type) {
    return Payload(new payload_detail::BoxOf<T>(&type, std::move(value)));
  }
  Payload(const Payload& other) : box_(other.box_) {
    if (box_ != nullptr) ++box_->ref_count;
  }
  Payload(Payload&& other) noexcept : box_(std::exchange(other.box_, nullptr)) {}
  Payload& operator=(Payload other) noexcept {
    std::swap(box_, other.box_);
    return *this;
  }
  ~Payload() {
    if (box_ != nullptr && --box_->ref_count == 0) box_->type->destroy(box_);
  }

  explicit operator bool() const { return box_ != nullptr; }
  const PayloadType& type() const { return *box_->type; }
  std::uint64_t content_hash() const { return box_->content_hash; }
  /// Returns true if the boxed value is a T.
  /// REQUIRES: the payload is not null.
  template <class T>
  bool holds() const {
    return box_->type->dispatch_type == &payload_type<T>;
  }
  /// Returns the boxed value.
  /// REQUIRES: holds<T>().
  template <class T>
  const T& get() const {
    return static_cast<const payload_detail::BoxOf<T>*>(box_)->value;
  }
  /// Returns the value as text, e.g. "RequestVote{term: 4, candidate: n3}". Empty if the payload is
  /// null.
  std::string text(NodeNames names) const;
  /// Passes a copy of the value through `wire`, which measures it and may flip a bit, and returns
  /// the copy.
  /// REQUIRES: the payload is not null.
  Payload transmit(Wire& wire) const;
  /// Gives the payload another type name. Copies the value if another payload shares it.
  /// REQUIRES: the payload is not null, and `type` has the same dispatch type.
  void rename(const PayloadType& type);

  /// Gives up ownership of the reference and returns it as an integer that an Event can carry. The
  /// integer must be passed to adopt() exactly once.
  std::uint64_t release() { return reinterpret_cast<std::uintptr_t>(std::exchange(box_, nullptr)); }
  static Payload adopt(std::uint64_t word) {
    return Payload(reinterpret_cast<payload_detail::Box*>(static_cast<std::uintptr_t>(word)));
  }

 private:
  explicit Payload(payload_detail::Box* box) : box_(box) {}

  payload_detail::Box* box_ = nullptr;
};

template <class T>
Payload payload_detail::transmit(Wire& wire, const Payload& message) {
  static_cast<void>(&payload_listing<T>);
  T copy = message ? message.get<T>() : T{};
  transmit_field(wire, {}, copy);
  return Payload::of(std::move(copy));
}

}  // namespace ordeal::sim
