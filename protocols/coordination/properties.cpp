#include "protocols/coordination/properties.hpp"

#include <algorithm>

namespace ordeal::protocols::coordination {
namespace {

std::string text(const Zxid& zxid) {
  return std::to_string(zxid.epoch) + "." + std::to_string(zxid.counter);
}

std::string text(const Standing& standing) {
  return text(standing.last) + " in epoch " + std::to_string(standing.epoch);
}

}  // namespace

ZabProperties::ZabProperties(sim::World& world)
    : WatchingProperties(world),
      one_leader_per_epoch_(declare("one-leader-per-epoch", PropertyKind::always)),
      promises_are_kept_(declare("promises-are-kept", PropertyKind::always)),
      acknowledged_is_kept_(declare("acknowledged-is-kept", PropertyKind::always)),
      leader_knows_all_(declare("leader-knows-all", PropertyKind::always)),
      same_order_(declare("same-order-everywhere", PropertyKind::always)),
      writers_are_alone_(declare("writers-are-alone", PropertyKind::always)),
      barrier_opens_for_all_(declare("barrier-opens-for-all", PropertyKind::always)),
      all_deliver_(declare("everybody-delivers", PropertyKind::eventually)),
      trees_agree_(declare("trees-agree", PropertyKind::eventually)),
      leader_changed_(declare("leader-changed", PropertyKind::sometimes)),
      tail_cut_(declare("tail-cut", PropertyKind::sometimes)),
      client_was_ahead_(declare("client-was-ahead", PropertyKind::sometimes)),
      session_expired_(declare("session-expired", PropertyKind::sometimes)) {
  world.watch<Expired>([this](const Expired&, sim::Node&) { held(session_expired_); });
  world.watch<Promised>([this](const Promised& fact, sim::Node& node) { on_promised(fact, node); });
  world.watch<Told>([this](const Told& fact, sim::Node& node) { on_told(fact, node); });
  world.watch<Led>([this](const Led& fact, sim::Node& node) { on_led(fact, node); });
  world.watch<Delivered>(
      [this](const Delivered& fact, sim::Node& node) { on_delivered(fact, node); });
  world.watch<Locked>([this](const Locked& fact, sim::Node& node) { on_locked(fact, node); });
  world.watch<AtBarrier>(
      [this](const AtBarrier& fact, sim::Node& node) { on_barrier(fact, node); });
  world.watch<Cut>([this](const Cut&, sim::Node&) { held(tail_cut_); });
  world.watch<BehindClient>([this](const BehindClient&, sim::Node&) { held(client_was_ahead_); });
}

void ZabProperties::on_promised(const Promised& fact, const sim::Node& node) {
  Epoch& promised = words_[node.id()].promised;
  expect(promises_are_kept_, fact.epoch >= promised, [&] {
    return node.name() + " promises epoch " + std::to_string(fact.epoch) +
           " after it has promised epoch " + std::to_string(promised);
  });
  promised = std::max(promised, fact.epoch);
}

// Checks that a server has not forgotten its promises or acknowledgments. It may discard an
// acknowledged transaction only if the leader of a later epoch does not have it.
void ZabProperties::on_told(const Told& fact, const sim::Node& node) {
  auto& [promised, told] = words_[node.id()];
  const Epoch remembered = node.program<Server>()->history().promised();
  expect(promises_are_kept_, remembered >= promised, [&, given = promised] {
    return node.name() + " has promised epoch " + std::to_string(given) + ", and remembers epoch " +
           std::to_string(remembered);
  });
  expect(acknowledged_is_kept_, fact.standing >= told, [&] {
    return node.name() + " has transactions up to " + text(fact.standing) +
           ", and has acknowledged " + text(words_[node.id()].told);
  });
  told = std::max(told, fact.standing);
}

void ZabProperties::on_led(const Led& fact, const sim::Node& node) {
  const auto [place, is_new] = leaders_.try_emplace(fact.epoch, node.id());
  expect(one_leader_per_epoch_, is_new, [&, first = place->second] {
    return world_.node(first).name() + " and " + node.name() + " both lead epoch " +
           std::to_string(fact.epoch);
  });
  if (leaders_.size() > 1) held(leader_changed_);
  // Consider only earlier epochs: a slow leader may already have a successor that has delivered
  // more.
  const auto is_earlier = [&](const Delivery& delivery) { return delivery.epoch < fact.epoch; };
  const auto end = std::ranges::partition_point(order_, is_earlier);
  const auto delivered = static_cast<std::uint64_t>(end - order_.begin()) - 1;
  const History& history = node.program<Server>()->history();
  const bool knows_all = history.size() >= delivered &&
                         history.fingerprint(delivered) == order_[delivered].fingerprint;
  expect(leader_knows_all_, knows_all, [&] {
    return node.name() + " leads epoch " + std::to_string(fact.epoch) +
           ", and its history is not what was delivered up to transaction " +
           std::to_string(delivered);
  });
}

void ZabProperties::on_delivered(const Delivered& fact, const sim::Node& node) {
  const History& history = node.program<Server>()->history();
  for (std::uint64_t place = fact.first; place <= fact.last; ++place) {
    const std::uint64_t fingerprint = history.fingerprint(place);
    if (place == order_.size()) {
      order_.push_back({history.end(place).epoch, fingerprint});
      const Request& request = history.at(place).request;
      tree_.apply(request);
      if (request.action == Action::queue) {
        std::int64_t& most = most_at_once_[request.path];
        most = std::max(most, std::ssize(tree_.get(request.path).queue));
      }
    }
    expect(same_order_, order_[place].fingerprint == fingerprint, [&] {
      return node.name() + " delivered " + text(history.end(place)) + " as transaction " +
             std::to_string(place) +
             ", but another server delivered a different sequence up to there";
    });
  }
}

void ZabProperties::on_locked(const Locked& fact, const sim::Node& client) {
  const Answer lock = tree_.get(fact.path);
  const auto rival = std::ranges::find_if(lock.queue, [&](std::int64_t other) {
    return other < fact.number && (!fact.is_shared || std::ranges::count(lock.shared, other) == 0);
  });
  expect(writers_are_alone_, rival == lock.queue.end(), [&] {
    return client.name() + (fact.is_shared ? " shares " : " takes ") + fact.path + " as number " +
           std::to_string(fact.number) + ", while " + (fact.is_shared ? "writer " : "number ") +
           std::to_string(*rival) + " has not released it";
  });
}

// Checks that no client passes a barrier before enough clients have entered, and that no client
// keeps waiting after another has passed.
void ZabProperties::on_barrier(const AtBarrier& fact, const sim::Node& client) {
  const auto opened = opened_.find(fact.path);
  if (!fact.passes) {
    expect(barrier_opens_for_all_, opened == opened_.end() || fact.seen < opened->second, [&] {
      return client.name() + " waits at " + fact.path + " as of " + text(fact.seen) +
             ", and another client passed it at " + text(opened->second);
    });
  } else if (opened == opened_.end()) {
    opened_[fact.path] = fact.seen;
    expect(barrier_opens_for_all_, most_at_once_[fact.path] >= fact.count, [&] {
      return client.name() + " passes " + fact.path + " before " + std::to_string(fact.count) +
             " have entered";
    });
  }
}

void ZabProperties::before_healing() {
  healed_at_ = world_.now();
  delivered_when_healed_ = order_.size() - 1;
}

// Checks that the servers' trees agree. Checks liveness only if the run continued long enough after
// faults were healed to elect a new leader.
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
    if (world_.now() - healed_at_ < kCatchUp) continue;
    expect(all_deliver_, server->delivered() >= delivered_when_healed_, [&] {
      return node.name() + " has delivered " + std::to_string(server->delivered()) +
             " transactions, and " + std::to_string(delivered_when_healed_) +
             " were delivered before the faults were healed";
    });
  }
}

}  // namespace ordeal::protocols::coordination
