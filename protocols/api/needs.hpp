#pragma once
// Lets a Setting or a Variant state its prerequisites where it is declared. A prerequisite refers
// to another setting by the variable that it is bound to, so that the compiler checks its name and
// its values:
//
//   Setting::count("drift_max", options.drift_max, "...").needs(options.leases)
//   Variant("order_by_id", options.rules.newest_first, "...").needs(options.type, Type::sequence)

#include <array>
#include <concepts>
#include <cstdint>
#include <string_view>
#include <type_traits>
#include <vector>

#include "protocols/api/setting_spec.hpp"
#include "sim/core/time.hpp"

namespace ordeal::protocols {

/// A Prerequisite whose setting and values may still have to be translated into text.
struct Need {
  const void* variable = nullptr;  ///< If null, `key` and `text` are the whole prerequisite.
  std::string_view key = {};
  std::string_view text = {};  ///< Precedes the text of `values` in Prerequisite::values.
  std::array<std::int64_t, 4> values = {};
  std::size_t value_count = 0;

  /// Returns the representation of an integer, an enumerator or a duration in `values`.
  template <class T>
  static std::int64_t number_of(T value) {
    return static_cast<std::int64_t>(value);
  }
  static std::int64_t number_of(sim::Duration value) { return value.count(); }
};

/// The base of Setting and Variant. Each call adds a prerequisite, and all of them must hold.
/// REQUIRES: each `variable` is bound to one of the protocol's settings.
template <class Self>
class WithNeeds {
 public:
  /// Needs a setting to be on.
  template <std::same_as<bool> T>
  Self&& needs(const T& variable) && {
    return add({&variable, {}, {}, {1}, 1});
  }
  /// Needs a setting to have this value, or one of at most four values.
  template <class T>
  Self&& needs(const T& variable, std::type_identity_t<T> value) && {
    return add({&variable, {}, {}, {Need::number_of(value)}, 1});
  }
  template <class T, std::size_t kCount>
  Self&& needs(const T& variable, const T (&values)[kCount]) && {
    static_assert(kCount <= Need{}.values.size(), "use needs_setting() for more values");
    Need need{&variable};
    for (const T& value : values) need.values[need.value_count++] = Need::number_of(value);
    return add(need);
  }
  template <class T>
  Self&& needs_other_than(const T& variable, std::type_identity_t<T> value) && {
    return add({&variable, {}, "!", {Need::number_of(value)}, 1});
  }
  /// Needs a duration or a range of durations to be other than 0s.
  template <class T>
  Self&& needs_nonzero(const T& variable) && {
    return add({.variable = &variable, .text = "!0s"});
  }
  template <class T>
  Self&& needs_non_default(const T& variable) && {
    return add({.variable = &variable});
  }

  /// These take text, as in Prerequisite::values: "lock|recipes" or "!watch".
  Self&& needs_setting(std::string_view name, std::string_view values) && {
    return add({.key = name, .text = values});
  }
  Self&& needs_workload(std::string_view kinds) && {
    return add({.key = kNeedsWorkload, .text = kinds});
  }
  Self&& needs_command(std::string_view names) && {
    return add({.key = kNeedsCommand, .text = names});
  }

 protected:
  std::vector<Need> needs_;

 private:
  Self&& add(const Need& need) {
    needs_.push_back(need);
    return static_cast<Self&&>(*this);
  }
};

}  // namespace ordeal::protocols
