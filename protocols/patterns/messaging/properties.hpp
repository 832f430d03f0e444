#pragma once
// Follows each message from its producer to the database. A message is *delivered* whenever a
// consumer receives it, and *processed* whenever its effect becomes durable. Each subscription is
// checked separately. The setting `guarantee` selects among the first three properties.
//
// - `processed-at-most-once` (always): no message takes effect twice.
// - `enqueued-at-most-once` (always): a broker that deduplicates stores no message twice.
// - `processed-at-least-once` (eventually): each confirmed message has been processed, is still in
//   its queue, or is a dead letter.
// - `processed-in-order` (always, with `require_order`): a message does not take effect after one
//   of the same key that was sent after its confirmation.
// - `payload-is-intact` (always): a message takes effect with the value that its producer sent.
// - `queues-drain` (eventually): each queue is empty, or is still shrinking. A network that keeps
//   losing many messages after the faults have ended can violate this too.
// - `delivered-twice`, `duplicate-dropped` (sometimes): record whether a run had duplicates.

#include <set>

#include "protocols/api/world_properties.hpp"
#include "protocols/patterns/messaging/journal.hpp"

namespace ordeal::protocols::messaging {

class Broker;

class DeliveryProperties final : public WorldProperties {
 public:
  DeliveryProperties(sim::World& world, const Options& options);
  void before_healing() override { healed_at_ = world_.now(); }
  void before_final_reads() override { final_reads_at_ = world_.now(); }
  void check_liveness() override;
  void finish() override;
  /// Returns true if the queues were empty, and all effects applied, before the final reads began.
  bool had_time_to_converge() const override;
  /// Returns the numbers of messages, deliveries and effects.
  std::vector<Diagnostic> diagnostics() const override;

 private:
  /// The history of a message in one subscription.
  struct Copy {
    bool was_delivered = false;
    std::optional<std::pair<sim::NodeId, sim::Time>> processed;  ///< for the first time
    std::optional<Stage> deletion;  ///< the reason for the latest deletion from the queue
    sim::Time released_at{};        ///< the time of that deletion, or of the confirmation
  };
  /// A message as its producer sent it. `sent` and `confirmed` are trace indexes.
  struct Tracked {
    Message message;
    std::vector<Copy> copies;  ///< by subscription
    std::uint64_t sent = 0;
    std::optional<std::uint64_t> confirmed = {};
    bool is_enqueued = false;
  };
  using CopyId = std::pair<std::size_t, std::uint64_t>;  ///< index in `messages_`, subscription

  void on_progress(const Progress& progress, const sim::Node& node);
  void check_new_records(const sim::Node& node);
  void on_enqueued(const Record& record);
  void on_processed(const Record& record);
  void check_nothing_is_lost(const std::set<CopyId>& kept);
  std::string cause_of_loss(const Copy& copy) const;
  std::string text(const Tracked& tracked, std::uint64_t subscription) const;
  std::size_t index_of(const Message& message) const;
  std::uint64_t count(Stage stage) const;

  const Options options_;
  std::optional<std::size_t> at_most_once_;
  std::optional<std::size_t> enqueued_once_;
  std::optional<std::size_t> at_least_once_;
  std::optional<std::size_t> in_order_;
  std::optional<std::size_t> drains_;
  const std::size_t intact_ = declare("payload-is-intact", PropertyKind::always);
  const std::size_t delivered_twice_ = declare("delivered-twice", PropertyKind::sometimes);
  const std::size_t dropped_ = declare("duplicate-dropped", PropertyKind::sometimes);

  std::vector<Tracked> messages_;
  std::map<std::string, std::size_t> by_id_;  // indexes in `messages_`
  // By subscription and key: the highest index of a processed message.
  std::map<std::pair<std::uint64_t, std::string>, std::size_t> newest_;
  std::map<sim::NodeId, std::size_t> records_checked_;
  std::map<Stage, std::uint64_t> counts_;
  std::uint64_t effects_ = 0;
  std::vector<sim::Time> deleted_at_;  // by subscription: the latest deletion from its queue
  sim::Time processed_at_{};           // the latest effect
  sim::Time healed_at_{};
  std::optional<sim::Time> final_reads_at_;
};

}  // namespace ordeal::protocols::messaging
