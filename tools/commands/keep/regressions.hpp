#pragma once
// Stores regressions as ordinary scenario files in a directory that is committed with the code.
// Each file is named after the failure that it guards against.

#include <filesystem>
#include <string>

#include "protocols/api/protocol_spec.hpp"
#include "tools/core/scenario/scenario.hpp"
#include "tools/core/support/result.hpp"

namespace ordeal::tools {

/// The result of save_regression().
struct SavedRegression {
  std::filesystem::path file;
  bool already_existed = false;  ///< `file` already contained the same run
};

/// Writes `regression` to `folder`, creating the directory if necessary. The file is named after
/// the scenario, with a numeric suffix if that name is taken. Nothing is written if the same run is
/// already stored. `since` says when and where the failure was seen, and is written as a comment.
/// REQUIRES: `regression.guards` is set, and the scenario uses the protocol `spec`.
Result<SavedRegression> save_regression(const std::filesystem::path& folder, Scenario regression,
                                        const std::string& since,
                                        const protocols::ProtocolSpec& spec);

/// Replaces the regression in `file`. The comments of the file move to its top.
Result<SavedRegression> rewrite_regression(const std::filesystem::path& file, Scenario regression,
                                           const protocols::ProtocolSpec& spec);

}  // namespace ordeal::tools
