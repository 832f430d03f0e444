#pragma once
// Lists the user-facing names that changed after version 0.1. upgrade.hpp applies the list to
// scenario files, and the command line uses it to explain an obsolete flag.

#include <cstdint>
#include <span>
#include <string_view>

namespace ordeal::tools {

/// The category of a name, which determines where it can occur.
enum class NameKind : std::uint8_t {
  key,            ///< a key of the scenario format
  value,          ///< "KEY: VALUE", or "VALUE" under any key of a fault or step
  protocol,       ///< `nodes.run`, and the protocol's folder of bundled scenarios
  variant,        ///< `variant`
  setting,        ///< a key of `settings`, or NAME in the override `settings/NAME`
  setting_value,  ///< "SETTING: VALUE", or "VALUE" for any setting of the protocol
  property,       ///< `invariant`, `property`, `violation` or `breaks`
  violation,      ///< a checker or violation name in `check`, `violation` or `breaks`
  failpoint,      ///< `failpoint` or `at_failpoint`
  message,        ///< a message type in a trigger, a step or a message fault
  field,          ///< the message field of a `corrupt` fault
  role,           ///< `role`, or the target of a fault
  operation,      ///< the first word of `perform` or `begin`, or a key of `workload.mix`
  error,          ///< the reason in an expected result such as {fail: REASON}
  command,        ///< `operator`
  argument,       ///< another key of an `operator` step
  scenario,       ///< the file name of a bundled scenario, without ".yaml"
  flag,           ///< a command-line flag, with its dashes
};

/// The value of `Rename::protocol` for a name that does not belong to a protocol.
inline constexpr std::string_view kAnyProtocol = "*";

struct Rename {
  NameKind kind;
  /// The current name of the protocol that declares the name, or kAnyProtocol. For a scenario, the
  /// current name of its folder.
  std::string_view protocol;
  /// The spelling of version 0.1. In the form "KEY: VALUE", KEY has its current spelling.
  std::string_view old_name;
  std::string_view new_name;  ///< for a value, without "KEY: "
};

/// Returns all renames.
std::span<const Rename> all_renames();

/// Returns the rename of `old_name` in `protocol`, or null if there is none.
const Rename* find_rename(NameKind kind, std::string_view protocol, std::string_view old_name);

}  // namespace ordeal::tools
