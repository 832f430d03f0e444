#include "sim/faults/disk_fault.hpp"

#include "sim/faults/words.hpp"

namespace ordeal::sim {
namespace {

class ActiveDiskFault final : public ActiveFault {
 public:
  ActiveDiskFault(std::vector<NodeId> victims, SyncFaults trouble)
      : victims_(std::move(victims)), trouble_(std::move(trouble)) {}
  Victims victims() const override { return {victims_, {}}; }
  void begin(FaultContext& stage) override {
    for (const NodeId victim : victims_) stage.world().node(victim).disk().begin(trouble_);
    disrupted_before_ = disrupted_syncs(stage);
  }
  bool has_acted(const FaultContext& stage) const override {
    return disrupted_syncs(stage) > disrupted_before_;
  }
  void end(FaultContext& stage) override {
    for (const NodeId victim : victims_) {
      Disk& disk = stage.world().node(victim).disk();
      disk.end(trouble_);
      if (disk.has_ended_incarnation()) stage.world().start(victim);
    }
  }

 private:
  std::uint64_t disrupted_syncs(const FaultContext& stage) const {
    std::uint64_t count = 0;
    for (const NodeId victim : victims_) {
      count += stage.world().node(victim).disk().disrupted_syncs(trouble_.file);
    }
    return count;
  }

  std::vector<NodeId> victims_;
  SyncFaults trouble_;
  std::uint64_t disrupted_before_ = 0;
};

}  // namespace

std::string DiskFault::kind() const {
  return trouble_.kind == SyncFaults::Kind::stalls ? "stall" : "write_error";
}

FaultFields DiskFault::words() const {
  FaultFields words = {{kind(), target_text(target_)}};
  if (!trouble_.file.empty()) words.push_back({"file", trouble_.file});
  return words;
}

std::unique_ptr<ActiveFault> DiskFault::aim(FaultContext& stage, const std::string& name,
                                            std::string& text) const {
  std::vector<NodeId> victims = stage.resolve(target_, name);
  const std::string what = trouble_.file.empty() ? "the disk" : trouble_.file + " on the disk";
  if (victims.empty()) {
    text = what + " of " + target_phrase(target_) + ": nobody fits";
    return nullptr;
  }
  const bool stalls = trouble_.kind == SyncFaults::Kind::stalls;
  text = what + " of " + stage.text(victims) + (stalls ? " stalls" : " takes no writes");
  return std::make_unique<ActiveDiskFault>(std::move(victims), trouble_);
}

}  // namespace ordeal::sim
