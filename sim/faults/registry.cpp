#include "sim/faults/registry.hpp"

#include <array>

namespace ordeal::sim {
namespace {

constexpr std::array kFaults = {
    FaultSpec{"partition", "heal_after", "healed", "the network falls apart into groups",
              "partition: [[n1, n2], [n3, n4, n5]], heal_after: 8s"},
    FaultSpec{
        "isolate", "heal_after", "healed",
        "nodes are cut off from every other node, and clients still reach them; a client is cut "
        "off from all nodes",
        "isolate: leader, heal_after: 8s"},
    FaultSpec{"one_way", "heal_after", "healed",
              "what goes from some nodes to others is lost; answers arrive",
              "one_way: {from: [n1], to: [n2, n3]}, heal_after: 8s"},
    FaultSpec{"ring", "heal_after", "healed", "every node sees a majority, and no two the same one",
              "ring: [n1, n2, n3, n4, n5], heal_after: 8s"},
    FaultSpec{
        "crash", "restart_after", "restarted",
        "machines lose power; what was not synced may be gone; a client asks for nothing more "
        "until it is restarted",
        "crash: n5, restart_after: 2s, disk: lose-unsynced"},
    FaultSpec{"pause", "resume_after", "resumed",
              "nodes or clients stop for a while and do not know it",
              "pause: leader, resume_after: 3s, clocks: run"},
    FaultSpec{"slow", "for", "ended", "messages take longer",
              "slow: 20ms..200ms, touching: n1, for: 5s"},
    FaultSpec{"loss", "for", "ended", "messages get lost", "loss: 20%, links: all, for: 5s"},
    FaultSpec{"duplicate", "for", "ended", "messages arrive twice",
              "duplicate: 20%, links: all, for: 5s"},
    FaultSpec{"reorder", "for", "ended", "messages overtake one another",
              "reorder: 20%, by: 0s..50ms, link: n1>n3, for: 5s"},
    FaultSpec{"clock", "for", "ended", "a clock runs fast or slow, or jumps",
              "clock: n1, drift: 200ppm, step: -5s, for: 5s"},
    FaultSpec{"stall", "for", "ended", "a disk finishes no sync, or none of one file",
              "stall: n1, file: log, for: 2s", Drawn::by_name},
    FaultSpec{
        "write_error", "for", "ended",
        "a disk is full or broken: a node that needs a sync stops there, and is started again "
        "when the disk works",
        "write_error: n1, for: 2s", Drawn::by_name},
    FaultSpec{"bit_flip", "for", "ended", "one bit on a disk is another one from now on",
              "bit_flip: n1, file: log", Drawn::by_name},
    FaultSpec{"slow_node", "for", "ended", "each event of a machine takes time, and work piles up",
              "slow_node: n1, by: 1ms..5ms, for: 5s", Drawn::no},
    FaultSpec{"throttle", "for", "ended",
              "each machine sends so many bytes a second, and the rest waits",
              "throttle: 20kB/s, touching: n1, for: 5s", Drawn::no},
    FaultSpec{"corrupt", "for", "ended",
              "a bit of a message flips; with a checksum the message is lost",
              "corrupt: 1%, checksum: false, field: value, links: all, for: 5s", Drawn::no},
    FaultSpec{"hold", "release_after", "released",
              "messages of one type wait at the end of their link: all of them, or the nth",
              "hold: AppendEntries, from: n1, to: n3, nth: all, release_after: 2s", Drawn::no},
    FaultSpec{"drop", "for", "ended",
              "messages of one type are lost at the end of their link: the nth, or all",
              "drop: RequestVote, from: n1, to: n3, nth: 1, for: 5s", Drawn::no},
};

}  // namespace

std::span<const FaultSpec> fault_table() { return kFaults; }

const FaultSpec* find_fault(std::string_view kind) {
  for (const FaultSpec& row : kFaults) {
    if (row.kind == kind) return &row;
  }
  return nullptr;
}

}  // namespace ordeal::sim
