// Implements the effects of a crash on a Disk.

#include <algorithm>
#include <utility>

#include "sim/disk/disk.hpp"
#include "sim/disk/durability.hpp"

namespace ordeal::sim {
namespace {

constexpr NamePart kKept = "kept";
constexpr NamePart kSectors = "sector";

}  // namespace

bool Disk::keeps(std::uint64_t number, UnsyncedWrites rule) {
  const bool is_drawn = rule == UnsyncedWrites::random || rule == UnsyncedWrites::tear;
  if (!is_drawn) return rule == UnsyncedWrites::keep;
  return kernel_.decisions().chance(root_ / number / kKept, Probability::per_million(500'000), [&] {
    return kernel_.name_of(node_) + "/disk/" + std::to_string(number) + "/kept";
  });
}

bool Disk::keeps_sector(std::uint64_t number, std::uint64_t sector) {
  const Name name = root_ / number / kSectors / sector / kKept;
  return kernel_.decisions().chance(name, Probability::per_million(500'000), [&] {
    return kernel_.name_of(node_) + "/disk/" + std::to_string(number) + "/sector/" +
           std::to_string(sector) + "/kept";
  });
}

DiskSemantics Disk::semantics() const {
  return options_.semantics.value_or(external_ != nullptr ? DiskSemantics::ext4
                                                          : DiskSemantics::posix);
}

bool Disk::is_power_cut(UnsyncedWrites rule) const {
  return rule != UnsyncedWrites::keep || !kernel_.machine(node_).refuses_calls;
}

bool Disk::has_unsynced_changes() {
  if (external_ != nullptr) return external_->has_unsynced_changes();
  write_back();
  return !renames_.empty() || std::ranges::any_of(files_, [](const auto& entry) {
    const File& file = *entry.second;
    return !file.pending.empty() && (file.size > 0 || !file.durable.empty());
  });
}

void Disk::crash(UnsyncedWrites rule) {
  opened_ = nullptr;
  stalled_.clear();
  if (external_ != nullptr) external_->crash(rule);
  inherited_ = is_power_cut(rule) ? 0 : changes_;
  if (!is_power_cut(rule)) return;
  if (rule == UnsyncedWrites::wipe) {
    files_.clear();
    renames_.clear();
  }
  write_back();
  // Resolve renames first. They are journaled in order, so losing one also loses all later ones.
  while (!renames_.empty() && keeps(renames_.front().number, rule))
    commit_renames(renames_.front().number);
  undo_renames();
  for (auto& [name, file] : files_) resolve(*file, rule);
}

void Disk::undo_renames() {
  for (; !renames_.empty(); renames_.pop_back()) {
    Rename& rename = renames_.back();
    if (rename.to.empty()) {
      files_[rename.from] = std::move(rename.replaced);
      continue;
    }
    files_[rename.from] = std::move(files_[rename.to]);
    if (rename.replaced) {
      files_[rename.to] = std::move(rename.replaced);
    } else {
      files_.erase(rename.to);
    }
  }
}

// Makes the surviving parts of the file's unsynced changes durable, and discards the rest.
void Disk::resolve(File& file, UnsyncedWrites rule) {
  FileSurvival survival(*this, rule);
  std::uint64_t size = file.durable.size();
  for (const Change& change : file.pending) {
    if (change.is_truncation) {
      if (survival.keeps_truncation(change.number, change.end(), size)) apply(file.durable, change);
      size = change.end();
      continue;
    }
    for (const ByteRange part :
         survival.kept_parts(change.number, {change.offset, change.end()}, size)) {
      apply(file.durable, {0,
                           {},
                           false,
                           part.begin,
                           change.bytes.substr(part.begin - change.offset, part.end - part.begin)});
    }
    size = std::max(size, change.end());
  }
  file.pending.clear();
  file.size = file.durable.size();
}

}  // namespace ordeal::sim
