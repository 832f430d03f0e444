// Compares each session model with its definition on all small histories of one register, with up
// to three processes and two repeatedly written values. Histories of up to four operations include
// reads of either value or nil, failed and indeterminate writes, and CAS. Histories of five
// operations only read and write the two values, except at large scale.

#include <doctest/doctest.h>

#include <algorithm>
#include <span>
#include <string>
#include <vector>

#include "checkers/registry/registry.hpp"
#include "tests/checkers/interleave.hpp"
#include "tests/checkers/repeated_values.hpp"
#include "tests/scale.hpp"

namespace ordeal::checkers::testing::all_small_repeated_test {
namespace {

// One candidate operation. The value 0 stands for the initial value, nil.
struct Kind {
  Function function = Function::read;
  std::int64_t value = 0;  // the value read or written
  Completion completion = Completion::ok;
  std::int64_t expected = 0;
};

constexpr Kind kKinds[] = {{Function::read, 1},
                           {Function::read, 2},
                           {Function::write, 1},
                           {Function::write, 2},
                           {Function::read, 0},
                           {Function::write, 0},
                           {Function::write, 1, Completion::info},
                           {Function::write, 1, Completion::fail},
                           {Function::cas, 1, Completion::ok, 2}};

class AllRepeated {
 public:
  AllRepeated(std::size_t count, std::span<const Kind> kinds) : planned_(count), kinds_(kinds) {}

  std::uint64_t run() {
    choose(0, 0);
    return evaluated_;
  }

 private:
  struct PlannedOperation {
    std::int64_t process = 0;
    Kind kind = {};
  };

  void choose(std::size_t at, std::int64_t processes) {
    if (at == planned_.size()) return evaluate();
    for (std::int64_t process = 0; process <= std::min<std::int64_t>(processes, 2); ++process) {
      const bool is_retired = std::any_of(
          planned_.begin(), planned_.begin() + static_cast<std::ptrdiff_t>(at),
          [&](const PlannedOperation& planned) {
            return planned.process == process && planned.kind.completion == Completion::info;
          });
      if (is_retired) continue;
      for (const Kind& kind : kinds_) {
        planned_[at] = {process, kind};
        choose(at + 1, std::max(processes, process + 1));
      }
    }
  }

  static Value value_of(std::int64_t value) {
    return value == 0 ? Value::nil() : Value::integer(value);
  }

  History history() const {
    HistoryBuilder builder;
    for (const auto& [process, kind] : planned_) {
      Invocation invocation{.process = Value::integer(process)};
      invocation.function = kind.function;
      if (kind.function != Function::read) invocation.input = value_of(kind.value);
      if (kind.function == Function::cas) invocation.expected = value_of(kind.expected);
      builder.invoke(invocation);
      CompletionEvent end;
      end.process = invocation.process;
      end.completion = kind.completion;
      if (kind.function == Function::read) end.output = value_of(kind.value);
      builder.complete(end);
    }
    return builder.finish();
  }

  void evaluate() {
    const History made = history();
    CheckOptions options;
    options.shrink = false;
    ++evaluated_;
    for (const char* model :
         {"causal-convergence", "causal-memory", "causal", "pram", "writes-follow-reads",
          "monotonic-writes", "monotonic-reads", "read-your-writes"}) {
      const Report report = find_checker(model)->check(made, options);
      const Verdict wanted = oracle_of_repeated(made, model) ? Verdict::valid : Verdict::invalid;
      if (report.verdict == wanted) continue;
      const std::string name = model;
      const std::string text = text_of(made);
      CAPTURE(name);
      CAPTURE(text);
      REQUIRE(report.verdict == wanted);
    }
  }

  std::vector<PlannedOperation> planned_;
  std::span<const Kind> kinds_;
  std::uint64_t evaluated_ = 0;
};

}  // namespace

TEST_CASE("verdicts on all small histories with repeated values match the definitions") {
  const std::span<const Kind> all(kKinds);
  const std::size_t most = is_quick() ? 3 : 4;
  for (std::size_t count = 1; count <= most; ++count) {
    CHECK(AllRepeated(count, all).run() >= 9 * count);
  }
  if (most == 4) AllRepeated(5, is_large_scale() ? all : all.first(4)).run();
}

}  // namespace ordeal::checkers::testing::all_small_repeated_test
