#include "tools/backends/servers/phase.hpp"

#include <utility>

namespace ordeal::tools {

void PhaseSequence::add(std::unique_ptr<DeploymentPhase> phase) {
  if (phase) phases_.push_back(std::move(phase));
}

protocols::SetupState PhaseSequence::advance_setup() {
  for (const auto& phase : phases_) {
    const protocols::SetupState state = phase->advance_setup();
    if (state != protocols::SetupState::complete) return state;
  }
  return protocols::SetupState::complete;
}

sim::Duration PhaseSequence::advance() {
  bool has_rechecked = false;
  for (std::size_t i = 0; i < phases_.size() && !has_ended_; ++i) {
    DeploymentPhase& phase = *phases_[i];
    if (i < finished_count_ && !phase.has_new_work()) continue;
    if (phase.rechecks_readiness() && !std::exchange(has_rechecked, true))
      control_.recheck_readiness(true);
    if (i == started_count_) {
      ++started_count_;
      phase.start();
    }
    const PhaseStep step = phase.advance();
    if (step.delay != sim::Duration::zero()) return step.delay;
    finished_count_ = std::max(finished_count_, i + 1);
    has_ended_ = step.ends_run;
  }
  return {};
}

}  // namespace ordeal::tools
