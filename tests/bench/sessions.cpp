// Benchmarks the register consistency models that are based on per-process order (session
// guarantees, causal and sequential consistency) on large histories. No comparable tool supports
// them natively.

#include <string>

#include "checkers/registry/certify.hpp"
#include "checkers/registry/registry.hpp"
#include "tests/bench/bench.hpp"
#include "tests/bench/object_history.hpp"

namespace ordeal::bench {

void bench_sessions(Table& table) {
  for (const std::uint64_t operations : {100'000u, 1'000'000u}) {
    const checkers::History history =
        object_history({.operations = operations, .clients = 20, .keys = 100});
    for (const char* name :
         {"read-your-writes", "monotonic-reads", "monotonic-writes", "writes-follow-reads", "pram",
          "causal", "causal-memory", "causal-convergence", "sequential-consistency"}) {
      checkers::CheckOptions options;
      options.model = "register";
      const std::string row = "sessions/" + std::string(name) + '/' + std::to_string(operations);
      table.seconds(row, "", [&] {
        return checkers::find_checker(name)->check(history, options).verdict ==
               checkers::Verdict::valid;
      });
      options.keep_order = true;
      table.seconds(row + "/verified", "target 1.2 of the verdict alone", [&] {
        const checkers::Report report = checkers::find_checker(name)->check(history, options);
        return checkers::certify(history, options, report).verification.outcome ==
               checkers::Verification::Outcome::verified;
      });
    }
  }
}

}  // namespace ordeal::bench
