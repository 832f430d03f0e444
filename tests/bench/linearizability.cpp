// Benchmarks the linearizability checker on large histories of correct objects with always-busy
// clients, and on recorded histories if ORDEAL_SHARED_DATA names their directory.

#include <algorithm>
#include <array>
#include <cstdint>
#include <fstream>
#include <string>
#include <vector>

#include "checkers/formats/read_history.hpp"
#include "checkers/linearizability/linearizable.hpp"
#include "tests/bench/bench.hpp"
#include "tests/bench/object_history.hpp"
#include "tools/analysis/html/history_report.hpp"

namespace ordeal::bench {
namespace {

using namespace ordeal::checkers;

void measure(Table& table, const std::string& name, const Workload& workload,
             const std::string& beside) {
  const History history = object_history(workload);
  CheckOptions options;
  options.model = workload.model;
  const double before = reset_peak_bytes();
  const double begin = processor_seconds();
  const Report report = check_linearizable(history, options);
  const double seconds = processor_seconds() - begin;
  const double peak = peak_bytes();
  const std::string shown = std::string(verdict_name(report.verdict)) + "; " + beside;
  table.add("linearizability/" + name, seconds * 1e3, "ms", shown);
  table.add("linearizability/" + name + "/memory", peak - std::min(before, peak), "bytes",
            "beyond the history");
}

// Measures checking plus rendering the diagram, without file I/O.
void measure_diagram(Table& table, const std::string& name, const Workload& workload,
                     const std::string& beside) {
  const History history = object_history(workload);
  CheckOptions options;
  options.model = workload.model;
  options.keep_order = true;
  constexpr int kTimes = 5;
  std::size_t bytes = 0;
  const double begin = processor_seconds();
  for (int i = 0; i < kTimes; ++i) {
    const Report timed = check_linearizable(history, options);
    bytes = tools::history_report_html({"history", "jsonl", {{history, timed}}}).size();
  }
  const double seconds = (processor_seconds() - begin) / kTimes;
  const Report report = check_linearizable(history, options);
  const std::size_t drawn = tools::select_operations({history, report}).operations.size();
  table.add("linearizability/" + name + "/with diagram", seconds * 1e3, "ms", beside);
  table.add("linearizability/" + name + "/diagram", static_cast<double>(bytes), "bytes",
            std::to_string(drawn) + " operations drawn");
}

constexpr std::array<std::string_view, 6> kContainers = {"queue", "stack",   "priority-queue",
                                                         "set",   "counter", "append-list"};

// Uses many short lists for "append-list", because each read returns a whole list.
Workload workload_of(std::string_view model, std::uint64_t operations) {
  return {.model = model,
          .operations = operations,
          .clients = 20,
          .keys = model == "append-list" ? operations / 64 : 1};
}

void measure_containers(Table& table) {
  const std::array<std::string_view, kContainers.size()> peers = {
      "PolyLin 6990", "PolyLin 7110, unsound", "PolyLin 12600", "PolyLin 780", "none", "none"};
  for (std::size_t i = 0; i < kContainers.size(); ++i) {
    Workload workload = workload_of(kContainers[i], 1'000'000);
    const std::string name = std::string(kContainers[i]) + "/1M/20";
    measure(table, name, workload, std::string(peers[i]) + "; target 1000");
    workload.crash_per_mille = 1;
    measure(table, name + "/crashed", workload, "PolyLin: complete operations only; target 1000");
  }
}

void measure_recorded(Table& table, const std::string& folder, const std::string& model,
                      const std::string& beside) {
  const std::vector<std::string> paths = recorded_files(folder);
  double total = 0;
  double worst = 0;
  for (const std::string& path : paths) {
    std::ifstream file(path, std::ios::binary);
    const HistoryFile read = read_history(file);
    if (!read.history) continue;
    CheckOptions options;
    options.semantics = read.semantics;
    options.model = model;
    const double begin = processor_seconds();
    check_linearizable(*read.history, options);
    const double seconds = processor_seconds() - begin;
    total += seconds;
    worst = std::max(worst, seconds);
  }
  if (paths.empty()) return;
  table.add("linearizability/" + folder, total * 1e3, "ms",
            std::to_string(paths.size()) + " recorded; " + beside);
  table.add("linearizability/" + folder + "/worst", worst * 1e3, "ms");
}

// Measures four sizes, each ten times the previous one, to reveal growth faster than n log n.
void measure_growth(Table& table) {
  for (std::uint64_t operations = 10'000; operations <= 10'000'000; operations *= 10) {
    const std::string size = "/growth/" + std::to_string(operations);
    measure(table, "register" + size, {.operations = operations, .clients = 20}, "growth");
    for (const std::string_view model : kContainers) {
      if (operations > 1'000'000 && model != "queue") continue;
      measure(table, std::string(model) + size, workload_of(model, operations), "growth");
    }
  }
}

}  // namespace

void bench_linearizability(Table& table) {
  for (const std::uint64_t clients : {20u, 50u}) {
    measure(table, "register/10k/" + std::to_string(clients), {.clients = clients},
            "Porcupine: out of memory; target 10");
  }
  measure(table, "register/100k/5", {.operations = 100'000}, "Porcupine 3941; target 100");
  measure(table, "register/100k/5/stale", {.operations = 100'000, .stale = true},
          "Porcupine 12979; target 100");
  for (const std::uint64_t clients : {5u, 20u, 50u}) {
    measure(table, "register/1M/" + std::to_string(clients) + "/crashed",
            {.operations = 1'000'000, .clients = clients, .crash_per_mille = 1},
            "Porcupine: out of memory; target 1000");
  }
  measure(table, "register/1M/1000 keys", {.operations = 1'000'000, .clients = 20, .keys = 1000},
          "Porcupine 2551; target 500");
  measure_containers(table);
  measure(table, "kv/2k/50 clients",
          {.model = "kv", .operations = 2'000, .clients = 50, .keys = 10},
          "Porcupine 189 for one recorded; target 10");
  measure(table, "kv/2k/50 clients/stale",
          {.model = "kv", .operations = 2'000, .clients = 50, .keys = 10, .stale = true},
          "Porcupine 24, with its diagram 120086; target 10");
  measure_diagram(table, "kv/2k/50 clients",
                  {.model = "kv", .operations = 2'000, .clients = 50, .keys = 10}, "target 10");
  measure_diagram(table, "kv/2k/50 clients/stale",
                  {.model = "kv", .operations = 2'000, .clients = 50, .keys = 10, .stale = true},
                  "Porcupine 120086, 13.7 GB for one recorded; target 10");
  measure_diagram(table, "register/1M/20 clients", {.operations = 1'000'000, .clients = 20},
                  "none; the verdict and a look at all");
  measure(table, "kv/100k/50 clients",
          {.model = "kv", .operations = 100'000, .clients = 50, .keys = 500}, "none");
  measure_growth(table);
  measure_recorded(table, "etcd", "cas-register",
                   "Porcupine 504 for 102, worst 185; target 50 and 5");
  measure_recorded(table, "kv", "kv", "Porcupine 189 and 24 for c50; target 10 each");
}

}  // namespace ordeal::bench
