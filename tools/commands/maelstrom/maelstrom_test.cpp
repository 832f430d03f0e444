#include "tools/commands/maelstrom/maelstrom_test.hpp"

#include <algorithm>
#include <charconv>
#include <cmath>
#include <filesystem>
#include <sstream>

#include "tools/backends/maelstrom/requests.hpp"
#include "tools/core/support/json.hpp"
#include "tools/core/workload/workload_spec.hpp"

namespace ordeal::tools {
namespace {

using Argument = std::optional<std::string>;

// Parses argument values and records the first error.
class MaelstromArgs {
 public:
  explicit MaelstromArgs(std::string& problem) : problem_(problem) {}

  double number(const char* flag, const Argument& word, double default_value) {
    if (!word) return default_value;
    double value = 0;
    const char* end = word->data() + word->size();
    const auto [rest, error] = std::from_chars(word->data(), end, value);
    if (error != std::errc() || rest != end || value < 0) refuse(flag, "a number", *word);
    return value;
  }
  std::int64_t count(const char* flag, const Argument& word, std::int64_t default_value) {
    const double value = number(flag, word, static_cast<double>(default_value));
    if (value < 1 || value != std::floor(value)) refuse(flag, "a positive integer", *word);
    return static_cast<std::int64_t>(value);
  }
  void refuse(const std::string& flag, const std::string& wanted, const std::string& word) {
    if (problem_.empty()) problem_ = flag + " takes " + wanted + ", not \"" + word + '"';
  }
  // Refuses a flag that is given although the condition under which it has an effect is not met.
  void require(const std::string& flag, const Argument& word, bool is_met,
               const std::string& condition) {
    if (!word || is_met || !problem_.empty()) return;
    problem_ = flag + " has no effect without " + condition + "; remove it";
  }

