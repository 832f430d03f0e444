#pragma once
// Describes the settings and variants of a protocol to the tools. Protocols generate these
// descriptions from typed tables; see settings.hpp and variant.hpp.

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

/// A condition without which a setting or a variant has no effect. A scenario that uses either
/// without meeting all of its prerequisites gets a warning.
struct Prerequisite {
  std::string key;  ///< A setting's name, kNeedsWorkload or kNeedsCommand.
  /// The values of `key` that satisfy the prerequisite. One of:
  /// - a single value, such as "on";
  /// - alternatives, such as "set|sequence";
  /// - a negation, such as "!0s" for any value except 0s;
  /// - empty, for any value except the setting's default.
  std::string values;
};
/// Prerequisite::key for the kind of the workload.
inline constexpr const char* kNeedsWorkload = "workload.kind";
/// Prerequisite::key for an admin command that a step of the scenario's script issues.
inline constexpr const char* kNeedsCommand = "operator";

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
  std::vector<Prerequisite> prerequisites = {};

  /// Returns true if `text` is a valid value of this setting.
  bool accepts(const std::string& text) const;
};

/// Declares a broken variant: the protocol with one rule deliberately omitted.
struct VariantSpec {
  std::string name;   ///< E.g. "read_without_heartbeat".
  std::string about;  ///< Describes the omitted rule and the consequence.
  std::vector<Prerequisite> prerequisites = {};
};

}  // namespace ordeal::protocols
