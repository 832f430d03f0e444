#include "sim/faults/fault_text.hpp"
#include "sim/faults/kinds.hpp"
#include "sim/faults/retarget.hpp"

namespace ordeal::sim {
namespace {

ActiveFault disrupt_syncs(World& world, const std::vector<NodeId>& victims,
                          const SyncFault& sync_fault) {
  for (const NodeId victim : victims) world.node(victim).disk().begin(sync_fault);
  const auto heal = [=, &world] {
    for (const NodeId victim : victims) {
      Disk& disk = world.node(victim).disk();
      disk.end(sync_fault);
      if (disk.crashed_by_failed_sync()) world.start(victim);
    }
  };
  const auto disrupted_syncs = [=, &world] {
    std::uint64_t count = 0;
    for (const NodeId victim : victims) {
      count += world.node(victim).disk().disrupted_syncs(sync_fault.file);
    }
    return count;
  };
  return {heal, [=, before = disrupted_syncs()] { return disrupted_syncs() > before; }};
}

template <SyncFault::Kind kKind>
FaultPointer make_disk_fault(const FaultArguments& arguments) {
  const std::string file = arguments.option<std::string>("file").value_or("");
  return disk_fault(arguments.value<Target>(), SyncFault{kKind, file});
}

template <SyncFault::Kind kKind>
FaultPointer draw_disk_fault(FaultDraw& draw) {
  const std::optional<Target> target = draw.take_down_one(Unavailability::stopped);
  return target ? disk_fault(*target, SyncFault{kKind, ""}) : nullptr;
}

}  // namespace

FaultPointer disk_fault(Target target, SyncFault sync_fault) {
  static constexpr const char* kKinds[] = {"stall", "write_error", "disk_full"};
  static constexpr const char* kEffects[] = {" stalls", " takes no writes", " is full"};
  const auto kind = static_cast<std::size_t>(sync_fault.kind);
  FaultFields fields = {{kKinds[kind], target_text(target)}};
  if (!sync_fault.file.empty()) fields.push_back({"file", file_text(sync_fault.file)});
  const auto prepare = [=](const FaultContext& context, const std::string& name) -> PreparedFault {
    const std::vector<NodeId> victims = context.resolve(target, name);
    const std::string subject =
        sync_fault.file.empty() ? "the disk" : sync_fault.file + " on the disk";
    if (victims.empty()) return {subject + " of " + target_phrase(target) + ": no matching node"};
    return {subject + " of " + context.text(victims) + kEffects[kind],
            {victims, {}},
            [=](World& world) { return disrupt_syncs(world, victims, sync_fault); }};
  };
  return make_fault(fields, prepare, retarget_with(&disk_fault, target, sync_fault));
}

FaultSpec stall_spec() {
  return {
      .kind = "stall",
      .about = "blocks syncs on a disk, or of one file",
      .example = "stall: n1, file: log, for: 2s",
      .options = {{.key = "file", .type = ParameterType::text, .description = "a file on a disk"}},
      .make = make_disk_fault<SyncFault::Kind::stalls>,
      .draw = draw_disk_fault<SyncFault::Kind::stalls>,
      .is_drawn_by_default = false,
      .facility = Facility::disk,
      .idle_reason = IdleReason::no_sync,
      .gray_failure = GrayFailure::degradation,
  };
}

FaultSpec write_error_spec() {
  return {
      .kind = "write_error",
      .about =
          "simulates a full or failed disk: the node stops at its next sync and restarts when "
          "the disk recovers",
      .example = "write_error: n1, for: 2s",
      .options = {{.key = "file", .type = ParameterType::text, .description = "a file on a disk"}},
      .make = make_disk_fault<SyncFault::Kind::fails>,
      .draw = draw_disk_fault<SyncFault::Kind::fails>,
      .is_drawn_by_default = false,
      .facility = Facility::disk,
      .idle_reason = IdleReason::no_sync,
  };
}

FaultSpec disk_full_spec() {
  FaultSpec spec = write_error_spec();
  spec.kind = "disk_full";
  spec.about =
      "fills a disk: the files of unmodified servers cannot grow (ENOSPC); for C++ protocols, the "
      "same as write_error";
  spec.example = "disk_full: n1, for: 2s";
  spec.make = make_disk_fault<SyncFault::Kind::full>;
  spec.draw = draw_disk_fault<SyncFault::Kind::full>;
  return spec;
}

}  // namespace ordeal::sim
