#pragma once
// Translates the names of version 0.1 (see renamed.hpp), so that old scenario files still load. The
// parsers see only current names.

#include <string>
#include <string_view>
#include <vector>

#include "protocols/api/protocol_spec.hpp"
#include "tools/scenario/document.hpp"

namespace ordeal::tools {

/// Replaces every obsolete name in the tree of `document`, including those from `--set` options,
/// and adds one warning per name, at its first occurrence. A protocol in `specs`, and a variant,
/// setting, failpoint, role or command that the scenario's protocol declares, is never obsolete.
/// REQUIRES: document.has_tree().
void upgrade_names(Document& document, const std::vector<protocols::ProtocolSpec>& specs);

/// Maps the 0.1 path of a bundled scenario to its new path. The path must end in
/// "FOLDER/NAME" or "FOLDER/NAME.yaml". Returns any other path unchanged.
std::string upgrade_scenario_path(const std::string& path);

/// Returns a message such as `"a" was renamed to "b" in version 0.2`.
std::string rename_message(std::string_view old_name, std::string_view new_name);

}  // namespace ordeal::tools
