#include "protocols/patterns/data_sync/commit_log.hpp"

namespace ordeal::protocols::data_sync {

CommitLog::CommitLog(sim::Node& node, const Rules& rules)
    : node_(node), deduplicates_(rules.retry_applies_once), file_(node, "log") {
  file_.recover([this](Logged record) { remember(std::move(record)); });
  flush();
}

std::uint64_t CommitLog::append(Logged record) {
  record.position = records_.size() + 1;
  file_.append(record);
  node_.emit(record);
  remember(std::move(record));
  return records_.size();
}

void CommitLog::flush() {
  const std::uint64_t end = records_.size();
  file_.sync();
  if (end <= flushed_) return;
  flushed_ = end;
  node_.emit(Flushed{end});
}

std::optional<Written> CommitLog::result_of(const WriteId& id) const {
  const auto found = results_.find(id);
  return found == results_.end() ? std::nullopt : std::optional(found->second);
}

void CommitLog::remember(Logged record) {
  if (record.write && deduplicates_) results_[record.write->id] = {record.row};
  records_.push_back(std::move(record));
}

}  // namespace ordeal::protocols::data_sync
