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

const std::vector<Room>& registry() {
  static const std::vector<Room> rooms = {
      raft::room(),           lww_quorum::room(),   abd::room(),         two_phase_commit::room(),
      chandy_lamport::room(), lease_lock::room(),   paxos::room(),       isolation::room(),
      timestamps::room(),     calvin::room(),       replication::room(), partitioned_log::room(),
      atomic_commit::room(),  coordination::room(), gossip::room(),      consumer_group::room(),
  };
  return rooms;
}

std::vector<std::string> words_with(const Room& room, const Settings& settings,
                                    std::vector<std::string> words) {
  const auto comes = [&](const RareWords& rare) {
    const auto row = std::ranges::find(room.settings, rare.setting, &SettingRow::name);
    if (row == room.settings.end()) return false;  // Enabled only by an admin command.
    const auto given = settings.find(rare.setting);
    const std::string& value = given == settings.end() ? row->standard : given->second;
    return rare.value.empty() ? value != row->standard : value == rare.value;
  };
  for (const RareWords& rare : room.rare) {
    if (comes(rare)) continue;
    std::erase_if(words, [&](const std::string& word) {
      return std::ranges::find(rare.words, word) != rare.words.end();
    });
  }
  return words;
}

const Room* find_room(const std::vector<Room>& rooms, const std::string& name) {
  const auto found =
      std::find_if(rooms.begin(), rooms.end(), [&](const Room& room) { return room.name == name; });
  return found == rooms.end() ? nullptr : &*found;
}

}  // namespace ordeal::protocols
