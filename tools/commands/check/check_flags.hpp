#pragma once
// Defines and validates the command-line flags of `sim check`.

#include <optional>
#include <string>

#include "tools/commands/check/check_files.hpp"
#include "tools/core/cli/command_line.hpp"
#include "tools/core/cli/commands.hpp"
#include "tools/core/cli/usage.hpp"

namespace ordeal::tools {

/// The arguments of `sim check` as typed, before validation.
struct CheckArgs {
  Args files, checkers, initial, functions;
  std::optional<std::string> model, format, budget, memory, time, color, diagram, runs_dir, jobs;
  std::optional<std::string> fail, info, failed_cas, nil_read, negative_balance, total;
  std::optional<std::string> failed_adds, duplicates, unseen_messages, missing;
  std::optional<std::string> sessions, wfr_keys, sequential_keys, linearizable_keys;
  std::optional<std::string> permits, lease, window, burst;
  bool classify = false;
  bool verify = false;
  bool follow = false;
  bool json = false;
};

/// Declares the flags that define the semantics of a history. `sim record` uses them too.
void add_semantic_flags(CheckArgs& args, CommandLine& line);

/// Returns the command-line definition. Parsing it stores the arguments in `args`.
CommandLine check_command_line(CheckArgs& args);

/// Validates `args` and fills `request`. Returns the first error, if any.
std::optional<UsageError> read_check_args(const CheckArgs& args, CheckRequest& request);

}  // namespace ordeal::tools
