#include "tools/backends/maelstrom/program_properties.hpp"

#include <map>

#include "tools/course/checks/paxos_messages.hpp"
#include "tools/course/checks/raft_properties.hpp"
#include "tools/course/checks/shard_placement.hpp"

namespace ordeal::tools {
namespace {

template <bool has_log>
std::unique_ptr<protocols::Properties> make_raft_properties(const protocols::Cluster& cluster,
                                                            ExecState& state) {
  return std::make_unique<ExecRaftProperties>(cluster, state, has_log);
}

}  // namespace

ProgramPropertiesFactory find_program_properties(std::string_view name) {
  const std::map<std::string_view, ProgramPropertiesFactory> factories = {
      {"raft_election", &make_raft_properties<false>},
      {"raft", &make_raft_properties<true>},
      {"paxos", &make_paxos_message_properties},
      {"shards", &make_shard_placement_properties}};
  return factories.at(name);
}

}  // namespace ordeal::tools
