#include <algorithm>

#include "sim/disk/file_pattern.hpp"
#include "sim/faults/fault_text.hpp"
#include "sim/faults/kinds.hpp"
#include "sim/faults/retarget.hpp"

namespace ordeal::sim {
namespace {

constexpr std::uint64_t kEndBits = 512;

ActiveFault flip_bit(Disk& disk, const std::string& file, std::uint64_t bit) {
  disk.flip(file, bit);
  return {.has_acted = [=, &disk, before = disk.read_count(file)] {
    return disk.read_count(file) > before;
  }};
}

PreparedFault prepare_bit_flip(const FaultContext& context, const std::string& name,
                               const Target& target, const std::string& pattern) {
  const std::vector<NodeId> victims = context.resolve(target, name);
  const std::string no_match =
      "a bit on the disk of " + target_phrase(target) + ": no matching node";
  if (victims.empty()) return {no_match};
  Node& victim = context.world().node(victims.front());
  std::vector<std::string> files = victim.disk().files();
  std::erase_if(files, [&](const std::string& file) { return !matches_file(pattern, file); });
  if (files.empty()) return {no_match};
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
  return {
      "bit " + std::to_string(bit) + " of " + file + " on the disk of " + victim.name() + " flips",
      {{victim.id()}, {}},
      [=, &victim](World&) { return flip_bit(victim.disk(), file, bit); }};
}

}  // namespace

FaultPointer bit_flip_fault(Target target, std::string file) {
  FaultFields fields = {{"bit_flip", target_text(target)}};
  if (!file.empty()) fields.push_back({"file", file_text(file)});
  const auto prepare = [=](const FaultContext& context, const std::string& name) {
    return prepare_bit_flip(context, name, target, file);
  };
  return make_fault(fields, prepare, retarget_with(&bit_flip_fault, target, file));
}

FaultSpec bit_flip_spec() {
  return {
      .kind = "bit_flip",
      .about = "permanently flips one bit on a disk",
      .example = "bit_flip: n1, file: log",
      .options = {{.key = "file", .type = ParameterType::text, .description = "a file on a disk"}},
      .make = [](const FaultArguments& arguments) -> FaultPointer {
        return bit_flip_fault(arguments.value<Target>(),
                              arguments.option<std::string>("file").value_or(""));
      },
      .draw = [](FaultDraw& draw) -> FaultPointer {
        draw.mark_permanent();
        return bit_flip_fault(draw.choose_target(), draw.specified("file").value_or(""));
      },
      .is_drawn_by_default = false,
      .facility = Facility::disk,
      .idle_reason = IdleReason::file_not_read,
      .leaves_damage = true,
  };
}

}  // namespace ordeal::sim
