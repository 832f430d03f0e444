// Benchmarks in-process runs through the C API, which takes bytes and returns a verdict.

#include <cstdint>
#include <vector>

#include "tests/bench/bench.hpp"
#include "tools/embed/ordeal.h"

namespace ordeal::bench {
namespace {

constexpr std::uint32_t kRuns = 2'000;

// Runs fuzzer-like inputs, each of which supplies its own seed and a few hundred decision values.
double run_many(const char* scenario) {
  ordeal_cluster* cluster = ordeal_open(scenario);
  std::vector<std::uint8_t> counters(4096);
  ordeal_count(cluster, counters.data(), counters.size());
  std::vector<std::uint8_t> bytes(300);
  double verdicts = 0;
  for (std::uint32_t run = 0; run < kRuns; ++run) {
    for (std::size_t i = 0; i < bytes.size(); ++i) {
      bytes[i] = static_cast<std::uint8_t>((run + i) * 2654435761U >> 24);
    }
    if (ordeal_run(cluster, bytes.data(), bytes.size()) != ORDEAL_BROKEN) ++verdicts;
  }
  ordeal_close(cluster);
  return verdicts;
}

}  // namespace

void bench_driven(Table& table) {
  table.rate("driven_raft", "runs/s", "target 2 k; 3 nodes, 2 s, random faults",
             [] { return run_many("tools/examples/templates/fuzz/short.yaml"); });
}

}  // namespace ordeal::bench
