#include "sim/faults/registry.hpp"

#include <array>

namespace ordeal::sim {
namespace {

constexpr std::array kFaults = {
    FaultSpec{"partition", "heal_after", "healed", "splits the network into groups",
              "partition: [[n1, n2], [n3, n4, n5]], heal_after: 8s"},
    FaultSpec{"isolate", "heal_after", "healed",
              "cuts nodes off from all other nodes, but not from clients; cuts a client off from "
              "all nodes",
              "isolate: leader, heal_after: 8s"},
    FaultSpec{"one_way", "heal_after", "healed", "drops messages in one direction only",
              "one_way: {from: [n1], to: [n2, n3]}, heal_after: 8s"},
    FaultSpec{"ring", "heal_after", "healed", "each node sees a different majority",
              "ring: [n1, n2, n3, n4, n5], heal_after: 8s"},
    FaultSpec{"crash", "restart_after", "restarted",
              "cuts power to nodes, which may lose unsynced writes; a crashed client sends no "
              "requests until it restarts",
              "crash: n5, restart_after: 2s, disk: lose-unsynced"},
    FaultSpec{"pause", "resume_after", "resumed",
              "suspends nodes or clients without notifying them",
              "pause: leader, resume_after: 3s, clocks: run"},
    FaultSpec{"slow", "for", "ended", "delays messages",
              "slow: 20ms..200ms, touching: n1, for: 5s"},
    FaultSpec{"loss", "for", "ended", "drops messages at random", "loss: 20%, links: all, for: 5s"},
    FaultSpec{"duplicate", "for", "ended", "delivers messages twice",
              "duplicate: 20%, links: all, for: 5s"},
    FaultSpec{"reorder", "for", "ended", "delivers messages out of order",
              "reorder: 20%, by: 0s..50ms, link: n1>n3, for: 5s"},
    FaultSpec{"clock", "for", "ended", "makes a clock drift or jump",
              "clock: n1, drift: 200ppm, step: -5s, for: 5s"},
    FaultSpec{"stall", "for", "ended", "blocks syncs on a disk, or of one file",
              "stall: n1, file: log, for: 2s", Drawn::by_name},
    FaultSpec{"write_error", "for", "ended",
              "simulates a full or failed disk: the node stops at its next sync and restarts when "
              "the disk recovers",
              "write_error: n1, for: 2s", Drawn::by_name},
    FaultSpec{"bit_flip", "for", "ended", "permanently flips one bit on a disk",
              "bit_flip: n1, file: log", Drawn::by_name},
    FaultSpec{"slow_node", "for", "ended",
              "adds processing time to each event of a node, so work queues up",
              "slow_node: n1, by: 1ms..5ms, for: 5s", Drawn::no},
    FaultSpec{"throttle", "for", "ended",
              "limits each node's outgoing bandwidth and queues the excess",
              "throttle: 20kB/s, touching: n1, for: 5s", Drawn::no},
    FaultSpec{"corrupt", "for", "ended",
              "flips a bit in a message; with a checksum, the message is dropped",
              "corrupt: 1%, checksum: false, field: value, links: all, for: 5s", Drawn::no},
    FaultSpec{"hold", "release_after", "released",
              "holds messages of one type just before delivery: all, or the nth",
              "hold: AppendEntries, from: n1, to: n3, nth: all, release_after: 2s", Drawn::no},
    FaultSpec{"drop", "for", "ended",
              "drops messages of one type just before delivery: the nth, or all",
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
