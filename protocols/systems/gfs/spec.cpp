#include "protocols/systems/gfs/spec.hpp"

#include "protocols/api/variant.hpp"
#include "protocols/systems/gfs/chunkserver.hpp"
#include "protocols/systems/gfs/client.hpp"
#include "protocols/systems/gfs/master.hpp"
#include "protocols/systems/gfs/properties.hpp"

namespace ordeal::protocols::gfs {
namespace {

const std::vector<Variant<Rules>>& variants() {
  static const std::vector<Variant<Rules>> table = {
      {{"ack_despite_failure", "a mutation succeeds although a replica has not applied it"},
       &Rules::ack_needs_all_replicas},
      {{"ack_before_sync",
        "a replica acknowledges data that is not on its disk, like hflush in HDFS: a power failure "
        "loses it"},
       &Rules::ack_needs_sync},
      {{"replica_ignores_version",
        "a replica accepts mutations of an old version: a former primary or writer is not fenced"},
       &Rules::replicas_check_version},
      {{"version_not_incremented",
        "the master drops a failed replica without a new version: it misses mutations and looks "
        "current"},
       &Rules::version_increments},
      {{"unconfirmed_version_committed",
        "the master commits a version that a dropped replica may also have taken"},
       &Rules::version_needs_all_acks},
      {{"version_moves_backward",
        "a replica applies a delayed version change: it becomes stale and is deleted"},
       &Rules::version_never_decreases},
      {{"stale_replica_counts",
        "the master ignores the versions that chunkservers report, and uses stale replicas"},
       &Rules::stale_replicas_are_ignored},
      {{"placement_ignores_racks",
        "the master places replicas by load alone: one rack may hold all of them"},
       &Rules::placement_spans_racks},
      {{"reader_keeps_duplicates",
        "a reader does not filter records by identifier: it sees a retried append twice"},
       &Rules::reader_drops_duplicates},
      {{"apply_in_arrival_order",
        "a secondary ignores serial numbers: concurrent writes leave the replicas different"},
       &Rules::mutations_apply_in_order},
      {{"lease_not_awaited",
        "the master replaces an unreachable primary before its lease has expired"},
       &Rules::master_awaits_lease},
      {{"new_master_forgets_leases", "a new master assumes that no chunk has a primary"},
       &Rules::new_master_awaits_leases},
      {{"append_without_padding",
        "the primary appends a record that does not fit into the chunk: its end is unreadable"},
       &Rules::append_pads_chunk},
      {{"recovery_without_fence",
        "lease recovery closes a file without a new generation stamp: the writer keeps appending"},
       &Rules::recovery_fences_writer},
      {{"recovery_without_truncation",
        "recovery leaves replicas with different lengths: the next writer makes them diverge"},
       &Rules::recovery_truncates},
      {{"unacknowledged_is_visible",
        "a DataNode serves data that the pipeline has not acknowledged: recovery may discard it"},
       &Rules::reads_stop_at_acknowledged},
  };
  return table;
}

std::vector<Setting> settings(Config& config) {
  return consensus::with_settings(
      {Setting::choice(
           "mode", config.mode, {{"gfs", Mode::gfs}, {"hdfs", Mode::hdfs}},
           "gfs has concurrent writes and record appends; hdfs has one appending writer per file"),
       Setting::count("replication", config.replication, "the number of replicas of a chunk"),
       Setting::count("chunk_size", config.chunk_size,
                      "the number of cells in a chunk; a record of the workloads has two"),
       Setting::timeout("lease", config.lease,
                        "the duration of a primary's chunk lease, or of a writer's file lease")
           .fixed(),
       Setting::timeout("heartbeat", config.heartbeat,
                        "interval between the reports of a chunkserver"),
       Setting::timeout("dead_after", config.dead_after,
                        "the master replaces a replica that has not been reported for this long"),
       Setting::timeout("rpc_timeout", config.rpc_timeout,
                        "the timeout for each chunkserver on the path of a request"),
       Setting::duration("location_cache", config.location_cache,
                         "a reader caches the locations of chunks for this long")},
      config.masters.options);
}

std::string validate_settings(const Settings& values, std::size_t) {
  const Config config = parse_settings(settings, values);
  if (config.chunk_size < kRecordSize || config.chunk_size > 65'536)
    return "chunk_size must be from 2, the size of a record, to 65536";
  if (config.dead_after < 2 * config.heartbeat)
    return "dead_after must be at least twice heartbeat, or healthy chunkservers count as dead";
  return "";
}

Config config_of(const Cluster& cluster) {
  Config config = parse_settings(settings, cluster.settings);
  config.rules = rules_of(variants(), cluster.variant);
  config.masters.servers = cluster.group("master");
  config.chunkservers = cluster.nodes;
  return config;
}

std::string run_command(const Cluster& cluster, sim::Node& admin, const Command& command) {
  const Config config = config_of(cluster);
  if (config.mode != Mode::hdfs) return "only HDFS has file leases: set `mode: hdfs`";
  const Code code =
      FileSystem(admin, config).recover_lease(command.args.at("key"), std::chrono::seconds(3));
  return code == Code::ok ? "" : code == Code::not_found ? "there is no such file" : "timeout";
}

// Reports the three newest replicas of each chunkserver, and the chunk versions of each master.
void watch_states(sim::World& world, const StateCallback& report_state) {
  const auto report_replicas = [report_state](const auto&, sim::Node& node) {
    std::vector<StateRow> rows;
    const Replicas& replicas = node.program<Chunkserver>()->replicas();
    for (auto it = replicas.rbegin(); it != replicas.rend() && rows.size() < 3; ++it) {
      StateRow row{
          "handle " + std::to_string(it->first) + " v" + std::to_string(it->second.version),
          it->second.cells, it->second.acknowledged};
      std::ranges::replace(row.cells, std::string(), std::string("-"));
      rows.insert(rows.begin(), std::move(row));
    }
    report_state(node, std::move(rows));
  };
  world.watch<Edit>(report_replicas);
  world.watch<ReplicasLoaded>(report_replicas);
  world.watch<ChunkChanged>([report_state](const ChunkChanged&, sim::Node& node) {
    const auto* log = rsm::replica_on<Metadata>(node);
    if (log == nullptr) return;
    std::vector<StateRow> rows;
    for (const auto& [path, file] : log->machine().state.files) {
      rows.push_back({path, {}});
      for (const Handle handle : file.chunks) {
        if (const ChunkRecord* chunk = log->machine().chunk(handle))
          rows.back().cells.push_back('v' + std::to_string(chunk->version));
      }
    }
    report_state(node, std::move(rows));
  });
}

}  // namespace

std::shared_ptr<const sim::ProgramFactory> master(const Config& config) {
  return sim::runs<MasterServer>(config);
}

std::shared_ptr<const sim::ProgramFactory> chunkserver(const Config& config) {
  return sim::runs<Chunkserver>(config);
}

void add_properties(CombinedProperties& properties, sim::World& world, const Config& config) {
  properties.add(std::make_unique<FileProperties>(world, config), config.masters.component);
  config.masters.add_properties(properties, world);
}

void add_to_spec(ProtocolSpec& spec) {
  spec.messages.insert(
      spec.messages.end(),
      {"Lookup",       "FileInfo", "GetLease",  "RenewLease", "Lease",      "Open",  "Close",
       "RecoverLease", "Remove",   "Heartbeat", "Garbage",    "SetVersion", "Clone", "Read",
       "ChunkData",    "PushData", "Write",     "Apply",      "Packet",     "Done"});
  spec.failpoints.insert(spec.failpoints.end(),
                         {"mutation_unsynced", "mutation_ordered", "lease_granted", "lease_revoked",
                          "version_set", "version_uncommitted"});
}

ProtocolSpec spec() {
  ProtocolSpec spec;
  spec.name = "gfs";
  spec.paper =
      "S. Ghemawat, H. Gobioff, S.-T. Leung: The Google File System, 2003; K. Shvachko et al.: The "
      "Hadoop Distributed File System, 2010";
  spec.groups = {
      {"chunkserver", "the chunkservers (DataNodes), which store the data"},
      {"master", "the replicas of the operation log; their leader is the master (NameNode)", 3,
       1000, majority_of}};
  spec.variants = variant_specs(variants());
  spec.settings = setting_specs(settings);
  spec.prerequisites = {
      {{"apply_in_arrival_order", "lease_not_awaited", "new_master_forgets_leases",
        "append_without_padding", "location_cache", "workload register"},
       "mode",
       "gfs"},
      {{"recovery_without_fence", "recovery_without_truncation", "unacknowledged_is_visible"},
       "mode",
       "hdfs"},
      {{"reader_keeps_duplicates", "append_without_padding"}, kNeedsWorkload, "set"},
  };
  spec.workloads = {"set", "register"};
  spec.unsupported_functions = {"cas"};
  spec.checkers = {{"set", "set"}, {"register", ""}};
  spec.commands = {{"recover_lease",
                    "fences the writer of an HDFS file and closes the file",
                    "{operator: recover_lease, key: x}",
                    {{"key"}}}};
  spec.conditional_names = {
      {{"PushData", "Write", "Apply", "mutation_ordered", "lease_granted"}, "mode", "gfs"},
      {{"Open", "Close", "RecoverLease", "Packet", "lease_revoked"}, "mode", "hdfs"}};
  spec.validate_settings = validate_settings;
  spec.fuzz = fuzz_spec;
  spec.boot = [](const Cluster& cluster, sim::NodeId node) {
    return cluster.is_in("master", node) ? master(config_of(cluster))
                                         : chunkserver(config_of(cluster));
  };
  spec.client = [](const Cluster& cluster, sim::Node& machine, ProcessNumber,
                   const ClientOptions& options) -> std::unique_ptr<Client> {
    return std::make_unique<WorkloadClient>(machine, config_of(cluster), options);
  };
  spec.run_command = run_command;
  spec.properties = [](const Cluster& cluster) -> std::unique_ptr<Properties> {
    auto properties = std::make_unique<CombinedProperties>();
    add_properties(*properties, cluster.world, config_of(cluster));
    return properties;
  };
  spec.watch_states = watch_states;
  add_to_spec(spec);
  consensus::add_to_spec(spec);
  return spec;
}

}  // namespace ordeal::protocols::gfs
