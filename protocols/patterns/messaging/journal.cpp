#include "protocols/patterns/messaging/journal.hpp"

namespace ordeal::protocols::messaging {

Journal::Journal(sim::Node& node, std::uint64_t copies) {
  const auto name = [](std::size_t copy) { return "log" + std::to_string(copy + 1); };
  std::vector<std::pair<std::string, sim::Damage>> damaged;
  for (std::size_t copy = 0; copy < copies; ++copy) {
    if (const auto damage = scan_file(node, name(copy)).damage)
      damaged.emplace_back(name(copy), *damage);
  }
  const OnDamage on_damage = damaged.size() < copies ? OnDamage::truncate : OnDamage::stop;
  if (on_damage == OnDamage::truncate) {
    for (const auto& [file, damage] : damaged)
      node.report_damage(file, damage, sim::DamageResponse::repair);
  }
  std::vector<std::size_t> lengths(copies);
  for (std::size_t copy = 0; copy < copies; ++copy) {
    files_.emplace_back(node, name(copy).c_str(), on_damage).recover([&](Record record) {
      if (++lengths[copy] > records_.size()) records_.push_back(std::move(record));
    });
  }
  for (std::size_t copy = 0; copy < copies && !records_.empty(); ++copy) {
    for (std::size_t i = lengths[copy]; i < records_.size(); ++i) files_[copy].append(records_[i]);
    // Even an intact copy needs a sync: a killed process leaves its writes in the page cache.
    node.disk().sync(name(copy));
  }
  durable_ = records_.size();
}

void Journal::append(const Record& record) {
  records_.push_back(record);
  for (RecordFile<Record>& file : files_) file.append(record);
}

void Journal::sync() {
  const std::size_t covered = records_.size();
  for (RecordFile<Record>& file : files_) file.sync();
  durable_ = std::max(durable_, covered);
}

}  // namespace ordeal::protocols::messaging
