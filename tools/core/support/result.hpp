#pragma once
// The one way in which the tools report that something has failed. A function returns a Status or a
// Result<T>, its callers pass an error on with ORDEAL_TRY, and the command line prints it.

#include <optional>
#include <string>
#include <utility>

#include "tools/core/support/exit_code.hpp"

namespace ordeal::tools {

struct Error {
  ExitCode exit = ExitCode::bug;  ///< the exit code of a command that ends with this error
  std::string message = {};       ///< empty if the details, such as diagnostics, have been printed
  std::string code = {};          ///< such as "CLI001"; not all errors have one
  bool shows_usage = false;       ///< whether the command's synopsis follows the message
};

/// Returns an error in the command line.
Error usage_error(std::string code, std::string message);

/// Success, or an Error. `return {};` means success.
class [[nodiscard]] Status {
 public:
  Status() = default;
  Status(Error error) : error_(std::move(error)) {}

  bool ok() const { return !error_; }
  /// REQUIRES: !ok().
  const Error& error() const { return *error_; }
  /// Lets ORDEAL_TRY treat a Status like a Result without a value.
  void operator*() const {}

 private:
  std::optional<Error> error_;
};

/// A value, or the Error that explains its absence.
template <class T>
class [[nodiscard]] Result {
 public:
  Result(T value) : value_(std::move(value)) {}
  Result(Error error) : status_(std::move(error)) {}

  bool ok() const { return status_.ok(); }
  /// REQUIRES: !ok().
  const Error& error() const { return status_.error(); }
  // These return the value. REQUIRES: ok().
  T&& operator*() && { return std::move(*value_); }
  const T& operator*() const& { return *value_; }
  const T* operator->() const { return &*value_; }

 private:
  std::optional<T> value_;
  Status status_;
};

/// Evaluates a Status or a Result. Returns its error from the enclosing function, or else yields
/// its value, like `?` in Rust: `const StoredRun run = ORDEAL_TRY(read_run(folder));`
/// This is a statement expression, which gcc and clang support. Use it only as a whole statement,
/// or as the whole right-hand side of an initialization or an assignment.
#define ORDEAL_TRY(...)                                    \
  __extension__({                                          \
    auto ordeal_result = (__VA_ARGS__);                    \
    if (!ordeal_result.ok()) return ordeal_result.error(); \
    *std::move(ordeal_result);                             \
  })

struct Style;

/// Returns the line "error[CLI001]: ...", and `usage` on another if the error shows it. Returns an
/// empty string for an error without a message.
std::string error_text(const Error& error, const Style& style, const std::string& usage = "");

}  // namespace ordeal::tools
