#include "sim/faults/disk_fault.hpp"

#include "sim/faults/fault_text.hpp"

namespace ordeal::sim {
namespace {

class ActiveDiskFault final : public ActiveFault {
 public:
  ActiveDiskFault(std::vector<NodeId> victims, SyncFault sync_fault)
      : victims_(std::move(victims)), sync_fault_(std::move(sync_fault)) {}
  Victims victims() const override { return {victims_, {}}; }
  void begin(FaultContext& context) override {
    for (const NodeId victim : victims_) context.world().node(victim).disk().begin(sync_fault_);
    disrupted_before_ = disrupted_syncs(context);
  }
  bool has_acted(const FaultContext& context) const override {
    return disrupted_syncs(context) > disrupted_before_;
  }
  void end(FaultContext& context) override {
    for (const NodeId victim : victims_) {
      Disk& disk = context.world().node(victim).disk();
      disk.end(sync_fault_);
      if (disk.crashed_by_failed_sync()) context.world().start(victim);
    }
  }

 private:
  std::uint64_t disrupted_syncs(const FaultContext& context) const {
    std::uint64_t count = 0;
    for (const NodeId victim : victims_) {
      count += context.world().node(victim).disk().disrupted_syncs(sync_fault_.file);
    }
    return count;
  }

  std::vector<NodeId> victims_;
  SyncFault sync_fault_;
  std::uint64_t disrupted_before_ = 0;
};

}  // namespace

std::string DiskFault::kind() const {
  constexpr const char* kKinds[] = {"stall", "write_error", "disk_full"};
  return kKinds[static_cast<std::size_t>(sync_fault_.kind)];
}

FaultFields DiskFault::fields() const {
  FaultFields fields = {{kind(), target_text(target_)}};
  if (!sync_fault_.file.empty()) fields.push_back({"file", sync_fault_.file});
  return fields;
}

std::unique_ptr<ActiveFault> DiskFault::prepare(FaultContext& context, const std::string& name,
                                                std::string& text) const {
  std::vector<NodeId> victims = context.resolve(target_, name);
  const std::string subject =
      sync_fault_.file.empty() ? "the disk" : sync_fault_.file + " on the disk";
  if (victims.empty()) {
    text = subject + " of " + target_phrase(target_) + ": no matching node";
    return nullptr;
  }
  constexpr const char* kEffects[] = {" stalls", " takes no writes", " is full"};
  text = subject + " of " + context.text(victims) +
         kEffects[static_cast<std::size_t>(sync_fault_.kind)];
  return std::make_unique<ActiveDiskFault>(std::move(victims), sync_fault_);
}

namespace {

template <SyncFault::Kind kKind>
FaultPointer make_disk_fault(const FaultArguments& arguments) {
  const std::string file = arguments.option<std::string>("file").value_or("");
  return std::make_shared<DiskFault>(arguments.value<Target>(), SyncFault{kKind, file});
}

template <SyncFault::Kind kKind>
FaultPointer draw_disk_fault(FaultDraw& draw) {
  const std::optional<Target> target = draw.take_down_one(Unavailability::stopped);
  return target ? std::make_shared<DiskFault>(*target, SyncFault{kKind, ""}) : nullptr;
}

}  // namespace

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
