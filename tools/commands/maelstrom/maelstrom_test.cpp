#include "tools/commands/maelstrom/maelstrom_test.hpp"

#include <algorithm>
#include <charconv>
#include <cmath>
#include <filesystem>

#include "tools/backends/maelstrom/requests.hpp"
#include "tools/core/support/json.hpp"
#include "tools/core/support/text.hpp"
#include "tools/core/workload/workload_spec.hpp"

namespace ordeal::tools {
namespace {

// Parses argument values and records the first error.
class MaelstromArgs {
 public:
  explicit MaelstromArgs(const Invocation& call) : call_(call) {}

  const Status& status() const { return status_; }

  double number(const Flag& flag, double default_value) {
    return call_.has(flag) ? parse_number(flag, *call_.value(flag)) : default_value;
  }
  std::int64_t count(const Flag& flag, std::int64_t default_value) {
    return call_.has(flag) ? parse_count(flag, *call_.value(flag)) : default_value;
  }
  double parse_number(const Flag& flag, const std::string& word) {
    double value = 0;
    const char* end = word.data() + word.size();
    const auto [rest, error] = std::from_chars(word.data(), end, value);
    if (error != std::errc() || rest != end || value < 0) refuse(flag, "a number", word);
    return value;
  }
  std::int64_t parse_count(const Flag& flag, const std::string& word) {
    const double value = parse_number(flag, word);
    if (value < 1 || value != std::floor(value)) refuse(flag, "a positive integer", word);
    return static_cast<std::int64_t>(value);
  }
  void refuse(const Flag& flag, const std::string& wanted, const std::string& word) {
    if (status_.ok()) status_ = bad_value(flag.name, wanted, word);
  }
  // Refuses a flag that is given although the condition under which it has an effect is not met.
  void require(const Flag& flag, bool is_met, const std::string& condition) {
    if (!call_.has(flag) || is_met || !status_.ok()) return;
    status_ = usage_error(
        "CLI006", std::string(flag.name) + " has no effect without " + condition + "; remove it");
  }

