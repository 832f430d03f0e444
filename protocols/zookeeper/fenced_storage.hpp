#pragma once
// Models the external storage that the locks protect. It is unaware of locks and only remembers the
// highest fencing token used to write each file. A write with a lower token is rejected: it comes
// from a former lock holder that has not noticed losing the lock. A write is synced before it is
// acknowledged, or a restart would let the storage accept an old token again.

#include <algorithm>
#include <map>
#include <string>

#include "protocols/lib/record_file.hpp"
#include "protocols/zookeeper/server.hpp"

namespace ordeal::protocols::zookeeper {

class FencedStorage {
 public:
  using Handles = sim::Handles<WriteFile>;

  FencedStorage(sim::Node& node, const Options& options)
      : is_fenced_(options.rules.writes_are_fenced), log_(node, "writes") {
    log_.recover([this](const WriteFile& write) { remember(write); });
  }

  Written on(const WriteFile& request, sim::NodeId) {
    if (is_fenced_ && request.token < highest_token_[request.file]) return {false};
    remember(request);
    log_.append(request);
    log_.sync();
    return {true};
  }

 private:
  void remember(const WriteFile& write) {
    std::int64_t& highest = highest_token_[write.file];
    highest = std::max(highest, write.token);
  }

  const bool is_fenced_;
  RecordFile<WriteFile> log_;
  std::map<std::string, std::int64_t> highest_token_;
};

}  // namespace ordeal::protocols::zookeeper
