#pragma once
// Decides whether the tests of Python have used the network only to skip themselves. The runners
// of other languages may report their tests late, so the order of their events shows nothing.

#include <set>

#include "tools/backends/servers/runner_events.hpp"

namespace ordeal::tools {

/// Observes the processes of one test command.
class SkipProbes {
 public:
  void on_network_use(int process, bool is_python);
  /// REQUIRES: RunnerProgress has accepted the event.
  void on_event(const RunnerEvent& event, int process);

  /// Returns true if each use has been followed by a test that has skipped itself, or has occurred
  /// during the import of tests of which some were then skipped. A skip that does not depend on
  /// any request counts for neither. After any skip, a use by a fixture that no test asks for is a
  /// probe too.
  bool have_only_probed() const {
    return !has_tested_ && (users_.empty() || has_only_disabled_tests_) &&
           (!has_used_at_import_ || has_skipped_) && (!has_used_in_fixture_ || has_any_skip_);
  }
  /// Returns true if a request may have been the reason for a skip.
  bool has_dependent_skip() const { return has_skipped_; }

 private:
  std::set<int> users_;                   // Since the last test that has run.
  bool has_only_disabled_tests_ = false;  // Since the last use.
  bool is_disabled_ = false;              // The next test.
  bool is_independent_ = false;           // Likewise.
  bool has_used_at_import_ = false;
  bool has_used_before_fixture_ = false;
  bool has_used_in_fixture_ = false;
  bool has_any_skip_ = false;
  bool has_skipped_ = false;
  bool has_tested_ = false;
};

}  // namespace ordeal::tools
