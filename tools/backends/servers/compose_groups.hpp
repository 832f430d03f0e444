#pragma once
// Converts the services of a compose file to node groups.

#include <string>

#include "tools/backends/containers/compose.hpp"
#include "tools/backends/servers/deployment.hpp"

namespace ordeal::tools {

/// Returns the name of a service's group. It differs only if no node may have the service's name.
std::string group_name_of(const std::string& service);

/// Returns `image`, with its path made relative to the working directory if it has one that is
/// relative to `folder`.
std::string located_image(const std::string& image, const std::string& folder);

/// Returns the name among stop_signals() for a signal such as "SIGINT", "INT" or "2", or an empty
/// string if there is none.
std::string stop_signal_name(const std::string& signal);

/// Returns the group for `service`, which is defined in a file in `folder`. A service with `build`
/// runs with the host's programs in a copy of its context, unless `has_other_image`.
NodeGroup group_of_service(const ComposeService& service, const std::string& folder,
                           bool has_other_image);

}  // namespace ordeal::tools
