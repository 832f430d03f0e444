#pragma once
// Implements the JobMaster, which runs on every JobManager. The leader deploys the job, coordinates
// one checkpoint at a time, and restarts all tasks from the latest checkpoint after any failure,
// including its predecessor's. Source: Carbone et al. 2017.

#include "protocols/systems/flink/execution.hpp"

namespace ordeal::protocols::flink {

/// The replicated state: the latest attempt, and the latest completed checkpoint.
struct Job {
  Attempt attempt = 0;
  Checkpoint checkpoint = {};
};
BOOST_DESCRIBE_STRUCT(Job, (), (attempt, checkpoint))

/// Records a new attempt, its sinks' ids, or a completed checkpoint.
struct StoreJob {
  using Reply = StoreJob;  ///< empty
  Job job;
};
BOOST_DESCRIBE_STRUCT(StoreJob, (), (job))

/// Only the leader writes, and the replica's epochs fence a deposed one.
struct JobStore {
  using Commands = sim::Handles<StoreJob>;
  StoreJob apply(const StoreJob& command) {
    state = command.job;
    return {};
  }
  Job state;
};

class JobMaster {
 public:
  JobMaster(sim::Node& node, const Options& options);
  void start() { replica_.start(); }

 private:
  void lead(rsm::Epoch epoch);
  std::vector<Slot> request_slots();
  bool take_checkpoint(rsm::Epoch epoch, const Deploy& deployment, CheckpointId id);
  template <class Request>
  std::optional<Checkpoint> gather(rsm::Epoch epoch, const std::vector<Slot>& slots,
                                   const Request& request);
  void in_parallel(std::size_t count, const std::function<void(std::size_t)>& task);

  sim::Node& node_;
  const Options options_;
  rsm::Replica<JobStore> replica_;
  sim::Condition joined_{node_};
};

}  // namespace ordeal::protocols::flink
