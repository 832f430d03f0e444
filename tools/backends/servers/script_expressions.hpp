#pragma once
// Reads single messages and conditions of a script, for ScriptSource::force_checks().

#include <string>
#include <vector>

namespace ordeal::tools {

/// The constant tokens of a statement's output, which do not depend on its variables.
struct MessageText {
  /// If `is_call` is set, uses only the first quoted argument, because the function may print
  /// the others outside the `FAIL:` line.
  MessageText(const std::string& arguments, bool is_call);

  /// Returns true if it has a word other than "FAIL".
  bool names_check() const;
  /// Returns true if the statement may have printed `line`.
  bool fits(const std::string& line) const;

  std::vector<std::string> words;
  bool has_values = false;
};

/// Returns true if a string literal of `text`, which is source code in any language or an
/// executable, may have printed the `FAIL:` line `line`.
bool has_failure_message(const std::string& text, const std::string& line);

/// Returns true if `literal`, a format or a quoted text of a program, may have printed a part of
/// `line`. A single word may as well be a name, and counts only if it is the whole line.
bool is_part_of_message(const std::string& literal, const std::string& line);

/// Returns true if `text` has a message such as `PASS: $name`.
bool has_success_message(const std::string& text);

/// Returns true if a program may print `part` outside a `FAIL:` line: a message has it, or a
/// message of success has a variable that may hold it. `text` is as above, and may include its
/// arguments.
bool has_other_message(const std::string& text, const std::string& part);

/// Returns the parts of `line` for which `statement` may search: the constant pieces of its quoted
/// texts, and the pattern of `grep`. Each has a word other than "FAIL".
std::vector<std::string> searched_parts(const std::string& statement, const std::string& line);

/// Returns the assignment after which the shell's `test` has `outcome`, or "true". The script may
/// use that variable again, as in `status=$((status + ret))`.
std::string shell_repair(const std::string& test, bool outcome);
/// Likewise, for the header of a branch of Python. Returns an expression, or "0".
std::string python_repair(const std::string& header, bool outcome);

}  // namespace ordeal::tools