 private:
  std::string& problem_;
};

std::vector<std::string> split_at_commas(const std::string& text) {
  std::vector<std::string> args;
  std::istringstream stream(text);
  for (std::string word; std::getline(stream, word, ',');) {
    word.erase(0, word.find_first_not_of(' '));
    word.erase(word.find_last_not_of(' ') + 1);
    if (!word.empty()) args.push_back(word);
  }
  return args;
}

std::string list_text_of(const std::vector<std::string>& args) {
  std::string text;
  for (const std::string& word : args) text += (text.empty() ? "" : ", ") + word;
  return "[" + text + "]";
}

std::vector<std::string> node_names(const MaelstromTest& test, MaelstromArgs& args) {
  if (test.nodes && !test.node_count) return split_at_commas(*test.nodes);
  const std::int64_t count = args.count("--node-count", test.node_count, 5);
  const int first = test.node_count ? 0 : 1;  // matches Maelstrom's numbering
  std::vector<std::string> names;
  for (std::int64_t i = 0; i < count; ++i) names.push_back("n" + std::to_string(first + i));
  return names;
}

// Parses `--concurrency`. "4n" means four clients per node.
std::int64_t client_count(const MaelstromTest& test, std::size_t nodes, MaelstromArgs& args) {
  const std::string word = test.concurrency.value_or("1n");
  const bool is_per_node = word.ends_with('n');
  const std::int64_t count =
      args.count("--concurrency", is_per_node ? word.substr(0, word.size() - 1) : word, 1);
  return is_per_node ? count * static_cast<std::int64_t>(nodes) : count;
}

std::string milliseconds_text(double seconds) {
  return std::to_string(std::llround(seconds * 1000)) + "ms";
}

std::string latency_text(const MaelstromTest& test, MaelstromArgs& args) {
  const double mean = args.number("--latency", test.latency, 0) / 1000;
  const std::string kind = test.latency_dist.value_or("constant");
  if (kind == "uniform") return "0ms.." + milliseconds_text(2 * mean);
  if (kind == "exponential") return "{kind: exponential, mean: " + milliseconds_text(mean) + "}";
  if (kind != "constant") args.refuse("--latency-dist", "constant, uniform or exponential", kind);
  return milliseconds_text(mean);
}

// Returns the kinds of fault for one nemesis. Like Jepsen's, the partitions cut both directions.
std::string nemesis_kinds(const std::string& nemesis, std::size_t nodes, MaelstromArgs& args) {
  if (nemesis == "partition") return nodes < 3 ? "[isolate]" : "[split, isolate, ring]";
  if (nemesis == "kill") return "[crash]";
  if (nemesis != "pause") args.refuse("--nemesis", "partition, kill or pause", nemesis);
  return "[pause]";
}

// Returns one generator for each nemesis. As in Jepsen, the first partition starts at once. The
// first kill or pause waits until the programs have state to lose, but still fits the time limit.
std::string faults_text_of(const MaelstromTest& test, std::size_t nodes, double time_limit,
                           MaelstromArgs& args) {
  const double interval = args.number("--nemesis-interval", test.nemesis_interval, 10);
  std::string text;
  for (const std::string& nemesis : split_at_commas(test.nemesis.value_or(""))) {
    const double first = nemesis == "partition" ? 0 : std::min(interval, time_limit) / 2;
    text += "  - {first: " + milliseconds_text(first) + ", every: " + milliseconds_text(interval) +
            ".." + milliseconds_text(3 * interval) +
            ", random: " + nemesis_kinds(nemesis, nodes, args) +
            ", for: " + milliseconds_text(interval / 2) + ".." +
            milliseconds_text(interval * 3 / 2) + ", max_down: all}\n";
  }
  return text.empty() ? text : "faults:\n" + text;
}

void refuse_flags_without_effect(const MaelstromTest& test, const ExecWorkload& workload,
                                 MaelstromArgs& args) {
  const bool has_transactions = workload.maelstrom.starts_with("txn");
  args.require("--nemesis-interval", test.nemesis_interval, test.nemesis.has_value(), "--nemesis");
  args.require("--latency-dist", test.latency_dist, test.latency.has_value(), "--latency");
  args.require("--key-count", test.key_count, workload.has_keys, "a workload with keys");
  args.require("--max-txn-length", test.max_txn_length, has_transactions, "a txn workload");
  args.require("--consistency-models", test.consistency_models, has_transactions, "a txn workload");
}

std::string checks_text_of(const MaelstromTest& test, const ExecWorkload& workload,
                           MaelstromArgs& args) {
  std::string text;
  if (workload.maelstrom.starts_with("txn") && test.consistency_models) {
    for (const std::string& model : split_at_commas(*test.consistency_models)) {
      text += "  - " + model + "\n";
    }
  }
  const auto checkers = find_workload(workload.name)->checkers;
  if (text.empty() && !checkers.empty()) text = "  - " + std::string(checkers.front()) + "\n";
  if (test.availability) {
    const double share =
        *test.availability == "total" ? 1 : args.number("--availability", test.availability, 0);
    text += "  - available: {at_least: " + std::to_string(std::lround(share * 100)) + "%}\n";
  }
  return "check:\n" + text + "  - cost\n";
}

std::string workload_text_of(const MaelstromTest& test, const ExecWorkload& workload,
                             std::int64_t clients, MaelstromArgs& args) {
  const double rate = args.number("--rate", test.rate, 5);
  const auto per_minute = std::llround(rate * 60 / static_cast<double>(clients));
  std::string text = "workload:\n  kind: " + std::string(workload.name) +
                     "\n  rate: " + std::to_string(std::max(per_minute, 1LL)) + "/min\n";
  if (workload.has_keys && test.key_count) {
    text += "  keys: " + std::to_string(args.count("--key-count", test.key_count, 3)) + "\n";
  }
  if (workload.maelstrom.starts_with("txn") && test.max_txn_length) {
    text +=
        "  parts_max: " + std::to_string(args.count("--max-txn-length", test.max_txn_length, 4)) +
        "\n";
  }
  // Maelstrom's counters need only be eventually consistent, so check just the final reads.
  if (workload.name == "counter") text += "  mix: {add: 100%}\n";
  if (workload.maelstrom == "pn-counter") text += "  subtract_max: 5\n";
  return text + "  final_reads: all\n";
}

}  // namespace

std::string scenario_of(const MaelstromTest& test, std::string& problem) {
  MaelstromArgs args(problem);
  const std::string name = test.workload.value_or("lin-kv");
  const ExecWorkload* workload = find_exec_workload(name);
  if (workload == nullptr) {
    std::string known;
    for (const ExecWorkload& each : exec_workloads()) {
      known += (known.empty() ? "" : ", ") + std::string(each.maelstrom);
    }
    args.refuse("--workload", "one of " + known, name);
    return "";
  }
  refuse_flags_without_effect(test, *workload, args);
  std::vector<std::string> command = test.arguments;
  command.insert(command.begin(), std::filesystem::absolute(*test.bin).lexically_normal());
  const std::vector<std::string> nodes = node_names(test, args);
  const std::int64_t clients = client_count(test, nodes.size(), args);
  const double time = args.number("--time-limit", test.time_limit, 60);
  std::string text = "sim: 1\nscenario: " + name + "\nnodes:\n  ids: " + list_text_of(nodes) +
                     "\n  exec: " + compact_json(Json(command)) + "\n";
  if (test.topology) text += "  settings: {topology: " + *test.topology + "}\n";
  text += "clients: {count: " + std::to_string(clients) + ", timeout: 5s}\n";
  if (test.latency) text += "network: {latency: " + latency_text(test, args) + "}\n";
  text += workload_text_of(test, *workload, clients, args);
  text += "time: {run: " + milliseconds_text(time) + ", recover: 20s}\n";
  text += faults_text_of(test, nodes.size(), time, args);
  text += checks_text_of(test, *workload, args);
  return text;
}

}  // namespace ordeal::tools