 private:
  const Invocation& call_;
  Status status_;
};

std::vector<std::string> node_names(const Invocation& call, MaelstromArgs& args) {
  if (call.has(flag::kNodes) && !call.has(flag::kNodeCount))
    return split_at_commas(*call.value(flag::kNodes));
  const std::int64_t count = args.count(flag::kNodeCount, 5);
  const int first = call.has(flag::kNodeCount) ? 0 : 1;  // matches Maelstrom's numbering
  std::vector<std::string> names;
  for (std::int64_t i = 0; i < count; ++i) names.push_back("n" + std::to_string(first + i));
  return names;
}

// Parses `--concurrency`. "4n" means four clients per node.
std::int64_t client_count(const Invocation& call, std::size_t nodes, MaelstromArgs& args) {
  const std::string word = call.value(flag::kConcurrency).value_or("1n");
  const bool is_per_node = word.ends_with('n');
  const std::int64_t count =
      args.parse_count(flag::kConcurrency, is_per_node ? word.substr(0, word.size() - 1) : word);
  return is_per_node ? count * static_cast<std::int64_t>(nodes) : count;
}

std::string milliseconds_text(double seconds) {
  return std::to_string(std::llround(seconds * 1000)) + "ms";
}

std::string latency_text(const Invocation& call, MaelstromArgs& args) {
  const double mean = args.number(flag::kLatency, 0) / 1000;
  const std::string kind = call.value(flag::kLatencyDist).value_or("constant");
  if (kind == "uniform") return "0ms.." + milliseconds_text(2 * mean);
  if (kind == "exponential") return "{kind: exponential, mean: " + milliseconds_text(mean) + "}";
  if (kind != "constant") args.refuse(flag::kLatencyDist, "constant, uniform or exponential", kind);
  return milliseconds_text(mean);
}

// Returns the kinds of fault for one nemesis. Like Jepsen's, the partitions cut both directions.
std::string nemesis_kinds(const std::string& nemesis, std::size_t nodes, MaelstromArgs& args) {
  if (nemesis == "partition") return nodes < 3 ? "[isolate]" : "[split, isolate, ring]";
  if (nemesis == "kill") return "[crash]";
  if (nemesis != "pause") args.refuse(flag::kNemesis, "partition, kill or pause", nemesis);
  return "[pause]";
}

// Returns one generator for each nemesis. As in Jepsen, the first partition starts at once. The
// first kill or pause waits until the programs have state to lose, but still fits the time limit.
std::string faults_text_of(const Invocation& call, std::size_t nodes, double time_limit,
                           MaelstromArgs& args) {
  const double interval = args.number(flag::kNemesisInterval, 10);
  std::string text;
  for (const std::string& nemesis : split_at_commas(call.value(flag::kNemesis).value_or(""))) {
    const double first = nemesis == "partition" ? 0 : std::min(interval, time_limit) / 2;
    text += "  - {first: " + milliseconds_text(first) + ", every: " + milliseconds_text(interval) +
            ".." + milliseconds_text(3 * interval) +
            ", random: " + nemesis_kinds(nemesis, nodes, args) +
            ", for: " + milliseconds_text(interval / 2) + ".." +
            milliseconds_text(interval * 3 / 2) + ", max_down: all}\n";
  }
  // A correct solution may send no message between its nodes, so that a partition drops nothing.
  if (call.value(flag::kNemesis) == "partition") text += "evidence: {faults: optional}\n";
  return text.empty() ? text : "faults:\n" + text;
}

void refuse_flags_without_effect(const Invocation& call, const ExecWorkload& workload,
                                 MaelstromArgs& args) {
  const bool has_transactions = workload.maelstrom.starts_with("txn");
  args.require(flag::kNemesisInterval, call.has(flag::kNemesis), "--nemesis");
  args.require(flag::kLatencyDist, call.has(flag::kLatency), "--latency");
  args.require(flag::kKeyCount, workload.has_keys, "a workload with keys");
  args.require(flag::kMaxTxnLength, has_transactions, "a txn workload");
  args.require(flag::kConsistencyModels, has_transactions, "a txn workload");
}

std::string checks_text_of(const Invocation& call, const ExecWorkload& workload,
                           MaelstromArgs& args) {
  std::string text;
  if (workload.maelstrom.starts_with("txn") && call.has(flag::kConsistencyModels)) {
    for (const std::string& model : split_at_commas(*call.value(flag::kConsistencyModels))) {
      text += "  - " + model + "\n";
    }
  }
  const auto checkers = find_workload(workload.name)->checkers;
  if (text.empty() && !checkers.empty()) text = "  - " + std::string(checkers.front()) + "\n";
  if (call.has(flag::kAvailability)) {
    const double share =
        *call.value(flag::kAvailability) == "total" ? 1 : args.number(flag::kAvailability, 0);
    text += "  - goodput: {at_least: " + std::to_string(std::lround(share * 100)) + "%}\n";
  }
  return "check:\n" + text + "  - cost\n";
}

std::string workload_text_of(const Invocation& call, const ExecWorkload& workload,
                             std::int64_t clients, MaelstromArgs& args) {
  const double rate = args.number(flag::kRate, 5);
  const auto per_minute = std::llround(rate * 60 / static_cast<double>(clients));
  std::string text = "workload:\n  kind: " + std::string(workload.name) +
                     "\n  rate: " + std::to_string(std::max(per_minute, 1LL)) + "/min\n";
  if (workload.has_keys && call.has(flag::kKeyCount)) {
    text += "  keys: " + std::to_string(args.count(flag::kKeyCount, 3)) + "\n";
  }
  if (workload.maelstrom.starts_with("txn") && call.has(flag::kMaxTxnLength)) {
    text += "  parts_max: " + std::to_string(args.count(flag::kMaxTxnLength, 4)) + "\n";
  }
  // Maelstrom's counters need only be eventually consistent, so check just the final reads.
  if (workload.name == "counter") text += "  mix: {add: 100%}\n";
  if (workload.maelstrom == "pn-counter") text += "  subtract_max: 5\n";
  return text + "  final_reads: all\n";
}

}  // namespace

Result<std::string> scenario_of(const Invocation& call) {
  MaelstromArgs args(call);
  const std::string name = call.value(flag::kWorkload).value_or("lin-kv");
  const ExecWorkload* workload = find_exec_workload(name);
  if (workload == nullptr) {
    const std::string known = joined(exec_workloads(), ", ", &ExecWorkload::maelstrom);
    return bad_value(flag::kWorkload.name, "one of " + known, name);
  }
  refuse_flags_without_effect(call, *workload, args);
  Args command = call.positionals;
  command[0] =
      std::filesystem::absolute(*call.value(flag::kBin)).lexically_normal();  // instead of "test"
  const std::vector<std::string> nodes = node_names(call, args);
  const std::int64_t clients = client_count(call, nodes.size(), args);
  const double time = args.number(flag::kTimeLimit, 60);
  std::string text = "sim: 1\nscenario: " + name + "\nnodes:\n  ids: [" + joined(nodes, ", ") +
                     "]\n  exec: " + compact_json(Json(command)) + "\n";
  if (call.has(flag::kTopology))
    text += "  settings: {topology: " + *call.value(flag::kTopology) + "}\n";
  text += "clients: {count: " + std::to_string(clients) + ", timeout: 5s}\n";
  if (call.has(flag::kLatency)) text += "network: {latency: " + latency_text(call, args) + "}\n";
  text += workload_text_of(call, *workload, clients, args);
  text += "time: {run: " + milliseconds_text(time) + ", recover: 20s}\n";
  text += faults_text_of(call, nodes.size(), time, args);
  text += checks_text_of(call, *workload, args);
  ORDEAL_TRY(args.status());
  return text;
}

}  // namespace ordeal::tools
