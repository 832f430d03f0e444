#pragma once
// The arguments of the subcommands that operate on a single run.

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "tools/core/cli/command_line.hpp"
#include "tools/core/session/referenced_run.hpp"
#include "tools/core/session/run_config.hpp"

namespace ordeal::tools {

/// The arguments common to all subcommands that operate on a single run.
struct ReferenceArgs {
  std::vector<std::string> references;  ///< exactly one after parsing
  std::optional<std::string> runs_dir;
  std::optional<std::string> color;

  const std::string& reference() const { return references.front(); }
};
/// Registers the REF argument and the `--runs-dir` and `--color` flags.
void add_reference(CommandLine& line, ReferenceArgs& args);

/// The arguments of the subcommands that shrink a run.
struct SearchArgs : ReferenceArgs {
  std::optional<std::string> jobs, progress;
};
/// Registers `--jobs` and `--progress`, and then calls add_reference().
void add_search_flags(CommandLine& line, SearchArgs& args);
/// Validates `args` as `sim run` does and stores the result in `flags`. Returns the first error.
std::optional<UsageError> read_search_flags(const SearchArgs& args, const Environment& env,
                                            RunFlags& flags);

/// Parses the arguments of a single-run subcommand and resolves its run. `validate_args`, if set,
/// validates the subcommand's own flags before the lookup. A saved nondeterministic run is
/// rejected, because it cannot be repeated. If the result is nullopt, the caller should exit with
/// `exit`.
std::optional<ReferencedRun> read_reference(
    CommandLine& line, const ReferenceArgs& args, const std::vector<std::string>& arguments,
    const protocols::ProtocolCatalog& specs, Environment& env, ExitCode& exit,
    const std::function<std::optional<UsageError>()>& validate_args = nullptr);

}  // namespace ordeal::tools
