#pragma once
// The operations that clients send in each phase of a recording.

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <unordered_set>
#include <vector>

#include "sim/world.hpp"
#include "tools/record/live_history.hpp"
#include "tools/workload/workload_spec.hpp"

namespace ordeal::tools {

/// A source of operations that learns their outcomes. Times are those of the history.
class OperationSource {
 public:
  virtual ~OperationSource() = default;
  /// The client's next operation, or nothing if it has to wait.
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

  /// Whether the state exists, or the workload has none.
  bool has_succeeded() const { return !setup_operation_; }
  /// Whether it has succeeded or given up. Operations may still be in progress.
  bool is_over() const;

 private:
  Generator& generator_;
  int attempt_ = 1;
  std::optional<protocols::Operation> setup_operation_;
  bool is_setup_pending_ = false;
  std::int64_t give_up_ns_ = 0;
  std::vector<std::optional<std::int64_t>> read_at_ns_;  // by client; unset: it has finished
};

/// The offset from which each client polls each log next. A poll carries it in `value`.
class PollOffsets {
 public:
  void fill(std::size_t client, protocols::Operation& operation);
  void advance(std::size_t client, const protocols::Operation& operation,
               const protocols::Outcome& outcome);

 private:
  std::map<std::pair<std::size_t, std::string>, std::int64_t> offsets_;
};

/// By key: the acknowledged elements that the final reads have to return.
using ExpectedElements = std::map<std::string, std::unordered_set<std::int64_t>>;

/// The operations of a workload, drawn as simulated clients draw them and at the same rate.
class WorkloadSource final : public OperationSource {
 public:
  /// REQUIRES: the generator outlives it, and was made for `workload` and that many clients.
  WorkloadSource(Generator& generator, const Workload& workload, std::size_t clients,
                 std::uint64_t seed);
  std::optional<protocols::Operation> next(std::size_t client, std::int64_t now_ns) override;
  void on_completion(std::size_t client, const protocols::Operation& operation,
                     const protocols::Outcome& outcome, std::int64_t now_ns) override;

  /// Begins no more operations.
  void stop() { is_stopped_ = true; }
  /// The elements of sets, queues and logs, without those that were dequeued. Call it once.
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

/// The final reads. A failed read is retried. A read that finds nothing more while acknowledged
/// elements are missing is repeated, because a correct system may show them late (replication lag,
/// delayed delivery, visibility timeouts).
class FinalReadSource final : public OperationSource {
 public:
  /// Missing elements of a key are lost when none has appeared for `settle`. `is_marked`: the
  /// history marks the reads as final.
  FinalReadSource(const Generator& generator, ExpectedElements expected, std::size_t clients,
                  sim::Duration settle, bool is_marked, std::int64_t now_ns);
  std::optional<protocols::Operation> next(std::size_t client, std::int64_t now_ns) override;
  void on_completion(std::size_t client, const protocols::Operation& read,
                     const protocols::Outcome& outcome, std::int64_t now_ns) override;
  OperationRole role() const override {
    return is_marked_ ? OperationRole::final_read : OperationRole::ordinary;
  }

  /// The reads that have not been completed.
  std::vector<protocols::Operation> unfinished() const;
  /// The time of the last read that completed a key, found a missing element, or found nothing.
  std::int64_t last_progress_ns() const { return last_progress_ns_; }
  /// The number of acknowledged elements that were still missing when their reads completed.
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
