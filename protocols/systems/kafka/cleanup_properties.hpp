#pragma once
// Distinguishes retention and compaction from loss. It keeps its own copy of the committed records,
// and derives from the settings and the simulator's clocks which of them must still exist. It
// shares no code with the cleaner, and a broker's log start offset or delete horizon excuses
// nothing.
//
// - `only-obsolete-records-are-removed` (always): a replica has every such record, and all its
//   uncommitted ones, after it cleans or replaces its log and when it becomes leader.
// - `consumers-miss-only-obsolete-records` (always): a consumer receives every such record that it
//   passes, gets no out-of-range error for one, and finds each value at its original offset.
//   The final polls do not end before the last stable offset.
// - `obsolete-records-are-removed` (eventually): no replica keeps a data record or a tombstone that
//   was obsolete when the faults were healed. It skips replicas that have not caught up, and
//   does not prolong the run for a `cleanup_interval` above 10 s.
// - `log-start-advanced`, `log-compacted`, `tombstone-purged` (or a marker),
//   `follower-out-of-range`, `consumer-out-of-range` (sometimes): record whether a run reached
//   these situations.
//
// The cost of a check grows with the records that the policy retains, like that of the cleaner.

#include <map>
#include <set>

#include "protocols/api/world_properties.hpp"
#include "protocols/systems/kafka/events.hpp"
#include "protocols/systems/kafka/options.hpp"

namespace ordeal::protocols::kafka {

class CleanupProperties final : public WorldProperties {
 public:
  CleanupProperties(sim::World& world, const Options& options);
  void before_healing() override;
  void check_liveness() override;
  void before_final_reads() override;
  void finish() override;
  std::vector<Warning> warnings() const override;
  /// If the policy allowed any removal, names the history checks that do not take it for loss.
  std::vector<Diagnostic> diagnostics() const override;

 private:
  struct Entry {
    Record record;
    bool is_open = false;
    bool is_aborted = false;
    std::vector<Offset> transaction = {};  ///< the records that a marker ends
    /// The earliest clock reading of a broker that cleaned its log while the record was stable.
    sim::Duration first_cleaned_at = sim::Duration::max();
  };
  struct Observed {
    std::vector<Entry> committed;  ///< indexed by offset
    std::set<Offset> required;     ///< the committed records that no broker was allowed to remove
    Offset stable = 0;             ///< the last stable offset
    std::map<std::string, Offset> latest;  ///< by key: the last stable record that is not aborted
    std::map<std::uint64_t, std::vector<Offset>> open;  ///< by producer id
    Offset stable_when_healed = 0;
    Offset end_when_healed = 0;
    Offset readable = 0;  ///< every leader must serve the final reads up to this offset
    std::optional<Offset> drained_at;  ///< the furthest position of an empty final poll

    bool is_complete() const { return required.size() == committed.size(); }
  };

  static void add(Observed& partition, const Record& record);
  bool is_obsolete(const Observed& partition, Offset offset, sim::Duration now) const;
  void on_appended(const Appended& event, const sim::Node& node);
  void on_cleaned(const LogCleaned& event, const sim::Node& node);
  void check_replica(Partition number, const sim::Node& node);
  bool is_next_pass_distant() const;
  std::optional<Offset> first_overdue(Partition number, const sim::Node& node) const;
  void on_delivered(const Delivered& event, const sim::Node& node);
  std::string describe(Partition number, Offset offset) const;

  const Options options_;
  const std::size_t removed_ = declare("only-obsolete-records-are-removed", PropertyKind::always);
  const std::size_t missed_ = declare("consumers-miss-only-obsolete-records", PropertyKind::always);
  const std::size_t cleaned_ = declare("obsolete-records-are-removed", PropertyKind::eventually);
  const std::size_t start_advanced_ = declare("log-start-advanced", PropertyKind::sometimes);
  const std::size_t compacted_ = declare("log-compacted", PropertyKind::sometimes);
  const std::size_t purged_ = declare("tombstone-purged", PropertyKind::sometimes);
  const std::size_t follower_reset_ = declare("follower-out-of-range", PropertyKind::sometimes);
  const std::size_t consumer_reset_ = declare("consumer-out-of-range", PropertyKind::sometimes);

  std::vector<Observed> partitions_;  // the data partitions
  sim::Time healed_at_{};
};

}  // namespace ordeal::protocols::kafka
