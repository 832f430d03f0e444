#pragma once
// Detects that the assertion of a regression is disabled. With NDEBUG or `python -O`, a program
// passes although neither its source nor its bug has changed.

#include <set>
#include <string>
#include <utility>
#include <vector>

#include "protocols/api/protocol_spec.hpp"
#include "sim/process/host.hpp"
#include "tools/core/scenario/scenario.hpp"

namespace ordeal::tools {

/// Observes all commands of one run of a regression.
class GuardedAssertions {
 public:
  explicit GuardedAssertions(const RegressionGuard& guards);

  /// Adds this object to the receivers of the callbacks of `command`, which will run on `host`.
  void observe(const sim::process::Host& host, sim::process::Command& command);

  /// Returns the expressions of the calls of assert(3) that have failed.
  const std::set<std::string>& failed() const { return failed_; }
  /// Adds a warning kUnrunTestCode if a guarded assertion cannot have been evaluated.
  void add_warnings(std::vector<protocols::Warning>& warnings) const;

 private:
  void search(const sim::process::Host& host, const std::string& path);

  using Program = std::pair<const sim::process::Host*, int>;  // With the id of its process.

  std::set<std::string> missing_;  // RegressionGuard::assertions that no loaded file has.
  std::set<std::pair<const sim::process::Host*, std::string>> searched_;
  std::string python_file_;      // The name of the file, if the guarded site is an `assert`.
  std::set<Program> optimized_;  // The processes of Python that ignore such statements.
  bool is_optimized_away_ = false;
  std::set<std::string> failed_;
};

}  // namespace ordeal::tools
