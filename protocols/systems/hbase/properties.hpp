#pragma once
// Checks HBase's guarantees from outside its nodes: acknowledged edits survive every change of
// server, visible edits are durable, a region has one server in each epoch, and after the faults
// all regions come online, on servers that can write to their logs, under one master.

#include <set>

#include "protocols/api/world_properties.hpp"
#include "protocols/systems/hbase/region.hpp"

namespace ordeal::protocols::hbase {

class RegionProperties final : public WorldProperties {
 public:
  RegionProperties(sim::World& world, Config config, std::vector<sim::NodeId> masters);
  void before_healing() override { healed_at_ = world_.now(); }
  sim::Duration extend_run() override;
  void check_liveness() override;

 private:
  struct RegionHistory {
    std::map<Epoch, sim::NodeId> servers;
    SequenceId opened_with;  // the last edit that the server of the latest epoch found
    SequenceId durable;
    Region::Versions acknowledged;
    std::map<std::string, SequenceId> deleted_at;  // by any edit, acknowledged or not
  };

  void on_edit(const EditReached& event, const sim::Node& server);
  void on_region(const RegionChanged& event, const sim::Node& server);
  void check_contents(RegionId id, const Region& region, const sim::Node& server);
  std::string check_online() const;
  std::string check_masters() const;
  std::string cell_text(const std::string& key, std::optional<std::int64_t> value) const;
  std::string edit_text(const Edit& edit) const;

  const Config config_;
  const std::vector<sim::NodeId> masters_;
  const std::size_t edits_survive_ = declare("acknowledged-edits-survive", PropertyKind::always);
  const std::size_t is_fenced_ = declare("old-server-is-fenced", PropertyKind::always);
  const std::size_t is_durable_ = declare("visible-is-durable", PropertyKind::always);
  const std::size_t one_server_ = declare("one-server-per-epoch", PropertyKind::always);
  const std::size_t is_online_ = declare("regions-are-online", PropertyKind::eventually);
  const std::size_t one_master_ = declare("one-active-master", PropertyKind::eventually);
  const std::size_t was_replayed_ = declare("log-was-replayed", PropertyKind::sometimes);
  const std::size_t was_compacted_ = declare("region-was-compacted", PropertyKind::sometimes);

  std::map<RegionId, RegionHistory> regions_;
  std::set<gfs::WriterId> ended_leases_;
  sim::Time healed_at_{};
  bool is_healed_ = false;  // Only a run with a recovery phase is offered an extension.
};

}  // namespace ordeal::protocols::hbase
