#pragma once
// Declares the settings of a protocol. One table binds each setting to a member of the protocol's
// options. Parsing, validation, the default value and the entry in `sim list protocols` all follow
// from that table:
//
//   struct Options {
//     sim::Duration heartbeat = std::chrono::milliseconds(50);
//     Reads reads = Reads::leader;
//   };
//   std::vector<Setting> settings(Options& options) {
//     return {
//         Setting::timeout("heartbeat", options.heartbeat, "interval between heartbeats"),
//         Setting::choice("reads", options.reads, {{"leader", Reads::leader}, {"any", Reads::any}},
//                         "the nodes that serve reads"),
//     };
//   }
//   spec.settings = setting_specs(settings);
//   const Options options = parse_settings(settings, cluster.settings);
//
// See needs.hpp for prerequisites, and variant.hpp for a protocol that also has broken variants.

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <vector>

#include "protocols/api/needs.hpp"
#include "protocols/api/setting_spec.hpp"
#include "sim/core/described.hpp"
#include "sim/core/distribution.hpp"
#include "sim/core/time.hpp"

namespace ordeal::protocols {

/// One alternative of a choice: its name in scenarios and its value.
template <class T>
struct Alternative {
  std::string_view name;
  T value;
};

/// A setting bound to a variable, whose initial value is the default. There is one factory for each
/// SettingKind. A Setting refers to its variable and to all strings, which must outlive it.
class Setting : public WithNeeds<Setting> {
 public:
  static Setting duration(std::string_view name, sim::Duration& variable, std::string_view about);
  static Setting timeout(std::string_view name, sim::Duration& variable, std::string_view about);
  /// REQUIRES: `variable` is a uniform distribution. The same holds for timeout_range().
  static Setting duration_range(std::string_view name, sim::Distribution& variable,
                                std::string_view about);
  static Setting timeout_range(std::string_view name, sim::Distribution& variable,
                               std::string_view about);
  static Setting count(std::string_view name, std::uint64_t& variable, std::string_view about);
  static Setting percent(std::string_view name, std::uint64_t& variable, std::string_view about);
  static Setting flag(std::string_view name, bool& variable, std::string_view about);
  static Setting text(std::string_view name, std::string& variable, std::string_view about);
  /// Returns a choice between "off" and "on".
  static Setting on_off(std::string_view name, bool& variable, std::string_view about);
  /// REQUIRES: `variable` equals the value of one of `alternatives`.
  template <class T>
  static Setting choice(std::string_view name, T& variable,
                        std::vector<Alternative<std::type_identity_t<T>>> alternatives,
                        std::string_view about) {
    Setting setting(name, SettingKind::choice, &variable, about);
    for (const Alternative<T>& alternative : alternatives) {
      Choice choice{alternative.name};
      if constexpr (std::is_integral_v<T> || std::is_enum_v<T>)
        choice.number = Need::number_of(alternative.value);
      setting.add_choice(choice, alternative.value == variable);
    }
    setting.select_ = [&variable, list = std::move(alternatives)](std::size_t index) {
      variable = list[index].value;
    };
    return setting;
  }
  /// Returns a choice among the enumerators that BOOST_DESCRIBE_ENUM lists, under their own names.
  template <class Enum>
  static Setting choice(std::string_view name, Enum& variable, std::string_view about) {
    std::vector<Alternative<Enum>> alternatives;
    boost::mp11::mp_for_each<boost::describe::describe_enumerators<Enum>>([&](auto enumerator) {
      alternatives.push_back({enumerator.name, enumerator.value});
    });
    return choice(name, variable, std::move(alternatives), about);
  }

  /// Declares that the setting affects neither quorums nor the meaning of stored data, so that a
  /// real server accepts a change of its value. This is the default for durations and timeouts.
  Setting tunable() && {
    is_tunable_ = true;
    return std::move(*this);
  }
  /// Declares the opposite, for a duration on which safety depends, such as that of a lease.
  Setting fixed() && {
    is_tunable_ = false;
    return std::move(*this);
  }

  /// Returns the description of this setting, with the variable's initial value as the default.
  /// `table` holds the settings that it needs. REQUIRES: read() has not been called.
  SettingSpec spec(const std::vector<Setting>& table) const;
  /// Translates `needs`, which refer to the variables of `table`, into text.
  static std::vector<Prerequisite> prerequisites(const std::vector<Need>& needs,
                                                 const std::vector<Setting>& table);
  /// Assigns this setting's entry in `values`, if there is one, to the variable. The scenario
  /// parser has validated the entry; an invalid one fails a require() check.
  void read(const Settings& values) const;

 private:
  struct Choice {
    std::string_view name;
    std::int64_t number = 0;  // See Need::number_of().
  };

  Setting(std::string_view name, SettingKind kind, void* variable, std::string_view about)
      : name_(name), kind_(kind), variable_(variable), about_(about) {}
  void add_choice(Choice choice, bool is_default);
  std::string text_of(std::int64_t number) const;
  std::string default_text() const;
  bool assign(const std::string& text) const;

  std::string_view name_;
  SettingKind kind_;
  void* variable_;  // Its type follows from `kind_`.
  std::string_view about_;
  bool is_tunable_ = kind_ <= SettingKind::timeout_range;
  // For SettingKind::choice only:
  std::vector<Choice> choices_;
  std::string_view default_choice_;
  std::function<void(std::size_t)> select_;  // Assigns the alternative with the given index.
};

/// A function that binds the settings of a protocol to the members of its argument.
template <class Options>
using SettingsTable = std::vector<Setting> (*)(Options&);

/// Returns the descriptions of `settings`, or of a table, for ProtocolSpec::settings.
std::vector<SettingSpec> setting_specs(const std::vector<Setting>& settings);
template <class Options>
std::vector<SettingSpec> setting_specs(SettingsTable<Options> table) {
  Options defaults{};
  return setting_specs(table(defaults));
}

/// Returns the default options, overridden by `values`.
template <class Options>
Options parse_settings(SettingsTable<Options> table, const Settings& values) {
  Options options{};
  for (const Setting& setting : table(options)) setting.read(values);
  return options;
}

}  // namespace ordeal::protocols
