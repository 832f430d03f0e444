#pragma once
// Parses and prints the section `settings` of a scenario with unmodified servers.

#include <string>

#include "tools/core/scenario/parsers.hpp"

namespace ordeal::tools {

/// Sets Scenario::settings and Scenario::randomized_settings. A range of integers such as 1..100
/// stands for its ends and for steps of a factor of four between them.
void read_server_settings(ParseContext& context, const Value& section);
/// Reports an error for each setting that no placeholder names.
/// REQUIRES: the nodes and the clients have been parsed without errors.
void reject_unused_settings(ParseContext& context, const Value& section);
/// Returns the section, or an empty string if there are no settings.
std::string server_settings_text(const Scenario& scenario);

}  // namespace ordeal::tools
