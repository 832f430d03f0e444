#include "protocols/algorithms/raft/salvage.hpp"

#include <algorithm>
#include <array>
#include <string>

#include "protocols/algorithms/raft/log.hpp"
#include "protocols/algorithms/raft/snapshot_file.hpp"

namespace ordeal::protocols::raft {
namespace {

// Exists while files are being renamed.
constexpr const char* kMarkerFile = "setting_aside";

std::string damaged_prefix(const std::string& name) { return name + ".damaged."; }

void set_aside(sim::Disk& disk, const std::string& name) {
  std::size_t number = 1;
  while (disk.exists(damaged_prefix(name) + std::to_string(number))) ++number;
  if (disk.exists(name)) {
    disk.rename(name, damaged_prefix(name) + std::to_string(number));
  } else {
    disk.remove(name);  // Resets its recorded size.
  }
}

// The first and last intact records of a log file.
struct FileExtent {
  std::optional<LogRecord> first;
  std::optional<LogRecord> last;
  bool is_end_known = true;
};

FileExtent extent_of(const FrameScan& scan, const rsm::CommandCodec& codec) {
  if (scan.frames.empty()) return {{}, {}, scan.is_end_known};
  const auto last = LogRecord::decode(scan.payload(scan.frames.back()), codec);
  const auto first = scan.frames.front().offset == 0
                         ? LogRecord::decode(scan.payload(scan.frames.front()), codec)
                         : std::nullopt;
  return {first, last, scan.is_end_known && last};
}

// Returns a position at or after the last acknowledged entry, or nullopt if the files show none.
std::optional<Position> end_of_log(const std::array<FileExtent, 2>& files) {
  std::optional<Position> end;
  for (std::size_t i = 0; i < files.size(); ++i) {
    const FileExtent& file = files[i];
    const FileExtent& other = files[1 - i];
    const bool is_older = file.first && other.first &&
                          file.first->previous.last.index < other.first->previous.last.index;
    if (!file.is_end_known && !is_older) return std::nullopt;
    if (file.last) end = std::max(end, {file.last->position()});
  }
  return end;
}

}  // namespace

Salvage::Salvage(sim::Node& node, const rsm::CommandCodec& codec, VoteFile& vote, bool can_repair)
    : node_(node), codec_(codec) {
  if (can_repair) set_aside_damage(vote);
  if (!vote.lost_end()) return;
  for (const char* name : Log::kFileNames) {
    for (const std::string& file : node.disk().list(damaged_prefix(name))) {
      const FrameScan scan = FrameCodec(node, name).scan(node.disk().read(file));
      for (const FrameScan::Frame& frame : scan.frames) {
        if (const auto record = LogRecord::decode(scan.payload(frame), codec))
          add({record->previous.last, record->entry});
      }
    }
  }
}

void Salvage::set_aside_damage(VoteFile& vote) {
  const auto is_damaged = [&](const char* name, const FrameScan& scan) {
    if (scan.damage) node_.report_damage(name, *scan.damage, sim::DamageResponse::repair);
    return scan.damage.has_value();
  };
  const bool is_snapshot_damaged =
      is_damaged(SnapshotFile::kName, scan_complete_file(node_, SnapshotFile::kName));
  bool has_damage = is_snapshot_damaged;
  std::array<FileExtent, 2> extents;
  for (std::size_t i = 0; i < extents.size(); ++i) {
    const FrameScan scan = scan_file(node_, Log::kFileNames[i]);
    has_damage |= is_damaged(Log::kFileNames[i], scan);
    extents[i] = extent_of(scan, codec_);
  }
  sim::Disk& disk = node_.disk();
  if (has_damage) {
    // The server has acknowledged no entry of a later term than its own.
    const Position unknown_end{vote.term(), kUnknownIndex};
    // Pitfall: once the files are renamed, only this record shows that anything is missing.
    vote.set_lost_end(std::max(vote.lost_end(), {end_of_log(extents).value_or(unknown_end)}));
    vote.sync();
    disk.truncate(kMarkerFile, 0);
  }
  // Pitfall: after a crash between two renames, the remaining files are intact but do not fit
  // together. Log would delete them, although they may hold the last copies of entries.
  if (!disk.exists(kMarkerFile)) return;
  // The snapshot goes first. A damaged snapshot without a log would make the end unknown.
  if (is_snapshot_damaged) set_aside(disk, SnapshotFile::kName);
  for (const char* name : Log::kFileNames) set_aside(disk, name);
  disk.sync_directory();
  disk.remove(kMarkerFile);
  disk.sync_directory();
}

const Salvage::Link* Salvage::find(const Position& position) const {
  const auto found = links_.find(position);
  return found != links_.end() ? &found->second : nullptr;
}

Position Salvage::first_missing(Position end, LogIndex known) const {
  for (const Link* link = find(end); link != nullptr && end.index > known; link = find(end))
    end = link->previous;
  return end;
}

void Salvage::discard() {
  links_.clear();
  for (const char* name : {Log::kFileNames[0], Log::kFileNames[1], SnapshotFile::kName}) {
    for (const std::string& file : node_.disk().list(damaged_prefix(name)))
      node_.disk().remove(file);
  }
  node_.disk().sync_directory();
}

}  // namespace ordeal::protocols::raft
