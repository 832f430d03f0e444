#include "protocols/algorithms/raft/snapshot_file.hpp"

#include <mutex>
#include <utility>

#include "sim/core/bytes.hpp"

namespace ordeal::protocols::raft {
namespace {

constexpr const char* kTemporaryName = "snapshot.new";

}  // namespace

std::string Snapshot::bytes() const {
  std::string bytes;
  sim::encode(bytes, *this);
  return bytes;
}

Snapshot Snapshot::of(const std::string& bytes) {
  std::string_view rest = bytes;
  Snapshot snapshot;
  sim::require(sim::decode(rest, snapshot), "a serialized snapshot must be decodable");
  return snapshot;
}

SnapshotFile::SnapshotFile(sim::Node& node)
    : disk_(node.disk()), codec_(node, kName), saving_(node) {
  disk_.sync_inherited();  // A kill may have interrupted save() after the rename.
  const FrameScan scan = scan_complete_file(node, kName);
  if (scan.damage) node.report_damage(kName, *scan.damage, sim::DamageResponse::stop);
  if (scan.frames.empty()) return;
  bytes_ = std::make_shared<const std::string>(scan.payload(scan.frames.front()));
  covers_ = Snapshot::of(*bytes_).covers;
  record_size(disk_, kName);
}

void SnapshotFile::save(const Snapshot& snapshot) {
  auto bytes = std::make_shared<const std::string>(snapshot.bytes());
  const std::lock_guard alone(saving_);
  if (snapshot.covers.last.index <= covers_.last.index) return;
  disk_.truncate(kTemporaryName, 0);
  std::string frame;
  codec_.encode(frame, *bytes);
  disk_.write(kTemporaryName, 0, frame);
  disk_.sync(kTemporaryName);
  disk_.rename(kTemporaryName, kName);
  // Make the rename durable. Otherwise a crash could restore the old snapshot after the log entries
  // that follow it have been discarded.
  disk_.sync(kName);
  covers_ = snapshot.covers;
  bytes_ = std::move(bytes);
}

}  // namespace ordeal::protocols::raft
