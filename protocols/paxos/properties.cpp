#include "protocols/paxos/properties.hpp"

#include <algorithm>

#include "sim/core/bytes.hpp"

namespace ordeal::protocols::paxos {
namespace {

bool is_same(const Proposal& a, const Proposal& b) {
  return sim::hash_of(a.decree) == sim::hash_of(b.decree);
}

std::string value_text(const Decree& decree) {
  if (!decree.command) return "a no-op";
  const Command& command = *decree.command;
  return "\"" +
         operation_text(
             {command.function, command.key, command.value, command.expected, {}, {}, {}}) +
         "\"";
}

}  // namespace

PaxosProperties::PaxosProperties(sim::World& world, std::size_t accept_quorum)
    : WatchingProperties(world),
      accept_quorum_(accept_quorum),
      one_value_is_chosen_(declare("one-value-is-chosen", PropertyKind::always)),
      chosen_value_stays_(declare("chosen-value-stays", PropertyKind::always)),
      value_was_asked_for_(declare("value-was-asked-for", PropertyKind::always)),
      ballots_are_unique_(declare("ballots-are-unique", PropertyKind::always)),
      promises_are_kept_(declare("promises-are-kept", PropertyKind::always)),
      votes_are_remembered_(declare("votes-are-remembered", PropertyKind::always)),
      chosen_is_applied_(declare("chosen-is-applied", PropertyKind::always)),
      states_agree_(declare("states-agree", PropertyKind::always)),
      all_learn_(declare("everybody-learns", PropertyKind::eventually)),
      leader_changed_(declare("leader-changed", PropertyKind::sometimes)),
      proposer_outranked_(declare("proposer-outranked", PropertyKind::sometimes)),
      value_taken_over_(declare("value-taken-over", PropertyKind::sometimes)),
      gap_filled_(declare("gap-filled", PropertyKind::sometimes)),
      command_chosen_twice_(declare("command-chosen-twice", PropertyKind::sometimes)),
      read_under_lease_(declare("read-under-lease", PropertyKind::sometimes)) {
  world.watch<Asked>(
      [this](const Asked& fact, sim::Node&) { asked_.insert(sim::hash_of(fact.command)); });
  world.watch<Began>([this](const Began& fact, sim::Node& node) { on_began(fact, node); });
  world.watch<Promised>([this](const Promised& fact, sim::Node& node) { on_promised(fact, node); });
  world.watch<Accepting>(
      [this](const Accepting& fact, sim::Node& node) { on_accepting(fact, node); });
  world.watch<Proposed>([this](const Proposed& fact, sim::Node& node) { on_proposed(fact, node); });
  world.watch<Voted>([this](const Voted& fact, sim::Node& node) { on_voted(fact, node); });
  world.watch<Applied>([this](const Applied& fact, sim::Node& node) { on_applied(fact, node); });
  world.watch<Led>([this](const Led& fact, sim::Node&) {
    if (fact.ballot.number > 1) held(leader_changed_);
    if (fact.taken > fact.filled) held(value_taken_over_);
    if (fact.filled > 0) held(gap_filled_);
  });
  world.watch<Deduplicated>(
      [this](const Deduplicated&, sim::Node&) { held(command_chosen_twice_); });
  world.watch<Outranked>([this](const Outranked&, sim::Node&) { held(proposer_outranked_); });
  world.watch<ReadUnderLease>(
      [this](const ReadUnderLease&, sim::Node&) { held(read_under_lease_); });
}

// Checks that no ballot is used twice, by different proposers or by one proposer across a crash.
void PaxosProperties::on_began(const Began& fact, sim::Node& node) {
  const auto [place, is_new] = begun_.try_emplace(fact.ballot, node.id());
  expect(ballots_are_unique_, is_new, [&, first = place->second] {
    const std::string number = std::to_string(fact.ballot.number);
    if (first == node.id()) return node.name() + " began ballot " + number + " twice";
    return world_.node(first).name() + " and " + node.name() + " both began ballot " + number;
  });
}

// Records a promise and checks that the acceptor still remembers its earlier acceptance.
void PaxosProperties::on_promised(const Promised& fact, sim::Node& node) {
  Word& word = words_[node.id()];
  word.promised = std::max(word.promised, fact.ballot);
  const Proposal* kept = server(node).acceptor().accepted(word.voted_for);
  const bool remembers = word.voted_for == 0 || (kept != nullptr && kept->ballot >= word.voted);
  expect(votes_are_remembered_, remembers, [&] {
    return node.name() + " promised " + text(fact.ballot) + " and has forgotten that it accepted " +
           text(word.voted) + " for instance " + std::to_string(word.voted_for);
  });
}

// Checks that an acceptor keeps its promise. The check runs when the acceptance begins, because a
// promise made during the sync already reports the accepted proposal.
void PaxosProperties::on_accepting(const Accepting& fact, sim::Node& node) {
  const Ballot promised = words_[node.id()].promised;
  expect(promises_are_kept_, fact.ballot >= promised, [&] {
    return node.name() + " accepts " + text(fact.ballot) + " after it has promised " +
           text(promised) + " to accept nothing below it";
  });
}

void PaxosProperties::on_proposed(const Proposed& fact, sim::Node& node) {
  const Proposal& proposal = fact.proposal;
  const std::optional<Command>& command = proposal.decree.command;
  expect(value_was_asked_for_, !command || asked_.contains(sim::hash_of(*command)), [&] {
    return node.name() + " proposed " + value_text(proposal.decree) + ", which no client asked for";
  });
  Decision& decision = decision_of(proposal.decree.instance);
  if (decision.chosen) check_later_bid(*decision.chosen, proposal);
  decision.bids.push_back({proposal, {}});
}

void PaxosProperties::on_voted(const Voted& fact, sim::Node& node) {
  Word& word = words_[node.id()];
  if (fact.instance >= word.voted_for) {
    word.voted = fact.instance > word.voted_for ? fact.ballot : std::max(word.voted, fact.ballot);
    word.voted_for = fact.instance;
  }
  Decision& decision = decision_of(fact.instance);
  for (Bid& bid : decision.bids) {
    if (bid.proposal.ballot != fact.ballot) continue;
    if (std::ranges::find(bid.voters, node.id()) != bid.voters.end()) return;
    bid.voters.push_back(node.id());
    if (bid.voters.size() == accept_quorum_) choose(decision, bid);
    return;
  }
}

// Records that a quorum accepted `bid`. Its value is now chosen, even if no server knows that yet.
void PaxosProperties::choose(Decision& decision, const Bid& bid) {
  if (!decision.chosen) decision.chosen = bid.proposal;
  last_chosen_ = std::max(last_chosen_, bid.proposal.decree.instance);
  expect(one_value_is_chosen_, is_same(*decision.chosen, bid.proposal), [&] {
    return text(*decision.chosen) + " and " + text(bid.proposal) +
           " are both chosen for instance " + std::to_string(bid.proposal.decree.instance);
  });
  for (const Bid& other : decision.bids) check_later_bid(*decision.chosen, other.proposal);
}

void PaxosProperties::check_later_bid(const Proposal& chosen, const Proposal& later) {
  if (later.ballot <= chosen.ballot) return;
  expect(chosen_value_stays_, is_same(chosen, later), [&] {
    return text(chosen) + " is chosen for instance " + std::to_string(chosen.decree.instance) +
           ", and " + text(later) + " is proposed there";
  });
}

void PaxosProperties::on_applied(const Applied& fact, sim::Node& node) {
  for (Instance i = fact.first; i <= fact.last; ++i) {
    Decision& decision = decision_of(i);
    const std::uint64_t fingerprint = server(node).learner().fingerprint(i);
    expect(chosen_is_applied_, decision.chosen.has_value(), [&] {
      return node.name() + " applied something for instance " + std::to_string(i) +
             ", and nothing is chosen there";
    });
    if (decision.fingerprint == 0) decision.fingerprint = fingerprint;
    expect(states_agree_, decision.fingerprint == fingerprint, [&] {
      return node.name() + " has applied different commands up to instance " + std::to_string(i) +
             " than the first server to reach that instance";
    });
  }
}

void PaxosProperties::before_healing() {
  healed_at_ = world_.now();
  chosen_when_healed_ = last_chosen_;
}

// Checks that every running server has caught up. Skipped unless the run leaves enough time to
// elect a leader after the faults are healed.
void PaxosProperties::finish() {
  if (world_.now() - healed_at_ < kCatchUp) return;
  for (std::uint32_t i = 0; i < world_.node_count(); ++i) {
    const sim::Node& node = world_.node(sim::NodeId{i});
    const Paxos* paxos = node.program<Paxos>();
    if (paxos == nullptr) continue;
    const Instance applied = paxos->learner().applied();
    expect(all_learn_, applied >= chosen_when_healed_, [&] {
      return node.name() + " has applied the instances up to " + std::to_string(applied) +
             ", and those up to " + std::to_string(chosen_when_healed_) +
             " were chosen before the faults were healed";
    });
  }
}

PaxosProperties::Decision& PaxosProperties::decision_of(Instance instance) {
  if (instance >= decisions_.size()) decisions_.resize(instance + 1);
  return decisions_[instance];
}

std::string PaxosProperties::text(const Ballot& ballot) const {
  return "ballot " + std::to_string(ballot.number) + " of " + world_.node(ballot.proposer).name();
}

std::string PaxosProperties::text(const Proposal& proposal) const {
  return value_text(proposal.decree) + " (" + text(proposal.ballot) + ")";
}

}  // namespace ordeal::protocols::paxos
