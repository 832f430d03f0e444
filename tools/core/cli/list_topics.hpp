#pragma once
// Implements `sim list`. Most topics come from tables in the core, so they load no module.

#include <optional>
#include <string>
#include <string_view>

#include "tools/core/cli/invocation.hpp"
#include "tools/core/report/listing.hpp"
#include "tools/core/support/result.hpp"

namespace ordeal::tools {

/// The entry point of `sim list`. Passes the topics that the core does not have to cmd_list().
Result<ExitCode> list_topic(const Invocation& call);

/// Returns the names of all topics.
Args list_topics();

/// Returns the names in `topic`, or nothing if that would load a module. For the scenarios, returns
/// only the bundled ones, and reads no file.
Args names_in_topic(std::string_view topic, const protocols::ProtocolCatalog& specs,
                    const Environment& env);

/// Returns error CLI006 unless one of the `entries` of `topic` is called `name`.
Status check_entry(const std::string& topic, const std::string& name, const ListEntries& entries);

/// Prints the `entries` of the call's topic, or only the one that its second positional names.
Result<ExitCode> print_entries(const Invocation& call, const ListEntries& entries);

}  // namespace ordeal::tools
