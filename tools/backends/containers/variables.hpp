#pragma once
// Substitutes variables, splits and escapes commands, and parses environment files.
// Source: the Compose Specification, "Interpolation" and "Env_file format".

#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "tools/core/support/result.hpp"

namespace ordeal::tools {

/// Names and values, in the order of their first assignment.
using VariableList = std::vector<std::pair<std::string, std::string>>;
/// Returns the value of a variable, or nullopt if it is unset.
using VariableLookup = std::function<std::optional<std::string>(const std::string& name)>;

std::optional<std::string> find_variable(const VariableList& variables, const std::string& name);
/// Replaces the value of `name`, or appends the variable.
void assign_variable(VariableList& variables, const std::string& name, std::string value);

/// Returns `text` with each brace escaped that a scenario could take for a placeholder.
std::string escape_placeholders(const std::string& text);

/// Substitutes $NAME, ${NAME}, and ${NAME-x}, ${NAME+x} and ${NAME?x} with or without a colon.
class Interpolator {
 public:
  explicit Interpolator(VariableLookup lookup) : lookup_(std::move(lookup)) {}

  /// Returns `text` with all references replaced, and "$" for "$$". Fails if a reference is
  /// malformed or a required variable is unset.
  Result<std::string> expand(std::string_view text);
  /// Removes the reference at the start of `text`, and returns its value. Fails like expand().
  /// REQUIRES: `text` starts with '$'.
  Result<std::string> take_reference(std::string_view& text);
  /// Returns the variables that were unset and had no default.
  const std::vector<std::string>& unset_names() const { return unset_names_; }

 private:
  Result<std::string> expand_braces(std::string_view body);
  std::string value_or_empty(const std::string& name);

  VariableLookup lookup_;
  std::vector<std::string> unset_names_;
};

/// Splits `text` at blanks and removes quotes and backslashes, as a shell does. With `variables`,
/// also substitutes references outside single quotes; unlike a shell, it neither splits their
/// values nor drops empty ones. Fails if a quote is not closed.
Result<std::vector<std::string>> split_shell_words(std::string_view text,
                                                   Interpolator* variables = nullptr);

/// Returns `text` without leading and trailing white space.
std::string_view without_blanks(std::string_view text);

/// An assignment in an environment file.
struct EnvFileEntry {
  std::string name;
  /// The input for Interpolator::expand(), or nullopt if the line has only a name.
  std::optional<std::string> value;
};

/// Removes blank lines and comments from the start of `text`. Returns false if nothing is left.
bool skip_to_env_entry(std::string_view& text);
/// Removes the entry at the start of `text`, which may span lines. Fails if it is malformed.
Result<EnvFileEntry> take_env_entry(std::string_view& text);

}  // namespace ordeal::tools
