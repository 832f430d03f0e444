// Describes the `consumer_group` protocol, whose main node group runs StreamTask on a Kafka
// cluster.
#include "protocols/api/factories.hpp"
#include "protocols/api/variant.hpp"
#include "protocols/lib/protocol_client.hpp"
#include "protocols/systems/kafka/api.hpp"
#include "protocols/systems/kafka/processor_properties.hpp"
#include "protocols/systems/kafka/spec.hpp"

namespace ordeal::protocols::kafka {
namespace {

std::vector<Variant> group_variants(ProcessorOptions& options) {
  return {
      Variant("assign_before_revoke", options.rules.rebalance_waits,
              "a new member is assigned partitions that other members have not released: two "
              "consumers process one partition"),
      Variant("no_session_timeout", options.rules.expel_on_session_timeout,
              "a crashed member is never expelled: the next rebalance waits for it forever"),
      Variant("zombie_commits", options.rules.commit_is_fenced,
              "an expelled consumer can still commit offsets: records that its successor processed "
              "are processed again"),
      Variant("commit_last_offset", options.rules.commit_next_offset,
              "the last record's offset is committed instead of the next offset: each rebalance "
              "repeats a record"),
      Variant("start_at_log_end", options.rules.resumes_at_commit,
              "a partition's new owner starts at the end of the log: records that arrived during "
              "the rebalance are skipped"),
      Variant("retry_stores_twice", options.rules.deduplicate_retries,
              "output whose acknowledgment was lost is resent and written twice"),
      Variant("load_to_watermark", options.rules.load_to_log_end,
              "a new group coordinator loads its log only up to its high watermark: it forgets the "
              "latest commits"),
      Variant("ignore_pending_offsets", options.rules.await_pending_offsets,
              "a partition's new owner does not wait for offsets in an open transaction: it "
              "repeats that transaction's records (before KIP-447)")
          .needs(options.commit, CommitPoint::with_output),
  };
}

std::vector<Setting> processor_settings(ProcessorOptions& options) {
  return with_settings(
      {
          Setting::choice("commit", options.commit,
                          "the offset is committed before a batch is processed (at most once), "
                          "after its output is written (at least once), or in one transaction with "
                          "it (exactly once)"),
          Setting::count("partitions", options.inputs,
                         "number of input partitions; a record's partition is its value modulo "
                         "this number"),
          Setting::count("batch_max", options.batch_max,
                         "maximum records per fetch (max.poll.records)"),
          Setting::duration("work", options.work,
                            "time that a consumer needs to process one record"),
          Setting::timeout("poll", options.poll, "polling interval of an idle consumer"),
          Setting::timeout(
              "session", options.kafka.group.session,
              "a member without a heartbeat for this long is expelled (session.timeout.ms)"),
          Setting::timeout("poll_interval_max", options.kafka.group.poll_interval_max,
                           "a member that does not poll for this long stops its heartbeats "
                           "(max.poll.interval.ms)"),
          Setting::timeout(
              "broker_session", options.kafka.session,
              "a broker that is silent for longer is fenced (broker.session.timeout.ms)"),
      },
      options.kafka);
}

ProcessorOptions located_options(const Cluster& cluster) {
  ProcessorOptions options = processor_options_of(cluster);
  locate_servers(cluster, options.kafka);
  return options;
}

// Produces the group's input and reads its output, so a read returns the processed records.
class SetClient final : public ProtocolClient<ProcessorOptions> {
 public:
  using ProtocolClient::ProtocolClient;

  Outcome perform(const Operation& operation) override {
    const Deadline deadline = connection_.after(client_.timeout);
    if (operation.function == Function::add) {
      const Partition partition = static_cast<std::uint64_t>(operation.value) % options_.inputs;
      const auto offset = producer_.send(partition, {{operation.key, operation.value}}, deadline);
      return offset ? Outcome::ok() : Outcome::in_doubt("timeout");
    }
    const std::optional<Batch> batch =
        fetch(connection_, options_.output(), position_, {}, deadline);
    if (!batch) return Outcome::failed("timeout");
    position_ = batch->end;
    for (const auto& [offset, record] : batch->records) read_[record.key].push_back(record.value);
    machine_.emit(OutputRead{operation.key, position_});
    Outcome outcome = Outcome::ok();
    outcome.values = read_[operation.key];
    return outcome;
  }

 private:
  Connection connection_{machine_, options_.kafka, client_.retries};
  Producer producer_{connection_, id_ + 1};
  Offset position_ = 0;
  std::map<std::string, std::vector<std::int64_t>> read_;  // the output below `position_`
};

void watch_ownership(sim::World& world, const StateCallback& report_state) {
  world.watch<OwnershipChanged>([report_state](const OwnershipChanged& event, sim::Node& node) {
    StateRow row{"partitions", {}, 0};
    for (const Partition partition : event.partitions)
      row.cells.push_back(std::to_string(partition));
    report_state(node, {row});
  });
}

}  // namespace

ProcessorOptions processor_options_of(const Cluster& cluster) {
  ProcessorOptions options = parse_options(processor_settings, group_variants, cluster);
  options.kafka.group.rules = options.rules;
  options.kafka.rules.sequence_is_checked = options.rules.deduplicate_retries;
  options.kafka.partitions = options.inputs + 1;
  options.kafka.has_groups = true;
  options.kafka.has_transactions = options.commit == CommitPoint::with_output;
  return options;
}

ProtocolSpec consumer_group_spec() {
  ProtocolSpec spec;
  spec.name = "consumer_group";
  spec.clients.needs_node_per_client = true;
  spec.paper =
      "G. Wang and others: Consistency and Completeness: Rethinking Distributed Stream Processing "
      "in Apache Kafka, 2021";
  declare_options(spec, processor_settings, group_variants);
  spec.clients.workloads.emplace_back("set");
  // The output lags behind the input, and `commit` determines whether it may repeat or skip
  // records.
  spec.clients.checkers = {{"set", ""}};
  spec.groups = {{"member", "consumes the input and produces the output"}};
  spec.vocabulary.failpoints = {"output_unwritten", "output_written", "before_end"};
  spec.vocabulary.roles = std::vector<std::string>{"joining", "consumer"};
  spec.vocabulary.role_number = "epoch";
  spec.availability.min_healthy_nodes = [](const Settings&, std::size_t) { return std::size_t{1}; };
  spec.validate_settings = [](const Settings& values, std::size_t) {
    return validate_min_insync(parse_settings(processor_settings, values).kafka);
  };
  spec.fuzz = consumer_group_fuzz_spec;
  spec.boot = [](const Cluster& cluster, sim::NodeId node) {
    const ProcessorOptions options = located_options(cluster);
    return cluster.is_in("member", node) ? sim::runs<StreamTask>(options)
                                         : server_program(options.kafka, node);
  };
  spec.client = client_factory<SetClient>(located_options);
  spec.properties = [](const Cluster& cluster) {
    const ProcessorOptions options = located_options(cluster);
    auto properties = std::make_unique<CombinedProperties>();
    properties->add(std::make_unique<ProcessorProperties>(cluster.world, options));
    add_properties(*properties, cluster.world, options.kafka);
    return properties;
  };
  spec.diagrams.watch_states = watch_ownership;
  add_to_spec(spec, true, {{"before_end"}, "commit", "with_output"});
  return spec;
}

}  // namespace ordeal::protocols::kafka
