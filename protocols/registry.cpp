#include "protocols/registry.hpp"

#include <algorithm>

#include "protocols/abd/room.hpp"
#include "protocols/atomic_commit/room.hpp"
#include "protocols/calvin/room.hpp"
#include "protocols/chandy_lamport/room.hpp"
#include "protocols/consumer_group/room.hpp"
#include "protocols/coordination/room.hpp"
#include "protocols/gossip/room.hpp"
#include "protocols/isolation/room.hpp"
#include "protocols/lease_lock/room.hpp"
#include "protocols/lww_quorum/room.hpp"
#include "protocols/partitioned_log/room.hpp"
#include "protocols/paxos/room.hpp"
#include "protocols/raft/room.hpp"
#include "protocols/replication/room.hpp"
#include "protocols/timestamps/room.hpp"
#include "protocols/two_phase_commit/room.hpp"

namespace ordeal::protocols {

const std::vector<ProtocolSpec>& registry() {
  static const std::vector<ProtocolSpec> specs = {
      raft::spec(),           lww_quorum::spec(),   abd::spec(),         two_phase_commit::spec(),
      chandy_lamport::spec(), lease_lock::spec(),   paxos::spec(),       isolation::spec(),
      timestamps::spec(),     calvin::spec(),       replication::spec(), partitioned_log::spec(),
      atomic_commit::spec(),  coordination::spec(), gossip::spec(),      consumer_group::spec(),
  };
  return specs;
}

std::vector<std::string> names_enabled_by(const ProtocolSpec& spec, const Settings& settings,
                                    std::vector<std::string> words) {
  const auto comes = [&](const ConditionalNames& rare) {
    const auto row = std::ranges::find(spec.settings, rare.setting, &SettingSpec::name);
    if (row == spec.settings.end()) return false;  // Enabled only by an admin command.
    const auto given = settings.find(rare.setting);
    const std::string& value = given == settings.end() ? row->default_value : given->second;
    return rare.value.empty() ? value != row->default_value : value == rare.value;
  };
  for (const ConditionalNames& rare : spec.rare) {
    if (comes(rare)) continue;
    std::erase_if(words, [&](const std::string& word) {
      return std::ranges::find(rare.words, word) != rare.words.end();
    });
  }
  return words;
}

const ProtocolSpec* find_protocol(const std::vector<ProtocolSpec>& specs, const std::string& name) {
  const auto found =
      std::find_if(specs.begin(), specs.end(), [&](const ProtocolSpec& spec) { return spec.name == name; });
  return found == specs.end() ? nullptr : &*found;
}

}  // namespace ordeal::protocols
