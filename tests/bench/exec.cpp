// Benchmarks nodes written in Python: round trips through an echo node, compared with a bare loop
// over the same pipes, and one typical run.

#include <fcntl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <string>

#include "tests/bench/bench.hpp"
#include "tools/core/run/run.hpp"
#include "tools/core/scenario/load.hpp"
#include "tools/core/scenario/print.hpp"

namespace ordeal::bench {
namespace {

constexpr int kTrips = 10'000;

constexpr const char* kEcho = R"(
import json, sys
for line in sys.stdin:
    asked = json.loads(line)
    body = {"type": asked["body"]["type"] + "_ok", "in_reply_to": asked["body"]["msg_id"]}
    body["echo"] = asked["body"].get("echo")
    print(json.dumps({"src": asked["dest"], "dest": asked["src"], "body": body}), flush=True)
)";

// Baseline: writes one line and reads one line at a time, relying on exactly one response per
// request.
double bare_trips() {
  std::array<int, 2> down{};
  std::array<int, 2> up{};
  if (::pipe2(down.data(), O_CLOEXEC) != 0 || ::pipe2(up.data(), O_CLOEXEC) != 0) return 0;
  const pid_t echo = ::fork();
  if (echo == 0) {
    ::dup2(down[0], STDIN_FILENO);
    ::dup2(up[1], STDOUT_FILENO);
    ::execlp("python3", "python3", "-c", kEcho, nullptr);
    ::_exit(1);
  }
  const std::string asked =
      R"({"src":"c1","dest":"n1","body":{"type":"echo","msg_id":1,"echo":"Please echo 101"}})"
      "\n";
  std::array<char, 4096> answer{};
  double trips = 0;
  for (; trips < kTrips; ++trips) {
    if (::write(down[1], asked.data(), asked.size()) < 0) break;
    if (::read(up[0], answer.data(), answer.size()) <= 0) break;
  }
  for (const int end : {down[0], down[1], up[0], up[1]}) ::close(end);
  ::waitpid(echo, nullptr, 0);
  return trips;
}

tools::RunResult run(const std::string& text) {
  const tools::Scenario scenario =
      tools::load_scenario_text("bench.yaml", text, {}, {}, {.allows_programs = true})
          .scenario.value();
  return run_scenario(scenario, scenario.backend->spec(), {});
}

double simulated_trips() {
  const std::string command = "[python3, -c, " + tools::yaml_quoted(kEcho) + ']';
  return static_cast<double>(run("sim: 1\nnodes: {count: 1, exec: " + command +
                                 "}\nclients: {count: 1}\nworkload: {kind: echo, operations: " +
                                 std::to_string(kTrips) + "}\ntime: {run: 1000s, recover: 0s}\n")
                                 .clients.operations_ok);
}

bool broadcast() {
  return run("sim: 1\nnodes: {count: 5, exec: [python3, "
             "tools/examples/templates/python/broadcast.py]}\n"
             "clients: {count: 5}\nworkload: {kind: broadcast, rate: 20/s, final_reads: all}\n"
             "time: {run: 20s, recover: 10s}\n"
             "faults: [{every: 5s..10s, random: [partition], for: 2s..5s}]\n")
             .verdict == tools::RunVerdict::pass;
}

}  // namespace

void bench_exec(Table& table) {
  table.rate("exec_round_trips", "round trips/s", "a Python echo node", &simulated_trips,
             {"a bare loop over the same pipes", "round trips/s", &bare_trips, "0.8"});
  table.rate("exec_broadcasts", "runs/s",
             "five nodes in Python, 20 s, 100 operations/s, partitions",
             [] { return broadcast() ? 1.0 : 0.0; });
}

}  // namespace ordeal::bench
