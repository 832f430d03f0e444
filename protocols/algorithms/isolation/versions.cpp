#include "protocols/algorithms/isolation/versions.hpp"

#include <algorithm>
#include <utility>

namespace ordeal::protocols::isolation {

const Version* Versions::as_of(const std::string& key, Timestamp timestamp) const {
  const auto found = versions_.find(key);
  if (found == versions_.end()) return nullptr;
  const std::vector<Version>& versions = found->second;
  const auto newest = std::find_if(versions.rbegin(), versions.rend(), [&](const Version& version) {
    return version.committed <= timestamp;
  });
  return newest == versions.rend() ? nullptr : &*newest;
}

void Versions::write(const TransactionId& writer, const std::string& key, Value value) {
  std::vector<Version>& versions = versions_[key];
  if (versions.empty() || versions.back().writer != writer) versions.push_back({});
  versions.back() = {kUncommitted, writer, std::move(value)};
}

void Versions::commit(const TransactionId& writer, const std::string& key, Timestamp timestamp) {
  for (Version& version : versions_[key]) {
    if (version.writer == writer) version.committed = timestamp;
  }
}

void Versions::undo(const TransactionId& writer, const std::string& key) {
  std::erase_if(versions_[key], [&](const Version& version) { return version.writer == writer; });
}

}  // namespace ordeal::protocols::isolation
