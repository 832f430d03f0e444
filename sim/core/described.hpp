#pragma once
// Provides compile-time reflection for messages and trace events. A plain struct that lists its
// fields with BOOST_DESCRIBE_STRUCT (a "described" struct) gets its text form in traces, its
// serialization, its digest hash and its size from that one declaration.
//
//   struct RequestVote {
//     using Reply = Vote;
//     std::uint64_t term = 0;
//     sim::NodeId candidate;
//   };
//   BOOST_DESCRIBE_STRUCT(RequestVote, (), (term, candidate))
//
// Omitting a field from the description is a compile error. Fields may be bool, integers, enums,
// std::string, NodeId, chrono durations, described structs, and vector, optional, map and pair of
// these. Floating-point fields are rejected because they would make digests depend on libm.

#include <boost/describe.hpp>
#include <boost/mp11.hpp>
#include <boost/pfr.hpp>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <vector>

#include "sim/core/hasher.hpp"
#include "sim/core/node_id.hpp"
#include "sim/core/time.hpp"

namespace ordeal::sim {

template <class T>
using Members = boost::describe::describe_members<T, boost::describe::mod_any_access>;

/// A struct whose fields are listed with BOOST_DESCRIBE_STRUCT.
template <class T>
concept Described = std::is_class_v<T> && boost::describe::has_describe_members<T>::value;

/// Returns the unqualified name of T, e.g. "RequestVote" for ordeal::protocols::raft::RequestVote.
/// The result is the same on gcc and clang. It is part of decision names, so renaming a message
/// type renames its decisions.
template <class T>
constexpr std::string_view type_name() {
  std::string_view name = __PRETTY_FUNCTION__;
  const std::size_t begin = name.find("T = ") + 4;
  name = name.substr(begin, name.find_first_of(";]", begin) - begin);
  return name.substr(name.rfind(':') + 1);
}

namespace described_detail {

template <class T>
struct IsVector : std::false_type {};
template <class T>
struct IsVector<std::vector<T>> : std::true_type {};
template <class T>
struct IsOptional : std::false_type {};
template <class T>
struct IsOptional<std::optional<T>> : std::true_type {};
template <class T>
struct IsMap : std::false_type {};
template <class K, class V>
struct IsMap<std::map<K, V>> : std::true_type {};
template <class T>
struct IsPair : std::false_type {};
template <class A, class B>
struct IsPair<std::pair<A, B>> : std::true_type {};
template <class T>
struct IsDuration : std::false_type {};
template <class R, class P>
struct IsDuration<std::chrono::duration<R, P>> : std::true_type {};

}  // namespace described_detail

/// Fails compilation with a one-line explanation unless T is a described struct, as every message
/// and trace event must be.
template <class T>
constexpr bool require_described() {
  static_assert(
      Described<T>,
      "messages and trace events must be described structs: write BOOST_DESCRIBE_STRUCT(Name, "
      "(), (its, fields)) after the struct");
  return Described<T>;
}

/// True if the description of T lists every field of T.
template <class T>
inline constexpr bool is_fully_described =
    boost::mp11::mp_size<Members<T>>::value == boost::pfr::tuple_size_v<T>;

/// Calls visit(name, field) for each field of a described struct, in the order of the description.
template <class T, class Visit>
requires Described<std::remove_const_t<T>>
constexpr void for_each_member(T& value, Visit&& visit) {
  using Struct = std::remove_const_t<T>;
  static_assert(is_fully_described<Struct>,
                "a field of this struct is missing from its BOOST_DESCRIBE_STRUCT");
  boost::mp11::mp_for_each<Members<Struct>>(
      [&](auto member) { visit(std::string_view(member.name), value.*member.pointer); });
}

/// Feeds `value` into `hasher`, recursing into containers and described structs.
template <class T>
void add_to_hash(Hasher& hasher, const T& value) {
  using namespace described_detail;
  static_assert(!std::is_floating_point_v<T>,
                "a double may not reach a digest: count in whole units (delay_us, per_million)");
  if constexpr (std::is_integral_v<T> || std::is_enum_v<T>) {
    hasher.add(static_cast<std::uint64_t>(value));
  } else if constexpr (std::is_same_v<T, NodeId>) {
    hasher.add(value.value);
  } else if constexpr (std::is_same_v<T, std::string> || std::is_same_v<T, std::string_view>) {
    hasher.add(std::string_view(value));
  } else if constexpr (IsDuration<T>::value) {
    hasher.add(static_cast<std::uint64_t>(value.count()));
  } else if constexpr (IsOptional<T>::value) {
    hasher.add(value.has_value() ? 1 : 0);
    if (value) add_to_hash(hasher, *value);
  } else if constexpr (IsPair<T>::value) {
    add_to_hash(hasher, value.first);
    add_to_hash(hasher, value.second);
  } else if constexpr (IsVector<T>::value || IsMap<T>::value) {
    hasher.add(value.size());
    for (const auto& element : value) add_to_hash(hasher, element);
  } else {
    static_assert(Described<T>, "this field's type needs BOOST_DESCRIBE_STRUCT");
    for_each_member(value,
                    [&](std::string_view, const auto& field) { add_to_hash(hasher, field); });
  }
}

/// Returns the hash of `value` as used in trace digests.
template <class T>
std::uint64_t hash_of(const T& value) {
  Hasher hasher;
  add_to_hash(hasher, value);
  return hasher.finish();
}

/// Options for formatting values. A node id prints as names[id], or as "#id" if there is no such
/// entry. `is_json` selects JSON instead of the human-readable form.
struct NodeNames {
  const std::vector<std::string>* names = nullptr;
  bool is_json = false;
  std::string of(NodeId node) const;
};

/// Appends an identifier, which is quoted only in JSON.
void add_identifier(std::string& out, std::string_view identifier, NodeNames names);
/// Appends a string in quotation marks. Special characters are escaped only in JSON.
void add_quoted(std::string& out, std::string_view text, NodeNames names);

template <class T>
void add_to_text(std::string& out, const T& value, NodeNames names = {});

/// Appends the start of a struct's text form: `Vote{`, or `{"type": "Vote"` in JSON.
void open_struct_text(std::string& out, std::string_view type, NodeNames names);
/// Appends the name of the next field to an open struct, with its separators.
void add_field_name(std::string& out, std::string_view name, NodeNames names);
/// Appends the fields of a described struct to an open struct.
template <Described T>
void add_fields(std::string& out, const T& value, NodeNames names) {
  for_each_member(value, [&](std::string_view name, const auto& field) {
    add_field_name(out, name, names);
    add_to_text(out, field, names);
  });
}

/// Appends the text form of `value`, e.g. `RequestVote{term: 4, candidate: n3}`. The JSON form is
/// `{"type": "RequestVote", "term": 4, "candidate": "n3"}`, with durations in nanoseconds and maps
/// as lists of pairs.
template <class T>
void add_to_text(std::string& out, const T& value, NodeNames names) {
  using namespace described_detail;
  if constexpr (std::is_same_v<T, bool>) {
    out += value ? "true" : "false";
  } else if constexpr (std::is_integral_v<T>) {
    out += std::to_string(value);
  } else if constexpr (std::is_enum_v<T>) {
    if constexpr (boost::describe::has_describe_enumerators<T>::value) {
      add_identifier(out, boost::describe::enum_to_string(value, "?"), names);
    } else {
      out += std::to_string(static_cast<std::int64_t>(value));
    }
  } else if constexpr (std::is_same_v<T, NodeId>) {
    add_identifier(out, names.of(value), names);
  } else if constexpr (std::is_same_v<T, std::string>) {
    add_quoted(out, value, names);
  } else if constexpr (IsDuration<T>::value) {
    out += names.is_json ? std::to_string(Duration(value).count()) : duration_text(value);
  } else if constexpr (IsOptional<T>::value) {
    if (value) return add_to_text(out, *value, names);
    out += names.is_json ? "null" : "nil";
  } else if constexpr (IsPair<T>::value) {
    if (names.is_json) out += '[';
    add_to_text(out, value.first, names);
    out += names.is_json ? ", " : ": ";
    add_to_text(out, value.second, names);
    if (names.is_json) out += ']';
  } else if constexpr (IsVector<T>::value || IsMap<T>::value) {
    out += '[';
    const char* separator = "";
    for (const auto& element : value) {
      out += separator;
      add_to_text(out, element, names);
      separator = ", ";
    }
    out += ']';
  } else {
    open_struct_text(out, type_name<T>(), names);
    add_fields(out, value, names);
    out += '}';
  }
}

}  // namespace ordeal::sim
