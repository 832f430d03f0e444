#pragma once
// Defines the `exec` protocol, in which each node runs an external program, written in any
// language, that uses the Maelstrom protocol.

#include <string>
#include <vector>

#include "protocols/api/protocol_spec.hpp"

namespace ordeal::tools {

/// The protocol's name, and the key that scenarios use instead of `run: NAME`.
inline constexpr const char* kExec = "exec";

/// The setting that selects the tracer or one of the untraced modes.
inline constexpr const char* kTimeSetting = "time";

// These settings are derived from other keys of the scenario.
/// The nodes' command, as a JSON array of strings (which is also valid YAML).
inline constexpr const char* kCommandSetting = "command";
/// The workload name, which determines the message format.
inline constexpr const char* kWorkloadSetting = "workload";

/// Encodes `command` as the value of `kCommandSetting`. `command_of()` decodes it.
std::string command_setting(const std::vector<std::string>& command);
std::vector<std::string> command_of(const protocols::Settings& settings);

/// Returns true if `settings` ask for the tracer, which is the default.
bool requests_tracing(const protocols::Settings& settings);
/// Returns true if, moreover, this machine can trace programs. REQUIRES: not called from a fiber.
bool is_traced(const protocols::Settings& settings);

protocols::ProtocolSpec exec_protocol();

/// The title of the diagnostic that lists the messages for which programs had no handler.
inline constexpr const char* kUnhandledMessagesTitle = "Unhandled messages";

/// Returns true if `protocol` is `exec` and its setting `properties` selects any.
bool has_reported_properties(const std::string& protocol, const protocols::Settings& settings);

}  // namespace ordeal::tools
