#include "sim/faults/bit_flip.hpp"

#include <algorithm>

#include "sim/faults/fault_text.hpp"

namespace ordeal::sim {
namespace {

constexpr std::uint64_t kEndBits = 512;

class ActiveBitFlip final : public ActiveFault {
 public:
  ActiveBitFlip(NodeId victim, std::string file, std::uint64_t bit)
      : victim_(victim), file_(std::move(file)), bit_(bit) {}
  Victims victims() const override { return {{victim_}, {}}; }
  void begin(FaultContext& context) override {
    Disk& disk = context.world().node(victim_).disk();
    disk.flip(file_, bit_);
    reads_before_ = disk.read_count(file_);
  }
  bool has_acted(const FaultContext& context) const override {
    return context.world().node(victim_).disk().read_count(file_) > reads_before_;
  }
  void end(FaultContext&) override {}
  bool lasts() const override { return false; }

 private:
  NodeId victim_;
  std::string file_;
  std::uint64_t bit_;
  std::uint64_t reads_before_ = 0;
};

}  // namespace

FaultFields BitFlip::fields() const {
  FaultFields fields = {{"bit_flip", target_text(target_)}};
  if (!file_.empty()) fields.push_back({"file", file_});
  return fields;
}

std::unique_ptr<ActiveFault> BitFlip::prepare(FaultContext& context, const std::string& name,
                                              std::string& text) const {
  const std::vector<NodeId> victims = context.resolve(target_, name);
  text = "a bit on the disk of " + target_phrase(target_) + ": no matching node";
  if (victims.empty()) return nullptr;
  Node& victim = context.world().node(victims.front());
  std::vector<std::string> files = victim.disk().files();
  if (!file_.empty()) std::erase_if(files, [&](const std::string& file) { return file != file_; });
  if (files.empty()) return nullptr;
  Decisions& decisions = context.world().decisions();
  const std::string which = name + "/file";
  const std::string file = files[decisions.choice(Name::parse(which), files, which)];
  const std::string decision = name + "/bit";
  const std::uint64_t bits = victim.disk().durable_size(file) * 8;
  // Damage at the end of a log is the hardest to distinguish from a torn write.
  const std::string region = name + "/region";
  const bool is_at_end = decisions.choice(Name::parse(region), {"any", "any", "end"}, region) == 2;
  const std::uint64_t first = is_at_end ? bits - std::min(bits, kEndBits) : 0;
  const std::uint64_t bit =
      first + decisions.index(Name::parse(decision), bits - first, [&] { return decision; });
  text =
      "bit " + std::to_string(bit) + " of " + file + " on the disk of " + victim.name() + " flips";
  return std::make_unique<ActiveBitFlip>(victim.id(), file, bit);
}

FaultSpec bit_flip_spec() {
  return {
      .kind = "bit_flip",
      .about = "permanently flips one bit on a disk",
      .example = "bit_flip: n1, file: log",
      .options = {{.key = "file", .type = ParameterType::text, .description = "a file on a disk"}},
      .make = [](const FaultArguments& arguments) -> FaultPointer {
        return std::make_shared<BitFlip>(arguments.value<Target>(),
                                         arguments.option<std::string>("file").value_or(""));
      },
      .draw = [](FaultDraw& draw) -> FaultPointer {
        draw.mark_permanent();
        return std::make_shared<BitFlip>(draw.choose_target());
      },
      .is_drawn_by_default = false,
      .facility = Facility::disk,
      .idle_reason = IdleReason::file_not_read,
      .leaves_damage = true,
  };
}

}  // namespace ordeal::sim
