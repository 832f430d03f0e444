#pragma once
// Checks the guarantees of Cassandra that a history cannot show:
// - `serial-read-is-final`: an update that a serial read or a false condition did not see is never
//   chosen, unless its timestamp exceeds the ballot of that read.
// - `acknowledged-write-is-read`: if R + W > N, a read returns no row that loses to a write that
//   was acknowledged before the read began.
// - `index-is-consistent`: the same for an index query, which must also find such a write, and
//   return only rows that match.
// - `batch-is-atomic` (eventually): if one row of a logged batch was stored, each of its rows, or a
//   newer one, is on one of its replicas.
// - `replicas-converge` (eventually): all nodes have the same ring, no change is in progress, and,
//   with repair, the replicas of each row agree.
// - `view-matches-base` (eventually): if the ring never changed, the view has exactly the rows of
//   the base table. It exists only with a view and repair.
// - `ring-changed` (sometimes).
// The `eventually` properties are not checked if `time.recover` is 0.

#include "protocols/api/world_properties.hpp"
#include "protocols/systems/cassandra/coordinator.hpp"

namespace ordeal::protocols::cassandra {

class ClusterProperties final : public WorldProperties {
 public:
  /// REQUIRES: no node has started yet.
  ClusterProperties(sim::World& world, const Options& options);

  /// Extends the run until the `eventually` properties hold, up to a limit that follows from the
  /// intervals of the background work. A short `time.recover` therefore causes no false alarm.
  sim::Duration extend_run() override;
  void check_liveness() override;

 private:
  struct Batch {
    Rows rows;
    bool is_visible = false;
  };

  void on_ballot(const BallotWon& event);
  void on_stored(const RowStored& event);
  void on_result(const Query& query, const Rows& rows, const sim::Node& client);
  bool survives_removal(Level level) const;
  Cell acknowledged_before(const std::string& key, std::uint64_t event) const;
  const Server* server(sim::NodeId node) const { return world_.node(node).program<Server>(); }
  // Each returns a description of a violation, or an empty string. The last three require that all
  // nodes are running.
  std::string find_unsettled_node() const;
  std::string find_divergence() const;
  std::string find_partial_batch() const;
  std::string find_wrong_view_row() const;
  Rows table() const;

  const Options options_;
  const std::size_t final_ = declare("serial-read-is-final", PropertyKind::always);
  const std::size_t is_read_ = declare("acknowledged-write-is-read", PropertyKind::always);
  const std::size_t index_ = declare("index-is-consistent", PropertyKind::always);
  const std::size_t atomic_ = declare("batch-is-atomic", PropertyKind::eventually);
  const std::size_t converge_ = declare("replicas-converge", PropertyKind::eventually);
  std::optional<std::size_t> view_;
  const std::size_t ring_changed_ = declare("ring-changed", PropertyKind::sometimes);

  std::map<std::string, std::map<Timestamp, Cell>> serial_reads_;  // by key and ballot
  std::map<std::string, std::map<Timestamp, Cell>> chosen_;        // by key and timestamp
  // By key: the winning write that reads must see, from each trace index on.
  std::map<std::string, std::map<std::uint64_t, Cell>> acknowledged_;
  std::map<sim::NodeId, std::uint64_t> began_;  // the trace index of each client's query
  Rows newest_;                                 // the winning cells that any node has ever stored
  std::multimap<Timestamp, Batch> batches_;
  bool has_ring_changed_ = false;
  bool has_dead_member_ = false;
  bool is_healed_ = false;  // Only a run with a recovery phase is offered an extension.
  int extensions_ = 0;
};

}  // namespace ordeal::protocols::cassandra
