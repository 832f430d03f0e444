#include "protocols/registry.hpp"

#include <algorithm>

#include "protocols/abd/spec.hpp"
#include "protocols/atomic_commit/spec.hpp"
#include "protocols/calvin/spec.hpp"
#include "protocols/chandy_lamport/spec.hpp"
#include "protocols/consumer_group/spec.hpp"
#include "protocols/coordination/spec.hpp"
#include "protocols/gossip/spec.hpp"
#include "protocols/isolation/spec.hpp"
#include "protocols/lease_lock/spec.hpp"
#include "protocols/lww_quorum/spec.hpp"
#include "protocols/partitioned_log/spec.hpp"
#include "protocols/paxos/spec.hpp"
#include "protocols/raft/spec.hpp"
#include "protocols/replication/spec.hpp"
#include "protocols/timestamps/spec.hpp"
#include "protocols/two_phase_commit/spec.hpp"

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
  const auto found = std::find_if(specs.begin(), specs.end(),
                                  [&](const ProtocolSpec& spec) { return spec.name == name; });
  return found == specs.end() ? nullptr : &*found;
}

}  // namespace ordeal::protocols
