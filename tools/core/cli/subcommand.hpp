#pragma once
// Defines the declaration of a subcommand of `sim`. It is constant data in the core, so that help,
// usage errors and shell completion load no module.

#include <cstddef>
#include <cstdint>
#include <span>
#include <string_view>

#include "tools/core/cli/flags.hpp"
#include "tools/core/support/result.hpp"

namespace ordeal::tools {

class Invocation;

/// An example in the help: the arguments that follow the program's name, and their effect.
struct CommandExample {
  std::string_view arguments;
  std::string_view about;
};

/// The positional arguments of a subcommand.
struct Positionals {
  static constexpr std::size_t kUnlimited = SIZE_MAX;

  std::string_view name = {};  ///< for the error that one is missing
  std::size_t min_count = 0;
  std::size_t max_count = 0;
  std::string_view suggestions = {};  ///< see Flag::suggestions
};

struct Subcommand {
  std::string_view name = {};
  /// The entry point, which is called after the arguments have been parsed without an error.
  /// run_command() prints an error that it returns.
  Result<ExitCode> (*run)(const Invocation& call) = nullptr;
  std::string_view summary = {};  ///< one line for `sim help`
  std::string_view about = {};    ///< the first paragraph of its own help
  std::string_view usage = {};    ///< the synopsis after its name, such as "SCENARIO... [flags]"
  Positionals positionals = {};
  std::span<const CommandExample> examples = {};
  std::span<const FlagUse> flags = {};  ///< without -h, --help and -v, which every command has
  /// If true, the arguments after "--" are a program's command line, and not positionals.
  bool takes_program = false;
};

/// The subcommands under one heading of `sim help`.
struct CommandGroup {
  std::string_view heading;
  std::span<const Subcommand> commands;
};

}  // namespace ordeal::tools
