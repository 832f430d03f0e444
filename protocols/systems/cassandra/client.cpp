#include "protocols/systems/cassandra/client.hpp"

#include <boost/describe/enum_from_string.hpp>

#include "protocols/lib/protocol_client.hpp"

namespace ordeal::protocols::cassandra {
namespace {

// Batches, indexes and views cannot use Paxos, which covers only one key.
Level without_paxos(Level level) { return level == Level::serial ? Level::quorum : level; }

class Driver final : public ProtocolClient<Options> {
 public:
  using ProtocolClient::ProtocolClient;

  Outcome perform(const Operation& operation) override {
    begin(operation.through);
    if (operation.function == Function::transaction) return transact(operation.parts);
    const std::string& key = operation.key;
    if (operation.function == Function::read) return read(key);
    Query query{Statement::update, options_.write, key, {{key, {next_timestamp()}}}};
    if (operation.function != Function::remove) query.rows[key].value = operation.value;
    if (operation.function == Function::cas) {
      query.level = Level::serial;
      query.condition = operation.expected;
    }
    return outcome_of(execute(query));
  }

  // Starts the timeout of an operation. If `through` names a node, it is the only coordinator.
  void begin(const std::string& through) {
    start_timeout();
    pinned_ = through.empty() ? nullptr : machine_.world().find(through);
  }

  // Sends `query`, and moves on to the next coordinator after a failure. A lightweight transaction
  // that may have taken effect is not repeated.
  QueryResult execute(Query query) {
    query.session = id_;
    machine_.emit(QueryProgress{query, {}});
    const bool writes = !query.rows.empty();
    const bool is_idempotent = !writes || query.level != Level::serial;
    Status status = Status::unavailable;
    while (has_time()) {
      query.sequence = ++sequence_;
      const sim::Duration timeout = client_.retries && is_idempotent
                                        ? std::min(time_left(), 5 * options_.rpc_timeout)
                                        : time_left();
      const QueryResult result =
          machine_.call(coordinator(), query, timeout).value_or(QueryResult{Status::timeout});
      if (result.status == Status::ok) machine_.emit(QueryProgress{query, result.rows});
      if (result.status == Status::ok || result.status == Status::not_applied) return result;
      if (writes && result.status == Status::timeout) status = Status::timeout;
      ++turn_;
      if (!client_.retries || (status == Status::timeout && !is_idempotent)) break;
      machine_.sleep(std::clamp(time_left(), {}, options_.rpc_timeout / 2));
    }
    return {status};
  }

 private:
  Outcome read(const std::string& key) {
    const QueryResult result = execute({Statement::select, options_.read,
                                        options_.read == Level::serial ? key : partition_of(key)});
    Outcome outcome = outcome_of(result);
    outcome.value = cell_of(result.rows, key).value;
    return outcome;
  }

  Outcome transact(const std::vector<MicroOperation>& parts) {
    Rows batch;
    std::vector<std::vector<std::int64_t>> values;
    for (const MicroOperation& part : parts) {
      std::vector<std::int64_t>& value = values.emplace_back();
      if (part.function == MicroFunction::write) {
        batch[part.key].value = part.value;
      } else if (part.function != MicroFunction::read) {
        return Outcome::failed("a batch can only read and write");
      } else if (batch.contains(part.key)) {
        value = {*batch[part.key].value};
      } else if (const Outcome outcome = read(part.key); outcome.type != OutcomeType::ok) {
        return outcome;
      } else if (outcome.value) {
        value = {*outcome.value};
      }
    }
    const Timestamp timestamp = next_timestamp();
    for (auto& row : batch) row.second.timestamp = timestamp;
    const bool is_logged = options_.logs_batches && batch.size() > 1;
    const Query query{is_logged ? Statement::logged_batch : Statement::update,
                      without_paxos(options_.write), "", batch};
    Outcome outcome = outcome_of(batch.empty() ? QueryResult{} : execute(query));
    if (outcome.type == OutcomeType::ok) outcome.parts = std::move(values);
    return outcome;
  }

  Outcome outcome_of(const QueryResult& result) const {
    if (result.status == Status::unavailable) return Outcome::failed("unavailable");
    if (result.status == Status::timeout) return Outcome::in_doubt("timeout");
    Outcome outcome =
        result.status == Status::ok ? Outcome::ok() : Outcome::refused("not the expected value");
    outcome.served_by = machine_.world().node(coordinator()).name();
    return outcome;
  }

