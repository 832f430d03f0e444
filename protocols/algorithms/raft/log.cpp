#include "protocols/algorithms/raft/log.hpp"

#include <utility>

#include "sim/core/bytes.hpp"

namespace ordeal::protocols::raft {
namespace {

std::uint64_t checksum_after(std::uint64_t base, const Entry& entry) {
  return sim::fold(base, sim::hash_of(entry));
}

enum class EntryKind : std::uint8_t { no_op, command, configuration_change };

void encode_entry(std::string& out, const Entry& entry, const rsm::CommandCodec& codec) {
  sim::encode(out, entry.term);
  if (is_configuration_change(entry)) {
    sim::encode(out, EntryKind::configuration_change);
    sim::encode(out, entry.command.get<ConfigurationChange>());
    return;
  }
  sim::encode(out, entry.command ? EntryKind::command : EntryKind::no_op);
  if (entry.command) codec.encode(out, entry.command);
}

bool decode_entry(std::string_view& in, Entry& entry, const rsm::CommandCodec& codec) {
  EntryKind kind = EntryKind::no_op;
  if (!sim::decode(in, entry.term) || !sim::decode(in, kind)) return false;
  ConfigurationChange change;
  if (kind == EntryKind::command) entry.command = codec.decode(in);
  if (kind == EntryKind::configuration_change && sim::decode(in, change))
    entry.command = sim::Payload::of(change);
  return kind == EntryKind::no_op || entry.command;
}

}  // namespace

std::optional<LogRecord> LogRecord::decode(std::string_view payload,
                                           const rsm::CommandCodec& codec) {
  LogRecord record;
  const bool is_valid = sim::decode(payload, record.previous) &&
                        decode_entry(payload, record.entry, codec) && payload.empty();
  return is_valid ? std::optional(std::move(record)) : std::nullopt;
}

Log::Log(sim::Node& node, const rsm::CommandCodec& codec, const Prefix& snapshot,
         OnDamage on_damage)
    : codec_(codec), files_{FrameFile(node, kFileNames[0]), FrameFile(node, kFileNames[1])} {
  std::array<FileContents, 2> rows = {recover(files_[0], on_damage), recover(files_[1], on_damage)};
  const auto is_older = [&](std::size_t a, std::size_t b) {
    return !rows[a].records.empty() &&
           (rows[b].records.empty() || rows[a].base.last.index < rows[b].base.last.index);
  };
  std::size_t older = is_older(1, 0) ? 1 : 0;
  // Pitfall: a crash may bring back a deleted file, which need not lead up to the later one. If the
  // later file starts within the snapshot, the other file is not needed.
  const FileContents& later = rows[1 - older];
  if (!later.records.empty() && later.base.last.index <= snapshot.last.index) {
    files_[older].remove();
    rows[older] = {};
    older = 1 - older;
  }
  const std::size_t newer = 1 - older;
  const Prefix& first = rows[older].records.empty() ? snapshot : rows[older].base;
  records_.reset(first.last.index, {{first.last.term, {}}, first.checksum});
  adopt_file(older, rows[older]);
  // Pitfall: the newer file may be stale. It may predate a truncation of the older file, if the
  // crash lost its own deletion.
  if (!rows[newer].records.empty()) {
    if (rows[newer].base == prefix(last_index())) {
      adopt_file(newer, rows[newer]);
    } else {
      files_[newer].remove();
    }
  }
  const LogIndex covered = snapshot.last.index;
  const bool holds_snapshot =
      before_first() <= covered && covered <= last_index() && prefix(covered) == snapshot;
  if (!holds_snapshot) reset_to_snapshot(snapshot);
}

// Replays the records of `file`.
Log::FileContents Log::recover(FrameFile& file, OnDamage on_damage) const {
  const FrameScan scan = file.recover(on_damage);
  FileContents contents;
  for (const FrameScan::Frame& frame : scan.frames) {
    std::optional<LogRecord> record = LogRecord::decode(scan.payload(frame), codec_);
    if (record && contents.records.empty()) contents.base = record->previous;
    const std::uint64_t kept = record ? record->previous.last.index - contents.base.last.index : 0;
    if (!record || kept > contents.records.size()) {
      file.reject(frame);
      break;
    }
    contents.records.resize(kept);
    const std::uint64_t checksum = checksum_after(record->previous.checksum, record->entry);
    contents.records.push_back({std::move(record->entry), checksum});
  }
  return contents;
}

void Log::adopt_file(std::size_t file, FileContents& contents) {
  newer_ = file;
  file_base_index_[file] = last_index();
  for (Record& record : contents.records) records_.push_back(std::move(record));
}

LogIndex Log::first_of_term_at(LogIndex index) const {
  while (index > before_first() + 1 && term_at(index - 1) == term_at(index)) --index;
  return index;
}

std::size_t Log::size_of(const Entry& entry) const {
  payload_.clear();
  encode_entry(payload_, entry, codec_);
  return payload_.size();
}

void Log::append(const Entry& entry) {
  add_record(entry);
  files_[newer_].flush();
}

Log::StoreResult Log::store(LogIndex previous, const std::vector<Entry>& entries) {
  StoreResult stored;
  for (std::size_t i = 0; i < entries.size(); ++i) {
    const LogIndex index = previous + 1 + i;
    if (has({entries[i].term, index})) continue;
    if (index <= last_index()) {
      sim::require(index > before_first(), "the leader's log agrees with the snapshot");
      stored.truncated_from = index;
      truncate_from(index);
    }
    if (stored.appended_from == 0) stored.appended_from = index;
    add_record(entries[i]);
  }
  if (stored.appended_from != 0) files_[newer_].flush();
  return stored;
}

// The caller must flush the newer file.
void Log::add_record(const Entry& entry) {
  payload_.clear();
  sim::encode(payload_, prefix(last_index()));
  encode_entry(payload_, entry, codec_);
  files_[newer_].add(payload_);
  const std::uint64_t checksum = checksum_after(records_.back().checksum, entry);
  records_.push_back({entry, checksum, files_[newer_].changes() + 1});
}

// The next record makes the truncation durable. Pitfall: if the file were truncated instead, a
// crash could keep later appends but lose the truncation, and the result would look like damage.
void Log::truncate_from(LogIndex index) {
  records_.resize_to(index - 1);
  if (last_index() < file_base_index_[newer_]) {  // truncating into the older file
    files_[newer_].remove();
    newer_ = 1 - newer_;
  }
}

bool Log::try_sync() {
  bool is_done = true;
  for (FrameFile& file : files_) is_done = file.try_sync() && is_done;
  if (is_done) return true;
  LogIndex last = last_index();
  while (last > before_first() && !is_durable(last)) --last;
  truncate_from(last + 1);
  return false;
}

void Log::compact_through(LogIndex index) {
  records_.discard_before(index);
  const bool older_is_needed = file_base_index_[newer_] > before_first();
  if (!older_is_needed && last_index() > file_base_index_[newer_]) begin_file(1 - newer_);
}

void Log::reset_to_snapshot(const Prefix& snapshot) {
  records_.reset(snapshot.last.index, {{snapshot.last.term, {}}, snapshot.checksum});
  begin_file(1 - newer_);
  begin_file(1 - newer_);
}

void Log::begin_file(std::size_t file) {
  newer_ = file;
  file_base_index_[file] = last_index();
  if (files_[file].size() > 0) files_[file].remove();
}

}  // namespace ordeal::protocols::raft
