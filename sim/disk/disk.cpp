#include "sim/disk/disk.hpp"

#include <algorithm>
#include <utility>

#include "sim/core/failure.hpp"
#include "sim/core/kernel.hpp"
#include "sim/disk/durability.hpp"
#include "sim/disk/file_pattern.hpp"
#include "sim/world.hpp"

namespace ordeal::sim {
namespace {

constexpr NamePart kWrite = "write";
constexpr NamePart kTruncate = "truncate";
constexpr NamePart kRename = "rename";
constexpr NamePart kRemove = "remove";
constexpr NamePart kSync = "sync";
constexpr NamePart kSyncDelay = "delay";
constexpr NamePart kFailed = "failed";
constexpr NamePart kFlip = "flip";

}  // namespace

Disk::Disk(Kernel& kernel, NodeId node, const DiskOptions& options)
    : kernel_(kernel), node_(node), options_(options), root_(kernel.machine(node).root / "disk") {}

Disk::Disk(Disk& disk, std::string prefix) : Disk(disk.kernel_, disk.node_, disk.options_) {
  viewed_ = &disk;
  prefix_ = std::move(prefix);
}

bool Disk::exists(const std::string& file) const {
  return viewed_ != nullptr ? viewed_->exists(prefix_ + file) : files_.contains(file);
}

std::uint64_t Disk::size(const std::string& file) const {
  if (viewed_ != nullptr) return viewed_->size(prefix_ + file);
  const auto found = files_.find(file);
  return found == files_.end() ? 0 : found->second->size;
}

std::string Disk::read(const std::string& file) const {
  if (viewed_ != nullptr) return viewed_->read(prefix_ + file, 0, size(file));
  const auto found = files_.find(file);
  if (found == files_.end()) return {};
  ++reads_[file];
  std::string content = found->second->durable;
  for (const Change& change : found->second->pending) apply(content, change);
  return content;
}

std::string Disk::read(const std::string& file, std::uint64_t offset, std::uint64_t length) const {
  if (viewed_ != nullptr) return viewed_->read(prefix_ + file, offset, length);
  const auto found = files_.find(file);
  if (found == files_.end()) return {};
  ++reads_[file];
  const File& source = *found->second;
  if (offset >= source.size) return {};
  const std::uint64_t end = offset + std::min(length, source.size - offset);
  std::string content(end - offset, '\0');
  const auto overlay = [&](std::uint64_t at, std::string_view bytes) {
    const std::uint64_t first = std::max(at, offset);
    const std::uint64_t last = std::min(at + bytes.size(), end);
    if (first < last) bytes.copy(content.data() + (first - offset), last - first, first - at);
  };
  overlay(0, source.durable);
  for (const Change& change : source.pending) {
    overlay(change.offset, change.bytes);
    if (!change.is_truncation) continue;
    const std::uint64_t kept = std::clamp(change.offset, offset, end) - offset;
    content.replace(kept, content.size(), content.size() - kept, '\0');
  }
  return content;
}

std::vector<std::string> Disk::list(std::string_view prefix) const {
  std::vector<std::string> names;
  if (viewed_ != nullptr) names = viewed_->list(prefix_ + std::string(prefix));
  for (std::string& name : names) name.erase(0, prefix_.size());
  for (const auto& [name, file] : files_) {
    if (name.starts_with(prefix)) names.push_back(name);
  }
  return names;
}

const std::shared_ptr<Disk::File>& Disk::open(const std::string& name) {
  if (opened_ == nullptr || opened_->first != name) {
    opened_ = &*files_.try_emplace(name).first;
    if (!opened_->second) opened_->second = std::make_shared<File>();
  }
  return opened_->second;
}

void Disk::append(const std::string& name, std::string_view bytes) {
  if (viewed_ != nullptr) return write(name, size(name), bytes);
  if (kernel_.is_ending()) return;
  File& file = *open(name);
  change(name, file, {0, {}, false, file.size, std::string(bytes)});
}

void Disk::write(const std::string& name, std::uint64_t offset, std::string_view bytes) {
  if (viewed_ != nullptr) return viewed_->write(prefix_ + name, offset, bytes);
  if (kernel_.is_ending()) return;
  change(name, *open(name), {0, {}, false, offset, std::string(bytes)});
}

void Disk::truncate(const std::string& name, std::uint64_t size) {
  if (viewed_ != nullptr) return viewed_->truncate(prefix_ + name, size);
  if (kernel_.is_ending()) return;
  change(name, *open(name), {0, {}, true, size, {}});
}

void Disk::change(const std::string& name, File& file, Change&& change) {
  change.number = ++changes_;
  change.time = kernel_.now();
  kernel_.record(EventKind::disk, node_, kNoNode,
                 fold(fold(change.offset, hash_bytes(change.bytes)), hash_bytes(name)),
                 change.is_truncation ? kTruncate : kWrite);
  file.size = change.is_truncation ? change.end() : std::max(file.size, change.end());
  file.pending.push_back(std::move(change));
}

void Disk::apply(std::string& content, const Change& change) {
  if (change.is_truncation || content.size() < change.end()) content.resize(change.end(), '\0');
  content.replace(change.offset, change.bytes.size(), change.bytes);
}

void Disk::rename(const std::string& from, const std::string& to) {
  if (viewed_ != nullptr) return viewed_->rename(prefix_ + from, prefix_ + to);
  if (kernel_.is_ending()) return;
  require(exists(from), "a file must exist to be renamed");
  if (from == to) return;
  kernel_.record(EventKind::disk, node_, kNoNode, fold(hash_bytes(from), hash_bytes(to)), kRename);
  opened_ = nullptr;
  std::shared_ptr<File> moved = std::move(files_[from]);
  files_.erase(from);
  std::shared_ptr<File> replaced = std::exchange(files_[to], moved);
  // ext4 writes a file's data before it lets the file replace another (`auto_da_alloc`).
  const bool flushes = replaced && semantics() == DiskSemantics::ext4;
  renames_.push_back(
      {++changes_, kernel_.now(), from, to, std::move(replaced), flushes ? moved : nullptr});
}

bool Disk::remove(const std::string& name) {
  if (viewed_ != nullptr) return viewed_->remove(prefix_ + name);
  if (kernel_.is_ending() || !exists(name)) return false;
  kernel_.record(EventKind::disk, node_, kNoNode, hash_bytes(name), kRemove);
  opened_ = nullptr;
  renames_.push_back(
      {++changes_, kernel_.now(), name, "", std::move(files_.extract(name).mapped()), nullptr});
  return true;
}

void Disk::crash_node() {
  ended_incarnation_ = kernel_.machine(node_).incarnation;
  kernel_.world->crash(node_);
}

void Disk::sync(const std::string& name) {
  if (viewed_ != nullptr) return viewed_->sync(prefix_ + name);
  if (!try_sync(name)) crash_node();
}

void Disk::sync_directory() {
  if (viewed_ != nullptr) return viewed_->sync_directory();
  if (kernel_.is_ending()) return kernel_.abort_wait();
  const std::uint64_t covered = changes_;
  if (!await_sync("")) return crash_node();
  if (kernel_.is_ending()) return;
  commit_renames(covered);
}

void Disk::sync_inherited() {
  if (viewed_ != nullptr) return viewed_->sync_inherited();
  if (inherited_ == 0 || kernel_.is_ending()) return;
  write_back();
  const auto has_inherited = [this](const auto& changes) {
    return !changes.empty() && changes.front().number <= inherited_;
  };
  for (const std::string& name : list()) {
    if (exists(name) && has_inherited(files_[name]->pending)) sync(name);
  }
  if (has_inherited(renames_)) sync_directory();
  if (!kernel_.is_ending()) inherited_ = 0;
}

// Makes the changes to `file` durable, up to the change `covered`.
void Disk::commit(File& file, std::uint64_t covered) {
  auto next = file.pending.begin();
  for (; next != file.pending.end() && next->number <= covered; ++next) apply(file.durable, *next);
  file.pending.erase(file.pending.begin(), next);
}

void Disk::commit_renames(std::uint64_t covered) {
  auto next = renames_.begin();
  for (; next != renames_.end() && next->number <= covered; ++next) {
    if (next->flushed) commit(*next->flushed, next->number);
  }
  renames_.erase(renames_.begin(), next);
}

// Commits the changes that ext4 has written by now. Only a loss of data shows the difference, so
// this needs no timer.
void Disk::write_back() {
  if (semantics() != DiskSemantics::ext4) return;
  const auto last_older_than = [this](const auto& changes, Duration age) {
    std::uint64_t last = 0;
    for (const auto& each : changes) {
      if (each.time + age <= kernel_.now()) last = each.number;
    }
    return last;
  };
  commit_renames(last_older_than(renames_, kJournalCommitDelay));
  const auto write_file = [&](File& file) {
    commit(file, last_older_than(file.pending, kWriteBackDelay));
  };
  for (const auto& [name, file] : files_) write_file(*file);
  for (const Rename& rename : renames_) {
    if (rename.replaced) write_file(*rename.replaced);
  }
}

// Blocks for the latency of one sync of `name` and while a fault stalls it. Returns false if a
// fault makes it fail.
bool Disk::await_sync(const std::string& name) {
  const std::uint64_t number = ++syncs_;
  kernel_.record(EventKind::disk, node_, kNoNode, fold(number, hash_bytes(name)), kSync);
  const Duration latency = kernel_.decisions().duration(
      root_ / kSync / number / kSyncDelay, options_.sync_latency,
      [&] { return kernel_.name_of(node_) + "/disk/sync/" + std::to_string(number) + "/delay"; });
  kernel_.wake_at(kernel_.now() + latency, kernel_.waiter());
  kernel_.block();
  while (!kernel_.is_ending() && has(SyncFault::Kind::stalls, name)) {
    ++disrupted_syncs_[name];
    stalled_.push_back(kernel_.waiter());
    kernel_.block();
  }
  if (kernel_.is_ending()) return true;
  if (has(SyncFault::Kind::fails, name) ||
      (external_ == nullptr && has(SyncFault::Kind::full, name))) {
    ++disrupted_syncs_[name];
    kernel_.record(EventKind::disk, node_, kNoNode, fold(number, hash_bytes(name)), kFailed);
    ++failed_writes_;
    return false;
  }
  return true;
}

bool Disk::try_sync(const std::string& name) {
  if (viewed_ != nullptr) return viewed_->try_sync(prefix_ + name);
  if (kernel_.is_ending()) {
    kernel_.abort_wait();
    return true;
  }
  const std::shared_ptr<File> file = open(name);
  const std::uint64_t covered = changes_;
  const std::uint64_t rollbacks = file->rollbacks;
  if (!await_sync(name)) {
    write_back();
    if (!file->pending.empty()) ++file->rollbacks;
    file->pending.clear();
    file->size = file->durable.size();
    return false;
  }
  if (kernel_.is_ending()) return true;
  if (file->rollbacks != rollbacks) return false;
  // On ext4, a change of size or of name needs a commit of the journal, which holds all renames.
  const bool is_ext4 = semantics() == DiskSemantics::ext4;
  const auto resizes = [&](const Change& change) {
    return change.number <= covered &&
           (change.is_truncation || change.end() > file->durable.size());
  };
  std::uint64_t last_rename = is_ext4 && std::ranges::any_of(file->pending, resizes) ? covered : 0;
  for (const Rename& rename : renames_) {
    if (rename.number <= covered && (rename.to == name || rename.from == name))
      last_rename = is_ext4 ? covered : rename.number;
  }
  commit(*file, covered);
  commit_renames(last_rename);
  return true;
}

bool Disk::refuses_growth(const std::string& name) {
  const bool is_full = has(SyncFault::Kind::full, name);
  if (!is_full) return false;
  ++disrupted_syncs_[name];
  ++failed_writes_;
  return true;
}

bool Disk::has(SyncFault::Kind kind, const std::string& name) const {
  return std::any_of(active_faults_.begin(), active_faults_.end(),
                     [&](const SyncFault& sync_fault) {
                       return sync_fault.kind == kind && matches_file(sync_fault.file, name);
                     });
}

void Disk::end(const SyncFault& sync_fault) {
  const auto found = std::find(active_faults_.begin(), active_faults_.end(), sync_fault);
  require(found != active_faults_.end(), "a disk fault must begin before it ends");
  active_faults_.erase(found);
  for (const Waiter& waiter : std::exchange(stalled_, {})) kernel_.wake_soon(waiter);
}

std::uint64_t Disk::disrupted_syncs(const std::string& name) const {
  std::uint64_t total = 0;
  for (const auto& [file, count] : disrupted_syncs_) {
    if (matches_file(name, file)) total += count;
  }
  return total;
}

bool Disk::crashed_by_failed_sync() const {
  const Machine& machine = kernel_.machine(node_);
  return !machine.up && ended_incarnation_ == machine.incarnation && ended_incarnation_ != 0;
}

std::vector<std::string> Disk::files() const {
  if (external_ != nullptr) return external_->files();
  std::vector<std::string> names;
  for (const auto& [name, file] : files_) {
    if (!file->durable.empty()) names.push_back(name);
  }
  return names;
}

void Disk::flip(const std::string& name, std::uint64_t bit) {
  kernel_.record(EventKind::disk, node_, kNoNode, fold(bit, hash_bytes(name)), kFlip);
  if (external_ != nullptr) return external_->flip(name, bit);
  std::string& content = files_.at(name)->durable;
  require(bit / 8 < content.size(), "a flipped bit must be inside the file");
  content[bit / 8] =
      static_cast<char>(static_cast<unsigned char>(content[bit / 8]) ^ 1U << bit % 8);
}

}  // namespace ordeal::sim
