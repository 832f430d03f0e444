#pragma once
// Creates the codecs with which keys are declared; see key_set.hpp. Each takes the variable that it
// parses into and prints. An invalid value leaves that variable unchanged. An empty string or an
// empty optional is not printed.

#include <cstdint>
#include <map>
#include <optional>
#include <type_traits>

#include "tools/core/scenario/fields.hpp"
#include "tools/core/scenario/values.hpp"

namespace ordeal::tools {

/// Returns an object to bind keys to if only their types or defaults matter. Do not parse into it.
template <class T>
T& defaults() {
  static T object{};
  return object;
}

/// Allows keys to be bound to a constant in order to print it. Do not parse into the result.
template <class T>
T& for_printing(const T& object) {
  return const_cast<T&>(object);
}

/// Refers to a variable, which may be optional, and converts between its type and T. A codec for
/// std::uint64_t thus serves all integers and enumerations without being a template.
template <class T>
class Field {
 public:
  Field() = default;  ///< Refers to nothing, so that values are only validated.
  template <class U>
  requires(!std::is_same_v<std::remove_const_t<U>, Field>) Field(U& variable)  // NOLINT: implicit
      : variable_(&variable),
        set_([](void* to, const T& value) { store(*static_cast<U*>(to), value); }),
        get_([](const void* from) { return load(*static_cast<const U*>(from)); }) {}

  /// Does nothing if `value` is empty.
  void set(const std::optional<T>& value) const {
    if (variable_ != nullptr && value) set_(variable_, *value);
  }
  /// Returns nullopt if the variable is empty, or cannot be converted back.
  std::optional<T> get() const { return variable_ != nullptr ? get_(variable_) : std::nullopt; }

 private:
  template <class U>
  static void store(U& to, const T& value) {
    to = static_cast<U>(value);
  }
  template <class U>
  static void store(std::optional<U>& to, const T& value) {
    to = static_cast<U>(value);
  }
  template <class U>
  static std::optional<T> load([[maybe_unused]] const U& from) {
    if constexpr (std::is_same_v<U, sim::Time>) return from.time_since_epoch();
    if constexpr (std::is_convertible_v<U, T> || std::is_enum_v<U>) return static_cast<T>(from);
    return std::nullopt;
  }
  template <class U>
  static std::optional<T> load(const std::optional<U>& from) {
    return from ? load(*from) : std::nullopt;
  }

  void* variable_ = nullptr;
  void (*set_)(void*, const T&) = nullptr;
  std::optional<T> (*get_)(const void*) = nullptr;
};

/// Formats `items` as the block under a key, "\n  - a\n  - b", or as "" if there are none.
std::string block_list(const Strings& items);

namespace as {

// Scalars. values.hpp describes their syntax.
Codec boolean(Field<bool> field);
Codec flag(Field<bool> field, const char* if_true, const char* if_false);
Codec count(Field<std::uint64_t> field, std::uint64_t minimum, std::uint64_t maximum = UINT64_MAX);
Codec position(Field<std::uint64_t> field, bool allow_all);
/// Only the schema applies the bounds.
Codec hundredths(Field<std::int64_t> field, std::uint64_t minimum, std::uint64_t maximum);
Codec percent(Field<int> field);
Codec probability(Field<sim::Probability> field);
Codec rate(Field<std::int64_t> per_minute);
Codec size(Field<std::uint64_t> bytes, std::uint64_t minimum, std::uint64_t maximum);
Codec bandwidth(Field<std::uint64_t> bytes_per_second);
Codec drift(Field<std::int64_t> ppm);
Codec duration(Field<sim::Duration> field, sim::Duration minimum = {},
               sim::Duration maximum = kDurationMax);
Codec duration_range(sim::Duration& from, sim::Duration& to, sim::Duration minimum);
Codec distribution(Field<sim::Distribution> field);
Codec choice(Field<std::string> field, const Strings& choices);
/// Stores the position of the value in `choices`.
Codec enumerator(Field<std::uint64_t> field, const Strings& choices);
Codec text(Field<std::string> field);
Codec name(Field<std::string> field);
/// A name that `parse` looks up in the scenario or its protocol.
Codec reference(Field<std::string> field,
                std::optional<std::string> (*parse)(ParseContext&, const Value&),
                Form form = Form::text);
/// A reference to a check or a property. Prints it in quotation marks unless it is a plain name.
Codec check_name(Field<std::string> field,
                 std::optional<std::string> (*parse)(ParseContext&, const Value&));
Codec node(Field<std::string> field, bool allow_client);
Codec nodes(Field<Strings> field, bool allow_client);
/// Prints the value of `codec` in quotation marks.
Codec quoted(Codec codec);

// Types without functions. Codec::with() adds them.
Codec decimal(std::uint64_t minimum, std::uint64_t maximum);
Codec list(Codec item, std::uint64_t size_min = 1);
Codec dictionary(Codec value);  ///< A map whose keys the scenario's author chooses.
Codec any_of(std::initializer_list<Codec> alternatives);

// Collections
/// Parses a map whose keys constrain each other. It calls Fields::read().
using MapReader = void (*)(ParseContext& context, const Fields& fields);
/// A map, printed in flow style. By default, all its keys are parsed in order.
Codec map(const Callback<KeySet()>& keys, MapReader read = nullptr);
/// Prints the keys of `codec`, which is a map, on separate lines.
Codec block(Codec codec);
/// Parses a map with `keys`, and any other value with `scalar`. Prints with `keys`.
Codec scalar_or_map(const Codec& scalar, const Codec& keys);
/// A dictionary of texts, which `read` parses.
Codec texts_by_name(const std::map<std::string, std::string>& texts, Codec::Reader read);

template <class T>
Codec map(T& object, KeySet (*keys)(T&), MapReader read = nullptr) {
  return map([&object, keys] { return keys(object); }, read);
}

/// A list of maps, which `read` parses. Prints one map on each line.
template <class T>
Codec maps(std::vector<T>& items, KeySet (*keys)(T&), Codec::Reader read,
           std::uint64_t size_min = 1) {
  return list(map(defaults<T>(), keys), size_min).with(std::move(read), [&items, keys] {
    Strings lines;
    for (T& item : items) lines.push_back(keys(item).flow());
    return block_list(lines);
  });
}

/// A value of the type `codec`, which is created when it is parsed.
template <class T>
Codec optional(std::optional<T>& field, Codec (*codec)(T&)) {
  return codec(defaults<T>())
      .with([&field, codec](const Input& in) { codec(field.emplace()).read(in); },
            [&field, codec] { return field ? codec(*field).print() : std::string(); });
}

}  // namespace as
}  // namespace ordeal::tools
