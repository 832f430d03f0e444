#pragma once
// Translates the flags of `sim record` into scenarios. The loader validates their values.

#include <string>
#include <vector>

#include "tools/core/cli/invocation.hpp"
#include "tools/core/scenario/scenario.hpp"

namespace ordeal::tools {

struct PlannedRecording {
  Scenario scenario;
  std::string text;          ///< The scenario file that is saved with the history.
  std::string hold;          ///< The value of --hold as typed, such as "3s". May be empty.
  std::string omitted = {};  ///< The kinds of fault that a control recording lacks.

  /// Returns the name of its files, without the extension.
  std::string name() const {
    if (!omitted.empty()) return "without-" + omitted;
    return hold.empty() ? "history" : "held-" + hold;
  }
};

/// Returns one recording for each duration of the fault, or a single one.
Result<std::vector<PlannedRecording>> recordings_of_flags(const Invocation& call);

}  // namespace ordeal::tools
