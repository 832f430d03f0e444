#include "protocols/systems/hbase/spec.hpp"

#include "protocols/api/factories.hpp"
#include "protocols/api/variant.hpp"
#include "protocols/systems/hbase/client.hpp"
#include "protocols/systems/hbase/master.hpp"
#include "protocols/systems/hbase/properties.hpp"
#include "protocols/systems/hbase/region_server.hpp"

namespace ordeal::protocols::hbase {
namespace {

constexpr const char* kHdfsComponent = "hdfs";

std::vector<Variant> variants(Config& config) {
  return {
      Variant("ack_before_sync", config.rules.ack_needs_sync,
              "a mutation succeeds before it is in the log, as with ASYNC_WAL: a crash loses it"),
      Variant("visible_before_sync", config.rules.visibility_needs_sync,
              "an edit enters the memstore before the log: a read returns a value that a crash may "
              "lose")
          .needs(config.reads_sync, false),
      Variant("cas_without_row_lock", config.rules.rows_are_locked,
              "checkAndPut does not lock its row: it misses an edit that is waiting for the log"),
      Variant("retry_without_nonce", config.rules.nonces_are_checked,
              "a server applies a retried mutation again"),
      Variant("flush_clears_memstore", config.rules.flush_keeps_new_edits,
              "a flush empties the whole memstore: edits that arrived during the flush disappear"),
      Variant(
          "log_removed_before_flush", config.rules.log_outlives_memstore,
          "a server removes a rolled log whose edits are only in memstores: a crash loses them"),
      Variant("compaction_removes_inputs_first", config.rules.inputs_outlive_output,
              "a compaction removes its inputs before its output is durable: a crash loses the "
              "data"),
      Variant("replay_flushed_edits", config.rules.replay_skips_flushed,
              "recovery replays edits that are already in store files: old values hide newer ones"),
      Variant("split_without_lease_recovery", config.rules.split_recovers_leases,
              "the master reads the log of an expired server without fencing it: later edits are "
              "lost"),
      Variant("roll_without_check", config.rules.roll_checks_for_split,
              "an expired server starts a new log that the master has not fenced (HBASE-2312)"),
      Variant("move_without_close", config.rules.move_awaits_close,
              "the master moves a region although its server has not confirmed that it is closed")
          .needs_command("move"),
      Variant("unconditional_assignment", config.rules.assignment_is_conditional,
              "a master overwrites an assignment without comparing it: a deposed master gives a "
              "region a second server"),
  };
}

std::vector<Setting> settings(Config& config) {
  return consensus::with_settings(
      {Setting::choice("reads", config.reads_sync, {{"local", false}, {"sync", true}},
                       "a read returns its server's local state, as in HBase, or first appends to "
                       "the log to prove that the server has not been fenced"),
       Setting::count("regions", config.regions,
                      "the number of regions besides META, up to 3; the rows y and z begin the "
                      "second and the third"),
       Setting::count("flush_after", config.flush_after,
                      "a memstore is flushed when it has this many edits"),
       Setting::count("compact_after", config.compact_after,
                      "a region is compacted when it has this many store files"),
       Setting::count("roll_after", config.roll_after,
                      "a server starts a new log when its log has this many records"),
       Setting::timeout("rpc_timeout", config.rpc_timeout,
                        "the timeout of a request to a region server"),
       Setting::timeout("session_timeout", config.zookeeper.session_timeout,
                        "ZooKeeper expires a master or region server that is silent for this long")
           .fixed(),
       Setting::timeout("lease", config.hdfs.lease,
                        "HDFS closes a file whose writer is silent for this long")
           .fixed()},
      config.hdfs.masters.options);
}

std::string validate_settings(const Settings& values, std::size_t) {
  const Config config = parse_settings(settings, values);
  if (config.regions > std::size(kSplitRows) + 1) return "regions must be from 1 to 3";
  return config.compact_after < 2 ? "compact_after must be at least 2, or compaction never ends"
                                  : "";
}

Config config_of(const Cluster& cluster) {
  Config config = parse_options(settings, variants, cluster);
  config.region_servers = cluster.nodes;
  config.zookeeper.servers = cluster.group("zk");
  config.hdfs.mode = gfs::Mode::hdfs;
  config.hdfs.masters.component = kHdfsComponent;
  config.hdfs.masters.servers = cluster.group("namenode");
  config.hdfs.chunkservers = cluster.group("datanode");
  return config;
}

std::shared_ptr<const sim::ProgramFactory> boot(const Cluster& cluster, sim::NodeId node) {
  const Config config = config_of(cluster);
  if (cluster.is_in("zk", node)) return zookeeper::server(config.zookeeper);
  if (cluster.is_in("namenode", node)) return gfs::master(config.hdfs);
  if (cluster.is_in("datanode", node)) return gfs::chunkserver(config.hdfs);
  return cluster.is_in("master", node) ? sim::runs<Master>(config)
                                       : sim::runs<RegionServerHost>(config);
}

CommandStatus run_command(const Cluster& cluster, sim::Node& admin, const Command& command) {
  const sim::Node* to = cluster.world.find(command.args.at("to"));
  if (to == nullptr || !cluster.is_in("regionserver", to->id()))
    return "`to` must be a region server";
  const Move request{region_of(config_of(cluster), command.args.at("key")), to->id()};
  for (const sim::NodeId master : cluster.group("master")) {
    if (admin.call(master, request, kStorageTimeout).value_or(Result{}).code == Code::ok) return {};
  }
  return "no master completed the move";
}

// Lists the cells without nonces, as in "x=1". A tombstone is "x=-".
StateRow state_row(std::string name, const Region::Versions& versions, bool is_file) {
  StateRow row{std::move(name), {}};
  for (const auto& [key, version] : versions) {
    if (key.starts_with(kNoncePrefix)) continue;
    row.cells.push_back(key + '=' + (version.value ? std::to_string(*version.value) : "-"));
  }
  row.settled = is_file ? row.cells.size() : 0;
  return row;
}

// Returns the memstore and the store files of each online region of the user table.
std::vector<StateRow> state_of(const RegionServerHost& host) {
  std::vector<StateRow> rows;
  for (RegionId id = 1; id <= std::size(kSplitRows) + 1; ++id) {
    const auto region = host.server().online(id);
    if (!region) continue;
    rows.push_back(state_row(region_name(id) + " memstore", region->memstore(), false));
    for (const Region::StoreFile& file : region->files())
      rows.push_back(state_row(file.path.substr(file.path.rfind('/') + 1), file.versions, true));
  }
  return rows;
}

void add_names(ProtocolSpec& spec) {
  spec.vocabulary.components = [](const Settings&) {
    return std::vector<std::string>{kHdfsComponent};
  };
  spec.vocabulary.messages = messages_of<RegionServerHost, Master>();
  spec.vocabulary.failpoints = {
      "log_synced",         "log_full",      "log_rolled",     "flush_started",
      "compaction_started", "region_opened", "region_closed",  "aborted",
      "logs_read",          "server_chosen", "region_assigned"};
  spec.vocabulary.conditional_names = {{type_names<Move>(), kNeedsAnyCommand},
                                       {{"region_closed"}, kNeedsAnyCommand}};
  spec.vocabulary.roles = {{"active", "backup"}};
  zookeeper::add_to_spec(spec);
  gfs::add_to_spec(spec);
  // These occur only in GFS mode.
  for (const std::string& name : type_names<gfs::PushData, gfs::Write, gfs::Apply>())
    std::erase(spec.vocabulary.messages, name);
  for (const char* name : {"mutation_ordered", "lease_granted"})
    std::erase(spec.vocabulary.failpoints, name);
  consensus::add_to_spec(spec);
}

}  // namespace

ProtocolSpec spec() {
  ProtocolSpec spec;
  spec.name = "hbase";
  spec.clients.needs_node_per_client = true;
  spec.paper = "F. Chang et al.: Bigtable: A Distributed Storage System for Structured Data, 2006";
  spec.groups = {{"regionserver", "the region servers, which serve reads and writes"},
                 {"master", "the masters, of which the active one assigns regions", 2},
                 {"zk", "the ZooKeeper ensemble"},
                 {"namenode", "the replicas of the HDFS NameNode", 1},
                 {"datanode", "the HDFS DataNodes, which store logs and store files"}};
  declare_options(spec, settings, variants);
  spec.clients.workloads = {"register", "rw-register"};
  spec.clients.checkers = {{"rw-register", ""}};
  spec.admin.commands = {{"move",
                          "moves the region that contains a key to a region server",
                          "{operator: move, key: x, to: n3}",
                          {{"key"}, {"to", "node"}}}};
  spec.validate_settings = validate_settings;
  spec.fuzz = fuzz_spec;
  spec.boot = boot;
  spec.client = client_factory<WorkloadClient>(config_of);
  spec.admin.run_command = run_command;
  spec.properties = [](const Cluster& cluster) -> std::unique_ptr<Properties> {
    const Config config = config_of(cluster);
    auto properties = std::make_unique<CombinedProperties>();
    properties->add(
        std::make_unique<RegionProperties>(cluster.world, config, cluster.group("master")));
    zookeeper::add_properties(*properties, cluster.world);
    gfs::add_properties(*properties, cluster.world, config.hdfs);
    return properties;
  };
  spec.diagrams.watch_states = states_after<EditReached, RegionChanged>(state_of);
  add_names(spec);
  return spec;
}

}  // namespace ordeal::protocols::hbase
