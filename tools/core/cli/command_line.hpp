#pragma once
// Defines the command line of one subcommand. CLI11 does the parsing, but the error messages are
// our own, and the help text is generated from the same list of flags.

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "tools/core/support/usage_error.hpp"

namespace ordeal::tools {

/// Describes one flag. `names` is a comma-separated list such as "-j,--jobs". `value` is the
/// placeholder for the argument, such as "N", and is empty for a boolean flag.
struct FlagSpec {
  std::string names;
  std::string value;
  std::string about;
};

class CommandLine {
 public:
  /// `usage` is a synopsis such as "run SCENARIO... [flags]". `examples` holds pairs of a command
  /// and its description. The program name is prepended to the synopsis and to each command.
  CommandLine(std::string subcommand, std::string usage, std::string about,
              std::vector<std::pair<std::string, std::string>> examples);

  // Registers a flag and the variable that receives its value. The variable must outlive `parse()`.
  // Repeating a flag that takes a value is an error unless the variable is a list.
  void add(FlagSpec spec, bool& value);
  void add(FlagSpec spec, std::optional<std::string>& value);
  void add(FlagSpec spec, std::vector<std::string>& values);
  /// Adds --no-exec. Every command that loads a scenario named by the user calls this;
  /// read_arguments() copies the value to Environment::no_exec.
  void add_no_exec();
  /// Registers the positional arguments: at least `min_count` and at most `max_count` (0 means
  /// unlimited).
  void add_positionals(std::string name, std::vector<std::string>& values, std::size_t min_count,
                       std::size_t max_count);

  /// Parses the arguments that follow the subcommand. Returns nullopt on success.
  std::optional<UsageError> parse(const std::vector<std::string>& arguments);

  bool wants_short_help() const { return short_help_; }
  bool wants_help() const { return help_; }
  /// Returns how often `-v` was given.
  int verbosity() const { return verbosity_; }
  bool no_exec() const { return no_exec_; }
  std::string short_help() const;
  std::string help() const;
  std::string usage() const;

 private:
  struct Flag {
    FlagSpec spec;
    bool* on = nullptr;
    int* count = nullptr;
    std::optional<std::string>* one = nullptr;
    std::vector<std::string>* many = nullptr;
    std::vector<std::string> raw_values;  // raw values for `one`; at most one is allowed
  };

  std::optional<UsageError> leftover_error(const std::vector<std::string>& leftovers) const;
  UsageError unknown_flag(const std::string& flag) const;
  std::optional<UsageError> take_values();

  std::string subcommand_;
  std::string usage_;
  std::string about_;
  std::vector<std::pair<std::string, std::string>> examples_;
  std::vector<Flag> flags_;
  std::string positional_name_;
  std::vector<std::string>* positionals_ = nullptr;
  std::size_t positionals_min_ = 0;
  std::size_t positionals_max_ = 0;
  bool short_help_ = false;
  bool help_ = false;
  int verbosity_ = 0;
  bool no_exec_ = false;
};

/// Returns error CLI003 if an argument starts with a Unicode dash that resembles '-'. Arguments
/// after "--" are ignored.
std::optional<UsageError> unicode_dash_error(const std::vector<std::string>& arguments);

}  // namespace ordeal::tools
