#pragma once
// Checks the guarantees of sagas against the transactions that the services commit:
// - `completed-or-compensated`: from the time that a saga ends, either all its steps are in effect
//   (apart from a rejected optional step) or none is, as its result says.
// - `effects-happen-once`: a step is applied at most once, and is compensated only while it is in
//   effect.
// - `steps-in-order`: a step is applied only while the earlier ones are in effect, and is
//   compensated only when no later one is.
// - `no-lost-update`: a total is the sum of the steps that are in effect.
// - `locks-are-released`: a saga holds no semantic lock when it ends.
// - `every-saga-ends` (eventually). It is not checked if `time.recover` is 0.
// - `saga-completed`, `step-compensated` and `step-cancelled` (sometimes).
//
// With `check_isolation: on`, it also checks two anomalies that sagas allow by design:
// - `no-dirty-read`: no read returns a total that includes a step that is compensated later.
// - `no-false-rejection`: no order is rejected for lack of stock that compensations return later.

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "protocols/api/world_properties.hpp"
#include "protocols/patterns/saga/messages.hpp"

namespace ordeal::protocols::saga {

class SagaProperties final : public WorldProperties {
 public:
  /// REQUIRES: no node has started yet.
  SagaProperties(sim::World& world, const Options& options);

  /// Extends the run while unfinished sagas make progress, so that a short `time.recover` causes no
  /// false alarm.
  sim::Duration extend_run() override;
  void check_liveness() override;

 private:
  enum class StepState : std::uint8_t { not_applied, rejected, applied, compensated };
  struct StepRecord {
    StepState state = StepState::not_applied;
    std::uint64_t reads_before = 0;    // Row::reads when the step was applied.
    std::size_t shortages_before = 0;  // The size of Row::shortages at that time.
    bool is_locked = false;
  };
  struct Saga {
    std::vector<StepRecord> steps;  // Indexed by Step; element 0 is unused.
    std::optional<Result> result;
  };
  // An order that was rejected for lack of stock.
  struct Shortage {
    std::string saga;
    std::int64_t missing = 0;  // Decreases as the sagas that held the stock return it.
  };
  // One key at one service.
  struct Row {
    std::int64_t sum = 0;  // of the steps that are in effect
    std::uint64_t reads = 0;
    std::int64_t last_read = 0;
    std::vector<Shortage> shortages;
  };
  struct ServiceRecord {
    std::uint64_t last_index = 0;
    std::map<std::string, Row> rows;
  };

  Saga& saga_named(const std::string& id);
  void on_commit(const Committed& record, Step step);
  void on_apply(const Order& order, Step step, Saga& saga, Row& row);
  void on_compensate(const Order& order, Step step, Saga& saga, Row& row);
  void check_isolation(const Order& order, Step step, const StepRecord& undone, Row& row);
  void on_end(const Ended& event);
  void check_result(const std::string& id, const Saga& saga);
  bool is_done(const Saga& saga, Step step) const;
  std::string name_of(Step step) const;
  std::string steps_text(const Saga& saga) const;

  const Options options_;
  const std::size_t atomic_ = declare("completed-or-compensated", PropertyKind::always);
  const std::size_t once_ = declare("effects-happen-once", PropertyKind::always);
  const std::size_t in_order_ = declare("steps-in-order", PropertyKind::always);
  const std::size_t no_lost_update_ = declare("no-lost-update", PropertyKind::always);
  const std::size_t released_ = declare("locks-are-released", PropertyKind::always);
  const std::size_t ends_ = declare("every-saga-ends", PropertyKind::eventually);
  const std::size_t completed_ = declare("saga-completed", PropertyKind::sometimes);
  const std::size_t compensated_ = declare("step-compensated", PropertyKind::sometimes);
  const std::size_t cancelled_ = declare("step-cancelled", PropertyKind::sometimes);
  std::size_t no_dirty_read_ = 0;  // These two are declared only if isolation is checked.
  std::size_t no_false_rejection_ = 0;

  std::map<std::string, Saga> sagas_;    // Those with a committed transaction or a result, by id.
  std::vector<ServiceRecord> services_;  // Indexed by Step.
  std::size_t unfinished_ = 0;           // The number of `sagas_` without a result.
  sim::Time last_progress_{};
  bool is_healed_ = false;  // Only a run with a recovery phase is offered an extension.
};

}  // namespace ordeal::protocols::saga
