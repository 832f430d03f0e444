#pragma once
// Draws a static space-time diagram of a run's focus point, for email and print, where JavaScript
// is unavailable.

#include <string>
#include <vector>

#include "tools/analysis/html/space_time.hpp"

namespace ordeal::tools {

/// Returns inline SVG that shows the last messages before the focus point, on the lanes they touch.
/// Events are in order but not to scale. The first `nodes` entries of `node_names` are protocol
/// nodes and the rest are clients. Returns an empty string if there are no messages to draw.
std::string static_diagram(const SpaceTime& space_time, const std::vector<std::string>& node_names,
                           std::size_t nodes);

}  // namespace ordeal::tools
