#pragma once
// Describes the settings of a protocol to the tools. Protocols generate these descriptions from a
// typed table; see settings.hpp.

#include <cstdint>
#include <map>
#include <string>
#include <vector>

namespace ordeal::protocols {

/// The values of a protocol's settings in a scenario, as text, e.g. {"heartbeat", "50ms"}.
using Settings = std::map<std::string, std::string>;

/// The type of a setting's value. The kinds of duration come first.
enum class SettingKind : std::uint8_t {
  duration,        ///< A non-negative duration, e.g. "50ms".
  timeout,         ///< A positive duration.
  duration_range,  ///< A range of non-negative durations, e.g. "150ms..300ms", or one duration.
  timeout_range,   ///< A range of positive durations.
  count,           ///< A positive integer.
  percent,         ///< An integer percentage from "0%" to "100%".
  flag,            ///< "true" or "false".
  choice,          ///< One of SettingSpec::choices.
  text,            ///< Any nonempty text; ProtocolSpec::validate_settings may restrict it.
};

/// Describes one setting of a protocol.
struct SettingSpec {
  std::string name;  ///< E.g. "election_timeout".
  SettingKind kind = SettingKind::duration;
  std::string default_value;  ///< As text, e.g. "150ms..300ms".
  std::string about;
  std::vector<std::string> choices = {};  ///< The alternatives of a SettingKind::choice.
  /// True if the value may differ between the servers of a real cluster, and between the runs of
  /// one server. See Setting::tunable().
  bool is_tunable = false;

  /// Returns true if `text` is a valid value of this setting.
  bool accepts(const std::string& text) const;
};

}  // namespace ordeal::protocols
