#pragma once
// Defines and validates the options of `sim run`. In order of precedence, values come from flags,
// the environment, the scenario and the defaults.

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "tools/core/cli/command_line.hpp"
#include "tools/core/scenario/scenario.hpp"
#include "tools/core/session/run_config.hpp"
#include "tools/core/support/environment.hpp"

namespace ordeal::tools {

/// The arguments of `sim run` as typed. `read_run_flags()` validates them.
struct RunArgs {
  std::vector<std::string> files;
  std::vector<std::string> sets;
  std::vector<std::string> overrides;
  std::vector<std::string> results;
  std::optional<std::string> seed, seeds, time, shard, format, junit, diagram, runs_dir, keep, jobs,
      color, progress, budget, stall, failures_max;
  bool decisions = false;
  bool verify = false;
  bool classify = false;
  bool json = false;
  bool quiet = false;
};
/// Returns the command-line definition. Parsing it stores the arguments in `args`.
CommandLine run_command_line(RunArgs& args);
/// Each adds a group of flags that `sim run` and `sim fuzz` share: the choice of seeds and shards;
/// the format and the saved files; workers, progress and verbosity.
void add_seed_flags(RunArgs& args, CommandLine& line);
void add_output_flags(RunArgs& args, CommandLine& line);
void add_process_flags(RunArgs& args, CommandLine& line);

/// Validates `args` and fills in missing values from the environment, then from the defaults.
/// Returns the flags or the first error.
std::variant<RunFlags, UsageError> read_run_flags(const RunArgs& args, const Environment& env);

/// Parses "17" or an ascending range such as "1..200". Returns nullopt if `text` is malformed.
std::optional<SeedRange> parse_seeds(const std::string& text);

/// Returns a range of about ten million seeds that is unique to the UTC date within a century. For
/// example, the range for 23 December 2026 starts at 2612230000001.
SeedRange seeds_of_day(std::chrono::system_clock::time_point now);

/// Parses an unsigned integer with an optional decimal suffix k, M or G. Returns nullopt if it is
/// malformed or overflows.
std::optional<std::uint64_t> parse_count(const std::string& text);

/// Returns nullopt if `token` is in `choices`, or else error CLI006 with a spelling suggestion.
std::optional<UsageError> check_choice(const std::string& flag, const std::string& token,
                                       const std::vector<std::string>& choices);

/// Validates the argument of `--color` with `check_choice()`.
std::optional<UsageError> check_color(const std::string& token);

}  // namespace ordeal::tools