  Timestamp next_timestamp() {
    return last_timestamp_ = std::max(last_timestamp_ + 1, timestamp_of(machine_.clock()));
  }
  sim::NodeId coordinator() const {
    return pinned_ != nullptr ? pinned_->id() : options_.nodes[turn_ % options_.nodes.size()];
  }

  std::uint64_t turn_ = id_;  // selects the coordinator
  std::uint64_t sequence_ = 0;
  Timestamp last_timestamp_ = 0;
  const sim::Node* pinned_ = nullptr;
};

std::string argument(const Command& command, const char* name) {
  const auto found = command.args.find(name);
  return found == command.args.end() ? "" : found->second;
}

CommandStatus change_ring(sim::Node& admin, const Options& options, const Command& command) {
  constexpr int kPolls = 30;
  const std::string name = argument(command, "node");
  const sim::Node* node = admin.world().find(name);
  if (node == nullptr || std::ranges::count(options.nodes, node->id()) == 0) {
    return name + " is not a Cassandra node";
  }
  ChangeRing request{RingChange::join, node->id()};
  boost::describe::enum_from_string(command.name.c_str(), request.change);
  for (int poll = 0; poll < kPolls; ++poll) {
    const auto status = admin.call(options.nodes.front(), request, options.rpc_timeout);
    if (status && !status->error.empty()) return status->error;
    if (status && status->is_done && poll > 0) return {};
    if (status && status->is_done) {
      return name + (request.change == RingChange::join ? " is already" : " is not") + " a member";
    }
    admin.sleep(options.rpc_timeout);
  }
  return "the change has not finished; it needs the seed and all remaining members";
}

CommandStatus select_by_digit(sim::Node& admin, const Options& options, const Command& command) {
  const bool uses_view = argument(command, "using") == "view";
  if (uses_view && !options.has_view) return "there is no view; add the setting `view: on`";
  const std::int64_t digit = argument(command, "digit").front() - '0';
  const Level level = without_paxos(options.read);
  Driver driver(admin, 0, options, {10 * options.rpc_timeout});
  driver.begin(argument(command, "through"));
  const QueryResult result =
      driver.execute(uses_view ? Query{Statement::select, level, view_partition(digit)}
                               : Query{Statement::select_by_index, level, "", {}, digit});
  if (result.status != Status::ok) return "unavailable";
  std::string keys;
  for (const auto& [key, cell] : result.rows) {
    if (cell.value)
      keys += (keys.empty() ? "" : " ") + key.substr(uses_view ? key.find('/') + 1 : 0);
  }
  if (keys.empty()) keys = "none";
  const std::string expected = argument(command, "returns");
  return expected.empty() || expected == keys ? CommandStatus()
                                              : "returned " + keys + ", not " + expected;
}

}  // namespace

std::unique_ptr<Client> make_client(sim::Node& machine, ProcessNumber process,
                                    const Options& options, const ClientOptions& client) {
  return std::make_unique<Driver>(machine, process, options, client);
}

std::vector<CommandSpec> command_specs() {
  const std::vector<CommandArgSpec> node = {{"node", "node"}};
  return {
      {"join", "adds a node to the ring; it streams its ranges from the replicas that lose them",
       "{operator: join, node: n4}", node},
      {"decommission", "removes a live node, which streams its ranges to their new replicas",
       "{operator: decommission, node: n4}", node},
      {"remove_node", "removes a dead node; the surviving replicas stream its ranges",
       "{operator: remove_node, node: n4}", node},
      {"select",
       "finds the keys whose value ends in a digit; fails unless they are those in `returns`, "
       "in order, or `none`",
       "{operator: select, digit: 1, using: index, returns: x y}",
       {{"digit", "0|1|2|3|4|5|6|7|8|9"},
        {"using", "index|view"},
        {"returns", "text", false},
        {"through", "node", false}}}};
}

CommandStatus run_command(sim::Node& admin, const Options& options, const Command& command) {
  return command.name == "select" ? select_by_digit(admin, options, command)
                                  : change_ring(admin, options, command);
}

}  // namespace ordeal::protocols::cassandra
