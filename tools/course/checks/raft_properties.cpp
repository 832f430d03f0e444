#include "tools/course/checks/raft_properties.hpp"

#include <algorithm>
#include <array>
#include <functional>

#include "tools/core/support/comma_list.hpp"
#include "tools/core/support/markup.hpp"

namespace ordeal::tools {
namespace {

using std::to_string;

std::string entry_text(const ReportedEntry& entry) {
  return shortened(entry.command, 70) + " of term " + to_string(entry.term);
}

std::string only_text(const std::vector<std::string>& nodes, std::size_t size) {
  const std::string of_all = " of " + to_string(size) + " nodes";
  return nodes.empty()
             ? "none" + of_all
             : "only " + to_string(nodes.size()) + of_all + " (" + comma_list(nodes) + ')';
}

bool stores(const ReportedState& state, std::uint64_t index, std::uint64_t term) {
  const ReportedEntry* entry = state.entry(index);
  return index <= state.snapshot_index || (entry != nullptr && (entry->term == term || term == 0));
}

}  // namespace

ExecRaftProperties::ExecRaftProperties(const protocols::Cluster& cluster, ExecState& state,
                                       bool has_log)
    : WorldProperties(cluster.world),
      cluster_(cluster),
      states_(state.reported),
      has_log_(has_log),
      messages_(cluster.nodes.size(), std::bind_front(&ExecRaftProperties::on_verdict, this)) {
  world_.watch<StateReport>([this](const StateReport&, sim::Node& node) { on_report(node); });
  state.on_message = std::bind_front(&ExecRaftProperties::on_message, this);
}

void ExecRaftProperties::on_message(sim::Node& node, const std::string& peer, const Json& body,
                                    bool is_sent) {
  if (!groups_.empty() && !groups_.rbegin()->first.empty()) return;
  if (!is_sent) return messages_.on_delivered(node.name(), peer, body);
  const auto role = messages_.on_sent(node.name(), peer, body);
  const auto reported = states_.find(node.id());
  if (!role || (reported != states_.end() && !reported->second.role.empty())) return;
  if (role->first != node.role() || role->second != node.role_number()) {
    node.take_role(role->first, role->second);
  }
}

void ExecRaftProperties::on_verdict(RaftMessages::Rule rule, bool holds,
                                    const std::function<std::string()>& describe) {
  using enum RaftMessages::Rule;
  if (!has_log_ && rule >= log_matching) return;
  if (rule == one_leader) held(leader_elected_);
  if (rule == majority_stores) held(entry_committed_);
  const std::array properties = {one_vote_,     election_safety_, majority_voted_,
                                 log_matching_, completeness_,    on_majority_};
  expect(properties[static_cast<std::size_t>(rule)], holds, describe);
}

std::size_t ExecRaftProperties::declare_for_log(std::string_view name,
                                                protocols::PropertyKind kind) {
  return has_log_ ? declare(name, kind) : 0;
}

void ExecRaftProperties::on_report(const sim::Node& node) {
  const ReportedState& state = states_.at(node.id());
  Group& group = groups_[state.group];
  const Previous now{state.term, std::max(state.commit, state.snapshot_index),
                     state.role == "leader"};
  Previous before = std::exchange(previous_[node.id()], now);
  const bool is_first = state.reports == 1;
  if (is_first) before = {};
  if (!state.keys.contains("term")) return;
  if (!is_first) {
    expect(term_increases_, state.term >= before.term, [&] {
      return node.name() + " went back from term " + to_string(before.term) + " to term " +
             to_string(state.term);
    });
  }
  check_vote(node, state, group);
  const bool still_leads = now.was_leader && before.was_leader && before.term == state.term;
  if (now.was_leader && !still_leads) check_election(node, state, group);
  if (!has_log_ || !state.keys.contains("log")) return;
  if (now.was_leader && !still_leads) check_completeness(node, state, group);
  if (still_leads) {
    expect(append_only_, !state.was_truncated, [&] {
      return node.name() + ", the leader of term " + to_string(state.term) +
             ", removed its entry " + to_string(state.first_changed);
    });
  }
  check_matching(node, state, group);
  check_commits(node, state, group, std::min(before.commit + 1, state.first_changed));
  if (is_first || state.was_truncated) check_still_stored(node, state, group);
}

// Some implementations overwrite the vote with the winner of the election, which is harmless.
void ExecRaftProperties::check_vote(const sim::Node& node, const ReportedState& state,
                                    Group& group) {
  if (state.vote.empty()) return;
  const auto leader = group.leaders.find(state.term);
  const std::string& first =
      group.votes[state.term].try_emplace(node.id(), state.vote).first->second;
  const bool names_leader =
      leader != group.leaders.end() && world_.node(leader->second).name() == state.vote;
  expect(one_vote_, first == state.vote || names_leader, [&] {
    return node.name() + " voted for " + first + " and then for " + state.vote + " in term " +
           to_string(state.term);
  });
}

void ExecRaftProperties::check_election(const sim::Node& node, const ReportedState& state,
                                        Group& group) {
  held(leader_elected_);
  const sim::NodeId first = group.leaders.try_emplace(state.term, node.id()).first->second;
  expect(election_safety_, first == node.id(), [&] {
    return world_.node(first).name() + " and " + node.name() + " both lead term " +
           to_string(state.term);
  });
  if (!state.keys.contains("vote")) return;
  std::vector<std::string> voters = {node.name()};
  for (const auto& [voter, candidate] : group.votes[state.term]) {
    if (voter != node.id() && candidate == node.name()) voters.push_back(world_.node(voter).name());
  }
  const std::size_t size = size_of(state.group);
  expect(majority_voted_, voters.size() > size / 2, [&] {
    return node.name() + " became leader of term " + to_string(state.term) + ", but " +
           only_text(voters, size) + " voted for it in that term";
  });
}

// A delayed vote can elect a leader of an old term, which need not have later entries.
void ExecRaftProperties::check_completeness(const sim::Node& node, const ReportedState& state,
                                            const Group& group) {
  std::uint64_t index = group.committed.size();
  while (index > 0 && group.committed[index - 1].other_term >= state.term) --index;
  if (index == 0) return;
  const KnownEntry& known = group.committed[index - 1];
  expect(completeness_, stores(state, index, known.entry.term), [&] {
    return node.name() + " became leader of term " + to_string(state.term) + " without entry " +
           to_string(index) + ", which " + known.node + " committed in term " +
           to_string(known.other_term);
  });
}

// By induction, logs match if an index and a term determine the command and the preceding term.
void ExecRaftProperties::check_matching(const sim::Node& node, const ReportedState& state,
                                        Group& group) {
  for (std::uint64_t index = state.first_changed; index <= state.last_index(); ++index) {
    const ReportedEntry* preceding = state.entry(index - 1);
    const KnownEntry own{*state.entry(index), preceding != nullptr ? preceding->term : 0,
                         node.name()};
    const KnownEntry& first = group.seen.try_emplace({index, own.entry.term}, own).first->second;
    expect(log_matching_, first.entry == own.entry, [&] {
      return "entry " + to_string(index) + " is " + entry_text(first.entry) + " at " + first.node +
             " and " + entry_text(own.entry) + " at " + own.node;
    });
    if (first.other_term == 0 || own.other_term == 0) continue;
    expect(log_matching_, first.other_term == own.other_term, [&] {
      return "entry " + to_string(index) + " of term " + to_string(own.entry.term) +
             " first followed an entry of term " + to_string(first.other_term) + " at " +
             first.node + ", but now follows one of term " + to_string(own.other_term) + " at " +
             own.node;
    });
  }
}

// Compares the node's committed entries from index `first` on with those of the other nodes.
void ExecRaftProperties::check_commits(const sim::Node& node, const ReportedState& state,
                                       Group& group, std::uint64_t first) {
  if (state.commit > state.last_index()) {
    return expect(machine_safety_, "the commit index of " + node.name() + " is " +
                                       to_string(state.commit) + ", but its log ends at index " +
                                       to_string(state.last_index()));
  }
  const std::uint64_t last = std::max(state.commit, state.snapshot_index);
  // No real log grows by this much between two reports.
  constexpr std::uint64_t kUnreportedMax = 1'000'000;
  if (last > group.committed.size() + kUnreportedMax) {
    return expect(machine_safety_, "the snapshot of " + node.name() + " ends at index " +
                                       to_string(last) + ", but only " +
                                       to_string(group.committed.size()) +
                                       " entries were committed");
  }
  if (last > group.committed.size()) check_new_commit(node, state);
  for (std::uint64_t index = std::min(first, group.committed.size() + 1); index <= last; ++index) {
    const ReportedEntry* entry = state.entry(index);
    if (index > group.committed.size()) {
      group.committed.push_back({entry ? *entry : ReportedEntry{}, state.term, node.name()});
    }
    const KnownEntry& known = group.committed[index - 1];
    if (entry == nullptr || known.entry.term == 0) continue;
    expect(machine_safety_, known.entry == *entry, [&] {
      return "at index " + to_string(index) + ", " + known.node + " committed " +
             entry_text(known.entry) + " and " + node.name() + " committed " + entry_text(*entry);
    });
  }
}

// An entry of an earlier term is safe only if every node has it, or if a majority has a later entry
// of the current term (section 5.4.2).
void ExecRaftProperties::check_new_commit(const sim::Node& node, const ReportedState& state) {
  held(entry_committed_);
  const ReportedEntry* entry = state.entry(state.commit);
  if (entry == nullptr) return;
  const std::size_t size = size_of(state.group);
  const std::vector<std::string> nodes = holders(state.group, state.commit, entry->term);
  const auto subject = [&] { return node.name() + " committed entry " + to_string(state.commit); };
  expect(on_majority_, nodes.size() > size / 2,
         [&] { return subject() + ", which is stored on " + only_text(nodes, size); });
  std::uint64_t current = state.commit;
  while (current <= state.last_index() && state.entry(current)->term < state.term) ++current;
  const bool is_safe =
      nodes.size() == size || holders(state.group, current, state.term).size() > size / 2;
  expect(on_majority_, is_safe || state.term == entry->term, [&] {
    return subject() + " of term " + to_string(entry->term) + " in term " + to_string(state.term) +
           " before a majority stored an entry of that term, so a later leader could replace it";
  });
}

void ExecRaftProperties::check_still_stored(const sim::Node& node, const ReportedState& state,
                                            const Group& group) {
  if (group.committed.empty()) return;
  const std::uint64_t index = group.committed.size();
  const auto nodes = holders(state.group, index, group.committed.back().entry.term);
  const std::size_t size = size_of(state.group);
  expect(on_majority_, nodes.size() > size / 2, [&] {
    return node.name() + (state.was_truncated ? " removed" : " restarted without") +
           " the committed entry " + to_string(index) + ", which is now stored on " +
           only_text(nodes, size);
  });
}

// Without groups, nodes that have not reported yet are members too.
std::size_t ExecRaftProperties::size_of(const std::string& group) const {
  if (group.empty() && groups_.size() == 1) return cluster_.nodes.size();
  return static_cast<std::size_t>(
      std::ranges::count_if(states_, [&](const auto& each) { return each.second.group == group; }));
}

std::vector<std::string> ExecRaftProperties::holders(const std::string& group, std::uint64_t index,
                                                     std::uint64_t term) const {
  std::vector<std::string> nodes;
  for (const auto& [id, state] : states_) {
    if (state.group == group && stores(state, index, term)) nodes.push_back(world_.node(id).name());
  }
  return nodes;
}

std::vector<protocols::Warning> ExecRaftProperties::warnings() const {
  std::vector<std::string> missing = {"role", "term", "vote"};
  if (has_log_) missing.insert(missing.end(), {"log", "commit"});
  std::erase_if(missing, [&](const std::string& key) {
    return std::ranges::any_of(states_,
                               [&](const auto& each) { return each.second.keys.contains(key); });
  });
  if (missing.empty()) return {};
  return {{"EVD021",
           "no node reported its " + comma_list(missing) +
               ", so some of Raft's properties were checked on messages only; see node.watch"}};
}

}  // namespace ordeal::tools
