#include "tools/backends/servers/skip_probes.hpp"

#include <utility>

namespace ordeal::tools {

void SkipProbes::on_network_use(int process, bool is_python) {
  has_tested_ |= !is_python;
  has_only_disabled_tests_ = false;
  users_.insert(process);
}

// A fixture that runs before a disabled test may serve the later ones.
void SkipProbes::on_event(const RunnerEvent& event, int process) {
  using enum RunnerEvent::Kind;
  if (event.kind == imported) has_used_at_import_ |= users_.erase(process) > 0;
  if (event.kind == preparing) has_used_before_fixture_ = users_.contains(process);
  if (event.kind == prepared && !has_used_before_fixture_)
    has_used_in_fixture_ |= users_.erase(process) > 0;
  has_any_skip_ |= event.kind == skipped;
  is_disabled_ |= event.kind == disabled || event.kind == independent;
  is_independent_ |= event.kind == independent;
  if (!event.is_about_test()) return;
  has_skipped_ |= !std::exchange(is_independent_, false) && event.kind == skipped;
  has_tested_ |= event.kind != skipped && !users_.empty();
  has_only_disabled_tests_ = std::exchange(is_disabled_, false);
  if (!has_only_disabled_tests_) users_.clear();
}

}  // namespace ordeal::tools
