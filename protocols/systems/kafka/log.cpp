#include "protocols/systems/kafka/log.hpp"

#include <algorithm>

namespace ordeal::protocols::kafka {

Log::Log(sim::Node& node, const std::string& name, bool is_flushed)
    : is_flushed_(is_flushed), file_(node, name.c_str()) {
  file_.recover([this](const LogChange& earlier) { apply(earlier); });
  flushed_end_ = end();
}

std::vector<Record> Log::read(Offset from, Offset to) const {
  if (from >= to) return {};
  const auto begin = records_.begin();
  return {begin + static_cast<std::ptrdiff_t>(from), begin + static_cast<std::ptrdiff_t>(to)};
}

EpochEnd Log::end_of(Epoch epoch) const {
  const auto is_not_above = [&](const Record& record) { return record.epoch <= epoch; };
  const auto after = std::ranges::partition_point(records_, is_not_above);
  if (after == records_.begin()) return {};
  return {std::prev(after)->epoch, static_cast<Offset>(after - records_.begin())};
}

const Log::ProducerState* Log::last_of(std::uint64_t producer) const {
  const auto found = producers_.find(producer);
  return found == producers_.end() ? nullptr : &found->second;
}

void Log::append(const std::vector<Record>& records) {
  const LogChange added{end(), records};
  apply(added);
  file_.append(added);
}

void Log::truncate(Offset end) {
  apply({end, {}});
  file_.append({end, {}});
}

// During the sync, the log may be truncated and different records appended at the same offsets. The
// sync does not cover those, so it is repeated.
void Log::flush() {
  if (!is_flushed_) return;
  std::uint64_t truncations = 0;
  do {
    truncations = truncations_;
    const Offset covered = end();
    file_.sync();
    if (truncations == truncations_) flushed_end_ = std::max(flushed_end_, covered);
  } while (truncations != truncations_);
}

void Log::apply(const LogChange& change) {
  if (change.end < end()) {
    ++truncations_;
    records_.resize(change.end);
    flushed_end_ = std::min(flushed_end_, change.end);
    producers_.clear();
    unstable_.clear();
    aborted_.clear();
    for (Offset i = 0; i < end(); ++i) index(i);
  }
  for (const Record& record : change.records) {
    records_.push_back(record);
    index(end() - 1);
  }
}

void Log::index(Offset offset) {
  const Record& record = records_[offset];
  if (record.producer.id == 0) return;
  ProducerState& producer = producers_[record.producer.id];
  if (record.producer.epoch >= producer.epoch) {
    producer.epoch = record.producer.epoch;
    producer.sequence = record.sequence;
    producer.offset = offset;
  }
  if (record.kind == RecordKind::transactional) {
    if (producer.open.empty()) unstable_[offset] = std::nullopt;
    producer.open.push_back(offset);
  } else if (record.is_marker() && !producer.open.empty()) {
    unstable_[producer.open.front()] = offset;
    if (record.kind == RecordKind::abort)
      aborted_.insert(producer.open.begin(), producer.open.end());
    producer.open.clear();
  }
}

Offset Log::stable_end(Offset high_watermark) {
  while (!unstable_.empty()) {
    const auto [first, marker] = *unstable_.begin();
    if (!marker || *marker >= high_watermark) return std::min(first, high_watermark);
    unstable_.erase(first);
  }
  return high_watermark;
}

bool Log::has_open_transaction() const {
  return std::ranges::any_of(unstable_, [](const auto& entry) { return !entry.second; });
}

}  // namespace ordeal::protocols::kafka
