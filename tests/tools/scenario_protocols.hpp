#pragma once
// Defines stub protocols for the scenario tests. They have the metadata that the loader needs but
// cannot run.

#include <memory>
#include <string>
#include <vector>

#include "protocols/api/protocol_spec.hpp"

namespace scenario_test {

class StubProperties final : public ordeal::protocols::Properties {
 public:
  StubProperties() {
    declare("election-safety", ordeal::protocols::PropertyKind::always);
    declare("log-matching", ordeal::protocols::PropertyKind::always);
    declare("a-leader-is-elected", ordeal::protocols::PropertyKind::sometimes);
  }
};

/// Returns three stub protocols:
/// - "raft" has clients, variants, properties and settings of every type.
/// - "registers" declares its roles and does not support every operation of its workload.
/// - "gossip" has only a name.
inline std::vector<ordeal::protocols::ProtocolSpec> specs() {
  namespace protocols = ordeal::protocols;
  protocols::ProtocolSpec raft;
  raft.name = "raft";
  raft.variants = {{"read_without_heartbeat", ""}, {"vote_without_sync", ""}};
  raft.settings = {{"election_timeout", protocols::SettingKind::duration_range, "150ms..300ms", ""},
                   {"heartbeat", protocols::SettingKind::timeout, "50ms", ""},
                   {"batch_max", protocols::SettingKind::count, "64", ""},
                   {"pre_vote", protocols::SettingKind::flag, "false", ""}};
  raft.clients.workloads = {"register"};
  raft.vocabulary.messages = {"RequestVote", "AppendEntries"};
  raft.vocabulary.failpoints = {"vote: stored", "appended", "became_leader", "voted",
                                "entry_appended_unsynced"};
  raft.admin.commands = {{"transfer", "", ""},
                         {"demote",
                          "",
                          "{operator: demote, at: n1, how: gently}",
                          {{"at", "node"}, {"how", "gently|at_once"}, {"by", "text", false}}}};
  raft.client = [](const protocols::Cluster&, ordeal::sim::Node&, protocols::ProcessNumber,
                   const protocols::ClientOptions&) { return nullptr; };
  raft.properties = [](const protocols::Cluster&) { return std::make_unique<StubProperties>(); };
  protocols::ProtocolSpec registers;
  registers.name = "registers";
  registers.settings = {{"copies", protocols::SettingKind::count, "3", ""}};
  registers.validate_settings = [](const protocols::Settings& settings, std::size_t nodes) {
    const bool fits = std::stoul(settings.at("copies")) <= nodes;
    return fits ? std::string() : "there are fewer nodes than copies";
  };
  registers.clients.workloads = {"register"};
  registers.clients.unsupported_functions = {"cas"};
  registers.vocabulary.roles = {{"keeper"}};
  registers.client = raft.client;
  registers.variants = {{"skip_a_copy", "", {{"copies", "!1"}}}};
  protocols::ProtocolSpec gossip;
  gossip.name = "gossip";
  return {raft, registers, gossip};
}

}  // namespace scenario_test
