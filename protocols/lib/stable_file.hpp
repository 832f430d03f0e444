#pragma once
// Wraps a file on a node's disk and tracks which changes are durable. A node must sync any state
// that has to survive a crash before it sends a response that depends on that state.

#include <algorithm>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/node.hpp"

namespace ordeal::protocols {

/// A file with numbered changes. Changes are visible immediately but may be lost in a crash until
/// they are synced. It has no checksums; RecordFile adds them.
/// REQUIRES: the file is changed only through this object.
class StableFile {
 public:
  /// Blocks until the contents that a killed incarnation left unsynced are durable, so that the
  /// caller may rely on all that it recovers. Construct it before the program starts any fiber that
  /// needs it.
  StableFile(sim::Node& node, const char* name) : disk_(node.disk()), name_(name) {
    disk_.sync_inherited();
    size_ = disk_.size(name_);
  }

  const std::string& name() const { return name_; }
  std::string read() const { return disk_.read(name_); }
  std::uint64_t size() const { return size_; }
  /// Returns the number of leading bytes that a sync through this object has made durable.
  std::uint64_t synced_size() const { return synced_size_; }
  void append(std::string_view bytes) {
    ++changes_;
    size_ += bytes.size();
    disk_.append(name_, bytes);
  }
  /// Overwrites the file from offset 0 without truncating it.
  void rewrite(std::string_view bytes) {
    replace_from(0, std::max<std::uint64_t>(size_, bytes.size()));
    disk_.write(name_, 0, bytes);
  }
  void truncate(std::uint64_t size) {
    replace_from(size, size);
    disk_.truncate(name_, size);
  }
  /// Deletes the file; the next write creates it again. Unlike after truncate(0), a crash cannot
  /// mix the old contents with the new.
  void remove() {
    replace_from(0, 0);
    disk_.remove(name_);
  }
  /// Returns the sequence number of the latest change made through this object, or 0 if there is
  /// none.
  std::uint64_t changes() const { return changes_; }
  /// Returns true if the given change is guaranteed to survive a crash, and so are all earlier ones
  /// that were not rolled back.
  bool is_durable(std::uint64_t change) const {
    return change <= durable_ && std::ranges::none_of(rolled_back_, [&](const auto& range) {
             return range.first < change && change <= range.second;
           });
  }
  /// Blocks until all changes made before the call are durable, including those made by other
  /// fibers: a handler that finds its entries already written by another handler must still wait
  /// for them. Returns immediately if there is nothing to sync. If the sync fails, the node
  /// crashes.
  void sync() {
    if (durable_ == changes_) return;
    const std::uint64_t covered = changes_;
    const std::uint64_t size = size_;
    disk_.sync(name_);
    record_sync(covered, size);
  }
  /// Like sync(), but returns false on failure instead of crashing the node. The unsynced changes
  /// are then rolled back, and no later sync makes them durable.
  bool try_sync() {
    if (durable_ == changes_) return true;
    const std::uint64_t covered = changes_;
    const std::uint64_t size = size_;
    if (!disk_.try_sync(name_)) {
      rolled_back_.emplace_back(durable_, changes_);
      size_ = disk_.size(name_);
      return false;
    }
    record_sync(covered, size);
    return true;
  }

 private:
  void replace_from(std::uint64_t offset, std::uint64_t new_size) {
    last_replacement_ = ++changes_;
    synced_size_ = std::min(synced_size_, offset);
    size_ = new_size;
  }
  void record_sync(std::uint64_t covered, std::uint64_t size) {
    durable_ = std::max(durable_, covered);
    if (covered >= last_replacement_) synced_size_ = std::max(synced_size_, size);
  }

  sim::Disk& disk_;
  std::string name_;
  std::uint64_t size_ = 0;
  std::uint64_t synced_size_ = 0;
  std::uint64_t last_replacement_ = 0;  // The latest change that was not an append.
  std::uint64_t changes_ = 0;           // Number of changes in this incarnation.
  std::uint64_t durable_ = 0;           // Number of changes known to be durable or rolled back.
  // Each range excludes its first change and includes its second.
  std::vector<std::pair<std::uint64_t, std::uint64_t>> rolled_back_;
};

}  // namespace ordeal::protocols
