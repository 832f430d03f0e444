// Tests the algorithm for PRAM and causal memory on large histories, which orders the operations
// visible to each process in turn. Compares it with the definitions on small histories and bounds
// its steps on large ones.

#include <doctest/doctest.h>

#include <algorithm>
#include <numeric>
#include <string>
#include <vector>

#include "checkers/registry/registry.hpp"
#include "tests/checkers/causal_copies.hpp"
#include "tests/checkers/certified.hpp"
#include "tests/checkers/history_text.hpp"
#include "tests/checkers/interleave.hpp"
#include "tests/checkers/random_sessions.hpp"
#include "tests/checkers/session_oracle.hpp"
#include "tests/scale.hpp"

namespace ordeal::checkers::testing::reader_order_test {
namespace {

const std::size_t kMany = is_quick() ? 10'000 : 100'000;

// Returns a small valid history of replicated registers with delayed messages, in which some reads
// are then changed.
History almost_copies(std::uint64_t seed, std::size_t operations, std::uint64_t percent_changed) {
  Splitmix rng(seed);
  CopiesPlan plan;
  plan.delivery = rng.chance(50) ? Delivery::last_comes : Delivery::in_order;
  plan.operations = operations + rng.below(5);
  plan.copies = 3;
  plan.processes = 3;
  plan.keys = 2;
  plan.values = 0;
  plan.delay = 20;
  const History good = causal_copies(seed, plan);
  HistoryBuilder builder;
  std::vector<std::vector<Value>> written(2);
  for (const Operation& operation : good.operations()) {
    const std::size_t key = good.key_text(operation.key) == "k0" ? 0 : 1;
    Invocation requested{.process = good.process_value(operation.process),
                         .function = operation.function,
                         .key = builder.values().string(key == 0 ? "x" : "y"),
                         .input = operation.input};
    builder.invoke(requested);
    CompletionEvent end{.process = requested.process, .completion = operation.completion};
    end.output = operation.output;
    if (operation.function == Function::write) written[key].push_back(operation.input);
    const bool is_changed = operation.function == Function::read && !written[key].empty() &&
                            rng.chance(percent_changed);
    if (is_changed) end.output = written[key][rng.below(written[key].size())];
    builder.complete(end);
  }
  return builder.finish();
}

}  // namespace

TEST_CASE("reader order: agrees with the definitions of pram and causal memory") {
  std::uint64_t invalid = 0;
  const std::uint64_t wanted = histories_wanted(30'000);
  CheckOptions options;
  options.shrink = false;  // the unshrunk witness must be invalid on its own
  options.keep_order = true;
  for (std::uint64_t seed = 0; seed < wanted; ++seed) {
    Splitmix rng(seed);
    const History history = seed % 2 == 0 ? random_sessions(rng) : almost_copies(seed, 8, 12);
    for (const char* model : {"causal-memory", "pram"}) {
      CAPTURE(seed);
      CAPTURE(model);
      CAPTURE(text_of(history));
      const Report report = find_checker(model)->check(history, options);
      const bool accepts = oracle_of_sessions(history, model);
      REQUIRE(report.verdict == (accepts ? Verdict::valid : Verdict::invalid));
      invalid += report.code.starts_with("CAU");
      CHECK(problem_with(history, options, report) == "");
    }
  }
  CAPTURE(invalid);
  CHECK(invalid * 8 > wanted);
}

TEST_CASE("reader order: 100,000 operations of 50 processes are checked within the step budget") {
  CopiesPlan plan;
  plan.delivery = Delivery::last_comes;
  plan.operations = kMany;
  plan.copies = 10;
  plan.processes = 50;
  plan.keys = 100;
  plan.values = 0;
  CheckOptions options;
  options.steps_max = 500 * kMany;
  for (const char* planted : {"", "causal-memory"}) {
    plan.planted = planted;
    const History history = causal_copies(1, plan);
    for (const char* model : {"causal-memory", "pram"}) {
      CAPTURE(planted);
      CAPTURE(model);
      const Report report = find_checker(model)->check(history, options);
      const bool is_good = plan.planted.empty();
      CHECK(report.verdict == (is_good ? Verdict::valid : Verdict::invalid));
      if (is_good) continue;
      CHECK(report.witness.size() == 5);
      CHECK(problem_with(history, options, report) == "");
    }
  }
}

TEST_CASE("reader order: replica reads of 50 processes are verified against the definition") {
  CopiesPlan plan;
  plan.operations = 5 * kMany / 2;
  plan.copies = 10;
  plan.processes = 50;
  plan.keys = 100;
  plan.values = 0;
  const History history = causal_copies(2, plan);
  const Report report = find_checker("writes-follow-reads")->check(history, {});
  CHECK(report.verdict == Verdict::valid);
  CHECK(problem_with(history, {}, report) == "");
}

}  // namespace ordeal::checkers::testing::reader_order_test
