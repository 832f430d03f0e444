#include "protocols/algorithms/two_phase_commit/wal.hpp"

#include <string_view>
#include <utility>

#include "sim/core/bytes.hpp"

namespace ordeal::protocols::two_phase_commit {
namespace {

struct LogContents {
  Checkpoint checkpoint;  // has the number 0 if there is none
  std::vector<Record> records;
};

LogContents read_log(FrameFile& file) {
  LogContents contents;
  const FrameScan scan = file.recover();
  for (const FrameScan::Frame& frame : scan.frames) {
    std::string_view payload = scan.payload(frame);
    Record record;
    bool is_valid = sim::decode(payload, record);
    if (is_valid && record.kind == RecordKind::checkpoint) {
      is_valid = sim::decode(payload, contents.checkpoint);
      contents.records = contents.checkpoint.records;
    } else {
      contents.records.push_back(std::move(record));
    }
    if (!is_valid || !payload.empty()) {
      file.reject(frame);
      return {};
    }
  }
  return contents;
}

}  // namespace

Wal::Wal(sim::Node& node, std::uint64_t records_max)
    : disk_(node.disk()),
      files_{FrameFile(node, "wal"), FrameFile(node, "wal.2")},
      records_max_(records_max) {}

void Wal::recover(const std::function<void(const Record&)>& visit,
                  const std::function<void(const Checkpoint&)>& load) {
  LogContents log = read_log(files_[0]);
  LogContents other = read_log(files_[1]);
  if (other.checkpoint.number > log.checkpoint.number) log = std::move(other);
  checkpoint_number_ = log.checkpoint.number;
  checkpoint_records_ = log.checkpoint.records.size();
  incarnation_ = log.checkpoint.incarnation + 1;
  if (checkpoint_number_ > 0) load(log.checkpoint);
  for (const Record& record : log.records) {
    if (record.kind == RecordKind::incarnation) {
      ++incarnation_;
    } else {
      ++count_;
      visit(record);
    }
  }
  write(Record{});
  sync();
  if (other_file().size() > 0) end_checkpoint();  // a crash interrupted it
}

void Wal::begin_checkpoint(Checkpoint checkpoint) {
  checkpoint.number = ++checkpoint_number_;
  checkpoint.incarnation = incarnation_;
  checkpoint_records_ = checkpoint.records.size();
  obsolete_records_ = count_ - checkpoint_records_;
  write({RecordKind::checkpoint, {}, 0, {}, {}}, &checkpoint);
}

void Wal::end_checkpoint() {
  other_file().remove();
  disk_.sync_directory();
  count_ -= std::exchange(obsolete_records_, 0);
}

void Wal::write(const Record& record, const Checkpoint* checkpoint) {
  payload_.clear();
  sim::encode(payload_, record);
  if (checkpoint != nullptr) sim::encode(payload_, *checkpoint);
  file().add(payload_);
  file().flush();
}

}  // namespace ordeal::protocols::two_phase_commit
