#include "sim/faults/disk_fault.hpp"

#include "sim/faults/words.hpp"

namespace ordeal::sim {
namespace {

class ActiveDiskFault final : public ActiveFault {
 public:
  ActiveDiskFault(std::vector<NodeId> victims, DiskTrouble trouble)
      : victims_(std::move(victims)), trouble_(std::move(trouble)) {}
  Victims victims() const override { return {victims_, {}}; }
  void begin(Stage& stage) override {
    for (const NodeId victim : victims_) stage.world().node(victim).disk().begin(trouble_);
    disrupted_before_ = disrupted_syncs(stage);
  }
  bool has_acted(const Stage& stage) const override {
    return disrupted_syncs(stage) > disrupted_before_;
  }
  void end(Stage& stage) override {
    for (const NodeId victim : victims_) {
      Disk& disk = stage.world().node(victim).disk();
      disk.end(trouble_);
      if (disk.has_ended_life()) stage.world().start(victim);
    }
  }

 private:
  std::uint64_t disrupted_syncs(const Stage& stage) const {
    std::uint64_t count = 0;
    for (const NodeId victim : victims_) {
      count += stage.world().node(victim).disk().disrupted_syncs(trouble_.file);
    }
    return count;
  }

  std::vector<NodeId> victims_;
  DiskTrouble trouble_;
  std::uint64_t disrupted_before_ = 0;
};

}  // namespace

std::string DiskFault::kind() const {
  return trouble_.kind == DiskTrouble::Kind::stalls ? "stall" : "write_error";
}

FaultWords DiskFault::words() const {
  FaultWords words = {{kind(), target_text(target_)}};
  if (!trouble_.file.empty()) words.push_back({"file", trouble_.file});
  return words;
}

std::unique_ptr<ActiveFault> DiskFault::aim(Stage& stage, const std::string& name,
                                            std::string& text) const {
  std::vector<NodeId> victims = stage.resolve(target_, name);
  const std::string what = trouble_.file.empty() ? "the disk" : trouble_.file + " on the disk";
  if (victims.empty()) {
    text = what + " of " + target_phrase(target_) + ": nobody fits";
    return nullptr;
  }
  const bool stalls = trouble_.kind == DiskTrouble::Kind::stalls;
  text = what + " of " + stage.text(victims) + (stalls ? " stalls" : " takes no writes");
  return std::make_unique<ActiveDiskFault>(std::move(victims), trouble_);
}

}  // namespace ordeal::sim
