#pragma once
// Checks that the versions of a rollout are compatible with each other and with the stored data:
// - `messages-decode`, `stored-records-decode`: no node fails to decode a record.
// - `fields-keep-meaning`: no node truncates a value, or takes it for another attribute.
// - `no-field-lost`: every attribute that a node reads has the value of its latest write.
// - `cold-records-stay-readable` (eventually): the above also holds for every kind of record that
//   was stored since the last backfill. A workload soon overwrites its few keys, but a real
//   database has rows that stay unchanged for years.
// - `deployments-are-accepted`: no node refuses to serve because of its release or its schema.
// - `heartbeats-beat-timeouts`: no server suspects a running peer whose heartbeats are too rare for
//   its timeout. Suspicions that faults cause are not violations.
// - `schemas-mixed` (sometimes): a node decoded a record that was encoded with another schema.

#include <cstdint>
#include <map>
#include <set>
#include <string>

#include "protocols/api/world_properties.hpp"
#include "protocols/patterns/upgrades/messages.hpp"

namespace ordeal::protocols::upgrades {

class UpgradeProperties final : public WorldProperties {
 public:
  /// REQUIRES: no node has started yet.
  explicit UpgradeProperties(sim::World& world);
  void finish() override;

 private:
  // The latest stored record among those that differ only in their values.
  struct Shape {
    Stored example;
    sim::Time stored_at{};
    std::set<std::uint64_t> checked;  // The fingerprints of the readers' schemas.
  };

  void on_decoded(const Decoded& event, const sim::Node& reader);
  void on_stored(const Stored& event);
  void on_backfill(const Backfill& event);
  void on_suspected(sim::NodeId peer, const sim::Node& node);
  void check_cold_records(const sim::Node& reader);

  const std::size_t messages_decode_ = declare("messages-decode", PropertyKind::always);
  const std::size_t records_decode_ = declare("stored-records-decode", PropertyKind::always);
  const std::size_t keep_meaning_ = declare("fields-keep-meaning", PropertyKind::always);
  const std::size_t none_lost_ = declare("no-field-lost", PropertyKind::always);
  const std::size_t accepted_ = declare("deployments-are-accepted", PropertyKind::always);
  const std::size_t heartbeats_ = declare("heartbeats-beat-timeouts", PropertyKind::always);
  const std::size_t cold_records_ = declare("cold-records-stay-readable", PropertyKind::eventually);
  const std::size_t schemas_mixed_ = declare("schemas-mixed", PropertyKind::sometimes);

  std::map<std::uint64_t, Shape> shapes_;  // by hash
  sim::Time backfill_started_at_{};
  std::string cold_record_error_;  // The first one.
};

}  // namespace ordeal::protocols::upgrades
