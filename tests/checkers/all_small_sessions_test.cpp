// Compares each session model with its definition on all histories of up to four operations (five
// at large scale), two registers and three processes. A read returns nil or any value ever written
// to its key. Writes may also fail or be indeterminate.

#include <doctest/doctest.h>

#include <string>
#include <vector>

#include "checkers/registry/registry.hpp"
#include "tests/checkers/interleave.hpp"
#include "tests/checkers/session_oracle.hpp"
#include "tests/scale.hpp"

namespace ordeal::checkers::testing::all_small_sessions_test {
namespace {

const char* const kModels[] = {
    "sequential-consistency", "causal-convergence", "causal-memory",   "causal",          "pram",
    "writes-follow-reads",    "monotonic-writes",   "monotonic-reads", "read-your-writes"};

// An operation whose read result is chosen later. A write stores the operation's 1-based index.
struct SmallStep {
  std::int64_t process = 0;
  bool is_read = false;
  bool uses_first_key = true;
  Completion completion = Completion::ok;
  std::size_t read = 0;  // 0 for nil
};

class AllSessions {
 public:
  explicit AllSessions(std::size_t count) : operations_(count) {}

  void run() { choose_operation(0); }

  std::uint64_t evaluated = 0;

 private:
  void choose_operation(std::size_t at) {
    if (at == operations_.size()) return choose_reads(0);
    std::int64_t processes = 0;
    for (std::size_t i = 0; i < at; ++i) {
      processes = std::max(processes, operations_[i].process + 1);
    }
    for (std::int64_t process = 0; process <= std::min<std::int64_t>(processes, 2); ++process) {
      if (is_retired(process, at)) continue;
      // By symmetry, the first operation always uses the first key.
      for (const bool is_first : {true, false}) {
        if (at == 0 && !is_first) continue;
        operations_[at] = {process, true, is_first};
        choose_operation(at + 1);
        for (const Completion completion : {Completion::ok, Completion::fail, Completion::info}) {
          operations_[at] = {process, false, is_first, completion};
          choose_operation(at + 1);
        }
      }
    }
  }

  bool is_retired(std::int64_t process, std::size_t at) const {
    for (std::size_t i = 0; i < at; ++i) {
      const SmallStep& step = operations_[i];
      if (step.process == process && step.completion == Completion::info) return true;
    }
    return false;
  }

  void choose_reads(std::size_t at) {
    if (at == operations_.size()) return evaluate();
    SmallStep& step = operations_[at];
    if (!step.is_read) return choose_reads(at + 1);
    for (std::size_t value = 0; value <= operations_.size(); ++value) {
      const bool is_written = value > 0 && !operations_[value - 1].is_read &&
                              operations_[value - 1].uses_first_key == step.uses_first_key;
      if (value > 0 && !is_written) continue;
      step.read = value;
      choose_reads(at + 1);
    }
    step.read = 0;
  }

  History history() const {
    HistoryBuilder builder;
    for (std::size_t i = 0; i < operations_.size(); ++i) {
      const SmallStep& step = operations_[i];
      Invocation invocation{.process = Value::integer(step.process)};
      invocation.function = step.is_read ? Function::read : Function::write;
      invocation.key = builder.values().string(step.uses_first_key ? "x" : "y");
      if (!step.is_read) invocation.input = Value::integer(static_cast<std::int64_t>(i) + 1);
      builder.invoke(invocation);
      CompletionEvent conclusion{.process = invocation.process, .completion = step.completion};
      conclusion.output = invocation.input;
      if (step.read > 0) conclusion.output = Value::integer(static_cast<std::int64_t>(step.read));
      builder.complete(conclusion);
    }
    return builder.finish();
  }

  void evaluate() {
    const History made = history();
    CheckOptions options;
    options.shrink = false;
    ++evaluated;
    for (const char* model : kModels) {
      const Report report = find_checker(model)->check(made, options);
      if (!report.refusal.empty()) continue;
      const bool accepts = oracle_of_sessions(made, model);
      if (report.verdict == (accepts ? Verdict::valid : Verdict::invalid)) continue;
      const std::string name = model;
      const std::string text = text_of(made);
      CAPTURE(name);
      CAPTURE(text);
      REQUIRE(accepts == (report.verdict == Verdict::valid));
    }
  }

  std::vector<SmallStep> operations_;
};

std::size_t steps_max() {
  if (is_quick()) return 3;
  return is_large_scale() ? 5 : 4;
}

}  // namespace

TEST_CASE("verdicts on all small session histories match each model's definition") {
  for (std::size_t count = 1; count <= steps_max(); ++count) {
    AllSessions all(count);
    all.run();
    CHECK(all.evaluated >= 4 * count);
  }
}

}  // namespace ordeal::checkers::testing::all_small_sessions_test
