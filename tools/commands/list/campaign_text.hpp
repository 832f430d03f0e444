#pragma once
// Formats a campaign for `sim list runs`.

#include <string>

#include "tools/core/support/json.hpp"

namespace ordeal::tools {

/// Returns the latest sweeps and the failures by cause as two tables. `campaign` is the result of
/// read_campaign(). Times are in UTC.
std::string campaign_text(const Json& campaign);

}  // namespace ordeal::tools
