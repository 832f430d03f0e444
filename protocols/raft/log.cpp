#include "protocols/raft/log.hpp"

#include <utility>

#include "sim/core/bytes.hpp"

namespace ordeal::protocols::raft {
namespace {

std::uint64_t checksum_after(std::uint64_t base, const Entry& entry) {
  return sim::fold(base, sim::hash_of(entry));
}

// Encodes the file header: a zero byte, which cannot be an entry's term, followed by the prefix
// that precedes the file's records. The file that starts at index 1 has no header.
void encode_header(std::string& out, const Prefix& header) {
  if (header == Prefix{}) return;
  out += '\0';
  sim::encode(out, header);
}
bool decode_header(std::string_view& in, Prefix& header) {
  header = {};
  if (in.empty() || in.front() != '\0') return !in.empty();
  in.remove_prefix(1);
  return sim::decode(in, header);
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

Log::Log(sim::Node& node, const rsm::CommandCodec& codec, const Prefix& snapshot)
    : codec_(codec), files_{StableFile(node, "log"), StableFile(node, "log.2")} {
  std::array<FileContents, 2> rows = {recover(files_[0]), recover(files_[1])};
  const auto is_older = [&](std::size_t a, std::size_t b) {
    return !rows[a].records.empty() &&
           (rows[b].records.empty() || rows[a].base.last.index < rows[b].base.last.index);
  };
  std::size_t older = is_older(1, 0) ? 1 : 0;
  // Pitfall: a crash while the other file was being emptied and reused may leave a mix of its old
  // and new contents. If the later file starts within the snapshot, the other file is not needed.
  const FileContents& later = rows[1 - older];
  if (!later.records.empty() && later.base.last.index <= snapshot.last.index) {
    files_[older].truncate(0);
    rows[older] = {};
    older = 1 - older;
  }
  const std::size_t newer = 1 - older;
  const Prefix& first = rows[older].records.empty() ? snapshot : rows[older].base;
  records_.reset(first.last.index, {{first.last.term, {}}, first.checksum});
  adopt_file(older, rows[older]);
  // Pitfall: the newer file may be stale. It may predate a truncation of the older file, if the
  // crash lost its own truncation.
  if (!rows[newer].records.empty()) {
    if (rows[newer].base == prefix(last_index())) {
      adopt_file(newer, rows[newer]);
    } else {
      files_[newer].truncate(0);
    }
  }
  const LogIndex covered = snapshot.last.index;
  const bool holds_snapshot =
      before_first() <= covered && covered <= last_index() && prefix(covered) == snapshot;
  if (!holds_snapshot) reset_to_snapshot(snapshot);
}

// Reads the valid records of `file` and truncates the file after the last one.
//
// Pitfall: independent per-entry checksums are not enough. Suppose a follower truncates its log,
// appends records of the same size and crashes, and the disk persists the appended bytes but not
// the truncation. The deleted records then reappear after the new ones, each with a valid checksum.
Log::FileContents Log::recover(StableFile& file) const {
  const std::string bytes = file.read();
  std::string_view rest = bytes;
  FileContents contents;
  if (!decode_header(rest, contents.base)) rest = {};
  std::uint64_t checksum = contents.base.checksum;
  std::uint64_t valid_bytes = 0;
  while (true) {
    Record record;
    const bool is_complete =
        decode_entry(rest, record.entry, codec_) && sim::decode(rest, record.checksum);
    if (!is_complete || record.checksum != checksum_after(checksum, record.entry)) break;
    checksum = record.checksum;
    record.end = valid_bytes = bytes.size() - rest.size();
    contents.records.push_back(std::move(record));
  }
  if (valid_bytes < bytes.size()) file.truncate(valid_bytes);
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

void Log::append(const Entry& entry) {
  encode_buffer_.clear();
  add_record(entry);
  files_[newer_].append(encode_buffer_);
}

Log::StoreResult Log::store(LogIndex previous, const std::vector<Entry>& entries) {
  StoreResult stored;
  encode_buffer_.clear();
  for (std::size_t i = 0; i < entries.size(); ++i) {
    const LogIndex index = previous + 1 + i;
    if (has({entries[i].term, index})) continue;
    if (index <= last_index()) {
      stored.truncated_from = index;
      truncate_from(index);
    }
    if (stored.appended_from == 0) stored.appended_from = index;
    add_record(entries[i]);
  }
  if (stored.appended_from != 0) files_[newer_].append(encode_buffer_);
  return stored;
}

void Log::add_record(const Entry& entry) {
  const bool is_first = last_index() == file_base_index_[newer_];
  const std::uint64_t begin = is_first ? 0 : records_.back().end;
  const std::uint64_t checksum = checksum_after(records_.back().checksum, entry);
  const std::size_t base = encode_buffer_.size();
  if (is_first) encode_header(encode_buffer_, prefix(last_index()));
  encode_entry(encode_buffer_, entry, codec_);
  sim::encode(encode_buffer_, checksum);
  const std::uint64_t end = begin + encode_buffer_.size() - base;
  records_.push_back({entry, checksum, end, files_[newer_].changes() + 1});
}

void Log::truncate_from(LogIndex index) {
  records_.resize_to(index - 1);
  if (last_index() < file_base_index_[newer_]) {  // truncating into the older file
    files_[newer_].truncate(0);
    newer_ = 1 - newer_;
  }
  files_[newer_].truncate(last_index() == file_base_index_[newer_] ? 0 : records_.back().end);
}

bool Log::try_sync() {
  bool is_done = true;
  for (StableFile& file : files_) is_done = file.try_sync() && is_done;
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
  if (files_[file].size() > 0) files_[file].truncate(0);
}

}  // namespace ordeal::protocols::raft
