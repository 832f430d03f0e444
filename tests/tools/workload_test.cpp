// Tests every workload against a correct store: its requests, how they appear in the history, and
// that a client's requests do not depend on the other clients.

#include "tools/core/run/workload.hpp"

#include <doctest/doctest.h>

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "checkers/registry/history_checker.hpp"
#include "checkers/registry/registry.hpp"
#include "tests/tools/store_protocol.hpp"
#include "tools/core/run/check_run.hpp"
#include "tools/core/run/run.hpp"
#include "tools/core/scenario/load.hpp"
#include "tools/core/scenario/sample.hpp"

namespace ordeal::tools {
namespace {

using checkers::History;
using checkers::Operation;
using checkers::Value;

Scenario scenario(const std::string& workload, const std::string& more = "") {
  const bool is_set = workload.starts_with("set") || workload.starts_with("broadcast");
  const std::string variant = is_set ? ", variant: sets" : "";
  const std::string text =
      "sim: 1\nnodes: {count: 1, run: store" + variant +
      "}\ntime: {run: 2s, recover: 1s}\nworkload: {rate: 50/s, kind: " + workload + "}\n" + more;
  const LoadedScenario loaded = load_scenario_text("test.yaml", text, {store_test::spec()});
  REQUIRE(loaded.scenario.has_value());
  return *loaded.scenario;
}

// The test store lacks etcd's revisions and leases, Kafka's transactions and a graph of services.
const std::set<std::string_view> kUnserved = {"requests", "watch", "lease", "log-transactions"};

RunResult run(const Scenario& scenario, std::uint64_t seed = 1) {
  CAPTURE(seed);
  RunOptions options;
  options.seed = seed;
  options.keep_events = true;
  RunResult result = run_scenario(scenario, store_test::spec(), options);
  REQUIRE_MESSAGE(!result.failure, result.failure->text());
  CHECK(result.clients.operations > 60);
  CHECK(result.clients.operations_ok > 50);
  return result;
}

std::vector<Value> elements(const History& history, Value list) {
  REQUIRE(list.is_list());
  const auto view = history.values().elements_of(list);
  return {view.begin(), view.end()};
}

std::string word(const History& history, Value value) { return history.values().plain(value); }

// Returns the micro-operations of all successful transactions as [function key value].
std::vector<std::vector<Value>> ok_parts(const History& history) {
  std::vector<std::vector<Value>> parts;
  for (const Operation& operation : history.operations()) {
    CHECK(operation.function == checkers::Function::txn);
    CHECK(history.key_text(operation.key).empty());
    const std::vector<Value> asked = elements(history, operation.input);
    CHECK(asked.size() >= 1);
    CHECK(asked.size() <= 4);
    for (const Value part : asked) {
      const std::vector<Value> triple = elements(history, part);
      REQUIRE(triple.size() == 3);
      if (word(history, triple[0]) == "r") CHECK(triple[2].is_nil());
    }
    if (!operation.is_ok()) continue;
    CHECK(elements(history, operation.output).size() == asked.size());
    for (const Value part : elements(history, operation.output)) {
      parts.push_back(elements(history, part));
    }
  }
  return parts;
}

TEST_CASE("register: no value is written twice") {
  const RunResult result = run(scenario("register"));
  std::set<std::int64_t> written;
  for (const Operation& operation : result.history.operations()) {
    if (operation.function == checkers::Function::read) continue;
    CHECK(written.insert(operation.input.as_integer()).second);
  }
}

TEST_CASE("set: elements are added once each, and a read is a list of them") {
  const RunResult result = run(scenario("set, keys: 2"));
  std::set<std::int64_t> added;
  std::size_t longest = 0;
  for (const Operation& operation : result.history.operations()) {
    if (operation.function == checkers::Function::add) {
      CHECK(added.insert(operation.input.as_integer()).second);
    } else if (operation.is_ok()) {
      const std::vector<Value> seen = elements(result.history, operation.output);
      for (const Value element : seen) CHECK(added.contains(element.as_integer()));
      longest = std::max(longest, seen.size());
    }
  }
  CHECK(longest > 10);
}

TEST_CASE("counter: small numbers are added, and a read is their sum") {
  const RunResult result = run(scenario("counter, add_max: 3"));
  std::int64_t sum = 0;
  for (const Operation& operation : result.history.operations()) {
    if (operation.function != checkers::Function::add) continue;
    CHECK(operation.input.as_integer() >= 1);
    CHECK(operation.input.as_integer() <= 3);
    sum += operation.input.as_integer();
  }
  CHECK(result.history.operations().back().output == Value::integer(sum));
}

TEST_CASE("register: a delete is a write of nil") {
  const std::string mix = ", mix: {read: 50%, write: 30%, delete: 20%}";
  const RunResult result = run(scenario("register, keys: 1" + mix, "check: [linearizable]\n"));
  CHECK(result.verdict == RunVerdict::pass);
  std::size_t deletes = 0;
  for (const Operation& operation : result.history.operations()) {
    deletes += operation.function == checkers::Function::write && operation.input.is_nil();
  }
  CHECK(deletes > 5);
}

TEST_CASE("counter: decrements occur when the scenario enables them") {
  const RunResult result = run(scenario("counter, add_max: 2, subtract_max: 4"));
  std::set<std::int64_t> added;
  for (const Operation& operation : result.history.operations()) {
    if (operation.function == checkers::Function::add) added.insert(operation.input.as_integer());
  }
  CHECK(added == std::set<std::int64_t>{-4, -3, -2, -1, 1, 2});
}

TEST_CASE("queue: the queue is drained at the end") {
  const RunResult result = run(scenario("queue, mix: {enqueue: 80%, dequeue: 20%}"));
  std::size_t inside = 0;
  for (const Operation& operation : result.history.operations()) {
    if (operation.function == checkers::Function::enqueue) {
      ++inside;
    } else if (!operation.output.is_nil()) {
      --inside;
    }
  }
  CHECK(inside == 0);
}

TEST_CASE("lock: the holder writes with its fencing token, then releases the lock") {
  const RunResult result = run(scenario("lock"));
  const History& history = result.history;
  std::map<std::string, std::int64_t> held;  // keyed by process
  std::size_t writes = 0;
  for (const Operation& operation : history.operations()) {
    const std::string process = history.process_text(operation.process);
    if (operation.function == checkers::Function::acquire) {
      CHECK_FALSE(held.contains(process));
      if (operation.is_ok()) held[process] = operation.output.as_integer();
    } else if (operation.function == checkers::Function::release) {
      CHECK(held.erase(process) == 1);
    } else {
      CHECK(elements(history, operation.input)[0].as_integer() == held[process]);
      ++writes;
    }
  }
  CHECK(writes > 10);
}

TEST_CASE("bank: every read sees all accounts and the full total; no account is overdrawn") {
  for (const char* variant : {"", "silent"}) {
    CAPTURE(variant);
    Scenario bank = scenario("bank, accounts: 3, balance: 20, transfer_max: 9");
    bank.variant = variant;
    const RunResult result = run(bank);
    const History& history = result.history;
    int transfers = 0;
    int refused = 0;
    for (const Operation& operation : history.operations()) {
      if (history.function_name(operation.function) == "transfer") {
        const std::vector<Value> words = elements(history, operation.input);
        REQUIRE(words.size() == 3);
        CHECK(words[0] != words[1]);
        CHECK(words[2].as_integer() >= 1);
        CHECK(words[2].as_integer() <= 9);
        ++transfers;
        refused += operation.is_fail() ? 1 : 0;
        continue;
      }
      CHECK(operation.function == checkers::Function::read);
      const std::vector<Value> pairs = elements(history, operation.output);
      CHECK(pairs.size() == 3);
      std::int64_t total = 0;
      for (const Value pair : pairs) {
        const std::vector<Value> account = elements(history, pair);
        // If the transaction that opens the accounts is indeterminate, its accounts are not reused.
        CHECK(word(history, account[0])[0] == (bank.variant.empty() ? 'a' : 'b'));
        CHECK(account[1].as_integer() >= 0);
        total += account[1].as_integer();
      }
      CHECK(total == 60);
    }
    CHECK(transfers > 30);
    CHECK(refused > 0);
  }
}

TEST_CASE("list-append: values are appended once, and reads return a list or nil") {
  const RunResult result = run(scenario("list-append, transactions_per_key: 8"));
  std::set<std::int64_t> appended;
  std::set<std::string> keys;
  std::size_t short_lists = 0;
  for (const std::vector<Value>& part : ok_parts(result.history)) {
    keys.insert(word(result.history, part[1]));
    if (word(result.history, part[0]) == "append") {
      CHECK(appended.insert(part[2].as_integer()).second);
    } else {
      CHECK(word(result.history, part[0]) == "r");
      const bool is_list = part[2].is_list();
      CHECK((is_list || part[2].is_nil()));
      if (is_list && elements(result.history, part[2]).size() == 1) ++short_lists;
    }
  }
  CHECK(short_lists > 0);
  CHECK(keys.size() > 20);
  CHECK(keys.contains("x"));
  CHECK(keys.contains("k22"));
}

TEST_CASE("rw-register: values are written once, and a read is one of them") {
  const RunResult result = run(scenario("rw-register"));
  std::set<std::int64_t> written;
  std::size_t read = 0;
  for (const std::vector<Value>& part : ok_parts(result.history)) {
    if (word(result.history, part[0]) == "w") {
      CHECK(written.insert(part[2].as_integer()).second);
    } else if (!part[2].is_nil()) {
      CHECK(part[2].is_integer());
      ++read;
    }
  }
  CHECK(read > 20);
}

// Returns the keys that `process` read after all faults were healed.
std::vector<std::string> final_reads(const RunResult& result, const std::string& process) {
  const History& history = result.history;
  std::vector<std::string> keys;
  for (const Operation& operation : history.operations()) {
    if (operation.invoked_ns < 2'500'000'000 || history.process_text(operation.process) != process)
      continue;
    keys.push_back(history.key_text(operation.key));
  }
  return keys;
}

TEST_CASE("final reads of each key are made by no process, one process or every process") {
  const std::vector<std::string> every = {"x", "y", "z", "k4"};
  const std::vector<std::string> none;
  for (const char* readers : {"none", "one", "all"}) {
    CAPTURE(readers);
    const RunResult result =
        run(scenario("register, keys: 4, final_reads: " + std::string(readers)));
    CHECK(final_reads(result, "c1") == (readers == std::string("none") ? none : every));
    CHECK(final_reads(result, "c2") == (readers == std::string("all") ? every : none));
  }
}

TEST_CASE("final reads are marked when a scenario requires only eventual consistency") {
  const auto marked = [](const std::string& checks) {
    const RunResult result =
        run(scenario("counter, keys: 2, final_reads: one", "check: " + checks));
    return std::ranges::count_if(result.history.operations(), &Operation::is_final);
  };
  CHECK(marked("[{counter: {model: eventual}}]") == 2);
  CHECK(marked("[convergence]") == 2);
  CHECK(marked("[counter]") == 0);
  CHECK(marked("[counter, convergence]") == 0);
}

// Returns the operations invoked on `machine`, in order.
std::vector<std::string> asked(const RunResult& result, const std::string& machine) {
  std::vector<std::string> texts;
  for (const sim::TraceEvent& event : result.trace.events) {
    if (!event.payload || !event.payload.holds<Invoked>()) continue;
    if (result.node_names[event.node.value] == machine) {
      texts.push_back(event.payload.get<Invoked>().operation.text);
    }
  }
  return texts;
}

TEST_CASE("adding a client does not change the other clients' requests") {
  for (const WorkloadSpec& entry : workload_table()) {
    CAPTURE(entry.name);
    // In these workloads, requests depend on earlier responses: a CAS's expected value, or whether
    // the lock is held.
    if (entry.name == "register" || entry.name == "lock" || entry.name == "recipes") continue;
    if (entry.name == "write-once") continue;  // all clients move to the next key together
    if (entry.name == "commands") continue;    // only for unmodified servers
    if (kUnserved.contains(entry.name)) continue;
    const std::string kind = std::string(entry.name) + ", final_reads: none";
    const RunResult two = run(scenario(kind, "clients: {count: 2}\n"));
    const RunResult three = run(scenario(kind, "clients: {count: 3}\n"));
    std::vector<std::string> before = asked(two, "c2");
    std::vector<std::string> after = asked(three, "c2");
    // The operations now have different latencies, so the client may issue slightly more or fewer.
    const std::size_t shared = std::min(before.size(), after.size());
    CHECK(shared > 50);
    before.resize(shared);
    after.resize(shared);
    CHECK(before == after);
  }
}

TEST_CASE("write-once moves all clients through the keys, and returns to earlier keys") {
  const RunResult result = run(scenario("write-once, operations_per_key: 5, final_reads: none"));
  std::set<std::string> keys;
  std::size_t issued = 0;
  std::size_t revisits = 0;
  for (const Operation& operation : result.history.operations()) {
    const std::string key(result.history.key_text(operation.key));
    keys.insert(key_name(issued / 5));
    CHECK(keys.contains(key));
    revisits += key != key_name(issued++ / 5);
  }
  CHECK((revisits > 0 && revisits < issued / 2));
}

TEST_CASE("the checkers that a workload names exist, and find nothing wrong with a good store") {
  for (const WorkloadSpec& entry : workload_table()) {
    CAPTURE(entry.name);
    if (entry.checkers.empty()) continue;  // the client checks an echo itself
    if (kUnserved.contains(entry.name)) continue;
    for (const std::string_view name : entry.checkers) {
      CAPTURE(name);
      REQUIRE(checkers::find_checker(name) != nullptr);
      const std::string check = "check: [" + std::string(name) + "]\n";
      const RunResult result = run(scenario(std::string(entry.name), check));
      CHECK(result.verdict == RunVerdict::pass);
    }
    const RunResult unspecified = run(scenario(std::string(entry.name)));
    REQUIRE(unspecified.checks.size() == 1);
    CHECK(unspecified.checks[0].name == entry.checkers.front());
  }
}

// Returns the diagnostics from loading the scenario. Empty if there are none.
std::string lint(const std::string& workload, const std::string& checker) {
  const bool is_set = workload == "set" || workload == "broadcast";
  const std::string variant = is_set ? ", variant: sets" : "";
  const LoadedScenario loaded =
      load_scenario_text("test.yaml",
                         "sim: 1\nnodes: {count: 1, run: store" + variant +
                             "}\nworkload: {kind: " + workload + "}\ncheck: [" + checker + "]\n",
                         {store_test::spec()});
  return loaded.diagnostics.empty() ? "" : loaded.diagnostics.front().message;
}

TEST_CASE("checker and workload incompatibilities are known before the run, for every pair") {
  for (const WorkloadSpec& entry : workload_table()) {
    CAPTURE(entry.name);
    if (entry.checkers.empty() || kUnserved.contains(entry.name)) continue;
    const std::string workload(entry.name);
    const Scenario plain = scenario(workload);
    const RunResult result = run(plain);
    std::size_t applicable = 0;
    for (const checkers::CheckerSpec& checker : checkers::checkers()) {
      CAPTURE(checker.name);
      Check check;
      check.name = checker.name;
      const std::string diagnostic = lint(workload, check.name);
      checkers::HistoryChecker history_checker(result.history,
                                               check_options_of(check, plain.workload));
      CHECK(diagnostic.empty() ==
            (history_checker.check(checker).verdict == checkers::Verdict::valid));
      if (diagnostic.empty()) ++applicable;
      if (diagnostic.empty()) continue;
      CHECK(diagnostic.starts_with(check.name + " cannot check the workload " + workload + ": "));
    }
    CHECK(applicable > 0);
  }
  CHECK(lint("register", "linearizable: {model: queue}") != "");
}

TEST_CASE("the bank checker knows the workload's initial total") {
  const RunResult result = run(scenario("bank, accounts: 4, balance: 30"));
  REQUIRE(result.checks.size() == 1);
  REQUIRE(result.checks[0].report.has_value());
  CHECK(result.checks[0].report->switches.front().second == "120");
}

TEST_CASE("with zero operations, the only request opens the bank") {
  RunOptions options;
  options.seed = 3;
  Scenario quiet = scenario("bank, operations: 0, final_reads: none");
  const RunResult result = run_scenario(quiet, store_test::spec(), options);
  CHECK(result.clients.operations == 0);
  CHECK(result.trace.event_count < 15);
}

}  // namespace
}  // namespace ordeal::tools
