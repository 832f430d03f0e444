#include "protocols/registry.hpp"

#include <algorithm>

#include "protocols/abd/spec.hpp"
#include "protocols/atomic_commit/spec.hpp"
#include "protocols/calvin/spec.hpp"
#include "protocols/chandy_lamport/spec.hpp"
#include "protocols/consumer_group/spec.hpp"
#include "protocols/gossip/spec.hpp"
#include "protocols/isolation/spec.hpp"
#include "protocols/kafka/spec.hpp"
#include "protocols/lease_lock/spec.hpp"
#include "protocols/lww_quorum/spec.hpp"
#include "protocols/paxos/spec.hpp"
#include "protocols/primary_backup/spec.hpp"
#include "protocols/raft/spec.hpp"
#include "protocols/spanner/spec.hpp"
#include "protocols/two_phase_commit/spec.hpp"
#include "protocols/zookeeper/spec.hpp"

namespace ordeal::protocols {

namespace raft {
FuzzSpec fuzz_spec();
}
namespace lww_quorum {
FuzzSpec fuzz_spec();
}
namespace abd {
FuzzSpec fuzz_spec();
}
namespace two_phase_commit {
FuzzSpec fuzz_spec();
}
namespace chandy_lamport {
FuzzSpec fuzz_spec();
}
namespace lease_lock {
FuzzSpec fuzz_spec();
}
namespace paxos {
FuzzSpec fuzz_spec();
}
namespace isolation {
FuzzSpec fuzz_spec();
}
namespace spanner {
FuzzSpec fuzz_spec();
}
namespace calvin {
FuzzSpec fuzz_spec();
}
namespace primary_backup {
FuzzSpec fuzz_spec();
}
namespace kafka {
FuzzSpec fuzz_spec();
}
namespace atomic_commit {
FuzzSpec fuzz_spec();
}
namespace zookeeper {
FuzzSpec fuzz_spec();
}
namespace gossip {
FuzzSpec fuzz_spec();
}
namespace consumer_group {
FuzzSpec fuzz_spec();
}
static ProtocolSpec fuzzed(ProtocolSpec spec, FuzzSpec (*fuzz)()) {
  spec.fuzz = fuzz;
  return spec;
}

const std::vector<ProtocolSpec>& registry() {
  static const std::vector<ProtocolSpec> specs = {
      fuzzed(raft::spec(), raft::fuzz_spec),
      fuzzed(lww_quorum::spec(), lww_quorum::fuzz_spec),
      fuzzed(abd::spec(), abd::fuzz_spec),
      fuzzed(two_phase_commit::spec(), two_phase_commit::fuzz_spec),
      fuzzed(chandy_lamport::spec(), chandy_lamport::fuzz_spec),
      fuzzed(lease_lock::spec(), lease_lock::fuzz_spec),
      fuzzed(paxos::spec(), paxos::fuzz_spec),
      fuzzed(isolation::spec(), isolation::fuzz_spec),
      fuzzed(spanner::spec(), spanner::fuzz_spec),
      fuzzed(calvin::spec(), calvin::fuzz_spec),
      fuzzed(primary_backup::spec(), primary_backup::fuzz_spec),
      fuzzed(kafka::spec(), kafka::fuzz_spec),
      fuzzed(atomic_commit::spec(), atomic_commit::fuzz_spec),
      fuzzed(zookeeper::spec(), zookeeper::fuzz_spec),
      fuzzed(gossip::spec(), gossip::fuzz_spec),
      fuzzed(consumer_group::spec(), consumer_group::fuzz_spec),
  };
  return specs;
}

std::vector<std::string> names_enabled_by(const ProtocolSpec& spec, const Settings& settings,
                                          std::vector<std::string> names) {
  const auto is_enabled = [&](const ConditionalNames& conditional) {
    const auto setting = std::ranges::find(spec.settings, conditional.setting, &SettingSpec::name);
    if (setting == spec.settings.end()) return false;  // Enabled only by an admin command.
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
