#include "protocols/registry.hpp"

#include <algorithm>

#include "protocols/algorithms/abd/spec.hpp"
#include "protocols/algorithms/atomic_commit/spec.hpp"
#include "protocols/algorithms/chandy_lamport/spec.hpp"
#include "protocols/algorithms/gossip/spec.hpp"
#include "protocols/algorithms/isolation/spec.hpp"
#include "protocols/algorithms/lease_lock/spec.hpp"
#include "protocols/algorithms/lww_quorum/spec.hpp"
#include "protocols/algorithms/paxos/spec.hpp"
#include "protocols/algorithms/primary_backup/spec.hpp"
#include "protocols/algorithms/raft/spec.hpp"
#include "protocols/systems/calvin/spec.hpp"
#include "protocols/systems/cassandra/spec.hpp"
#include "protocols/systems/chubby/spec.hpp"
#include "protocols/systems/corda/spec.hpp"
#include "protocols/patterns/data_sync/spec.hpp"
#include "protocols/systems/etcd/spec.hpp"
#include "protocols/systems/flink/spec.hpp"
#include "protocols/systems/gfs/spec.hpp"
#include "protocols/systems/hbase/spec.hpp"
#include "protocols/systems/kafka/spec.hpp"
#include "protocols/systems/kubernetes/spec.hpp"
#include "protocols/systems/mapreduce/spec.hpp"
#include "protocols/patterns/messaging/spec.hpp"
#include "protocols/algorithms/nakamoto/spec.hpp"
#include "protocols/patterns/partitioning/spec.hpp"
#include "protocols/algorithms/pbft/spec.hpp"
#include "protocols/patterns/saga/spec.hpp"
#include "protocols/patterns/services/spec.hpp"
#include "protocols/systems/sharded_store/spec.hpp"
#include "protocols/systems/spanner/spec.hpp"
#include "protocols/patterns/upgrades/spec.hpp"
#include "protocols/algorithms/two_phase_commit/spec.hpp"
#include "protocols/systems/zookeeper/spec.hpp"

namespace ordeal::protocols {

const std::vector<ProtocolSpec>& registry() {
  static const std::vector<ProtocolSpec> specs = {
      raft::spec(),
      lww_quorum::spec(),
      abd::spec(),
      two_phase_commit::spec(),
      chandy_lamport::spec(),
      lease_lock::spec(),
      chubby::spec(),
      corda::spec(),
      paxos::spec(),
      isolation::spec(),
      spanner::spec(),
      calvin::spec(),
      primary_backup::spec(),
      kafka::spec(),
      atomic_commit::spec(),
      zookeeper::spec(),
      etcd::spec(),
      kubernetes::spec(),
      nakamoto::spec(),
      gossip::spec(),
      cassandra::spec(),
      sharded_store::spec(),
      partitioning::spec(),
      pbft::spec(),
      kafka::consumer_group_spec(),
      mapreduce::spec(),
      mapreduce::spark_spec(),
      gfs::spec(),
      flink::spec(),
      hbase::spec(),
      data_sync::spec(),
      messaging::spec(),
      upgrades::spec(),
      saga::spec(),
      services::spec(),
  };
  return specs;
}

std::vector<std::string> names_enabled_by(const ProtocolSpec& spec, const Settings& settings,
                                          std::vector<std::string> names) {
  const auto is_enabled = [&](const ConditionalNames& conditional) {
    const auto setting = std::ranges::find(spec.settings, conditional.setting, &SettingSpec::name);
    if (setting == spec.settings.end()) return false;  // Needs an admin command or damage.
    const auto found = settings.find(conditional.setting);
    const std::string& value = found == settings.end() ? setting->default_value : found->second;
    return conditional.value.empty() ? value != setting->default_value : value == conditional.value;
  };
  for (const ConditionalNames& conditional : spec.conditional_names) {
    if (is_enabled(conditional)) continue;
    std::erase_if(names, [&](const std::string& name) {
      return std::ranges::find(conditional.names, name) != conditional.names.end();
    });
  }
  return names;
}

const ProtocolSpec* find_protocol(const std::vector<ProtocolSpec>& specs, const std::string& name) {
  const auto found = std::find_if(specs.begin(), specs.end(),
                                  [&](const ProtocolSpec& spec) { return spec.name == name; });
  return found == specs.end() ? nullptr : &*found;
}

}  // namespace ordeal::protocols
