#include "protocols/systems/cassandra/properties.hpp"

namespace ordeal::protocols::cassandra {
namespace {

std::string row_text(const std::string& key, const Cell& cell) {
  return key + " = " + (cell.value ? std::to_string(*cell.value) : "nil");
}

}  // namespace

ClusterProperties::ClusterProperties(sim::World& world, const Options& options)
    : WorldProperties(world), options_(options) {
  if (options.has_view && options.repair > sim::Duration::zero())
    view_ = declare("view-matches-base", PropertyKind::eventually);
  watch(&ClusterProperties::on_ballot);
  watch(&ClusterProperties::on_stored);
  watch<RingChanged>([this](const RingChanged& event) {
    has_ring_changed_ = true;
    has_dead_member_ = has_dead_member_ || event.topology.dead;
    if (event.topology.next.empty()) held(ring_changed_);
  });
  watch<QueryProgress>([this](const QueryProgress& event, sim::Node& client) {
    if (event.result) return on_result(event.query, *event.result, client);
    began_[client.id()] = world_.trace().count();
    if (event.query.statement == Statement::logged_batch) {
      batches_.emplace(event.query.rows.begin()->second.timestamp, Batch{event.query.rows});
    }
  });
}

// Compares an update with the next read in ballot order, or a read with the previous update.
void ClusterProperties::on_ballot(const BallotWon& event) {
  const auto check = [&](const Cell& read, const Cell& update) {
    expect(final_, !(read < update), [&] {
      return "a serial read returned " + row_text(event.key, read) + ", but the earlier update " +
             row_text(event.key, update) + " is chosen";
    });
  };
  auto& reads = serial_reads_[event.key];
  auto& updates = chosen_[event.key];
  if (event.is_update) {
    updates[event.cell.timestamp] = event.cell;
    const auto next = reads.upper_bound(event.cell.timestamp);
    if (next != reads.end()) check(next->second, event.cell);
  } else {
    reads[event.ballot] = event.cell;
    const auto next = updates.lower_bound(event.ballot);
    if (next != updates.begin()) check(event.cell, std::prev(next)->second);
  }
}

void ClusterProperties::on_stored(const RowStored& event) {
  newest_[event.key] = std::max(newest_[event.key], event.cell);
  for (auto [batch, end] = batches_.equal_range(event.cell.timestamp); batch != end; ++batch) {
    if (cell_of(batch->second.rows, event.key) == event.cell) batch->second.is_visible = true;
  }
}

void ClusterProperties::on_result(const Query& query, const Rows& rows, const sim::Node& client) {
  if (!query.rows.empty()) {
    if (options_.required(query.level) + options_.required(options_.read) <= options_.replicas) {
      return;
    }
    const std::uint64_t now = world_.trace().count();
    for (const auto& [key, cell] : rows) {
      if (acknowledged_before(key, now + 1) < cell) acknowledged_[key][now] = cell;
    }
    return;
  }
  if (query.statement == Statement::select_by_index) {
    for (const auto& row : rows) {
      expect(index_, row.second.digit() == query.condition, [&] {
        return client.name() + " selected the digit " + std::to_string(*query.condition) +
               ", but got " + row_text(row.first, row.second);
      });
    }
  }
  if (!survives_removal(options_.read) || !survives_removal(options_.write)) return;
  const auto check = [&](std::size_t property, const std::string& key) {
    const Cell found = cell_of(rows, key);
    const Cell expected = acknowledged_before(key, began_.at(client.id()));
    // An index query omits a row that does not match, or that a newer write may have replaced.
    if (property == index_ && !found.value &&
        (expected.digit() != query.condition || expected < cell_of(newest_, key))) {
      return;
    }
    expect(property, !(found < expected), [&] {
      return client.name() + " read " + row_text(key, found) + ", but the newer write " +
             row_text(key, expected) + " was acknowledged before the read began";
    });
  };
  if (query.statement == Statement::select) return check(is_read_, query.key);
  for (const auto& entry : acknowledged_) check(index_, entry.first);
}

// Returns false if a single replica suffices for `level` and may have been removed by force.
bool ClusterProperties::survives_removal(Level level) const {
  return !has_dead_member_ || options_.required(level) > 1;
}

Cell ClusterProperties::acknowledged_before(const std::string& key, std::uint64_t event) const {
  const auto writes = acknowledged_.find(key);
  if (writes == acknowledged_.end()) return {};
  const auto later = writes->second.lower_bound(event);
  return later == writes->second.begin() ? Cell{} : std::prev(later)->second;
}

sim::Duration ClusterProperties::extend_run() {
  is_healed_ = true;
  const bool is_settled = find_unsettled_node().empty() && find_divergence().empty() &&
                          find_partial_batch().empty() && find_wrong_view_row().empty();
  // A replayed batch, its view updates and their repair each take up to one round over all nodes.
  if (is_settled || ++extensions_ > 5 * std::ssize(options_.nodes)) return {};
  return options_.repair + options_.replay + options_.gossip + 2 * options_.rpc_timeout;
}

void ClusterProperties::check_liveness() {
  const std::string unsettled = find_unsettled_node();
  if (!unsettled.empty()) return expect_eventually(converge_, unsettled, is_healed_);
  expect_eventually(converge_, find_divergence(), is_healed_);
  expect_eventually(atomic_, find_partial_batch(), is_healed_);
  if (view_) expect_eventually(*view_, find_wrong_view_row(), is_healed_);
}

std::string ClusterProperties::find_unsettled_node() const {
  for (const sim::NodeId node : options_.nodes) {
    const std::string& name = world_.node(node).name();
    if (server(node) == nullptr) return name + " is not running";
    const Topology& ring = server(node)->membership.topology();
    if (!ring.next.empty() ||
        ring.epoch != server(options_.nodes.front())->membership.topology().epoch) {
      return name + " has not finished the ring change after epoch " + std::to_string(ring.epoch);
    }
  }
  return "";
}

// Returns the winning cell of each row among its current replicas.
Rows ClusterProperties::table() const {
  Rows rows;
  const Membership& membership = server(options_.nodes.front())->membership;
  for (const auto& [key, newest] : newest_) {
    for (const sim::NodeId node : membership.plan(key, Level::all).nodes) {
      rows[key] = std::max(rows[key], cell_of(server(node)->storage.state().rows, key));
    }
  }
  return rows;
}

std::string ClusterProperties::find_divergence() const {
  if (options_.repair == sim::Duration::zero()) return "";
  const Membership& membership = server(options_.nodes.front())->membership;
  for (const auto& [key, winner] : table()) {
    for (const sim::NodeId node : membership.plan(key, Level::all).nodes) {
      const Cell cell = cell_of(server(node)->storage.state().rows, key);
      if (cell == winner) continue;
      return world_.node(node).name() + " has " + row_text(key, cell) +
             ", but another replica has " + row_text(key, winner);
    }
  }
  return "";
}

std::string ClusterProperties::find_partial_batch() const {
  if (!survives_removal(options_.write)) return "";
  const Rows rows = table();
  for (const auto& [timestamp, batch] : batches_) {
    for (const auto& [key, cell] : batch.rows) {
      if (!batch.is_visible || !(cell_of(rows, key) < cell)) continue;
      return "a part of a logged batch was stored, but no replica has its " + row_text(key, cell);
    }
  }
  return "";
}

std::string ClusterProperties::find_wrong_view_row() const {
  if (!view_ || has_ring_changed_) return "";
  const Rows rows = table();
  for (const auto& [key, cell] : rows) {
    if (!cell.value) continue;
    if (!is_view_row(key)) {
      if (cell_of(rows, view_key(key, cell)) != cell)
        return "the view lacks " + row_text(key, cell);
    } else if (const std::string base = key.substr(key.find('/') + 1);
               cell_of(rows, base) != cell) {
      return "the view has " + row_text(base, cell) + ", but the base table has " +
             row_text(base, cell_of(rows, base));
    }
  }
  return "";
}

}  // namespace ordeal::protocols::cassandra
