#pragma once
// Implements the orchestrator, which the paper calls the saga execution component (Garcia-Molina
// and Salem 1987, sections 4 and 5). It logs each step and each decision before it acts on them,
// and resumes the unfinished sagas from that log after a crash.

#include <map>
#include <string>

#include "protocols/lib/record_file.hpp"
#include "protocols/patterns/saga/messages.hpp"
#include "sim/sync.hpp"

namespace ordeal::protocols::saga {

class Orchestrator {
 public:
  using Handles = sim::Handles<StartSaga>;

  /// Replays the saga log, and resumes every saga that has not ended.
  Orchestrator(sim::Node& node, const Options& options);

  /// Starts the saga unless it exists, and blocks until it has ended.
  SagaResult on(const StartSaga& request, sim::NodeId from);

 private:
  struct Saga {
    explicit Saga(sim::Node& node) : result(node) {}
    Progress progress;  // Changed only by the saga's own fiber.
    sim::Future<Result> result;
  };

  void run(Saga& saga);
  void execute_step(Progress& saga);
  Status call_step(const Progress& saga);
  Step first_to_compensate(const Progress& saga, Status failure) const;
  void log_step(const Progress& saga);
  void log_decision(const Progress& saga);
  void append(const Progress& saga);

  sim::Node& node_;
  const Options& options_;
  RecordFile<Progress> log_{node_, "saga_log"};  // Durable. A saga's last record is its state.
  std::map<std::string, Saga> sagas_;            // Volatile; by id.
};

}  // namespace ordeal::protocols::saga
