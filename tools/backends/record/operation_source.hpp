#pragma once
// Supplies the operations that clients send in each phase of a recording: the setup, the workload
// and the final reads.

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <unordered_set>
#include <vector>

#include "sim/world.hpp"
#include "tools/backends/record/live_history.hpp"
#include "tools/core/workload/workload_spec.hpp"

namespace ordeal::tools {

/// Produces operations and is notified of their outcomes. `now_ns` is the current time on the
/// history's clock.
class OperationSource {
 public:
  virtual ~OperationSource() = default;
  /// Returns the client's next operation, or nullopt if the client has to wait.
  virtual std::optional<protocols::Operation> next(std::size_t client, std::int64_t now_ns) = 0;
  virtual void on_completion(std::size_t client, const protocols::Operation& operation,
                             const protocols::Outcome& outcome, std::int64_t now_ns) = 0;
  virtual OperationRole role() const { return OperationRole::ordinary; }
};

/// Creates the workload's initial state, such as the accounts of a bank, and then has every client
/// read until it sees that state: a replica may lag. None of this is part of the history.
class Setup final : public OperationSource {
 public:
  Setup(Generator& generator, std::size_t clients);
  std::optional<protocols::Operation> next(std::size_t client, std::int64_t now_ns) override;
  void on_completion(std::size_t client, const protocols::Operation& operation,
                     const protocols::Outcome& outcome, std::int64_t now_ns) override;
  OperationRole role() const override { return OperationRole::setup; }

  /// Returns true if the initial state has been created, or the workload needs none.
  bool has_succeeded() const { return !setup_operation_; }
  /// Returns true if the setup has succeeded or been abandoned. Operations may still be in
  /// progress.
  bool is_over() const;

 private:
  Generator& generator_;
  int attempt_ = 1;
  std::optional<protocols::Operation> setup_operation_;
  bool is_setup_pending_ = false;
  std::int64_t give_up_ns_ = 0;
  std::vector<std::optional<std::int64_t>> read_at_ns_;  // by client; unset: it has finished
};

/// Tracks the offset from which each client polls each log next. A poll carries that offset in
/// `Operation::value`.
class PollOffsets {
 public:
  void fill(std::size_t client, protocols::Operation& operation);
  void advance(std::size_t client, const protocols::Operation& operation,
               const protocols::Outcome& outcome);

 private:
  std::map<std::pair<std::size_t, std::string>, std::int64_t> offsets_;
};

/// Maps each key to the acknowledged elements that the final reads must return.
using ExpectedElements = std::map<std::string, std::unordered_set<std::int64_t>>;

/// Generates the operations of a workload in the same way and at the same rate as simulated
/// clients.
class WorkloadSource final : public OperationSource {
 public:
  /// REQUIRES: `generator` outlives this object, and was created for `workload` and `clients`.
  WorkloadSource(Generator& generator, const Workload& workload, std::size_t clients,
                 std::uint64_t seed);
  std::optional<protocols::Operation> next(std::size_t client, std::int64_t now_ns) override;
  void on_completion(std::size_t client, const protocols::Operation& operation,
                     const protocols::Outcome& outcome, std::int64_t now_ns) override;

  /// Stops issuing new operations.
  void stop() { is_stopped_ = true; }
  /// Returns the acknowledged elements of sets, queues and logs, excluding those that were
  /// dequeued. Call at most once.
  ExpectedElements take_expected();

 private:
  Generator& generator_;
  const Workload& workload_;
  sim::World random_world_;
  std::vector<sim::Node*> machines_;
  std::vector<std::uint64_t> issued_;
  std::vector<std::int64_t> due_ns_;
  PollOffsets offsets_;
  ExpectedElements expected_, dequeued_;
  bool is_stopped_ = false;
};

/// Issues the final reads. A failed read is retried. A read is also repeated if acknowledged
/// elements are still missing, because a correct system may show them late (replication lag,
/// delayed delivery, visibility timeouts).
class FinalReadSource final : public OperationSource {
 public:
  /// A key's missing elements count as lost once none of them has appeared for the duration
  /// `settle`. If `is_marked` is true, the history marks the reads as final.
  FinalReadSource(const Generator& generator, ExpectedElements expected, std::size_t clients,
                  sim::Duration settle, bool is_marked, std::int64_t now_ns);
  std::optional<protocols::Operation> next(std::size_t client, std::int64_t now_ns) override;
  void on_completion(std::size_t client, const protocols::Operation& read,
                     const protocols::Outcome& outcome, std::int64_t now_ns) override;
  OperationRole role() const override {
    return is_marked_ ? OperationRole::final_read : OperationRole::ordinary;
  }

  /// Returns the reads that have not completed.
  std::vector<protocols::Operation> unfinished() const;
  /// Returns the time of the last read that completed a key, found a missing element, or found
  /// nothing.
  std::int64_t last_progress_ns() const { return last_progress_ns_; }
  /// Returns the number of acknowledged elements that were still missing when their reads
  /// completed.
  std::uint64_t missing() const { return missing_; }

 private:
  struct Read {
    protocols::Operation operation;
    std::optional<std::size_t> client{};  // unset: any
    bool is_in_progress = false;
    std::int64_t due_ns = 0;
    std::int64_t found_ns = 0;  // when a missing element last appeared
    std::size_t fewest_missing = 0;
  };

  std::size_t count_missing(const protocols::Operation& read, const protocols::Outcome& outcome);

  const Generator& generator_;
  ExpectedElements expected_;
  std::size_t clients_;
  sim::Duration settle_;
  bool is_marked_;
  std::deque<Read> reads_;
  PollOffsets offsets_;
  std::int64_t last_progress_ns_;
  std::uint64_t missing_ = 0;
};

}  // namespace ordeal::tools
