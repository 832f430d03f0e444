#pragma once
// Splits source code in a language with braces, or in Ruby, into branches. It follows no control
// flow, and accepts any text.

#include <algorithm>
#include <optional>
#include <string>
#include <vector>

#include "tools/backends/supervisor/log_pattern.hpp"

namespace ordeal::tools {

/// The statements that run together. One with a condition of its own is a branch by itself.
struct Branch {
  struct Statement {
    std::string text;
    std::size_t begin = 0;  ///< Its position in the source.
  };

  bool has(const LogPattern& pattern) const {
    return std::ranges::any_of(statements, [&](auto& each) { return !!pattern.match(each.text); });
  }
  bool is_conditional() const;
  /// Returns true if a statement prints anything.
  bool has_message() const;
  /// Returns true if a statement may have printed this `FAIL:` line.
  bool may_print(const std::string& line) const;

  std::size_t part = 0;  ///< Identifies its file.
  std::string function;  ///< The outermost one around it, if that has braces. May be empty.
  std::string header;    ///< The condition before the statements, if any.
  std::vector<Statement> statements = {};
};

/// Appends the branches of `text`, in their order.
void split_branches(const std::string& text, std::size_t part, std::vector<Branch>& branches);

/// An increment, or an assignment of a number or a Boolean constant.
struct FlagUpdate {
  std::string variable;
  std::size_t begin = 0, size = 0;  ///< Its range in the source.
};

/// Returns nothing for a declaration such as `let x = 0`.
std::optional<FlagUpdate> update_of(const Branch::Statement& statement);

/// Returns the variable to which `statement` assigns a comparison, or an empty string.
std::string compared_into(const Branch::Statement& statement);

/// Returns the length of the `if (...)` or `else` with which `text` begins, or 0.
std::size_t condition_size(const std::string& text);

/// Returns true if `code` calls a function that prints.
bool is_message(const std::string& code);

/// Removes the quoted texts from `code`.
std::string without_literals(const std::string& code);

}  // namespace ordeal::tools
