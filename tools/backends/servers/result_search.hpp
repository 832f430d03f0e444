#pragma once
// Decides whether a `grep` in a test script has only noticed that known tests have failed.

#include <functional>
#include <string>
#include <vector>

namespace ordeal::tools {

/// Returns true if the command line `grep` searches for a runner's report of success, such as "OK".
bool searches_for_success(const std::vector<std::string>& grep);

/// Returns true if the command line `grep` matches some of `lines`, but only with patterns for a
/// failure, and only lines that satisfy `is_due_to_known_test`.
bool finds_only_known_failures(const std::vector<std::string>& grep,
                               const std::vector<std::string>& lines,
                               const std::function<bool(const std::string&)>& is_due_to_known_test);

}  // namespace ordeal::tools
