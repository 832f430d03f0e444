#pragma once
// Uses the consistency atlas to explain which guarantees are lost when one consistency model is
// replaced by another.

#include <string>
#include <string_view>

#include "tools/core/run/run_record.hpp"
#include "tools/core/support/style.hpp"

namespace ordeal::tools {

/// Describes the change in both directions. For each direction, draws the smallest history that the
/// new model allows and the old model forbids, explains why it is forbidden, and gives a command to
/// check it. If there is no such history, says that nothing is lost.
/// REQUIRES: both models are in the lattice.
std::string difference_text(const Style& style, std::string_view from, std::string_view to);

/// Returns the comparison as JSON with the members "from", "to", "lost" and "gained". The last two
/// describe histories and are null if there is none.
Json difference_json(std::string_view from, std::string_view to);

}  // namespace ordeal::tools
