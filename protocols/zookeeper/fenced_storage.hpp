#pragma once
// Models the external storage that the locks protect. It is unaware of locks and only remembers the
// highest fencing token used to write each file. A write with a lower token is rejected: it comes
// from a former lock holder that has not noticed losing the lock.

#include <algorithm>
#include <map>
#include <string>

#include "protocols/zookeeper/server.hpp"

namespace ordeal::protocols::zookeeper {

class FencedStorage {
 public:
  using Handles = sim::Handles<WriteFile>;

  FencedStorage(sim::Node&, const Options& options) : is_fenced_(options.rules.writes_are_fenced) {}

  Written on(const WriteFile& request, sim::NodeId) {
    std::int64_t& highest = highest_token_[request.file];
    if (is_fenced_ && request.token < highest) return {false};
    highest = std::max(highest, request.token);
    return {true};
  }

 private:
  const bool is_fenced_;
  std::map<std::string, std::int64_t> highest_token_;
};

}  // namespace ordeal::protocols::zookeeper
