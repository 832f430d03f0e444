#pragma once
// Implements multiversion (MVCC) storage, which keeps every version of each key. The lock-based
// levels write uncommitted versions in place, after the committed versions, so only locks hide them
// from other transactions.

#include <limits>
#include <map>
#include <string>
#include <vector>

#include "protocols/algorithms/isolation/messages.hpp"

namespace ordeal::protocols::isolation {

/// The timestamp of an uncommitted version. It is greater than every commit timestamp.
inline constexpr Timestamp kUncommitted = std::numeric_limits<Timestamp>::max();

struct Version {
  Timestamp committed = kUncommitted;
  TransactionId writer;
  Value value;
};

class Versions {
 public:
  /// Returns the latest version of `key`, committed or not, or null if there is none.
  const Version* newest(const std::string& key) const { return as_of(key, kUncommitted); }
  /// Returns the latest version of `key` committed at or before `timestamp`, or null if there is
  /// none.
  const Version* as_of(const std::string& key, Timestamp timestamp) const;
  /// Adds an uncommitted version. If `writer` also wrote the latest version, that version is
  /// replaced.
  void write(const TransactionId& writer, const std::string& key, Value value);
  /// Marks `writer`'s versions of `key` as committed at `timestamp`.
  void commit(const TransactionId& writer, const std::string& key, Timestamp timestamp);
  /// Removes `writer`'s versions of `key`.
  void undo(const TransactionId& writer, const std::string& key);

  /// Returns the versions of each key, oldest first.
  const std::map<std::string, std::vector<Version>>& all() const { return versions_; }

 private:
  std::map<std::string, std::vector<Version>> versions_;
};

}  // namespace ordeal::protocols::isolation
