#pragma once
// Defines the `exec` protocol, in which each node runs an external program, written in any
// language, that uses the Maelstrom protocol.

#include "protocols/api/protocol_spec.hpp"

namespace ordeal::tools {

/// The protocol's name, and the key that scenarios use instead of `run: NAME`.
inline constexpr const char* kExec = "exec";

/// The setting that selects the tracer or one of the untraced modes.
inline constexpr const char* kTimeSetting = "time";
/// The setting that selects properties from tools/course/checks, or else is kNoProperties.
inline constexpr const char* kPropertiesSetting = "properties";
inline constexpr const char* kNoProperties = "none";

/// Returns true if `settings` ask for the tracer, which is the default.
bool requests_tracing(const protocols::Settings& settings);
/// Returns true if, moreover, this machine can trace programs. REQUIRES: not called from a fiber.
bool is_traced(const protocols::Settings& settings);

/// Returns true if the setting `properties` selects any.
bool has_reported_properties(const protocols::Settings& settings);

/// Returns the specification. Its callbacks require a cluster that has an ExecState.
protocols::ProtocolSpec exec_protocol();

}  // namespace ordeal::tools
