#pragma once
// Finds the checks without a message in the languages that ScriptSource does not read: JavaScript,
// Perl, Ruby, PHP and awk. Their scripts usually record a failure in a variable, beside its `FAIL:`
// line. A copy that does not record the known checks fails only if another check does.

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "tools/backends/servers/control_facts.hpp"

namespace ordeal::tools {

struct FailureFlags {
  /// The source of a check that may fail the script without a message.
  std::optional<std::string> silent_check;
  /// The edits that remove the records of the known checks. Empty unless there is a `silent_check`.
  ForcedChecks forced;
};

/// `texts` are from script_texts(), and `known_lines` are the known `FAIL:` lines of the script.
FailureFlags find_failure_flags(std::vector<ScriptEdit> texts,
                                const std::set<std::string>& known_lines);

}  // namespace ordeal::tools
