#pragma once
// Defines the configuration of a saga and its safety rules.

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <vector>

#include "sim/core/node_id.hpp"
#include "sim/core/time.hpp"

namespace ordeal::protocols::saga {

/// The position of a step in the saga, starting at 1.
using Step = std::uint64_t;
inline constexpr Step kNoStep = 0;

/// Each broken variant turns off one rule; spec.cpp describes the consequences.
struct Rules {
  // Services
  bool step_is_idempotent = true;
  bool compensation_is_idempotent = true;
  bool compensation_checks_step = true;
  bool compensation_leaves_tombstone = true;
  bool outbox_is_durable = true;
  // The orchestrator
  bool step_is_logged_first = true;
  bool decision_is_logged_first = true;
  bool result_names_successor = true;
  bool timed_out_step_is_compensated = true;
  bool compensation_is_retried = true;
  bool rollback_passes_caught_failure = true;
  bool pivot_is_retried = true;
  bool steps_after_pivot_are_retried = true;
};

struct Options {
  std::vector<sim::NodeId> services = {};  ///< In the order of their steps.
  sim::NodeId orchestrator = {};

  bool is_orchestrated = true;
  Step pivot = kNoStep;
  Step optional_step = kNoStep;  ///< Precedes the pivot.
  bool has_semantic_lock = false;
  bool compensation_restores = false;
  bool checks_isolation = false;
  std::uint64_t stock = 1'000'000'000;
  std::uint64_t rejection_percent = 10;
  std::uint64_t attempts = 3;
  sim::Duration request_timeout = std::chrono::milliseconds(200);
  sim::Duration retry_delay = std::chrono::milliseconds(50);
  Rules rules = {};

  Step last_step() const { return services.size(); }
  /// REQUIRES: 1 <= step <= last_step().
  sim::NodeId service_of(Step step) const { return services[step - 1]; }
  /// REQUIRES: `service` is one of `services`.
  Step step_of(sim::NodeId service) const {
    return static_cast<Step>(std::ranges::find(services, service) - services.begin()) + 1;
  }
  /// Returns the last step that has a compensation, or kNoStep if the first step is the pivot.
  Step last_compensatable() const { return pivot == kNoStep ? last_step() : pivot - 1; }
  bool follows_pivot(Step step) const { return pivot != kNoStep && step > pivot; }
};

}  // namespace ordeal::protocols::saga
