#pragma once

#include <functional>
#include <map>
#include <set>
#include <string>
#include <string_view>

namespace ordeal::checkers {

/// Maps the function names of a file to the names that the checkers know: "put-member" -> "add".
using FunctionNames = std::map<std::string, std::string, std::less<>>;

/// While this object lives, the history readers on this thread rename functions. They do so before
/// they interpret an operation's arguments, so a renamed function is read exactly as if the file
/// had used the new name. Each name is replaced once: a -> b and b -> a swap the two.
///
/// REQUIRES: `names` outlives this object, and the innermost object is destroyed first.
class FunctionRenaming {
 public:
  explicit FunctionRenaming(const FunctionNames& names);
  ~FunctionRenaming();
  FunctionRenaming(const FunctionRenaming&) = delete;
  FunctionRenaming& operator=(const FunctionRenaming&) = delete;

  /// Returns the keys of `names` that a reader has encountered so far.
  const std::set<std::string>& used() const { return used_; }

 private:
  friend std::string_view renamed_function(std::string_view name);
  const FunctionNames& names_;
  std::set<std::string> used_;
  FunctionRenaming* outer_;
};

/// Returns the replacement for a function name in a file, or `name` itself if there is none.
std::string_view renamed_function(std::string_view name);

}  // namespace ordeal::checkers
