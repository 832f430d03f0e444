#pragma once
// Checks the views and the clients' reads against the source of truth, which is the durable log of
// the database or, in event sourcing, of the broker.
//
// - `write-applies-once` (always): a write is committed or refused only once, however often it is
//   retried.
// - `condition-holds` (always): a cas commits only directly after the value that it expected.
// - `only-committed-changes` (always): each row that is acknowledged, published, applied or read
//   is committed.
// - `view-never-regresses` (always): between its restarts, the index never returns to an older
//   version of a key. The same holds for the database.
// - `no-stale-fill` (always): a cache whose entries never expire accepts no row that is older than
//   a change it has applied. It would serve that row until the next write.
// - `search-results-exist` (always): with `reads: search`, the database has had each returned row.
// - `staleness-is-bounded` (always): with `staleness_max`, no read returns a row that had been
//   overwritten for longer when the read began.
// - `changes-are-published` (eventually): the broker has each committed change, if it is in use.
// - `views-converge` (eventually): each view has the latest value of each key. The cache may have
//   none instead, and is not checked if its entries expire.
// - `stale-read`, `event-duplicated`, `snapshot-restored`, `fill-rejected`, `dangling-hit`
//   (sometimes): record whether a run reached these situations.
//
// The run is extended until the `eventually` properties hold, or progress has ceased.

#include <map>
#include <set>

#include "protocols/api/world_properties.hpp"
#include "protocols/patterns/data_sync/messages.hpp"
#include "protocols/patterns/data_sync/options.hpp"

namespace ordeal::protocols::data_sync {

class SyncProperties final : public WorldProperties {
 public:
  SyncProperties(sim::World& world, Options options);
  void before_healing() override { healed_at_ = progress_at_ = world_.now(); }
  sim::Duration extend_run() override;
  void before_final_reads() override { final_reads_at_ = world_.now(); }
  void check_liveness() override;
  bool had_time_to_converge() const override;
  std::vector<Diagnostic> diagnostics() const override;
  std::vector<Warning> warnings() const override;

 private:
  struct Commit {
    Row row;
    sim::Time at;
  };
  struct Log {
    std::vector<Logged> records;
    std::size_t flushed = 0;
  };
  struct Progress {
    std::map<std::string, Version> current;  ///< in this incarnation
    std::map<std::string, Version> highest;  ///< in any incarnation
    sim::Duration lag_max{};
  };

  void on_durable(const Logged& record, sim::NodeId node);
  void on_commit(const Write& write, const Row& row);
  void on_applied(const Row& row, const sim::Node& node);
  void on_fill(const Filled& fill);
  void on_read(const Row& row, const sim::Node& client);
  const Commit* find_commit(const std::string& key, Version version) const;
  bool check_committed(const Row& row, const sim::Node& node, const char* verb);
  std::vector<sim::NodeId> views() const;
  /// Each returns an error message, or an empty string if the property holds now.
  std::string find_unpublished() const;
  std::string find_divergence() const;

  const Options options_;
  const std::size_t once_ = declare("write-applies-once", PropertyKind::always);
  const std::size_t condition_ = declare("condition-holds", PropertyKind::always);
  const std::size_t committed_ = declare("only-committed-changes", PropertyKind::always);
  const std::size_t no_regress_ = declare("view-never-regresses", PropertyKind::always);
  const std::size_t converge_ = declare("views-converge", PropertyKind::eventually);
  const std::size_t stale_ = declare("stale-read", PropertyKind::sometimes);
  const std::size_t duplicated_ = declare("event-duplicated", PropertyKind::sometimes);
  const std::size_t restored_ = declare("snapshot-restored", PropertyKind::sometimes);
  const std::size_t rejected_ = declare("fill-rejected", PropertyKind::sometimes);
  const std::size_t dangling_ = declare("dangling-hit", PropertyKind::sometimes);
  std::optional<std::size_t> published_;
  std::optional<std::size_t> fresh_fill_;
  std::optional<std::size_t> results_exist_;
  std::optional<std::size_t> bounded_;

  std::map<sim::NodeId, Log> logs_;
  std::map<std::string, std::vector<Commit>> commits_;  // by key; version 1 comes first
  std::map<WriteId, std::optional<Row>> results_;
  std::set<std::pair<std::string, Version>> unpublished_;
  std::map<sim::NodeId, Progress> progress_;
  std::map<sim::NodeId, sim::Time> read_started_at_;
  std::uint64_t reads_ = 0;
  std::uint64_t stale_reads_ = 0;
  sim::Duration staleness_{};  // the largest of any read
  sim::Time healed_at_{};
  std::optional<sim::Time> final_reads_at_;
  sim::Time progress_at_{};                // when the faults ended, or a log or a view last changed
  std::optional<sim::Time> recovered_at_;  // the end of `time.recover`, unless that is 0s
};

}  // namespace ordeal::protocols::data_sync
