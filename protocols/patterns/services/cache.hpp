#pragma once
// A look-aside LRU cache in the memory of one replica, which a crash empties. It records only which
// responses it holds, because requests carry no data.

#include <functional>
#include <list>
#include <map>
#include <memory>
#include <string>
#include <utility>

#include "protocols/patterns/services/model.hpp"
#include "sim/sync.hpp"

namespace ordeal::protocols::services {

class Cache {
 public:
  using Key = std::pair<std::uint32_t, std::string>;  ///< The request's class and key.

  Cache(sim::Node& node, const CacheOptions& options) : node_(node), options_(options) {}

  /// Returns true if `key` has a fresh entry.
  bool lookup(const Key& key);
  /// Blocks in `fetch`, or waits for another request's fetch of the key if misses are coalesced.
  /// Stores a result that is `ok`. Returns the status of the response.
  Status load(const Key& key, const std::function<Status()>& fetch);

 private:
  struct Entry {
    Key key;
    sim::Duration expires;
  };

  void store(const Key& key);

  sim::Node& node_;
  const CacheOptions& options_;
  std::list<Entry> entries_;  // The most recently used is first.
  std::map<Key, std::list<Entry>::iterator> index_;
  std::map<Key, std::shared_ptr<sim::Future<Status>>> loads_;  // Only if misses are coalesced.
};

}  // namespace ordeal::protocols::services
