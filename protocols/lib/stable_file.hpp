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
/// they are synced.
class StableFile {
 public:
  /// Blocks until the contents that a killed incarnation left unsynced are durable, so that the
  /// caller may rely on all that it recovers. Construct it before the program starts any fiber that
  /// needs it.
  StableFile(sim::Node& node, const char* name) : disk_(node.disk()), name_(name) {
    disk_.sync_inherited();
  }

  std::string read() const { return disk_.read(name_); }
  std::uint64_t size() const { return disk_.size(name_); }
  void append(std::string_view bytes) {
    ++changes_;
    disk_.append(name_, bytes);
  }
  /// Overwrites the file from offset 0 without truncating it.
  void rewrite(std::string_view bytes) {
    ++changes_;
    disk_.write(name_, 0, bytes);
  }
  void truncate(std::uint64_t size) {
    ++changes_;
    disk_.truncate(name_, size);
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
    disk_.sync(name_);
    durable_ = std::max(durable_, covered);
  }
  /// Like sync(), but returns false on failure instead of crashing the node. The unsynced changes
  /// are then rolled back, and no later sync makes them durable.
  bool try_sync() {
    if (durable_ == changes_) return true;
    const std::uint64_t covered = changes_;
    if (!disk_.try_sync(name_)) {
      rolled_back_.emplace_back(durable_, changes_);
      return false;
    }
    durable_ = std::max(durable_, covered);
    return true;
  }

 private:
  sim::Disk& disk_;
  std::string name_;
  std::uint64_t changes_ = 0;  // Number of changes in this incarnation.
  std::uint64_t durable_ = 0;  // Number of changes known to be durable or rolled back.
  // Each range excludes its first change and includes its second.
  std::vector<std::pair<std::uint64_t, std::uint64_t>> rolled_back_;
};

}  // namespace ordeal::protocols
