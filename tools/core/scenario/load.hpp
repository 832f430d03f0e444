#pragma once
// Loads a scenario file, producing either a Scenario or a list of its errors.

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "protocols/api/protocol_spec.hpp"
#include "tools/core/scenario/diagnostic.hpp"
#include "tools/core/scenario/document.hpp"
#include "tools/core/scenario/scenario.hpp"

namespace ordeal::tools {

/// The result of loading. `scenario` is set if and only if there are no errors; there may still be
/// warnings.
struct LoadedScenario {
  std::optional<Scenario> scenario;
  std::vector<Diagnostic> diagnostics;  ///< in file order; at most kDiagnosticsMax
  std::size_t omitted_count = 0;        ///< diagnostics dropped beyond that limit
  bool is_unreadable = false;           ///< the file is missing or cannot be read
};

inline constexpr std::size_t kDiagnosticsMax = 20;

struct LoadOptions {
  /// If false, a scenario whose nodes are external programs is an error, as under `--no-exec`.
  bool allows_programs = false;
  /// If false, a scenario of a system that is already running is an error: it cannot be simulated.
  bool allows_running_systems = false;
  /// For a regression: replaces each unknown message, failpoint or role by one that this selects.
  std::optional<std::uint64_t> renaming = {};
};

/// Loads the file that find_scenario() finds for `name` and applies the `--set` options in `sets`.
/// `specs` lists the available protocols. "-" does not mean standard input.
LoadedScenario load_scenario(const std::string& name, const protocols::ProtocolCatalog& specs,
                             const std::vector<SetOption>& sets = {},
                             const std::vector<std::string>& folders = {},
                             LoadOptions options = {});

/// Like load_scenario(), but parses `text`. `name` is the path shown in source locations. Has no
/// side effects.
LoadedScenario load_scenario_text(const std::string& name, const std::string& text,
                                  const protocols::ProtocolCatalog& specs,
                                  const std::vector<SetOption>& sets = {},
                                  LoadOptions options = {});

/// Loads a printed scenario that must run `spec`, which is the spec() of a scenario that was loaded
/// earlier. Returns nullopt if it has errors or runs anything else.
std::optional<Scenario> reload_scenario(const std::string& name,
                                        const protocols::ProtocolSpec& spec);
/// Like reload_scenario(), but parses `text` as the contents of the file `name`.
std::optional<Scenario> reload_scenario_text(const std::string& text,
                                             const protocols::ProtocolSpec& spec,
                                             const std::string& name = "-");

}  // namespace ordeal::tools
