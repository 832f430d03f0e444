#pragma once
// Finds the flags of `sim check` that cannot change any verdict.

#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "tools/commands/check/check_files.hpp"
#include "tools/core/support/result.hpp"

namespace ordeal::tools {

/// Collects the checkers that a command uses. A flag has an effect if at least one of them reads
/// it, so one set of flags can serve a folder with histories of several workloads.
class FlagEffects {
 public:
  /// Adds a registered checker. `model` is empty if it is not known yet.
  void add_checker(const std::string& name, const std::string& model);
  /// Adds the checkers that gave a verdict on the file, and the functions that were renamed in it.
  void add_file(const CheckedFile& file, const CheckRequest& request);

  /// Returns an error for the first flag that has no effect. Flags that configure checkers are
  /// examined only after a checker has been added, and --function only after a history has been
  /// added.
  Status check(const CheckRequest& request) const;

 private:
  void add_initial_keys(const CheckedFile& file);
  Status check_initial(const CheckRequest& request) const;

  std::set<std::pair<std::string, std::string>> checkers_;  // name and model
  std::set<std::string> renamed_functions_;
  std::map<std::string, bool> initial_keys_;  // of --initial KEY=VALUE: whether a history has it
  bool has_history_ = false;
};

}  // namespace ordeal::tools
