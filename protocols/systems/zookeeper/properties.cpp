#include "protocols/systems/zookeeper/properties.hpp"

#include <algorithm>

namespace ordeal::protocols::zookeeper {
namespace {

std::string text(const Zxid& zxid) {
  return std::to_string(zxid.epoch) + "." + std::to_string(zxid.counter);
}

std::string text(const HistorySummary& summary) {
  return text(summary.last) + " in epoch " + std::to_string(summary.epoch);
}

}  // namespace

ZabProperties::ZabProperties(sim::World& world) : WorldProperties(world) {
  held_on<SessionExpired>(session_expired_);
  watch(&ZabProperties::on_promised);
  watch(&ZabProperties::on_history_reported);
  watch(&ZabProperties::on_became_leader);
  watch(&ZabProperties::on_delivered);
  watch(&ZabProperties::on_lock_acquired);
  watch(&ZabProperties::on_barrier);
  held_on<HistoryTruncated>(history_truncated_);
  held_on<BehindClient>(client_was_ahead_);
}

void ZabProperties::on_promised(const Promised& event, const sim::Node& node) {
  Epoch& promised = reported_[node.id()].promised;
  expect(promises_are_kept_, event.epoch >= promised, [&] {
    return node.name() + " promises epoch " + std::to_string(event.epoch) +
           " after it has promised epoch " + std::to_string(promised);
  });
  promised = std::max(promised, event.epoch);
}

// Checks that a server has not forgotten its promises or acknowledgments. It may discard an
// acknowledged transaction only if the leader of a later epoch does not have it.
void ZabProperties::on_history_reported(const HistoryReported& event, const sim::Node& node) {
  auto& [promised, reported] = reported_[node.id()];
  const Epoch remembered = node.program<Server>()->history().promised();
  expect(promises_are_kept_, remembered >= promised, [&, earlier = promised] {
    return node.name() + " has promised epoch " + std::to_string(earlier) +
           ", and remembers epoch " + std::to_string(remembered);
  });
  expect(acknowledged_writes_survive_, event.summary >= reported, [&] {
    return node.name() + " has transactions up to " + text(event.summary) +
           ", and has acknowledged " + text(reported_[node.id()].reported);
  });
  reported = std::max(reported, event.summary);
}

void ZabProperties::on_became_leader(const BecameLeader& event, const sim::Node& node) {
  const auto [entry, is_new] = leaders_.try_emplace(event.epoch, node.id());
  expect(one_leader_per_epoch_, is_new, [&, first = entry->second] {
    return world_.node(first).name() + " and " + node.name() + " both lead epoch " +
           std::to_string(event.epoch);
  });
  if (leaders_.size() > 1) held(leader_changed_);
  // Consider only earlier epochs: a slow leader may already have a successor that has delivered
  // more.
  const auto is_earlier = [&](const Delivery& delivery) { return delivery.epoch < event.epoch; };
  const auto end = std::ranges::partition_point(order_, is_earlier);
  const auto delivered = static_cast<std::uint64_t>(end - order_.begin()) - 1;
  const History& history = node.program<Server>()->history();
  const bool is_complete = history.size() >= delivered &&
                           history.fingerprint(delivered) == order_[delivered].fingerprint;
  expect(leader_completeness_, is_complete, [&] {
    return node.name() + " leads epoch " + std::to_string(event.epoch) +
           ", and its history differs from the delivered order up to transaction " +
           std::to_string(delivered);
  });
}

void ZabProperties::on_delivered(const Delivered& event, const sim::Node& node) {
  const History& history = node.program<Server>()->history();
  for (std::uint64_t position = event.first; position <= event.last; ++position) {
    const std::uint64_t fingerprint = history.fingerprint(position);
    if (position == order_.size()) {
      order_.push_back({history.end(position).epoch, fingerprint});
      const Request& request = history.at(position).request;
      tree_.apply(request);
      if (request.action == Action::create_sequential) {
        std::int64_t& peak = peak_children_[request.path];
        peak = std::max(peak, std::ssize(tree_.get(request.path).children));
      }
    }
    expect(same_order_, order_[position].fingerprint == fingerprint, [&] {
      return node.name() + " delivered " + text(history.end(position)) + " as transaction " +
             std::to_string(position) +
             ", but another server delivered a different sequence up to there";
    });
  }
}

void ZabProperties::on_lock_acquired(const LockAcquired& event, const sim::Node& client) {
  const Response lock = tree_.get(event.path);
  const auto rival = std::ranges::find_if(lock.children, [&](std::int64_t other) {
    return other < event.number &&
           (!event.is_shared || std::ranges::count(lock.readers, other) == 0);
  });
  expect(exclusive_write_lock_, rival == lock.children.end(), [&] {
    return client.name() + (event.is_shared ? " shares " : " takes ") + event.path + " as number " +
           std::to_string(event.number) + ", while " + (event.is_shared ? "writer " : "number ") +
           std::to_string(*rival) + " has not released it";
  });
}

// Checks that no client passes a barrier before enough clients have entered, and that no client
// keeps waiting after another has passed.
void ZabProperties::on_barrier(const BarrierChecked& event, const sim::Node& client) {
  const auto opened = opened_.find(event.path);
  if (!event.passes) {
    expect(barrier_opens_for_all_, opened == opened_.end() || event.last_seen_zxid < opened->second,
           [&] {
             return client.name() + " waits at " + event.path + " as of " +
                    text(event.last_seen_zxid) + ", and another client passed it at " +
                    text(opened->second);
           });
  } else if (opened == opened_.end()) {
    opened_[event.path] = event.last_seen_zxid;
    expect(barrier_opens_for_all_, peak_children_[event.path] >= event.count, [&] {
      return client.name() + " passes " + event.path + " before " + std::to_string(event.count) +
             " have entered";
    });
  }
}

void ZabProperties::before_healing() {
  healed_at_ = world_.now();
  delivered_when_healed_ = order_.size() - 1;
}

// Checks that every running server has caught up, which may take an election.
void ZabProperties::check_liveness() {
  const bool is_overdue = world_.now() - healed_at_ >= kCatchUpTimeout;
  for (std::uint32_t i = 0; i < world_.node_count(); ++i) {
    const sim::Node& node = world_.node(sim::NodeId{i});
    const Server* server = node.program<Server>();
    if (server == nullptr) continue;
    expect_eventually(
        all_servers_deliver_, server->delivered() >= delivered_when_healed_, is_overdue, [&] {
          return node.name() + " has delivered " + std::to_string(server->delivered()) +
                 " transactions, and " + std::to_string(delivered_when_healed_) +
                 " were delivered before the faults were healed";
        });
  }
}

// Checks that the servers' trees agree.
void ZabProperties::finish() {
  std::map<std::uint64_t, std::uint64_t> trees;  // expected tree hash by delivered count
  for (std::uint32_t i = 0; i < world_.node_count(); ++i) {
    const sim::Node& node = world_.node(sim::NodeId{i});
    const Server* server = node.program<Server>();
    if (server == nullptr) continue;
    const std::uint64_t tree = server->tree().fingerprint();
    expect(trees_agree_, trees.try_emplace(server->delivered(), tree).first->second == tree, [&] {
      return node.name() +
             " has different znodes than a server that delivered the same transactions";
    });
  }
}

}  // namespace ordeal::protocols::zookeeper
