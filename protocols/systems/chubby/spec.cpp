#include "protocols/systems/chubby/spec.hpp"

#include <memory>

#include "protocols/api/variant.hpp"
#include "protocols/systems/chubby/client.hpp"
#include "protocols/systems/chubby/master.hpp"
#include "protocols/systems/chubby/properties.hpp"

namespace ordeal::protocols::chubby {
namespace {

const std::vector<Variant<Rules>>& variants() {
  static const std::vector<Variant<Rules>> rows = {
      {{"write_without_waiting",
        "the master sends invalidations but does not wait for them: a slow client reads the old "
        "contents from its cache"},
       &Rules::write_waits_for_caches},
      {{"absence_not_invalidated",
        "the master does not track clients that found no file: they never see it created"},
       &Rules::absence_is_invalidated},
      {{"cacheable_during_write",
        "a client may cache a file whose write is waiting for other clients: it keeps the old "
        "contents"},
       &Rules::written_file_is_uncacheable},
      {{"expiry_without_invalidation",
        "the ephemeral files of an ended session are deleted without invalidation: other clients "
        "still see them"},
       &Rules::expiry_invalidates},
      {{"overtaken_reply_is_cached",
        "a client caches a reply that arrives after its invalidation: it keeps the old contents"},
       &Rules::overtaken_reply_is_not_cached},
      {{"cache_used_in_jeopardy",
        "a client uses its cache during the grace period, when writes no longer wait for it"},
       &Rules::jeopardy_disables_cache},
      {{"lease_counted_from_reply",
        "a client counts its lease from when the reply arrives: it outlasts the master's lease"},
       &Rules::lease_counts_from_request},
      {{"deposed_master_extends",
        "a master extends leases without confirming its role: the clients of a deposed master miss "
        "the new master's writes"},
       &Rules::extension_needs_quorum},
      {{"failover_without_extension",
        "a new master assumes that all leases have expired: it ends sessions that their clients "
        "consider safe"},
       &Rules::failover_extends_leases},
      {{"failover_without_flush",
        "a new master does not make clients flush their caches, although it does not know what "
        "they hold"},
       &Rules::failover_flushes_caches},
      {{"stale_epoch_accepted",
        "a master ignores the client epoch number: it takes an acknowledgment for the previous "
        "master as a flushed cache"},
       &Rules::epoch_is_checked},
      {{"no_lock_delay",
        "the locks of an ended session are free at once, while its requests may be in flight"},
       &Rules::locks_are_delayed},
      {{"retry_applies_twice",
        "a retried change is applied again: it overwrites the writes of other clients"},
       &Rules::change_applies_once},
      {{"writes_without_fence",
        "the file server ignores sequencers: a stale lock holder overwrites its successor's write"},
       &Rules::writes_are_fenced},
  };
  return rows;
}

std::vector<Setting> settings(Cell& cell) {
  return consensus::with_settings(
      {Setting::timeout("session_lease", cell.session_lease,
                        "each KeepAlive extends a session by this much; a dead client delays "
                        "writes for at most this long")
           .fixed(),
       Setting::duration("grace_period", cell.grace_period,
                         "a client whose lease has run out looks for a master for this long, and "
                         "then gives up its session"),
       Setting::duration("lock_delay", cell.lock_delay,
                         "the locks of an ended session stay unavailable for this long")
           .fixed()},
      cell.group.options);
}

std::string validate_settings(const Settings& values, std::size_t) {
  const Cell cell = parse_settings(settings, values);
  if (cell.renewal_margin() >= cell.group.options.rpc_timeout) return "";
  return "session_lease must be at least three times consensus_timeout, or a lease runs out "
         "before a KeepAlive can renew it";
}

Cell cell_of(const Cluster& cluster) {
  Cell cell = parse_settings(settings, cluster.settings);
  cell.rules = rules_of(variants(), cluster.variant);
  cell.group.servers = cluster.nodes;
  return cell;
}

std::vector<StateRow> state_of(const DatabaseState& state) {
  std::vector<StateRow> rows = {{"files", {}}};
  for (const auto& [name, file] : state.files) rows[0].cells.push_back(name + '=' + file.contents);
  for (const auto& [name, lock] : state.locks) {
    rows.push_back({name + " locked by session", {}});
    for (const SessionId holder : lock.holders) rows.back().cells.push_back(std::to_string(holder));
  }
  return rows;
}

// Reports the files and locks of each replica, and the session of each client.
void watch_states(sim::World& world, const StateCallback& report_state) {
  const auto report_replica = [report_state](const auto&, sim::Node& node) {
    if (const auto* replica = rsm::replica_on<Database>(node))
      report_state(node, state_of(replica->machine().state));
  };
  world.watch<FileChanged>(report_replica);
  world.watch<LockChanged>(report_replica);
  world.watch<SessionChanged>([report_state](const SessionChanged& view, sim::Node& client) {
    report_state(
        client,
        {{"session",
          {std::to_string(view.session), boost::describe::enum_to_string(view.state, "")}}});
  });
  fenced_files::watch_states(world, report_state);
}

}  // namespace

std::shared_ptr<const sim::ProgramFactory> server(const Cell& cell) {
  return sim::runs<Server>(cell);
}

void add_properties(CombinedProperties& properties, sim::World& world, const Cell& cell) {
  properties.add(std::make_unique<CellProperties>(world, cell), cell.group.component);
  cell.group.add_properties(properties, world);
}

void add_to_spec(ProtocolSpec& spec) {
  spec.messages.insert(spec.messages.end(),
                       {"OpenSession", "KeepAlive", "Lease", "EndSession", "GetContents",
                        "FileData", "SetContents", "Delete", "Acquire", "Release", "Done"});
  spec.failpoints.insert(spec.failpoints.end(), {"lease_extended", "caches_invalidated"});
}

ProtocolSpec spec() {
  ProtocolSpec spec;
  spec.name = "chubby";
  spec.paper = "M. Burrows: The Chubby lock service for loosely-coupled distributed systems, 2006";
  spec.groups = {{"replica", "the replicas of the cell"},
                 {"files", "the file servers that the locks protect; they check sequencers", 1}};
  spec.variants = variant_specs(variants());
  spec.settings = setting_specs(settings);
  spec.prerequisites = {
      {{"write_without_waiting", "absence_not_invalidated", "cacheable_during_write",
        "overtaken_reply_is_cached", "cache_used_in_jeopardy", "failover_without_flush"},
       kNeedsWorkload,
       "register|recipes"},
      {{"expiry_without_invalidation"}, kNeedsWorkload, "recipes"},
      {{"lock_delay", "no_lock_delay"}, kNeedsWorkload, "lock|recipes"},
      {{"no_lock_delay"}, "lock_delay", "!0s"},
      {{"writes_without_fence"}, kNeedsWorkload, "lock"},
  };
  spec.workloads = {"register", "lock", "recipes"};
  spec.unsupported_functions = {"enter", "watch"};
  spec.messages = {"WriteFile", "Written"};
  spec.validate_settings = validate_settings;
  spec.min_healthy_nodes = majority_of;
  spec.fuzz = fuzz_spec;
  spec.boot = [](const Cluster& cluster, sim::NodeId node) {
    const Cell cell = cell_of(cluster);
    return cell.group.has(node) ? server(cell) : sim::runs<fenced_files::FileServer>(cell.rules);
  };
  spec.client = [](const Cluster& cluster, sim::Node& machine, ProcessNumber process,
                   const ClientOptions& options) -> std::unique_ptr<Client> {
    return std::make_unique<ChubbyClient>(machine, process, cell_of(cluster),
                                          cluster.group("files"), options);
  };
  spec.properties = [](const Cluster& cluster) -> std::unique_ptr<Properties> {
    auto properties = std::make_unique<CombinedProperties>();
    properties->add(std::make_unique<fenced_files::FileProperties>(cluster.world));
    add_properties(*properties, cluster.world, cell_of(cluster));
    return properties;
  };
  spec.watch_states = watch_states;
  add_to_spec(spec);
  consensus::add_to_spec(spec);
  return spec;
}

}  // namespace ordeal::protocols::chubby
