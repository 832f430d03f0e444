// Implements the part of the Journal that applies a power cut and reports its losses.

#include <algorithm>

#include "sim/process/fs/journal.hpp"
#include "sim/world.hpp"

namespace ordeal::sim::process {
namespace {

bool overridden_or(bool otherwise, Node& node, const std::string& decision) {
  Decisions& decisions = node.kernel().decisions();
  if (!decisions.has_overrides()) return otherwise;
  return decisions.chance(Name::parse(decision),
                          Probability::per_million(otherwise ? 1'000'000 : 0),
                          [&] { return decision; });
}

}  // namespace

void Journal::power_cut(UnsyncedWrites rule) {
  ++power_cuts_;
  const bool is_wipe = rule == UnsyncedWrites::wipe;
  if (is_wipe) rule = UnsyncedWrites::lose;
  FileSurvival::Selection selection;
  if (!is_wipe && overridden_or(false, node_, kKeepUnsyncedDecision)) {
    selection = [this](std::uint64_t number, std::optional<std::uint64_t> sector) {
      return overridden_or(true, node_,
                           kept_decision(node_.name(), power_cuts_, changes_ - number, sector));
    };
  }
  const FileSurvival survival(node_.disk(), rule, selection);
  review_mappings({});
  next_write_back_ = {};
  write_back_old_changes();
  while (!folder_changes_.empty() && survival.keeps(folder_changes_.front().number))
    commit_folders_in_order(folder_changes_.front().number);
  std::map<ino_t, std::vector<LostChange>> files;
  for (const auto& [number, inode] : dirty_) files[number] = resolve(*inode, survival);
  if (!is_wipe) emit_losses(files);
  for (auto next = folder_changes_.rbegin(); next != folder_changes_.rend(); ++next) undo(*next);
  dirty_.clear();
  folder_changes_.clear();
  rolled_back_.clear();
}

// A file has the last name that the program gave it. One whose removal is durable is left out.
void Journal::emit_losses(const std::map<ino_t, std::vector<LostChange>>& files) const {
  std::map<ino_t, std::string> paths;
  if (!files.empty()) {
    sandbox_.visit_stored([&](const std::string& path, const struct stat& real) {
      std::string& known = paths[sandbox_.file_id(real)];
      known = std::max(known, path);  // The order of hard links depends on the machine.
    });
  }
  std::vector<LostChange> losses;
  for (const FolderChange& change : folder_changes_) {
    paths.emplace(change.before.number, change.path);
    const ChangeKind kind = change.path.empty()            ? ChangeKind::flush
                            : !change.renamed_from.empty() ? ChangeKind::rename
                            : change.entry != 0            ? ChangeKind::creation
                                                           : ChangeKind::removal;
    losses.push_back({kind, changes_ - change.number, change.time.time_since_epoch(), change.path,
                      change.renamed_from});
  }
  for (const auto& [number, changes] : files) {
    if (!paths.contains(number)) continue;
    for (const LostChange& change : changes) losses.emplace_back(change).path = paths[number];
  }
  std::ranges::stable_sort(losses, std::greater(), &LostChange::age);
  for (LostChange& loss : losses) {
    loss.cut = power_cuts_;
    node_.emit(loss);
  }
}

}  // namespace ordeal::sim::process
