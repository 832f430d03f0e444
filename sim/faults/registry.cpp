#include "sim/faults/registry.hpp"

#include <array>

#include "sim/faults/kinds.hpp"

namespace ordeal::sim {

std::span<const FaultSpec> fault_table() {
  // The order determines which kind a seed draws for `random: all`, so append new kinds at the end.
  static const std::array table = {
      partition_spec(), isolate_spec(),   one_way_spec(),     ring_spec(),      crash_spec(),
      pause_spec(),     slow_spec(),      loss_spec(),        duplicate_spec(), reorder_spec(),
      clock_spec(),     stall_spec(),     write_error_spec(), bit_flip_spec(),  slow_node_spec(),
      throttle_spec(),  corrupt_spec(),   hold_spec(),        drop_spec(),      kill_spec(),
      shutdown_spec(),  disk_full_spec(), byzantine_spec(),   slow_work_spec(), operate_spec(),
  };
  return table;
}

const FaultSpec* find_fault(std::string_view kind) {
  for (const FaultSpec& spec : fault_table()) {
    if (spec.kind == kind) return &spec;
  }
  return nullptr;
}

std::vector<std::string> random_fault_kinds(bool only_default) {
  std::vector<std::string> kinds;
  for (const FaultSpec& spec : fault_table()) {
    if (spec.draw == nullptr || (only_default && !spec.is_drawn_by_default)) continue;
    kinds.emplace_back(spec.kind);
  }
  for (const FaultSpec& spec : fault_table()) {
    if (!only_default && !spec.alias.empty()) kinds.emplace_back(spec.alias);
  }
  return kinds;
}

DrawFault find_fault_draw(std::string_view name) {
  for (const FaultSpec& spec : fault_table()) {
    if (spec.kind == name) return spec.draw;
    if (spec.alias == name) return spec.draw_alias;
  }
  return nullptr;
}

}  // namespace ordeal::sim
