#pragma once
// Checks the guarantees of transactions. It derives the outcome of each record from the committed
// markers, without the brokers' own index.
//
// - `transactions-are-atomic` (always): all markers of a transaction agree, and no record is ended
//   by the marker of another transaction.
// - `aborted-records-stay-invisible` (always): a read_committed consumer receives a transactional
//   record only after its commit marker.
// - `transactions-end` (eventually): every record that was open when the faults ended gets a
// marker.
// - `transaction-aborted`, `transaction-timed-out`, `producer-fenced` (sometimes): record whether a
//   run reached these situations.

#include <map>
#include <utility>

#include "protocols/api/world_properties.hpp"
#include "protocols/systems/kafka/events.hpp"
#include "protocols/systems/kafka/options.hpp"

namespace ordeal::protocols::kafka {

class TransactionProperties final : public WorldProperties {
 public:
  TransactionProperties(sim::World& world, const Options& options);
  void before_healing() override;
  void check_liveness() override;

 private:
  using RecordId = std::pair<Partition, Offset>;
  struct Transactional {
    ProducerId producer;
    std::optional<RecordKind> marker = {};
  };

  void on_marker(Partition partition, const Record& marker);
  void on_consumed(const Consumed& event, const sim::Node& node);

  const sim::Duration time_to_end_;
  const std::size_t atomic_ = declare("transactions-are-atomic", PropertyKind::always);
  const std::size_t invisible_ = declare("aborted-records-stay-invisible", PropertyKind::always);
  const std::size_t end_ = declare("transactions-end", PropertyKind::eventually);
  const std::size_t aborted_ = declare("transaction-aborted", PropertyKind::sometimes);
  const std::size_t timed_out_ = declare("transaction-timed-out", PropertyKind::sometimes);
  const std::size_t fenced_ = declare("producer-fenced", PropertyKind::sometimes);

  std::map<RecordId, Transactional> records_;
  std::map<std::pair<Partition, std::uint64_t>, std::vector<Offset>> open_;  // by producer id
  std::map<ProducerId, std::pair<Partition, RecordKind>> first_markers_;
  std::vector<RecordId> open_when_healed_;
  sim::Time healed_at_{};
};

}  // namespace ordeal::protocols::kafka
