#pragma once
// Stores one replica's versions of each key, in memory and in an append-only file. Compaction is
// not implemented. The store emits trace events when it adds or discards versions.

#include <cstdint>
#include <functional>
#include <map>
#include <string>

#include "protocols/algorithms/lww_quorum/messages.hpp"
#include "protocols/algorithms/lww_quorum/version.hpp"
#include "protocols/lib/record_file.hpp"
#include "sim/node.hpp"

namespace ordeal::protocols::lww_quorum {

/// One record of the file: the new siblings of `key`. Empty siblings mean that the key was purged.
struct Record {
  std::string key;
  Siblings siblings;
};
BOOST_DESCRIBE_STRUCT(Record, (), (key, siblings))

class Store {
 public:
  /// Recovers the store from disk. Calls `observe_version` for every version in the file, including
  /// superseded ones.
  Store(sim::Node& node, const Precedence& precedence,
        const std::function<void(const Version&)>& observe_version);

  /// Returns the siblings of `key`, or an empty list. The reference is valid until the key changes.
  const Siblings& at(const std::string& key) const;
  const std::map<std::string, Siblings>& all() const { return keys_; }
  /// Returns the number of changes made in this incarnation.
  std::uint64_t changes() const { return changes_; }

  /// Merges `incoming` into the key's siblings. The change is not durable until sync().
  void merge(const std::string& key, const Siblings& incoming);
  /// Replaces the key's siblings unconditionally, even if they are newer. Used by a broken variant.
  void overwrite(const std::string& key, const Siblings& siblings);
  /// Removes the key without leaving a tombstone.
  void purge(const std::string& key);
  /// Blocks until all changes made before the call are durable.
  void sync() { file_.sync(); }

 private:
  void write(const std::string& key, const Siblings& siblings);

  sim::Node& node_;
  const Precedence precedence_;
  RecordFile<Record> file_;
  std::map<std::string, Siblings> keys_;
  std::uint64_t changes_ = 0;
};

}  // namespace ordeal::protocols::lww_quorum
