#include "protocols/atomic_commit/properties.hpp"

#include <algorithm>

#include "protocols/atomic_commit/site.hpp"

namespace ordeal::protocols::atomic_commit {
namespace {

const char* word(bool commit) { return commit ? "committed" : "aborted"; }

std::string at(sim::Time time) { return sim::seconds_text(time.time_since_epoch()); }

}  // namespace

std::string transaction_name(const sim::World& world, const TransactionId& transaction) {
  return world.node(transaction.coordinator).name() + "/" + std::to_string(transaction.process) +
         "." + std::to_string(transaction.number);
}

CommitProperties::CommitProperties(sim::World& world)
    : WatchingProperties(world),
      agreement_(declare("agreement", PropertyKind::always)),
      no_reversal_(declare("no-reversal", PropertyKind::always)),
      commit_needs_every_yes_(declare("commit-needs-every-yes", PropertyKind::always)),
      all_terminate_(declare("everybody-comes-to-an-end", PropertyKind::eventually)),
      committed_over_many_(declare("committed-over-many", PropertyKind::sometimes)),
      commit_was_found_(declare("commit-was-found", PropertyKind::sometimes)),
      abort_was_found_(declare("abort-was-found", PropertyKind::sometimes)),
      several_took_over_(declare("several-took-over", PropertyKind::sometimes)),
      some_node_blocked_(declare("somebody-was-blocked", PropertyKind::sometimes)) {
  world.watch<Began>([this](const Began& fact, sim::Node&) {
    shadow_of(fact.transaction).participants = fact.participants;
  });
  world.watch<VotedYes>([this](const VotedYes& fact, sim::Node& node) {
    Shadow& its = shadow_of(fact.transaction);
    its.yes.insert(node.id());
    if (its.ends.contains(node.id())) return;  // the outcome preceded the vote
    its.doubts.try_emplace(node.id(), Doubt{world_.now(), std::nullopt, fact.keys, {}});
  });
  world.watch<Recovered>([this](const Recovered& fact, sim::Node& node) {
    // The vote's record may have reached the disk before the vote was sent.
    for (const TransactionId& transaction : fact.in_doubt) {
      shadow_of(transaction).doubts.try_emplace(node.id(), Doubt{world_.now(), {}, {}, {}});
    }
  });
  world.watch<Conflicted>([this](const Conflicted& fact, sim::Node& node) {
    auto& doubts = shadow_of(fact.holder).doubts;
    const auto doubt = doubts.find(node.id());
    if (doubt != doubts.end()) doubt->second.turned_away.insert(fact.transaction);
  });
  world.watch<TookOver>([this](const TookOver& fact, sim::Node& node) {
    Shadow& its = shadow_of(fact.transaction);
    its.leaders.insert(node.id());
    if (its.leaders.size() > 1) held(several_took_over_);
  });
  world.watch<Decided>([this](const Decided& fact, sim::Node& node) {
    if (fact.took_over) held(fact.commit ? commit_was_found_ : abort_was_found_);
    // A participant's decision is recorded later, by its Concluded event.
    if (node.id() == fact.transaction.coordinator) on_end(fact.transaction, fact.commit, node);
  });
  world.watch<Concluded>([this](const Concluded& fact, sim::Node& node) {
    Shadow& its = shadow_of(fact.transaction);
    const auto doubt = its.doubts.find(node.id());
    if (doubt != its.doubts.end() && !doubt->second.until) {
      doubt->second.until = world_.now();
      if (world_.now() - doubt->second.since >= kLong) held(some_node_blocked_);
    }
    on_end(fact.transaction, fact.commit, node);
  });
}

CommitProperties::Shadow& CommitProperties::shadow_of(const TransactionId& transaction) {
  const auto [place, is_new] = places_.try_emplace(transaction, shadows_.size());
  if (is_new) shadows_.emplace_back().transaction = transaction;
  return shadows_[place->second];
}

void CommitProperties::on_end(const TransactionId& transaction, bool commit,
                              const sim::Node& node) {
  Shadow& its = shadow_of(transaction);
  const auto name = [&] { return transaction_name(world_, transaction); };
  const bool earlier = its.ends.emplace(node.id(), commit).first->second;
  expect(no_reversal_, earlier == commit, [&] {
    return node.name() + " has " + word(commit) + " " + name() + ", which it had " + word(earlier) +
           " before";
  });
  for (const auto& [other, end] : its.ends) {
    expect(agreement_, end == commit, [&, who = other] {
      return node.name() + " has " + word(commit) + " " + name() + ", and " +
             world_.node(who).name() + " has " + word(!commit) + " it";
    });
  }
  if (!commit) return;
  if (its.participants.size() > 1) held(committed_over_many_);
  for (const sim::NodeId participant : its.participants) {
    expect(commit_needs_every_yes_, its.yes.contains(participant), [&] {
      return node.name() + " has committed " + name() + " without a yes vote from " +
             world_.node(participant).name();
    });
  }
}

void CommitProperties::finish() {
  if (world_.now() - healed_at_ < kSettling) return;
  for (std::uint32_t i = 0; i < world_.node_count(); ++i) {
    const sim::Node& node = world_.node(sim::NodeId{i});
    const Site* site = node.program<Site>();
    if (site == nullptr) continue;
    for (const TransactionId& transaction : site->in_doubt()) {
      const auto doubt = shadow_of(transaction).doubts.find(node.id());
      const bool is_old = doubt != shadow_of(transaction).doubts.end() &&
                          world_.now() - doubt->second.since >= kSettling;
      expect(all_terminate_, !is_old, [&] {
        return node.name() + " still does not know how " + transaction_name(world_, transaction) +
               " ends";
      });
    }
  }
}

std::vector<Finding> CommitProperties::findings() const {
  struct Row {
    sim::Duration length;
    std::string line;
  };
  std::vector<Row> rows;
  for (const Shadow& its : shadows_) {
    for (const auto& [participant, doubt] : its.doubts) {
      const sim::Duration length = doubt.until.value_or(world_.now()) - doubt.since;
      if (length < kLong) continue;
      std::string line = world_.node(participant).name() + " did not know how " +
                         transaction_name(world_, its.transaction) + " ends from " +
                         at(doubt.since);
      if (doubt.until) line += " to " + at(*doubt.until);
      line += ", with";
      for (const std::string& key : doubt.keys) line += " " + key;
      line += " locked";
      if (!doubt.turned_away.empty()) {
        line += "; turned away: " + std::to_string(doubt.turned_away.size());
      }
      rows.push_back({length, std::move(line)});
    }
  }
  if (rows.empty()) return {};
  std::ranges::stable_sort(rows, std::greater{}, &Row::length);
  if (rows.size() > kTold) rows.resize(kTold);
  Finding finding{"Blocked participants", {}};
  for (Row& row : rows) finding.lines.push_back(std::move(row.line));
  return {finding};
}

}  // namespace ordeal::protocols::atomic_commit
