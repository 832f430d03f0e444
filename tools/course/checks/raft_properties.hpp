#pragma once
// Checks Raft's safety properties on the messages of external programs and on the state that they
// report. The built-in Raft has its own properties, which inspect the servers directly.
// Source: D. Ongaro and J. Ousterhout, "In Search of an Understandable Consensus Algorithm", 2014,
// figure 3 and section 5.4. Membership changes are not supported.

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "protocols/api/world_properties.hpp"
#include "tools/backends/maelstrom/exec_program.hpp"
#include "tools/backends/maelstrom/reported_state.hpp"
#include "tools/course/checks/raft_messages.hpp"

namespace ordeal::tools {

/// Nodes that report the same `group` form one cluster. Their messages are then not checked.
class ExecRaftProperties final : public protocols::WorldProperties {
 public:
  /// Without `has_log`, checks only the elections.
  /// REQUIRES: `cluster` and `state` outlive this object.
  ExecRaftProperties(const protocols::Cluster& cluster, ExecState& state, bool has_log);
  /// Names the keys that were not reported, and whose checks were therefore skipped.
  std::vector<protocols::Warning> warnings() const override;

 private:
  /// An entry as it was first seen at its index and term, or first committed at its index.
  struct KnownEntry {
    ReportedEntry entry;           // term 0 if it was compacted before it was reported
    std::uint64_t other_term = 0;  // seen: of the preceding entry; committed: of the node
    std::string node;
  };
  struct Group {
    std::map<std::uint64_t, sim::NodeId> leaders;                        // by term
    std::map<std::uint64_t, std::map<sim::NodeId, std::string>> votes;   // by term and voter
    std::map<std::pair<std::uint64_t, std::uint64_t>, KnownEntry> seen;  // by index and term
    std::vector<KnownEntry> committed;
  };
  /// The values of a node's previous report by the same process.
  struct Previous {
    std::uint64_t term = 0;
    std::uint64_t commit = 0;
    bool was_leader = false;
  };

  void on_message(sim::Node& node, const std::string& peer, const Json& body, bool is_sent);
  void on_verdict(RaftMessages::Rule rule, bool holds,
                  const std::function<std::string()>& describe);
  void on_report(const sim::Node& node);
  void check_vote(const sim::Node& node, const ReportedState& state, Group& group);
  void check_election(const sim::Node& node, const ReportedState& state, Group& group);
  void check_completeness(const sim::Node& node, const ReportedState& state, const Group& group);
  void check_matching(const sim::Node& node, const ReportedState& state, Group& group);
  void check_commits(const sim::Node& node, const ReportedState& state, Group& group,
                     std::uint64_t first);
  void check_new_commit(const sim::Node& node, const ReportedState& state);
  void check_still_stored(const sim::Node& node, const ReportedState& state, const Group& group);
  std::size_t size_of(const std::string& group) const;
  /// Returns the nodes whose log or snapshot has the entry of `term` at `index`.
  std::vector<std::string> holders(const std::string& group, std::uint64_t index,
                                   std::uint64_t term) const;
  std::size_t declare_for_log(std::string_view name, protocols::PropertyKind kind);

  const protocols::Cluster& cluster_;
  const ReportedStates& states_;
  const bool has_log_;
  RaftMessages messages_;
  std::map<std::string, Group> groups_;
  std::map<sim::NodeId, Previous> previous_;

  using enum protocols::PropertyKind;
  const std::size_t term_increases_ = declare("term-increases", always);
  const std::size_t one_vote_ = declare("one-vote-per-term", always);
  const std::size_t election_safety_ = declare("election-safety", always);
  const std::size_t majority_voted_ = declare("elected-by-majority", always);
  const std::size_t leader_elected_ = declare("leader-elected", sometimes);
  const std::size_t append_only_ = declare_for_log("leader-append-only", always);
  const std::size_t log_matching_ = declare_for_log("log-matching", always);
  const std::size_t completeness_ = declare_for_log("leader-completeness", always);
  const std::size_t machine_safety_ = declare_for_log("state-machine-safety", always);
  const std::size_t on_majority_ = declare_for_log("committed-is-on-majority", always);
  const std::size_t entry_committed_ = declare_for_log("entry-committed", sometimes);
};

}  // namespace ordeal::tools
