#pragma once
// Validates the flags of `sim run`, of which other commands read a part. In order of precedence,
// values come from flags, the environment, the scenario and the defaults.

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>

#include "tools/core/cli/invocation.hpp"
#include "tools/core/scenario/scenario.hpp"
#include "tools/core/session/run_config.hpp"
#include "tools/core/support/result.hpp"

namespace ordeal::tools {

// Each of these functions stores some flags of `call` in its last argument.

/// Reads all flags that `sim run` and `sim fuzz` share.
Status read_run_flags(const Invocation& call, RunFlags& flags);
/// Reads --jobs, --progress, --runs-dir and --color.
Status read_search_flags(const Invocation& call, RunFlags& flags);
/// Reads --for.
Status read_time_limit(const Invocation& call, RunFlags& flags);
/// Reads --jobs.
Status read_jobs(const Invocation& call, RunFlags& flags);
/// Reads --seeds, or else `seed`, which is the value of --seed if the command has that flag.
Status read_seeds(const Invocation& call, const std::optional<std::string>& seed, RunFlags& flags);
/// Reads --json and --format.
Status read_output_format(const Invocation& call, Format& format);
/// Returns the value of --keep.
Keep read_keep(const Invocation& call);

/// Parses "17" or an ascending range such as "1..200". Returns nullopt if `text` is malformed.
std::optional<SeedRange> parse_seeds(const std::string& text);

/// Returns a range of about ten million seeds that is unique to the UTC date within a century. For
/// example, the range for 23 December 2026 starts at 2612230000001.
SeedRange seeds_of_day(std::chrono::system_clock::time_point now);

/// Parses an unsigned integer with an optional decimal suffix k, M or G. Returns nullopt if it is
/// malformed or overflows.
std::optional<std::uint64_t> parse_count(const std::string& text);

/// Sets `time` to the value of `flag`, such as "13.98s", if that is given.
Status read_instant(const Invocation& call, const Flag& flag, sim::Time& time);

}  // namespace ordeal::tools
