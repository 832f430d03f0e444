#pragma once
// Defines the parsed command line that the entry point of a subcommand receives.

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "protocols/api/catalog.hpp"
#include "tools/core/cli/subcommand.hpp"
#include "tools/core/support/environment.hpp"
#include "tools/core/support/result.hpp"

namespace ordeal::tools {

using Args = std::vector<std::string>;

/// One call of a subcommand. The functions that take a flag throw std::logic_error if the
/// subcommand does not declare it.
class Invocation {
 public:
  /// Creates a call without flags or positionals; run_command() adds them.
  Invocation(const Subcommand& subcommand, const protocols::ProtocolCatalog& catalog,
             Environment& environment);

  /// Returns true if `flag` is given.
  bool has(const Flag& flag) const { return !values(flag).empty(); }
  /// Returns the value of `flag`, or nullopt if it is not given.
  std::optional<std::string> value(const Flag& flag) const;
  /// Returns one value for each occurrence of `flag`. They are empty strings if it takes none.
  const Args& values(const Flag& flag) const { return values_[index_of(flag)]; }
  /// Returns the position of the value among the flag's choices, or nullopt if it is not given.
  std::optional<std::size_t> choice(const Flag& flag) const;

  /// Replaces the values of `flag`.
  void set(const Flag& flag, Args given) { values_[index_of(flag)] = std::move(given); }
  /// Gives `flag` this value unless it has one.
  void set_default(const Flag& flag, const std::string& text) {
    if (!has(flag)) set(flag, {text});
  }

  /// Returns the value of --color. It is "auto" also for a subcommand without that flag.
  std::string color() const;
  Style out_style() const { return style_for(env.out_is_terminal); }
  Style err_style() const { return style_for(env.err_is_terminal); }

  /// Prints `error` to stderr, and returns its exit code. For a command that goes on after an
  /// error.
  ExitCode report(const Error& error) const;

  const Subcommand& command;
  const protocols::ProtocolCatalog& specs;
  Environment& env;
  Args arguments;    ///< everything after the subcommand's name, as typed
  Args positionals;  ///< their number is within the subcommand's limits
  Args program;      ///< see Subcommand::takes_program

 private:
  std::size_t index_of(const Flag& flag) const;
  Style style_for(bool is_terminal) const { return tools::style_for(env, color(), is_terminal); }

  std::vector<FlagUse> uses_;
  std::vector<Args> values_;  // one for each of uses_
};

/// Returns all flags of `command`, beginning with those that every command has.
std::vector<FlagUse> flags_of(const Subcommand& command);

/// Returns the synopsis with the program's name, such as "sim run SCENARIO... [flags]".
std::string usage_of(const Subcommand& command);

/// Splits the choices or suggestions of a flag at the spaces.
Args words_of(std::string_view list);

/// Returns error CLI006, with a spelling suggestion, unless `word` is in `choices`.
Status check_choice(std::string_view flag_name, const std::string& word, const Args& choices);

/// Returns error CLI006: `flag_name` takes `wanted`, not `word`.
Error bad_value(std::string_view flag_name, const std::string& wanted, const std::string& word);

}  // namespace ordeal::tools
