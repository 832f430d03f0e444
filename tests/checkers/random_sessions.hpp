#pragma once

#include <vector>

#include "checkers/history/history.hpp"
#include "tests/checkers/splitmix.hpp"

namespace ordeal::checkers::testing {

// Returns a small random history of up to three processes and two registers with unique values. A
// read returns nil or the value of any write to its key, including a later write.
inline History random_sessions(Splitmix& rng) {
  HistoryBuilder builder;
  const std::size_t count = 4 + rng.below(5);
  const std::size_t keys = 1 + rng.below(2);
  std::vector<std::vector<std::int64_t>> written(keys);
  std::vector<Invocation> requested;
  for (std::size_t i = 0; i < count; ++i) {
    Invocation invocation;
    const std::size_t key = rng.below(keys);
    invocation.key = builder.values().string(key == 0 ? "x" : "y");
    invocation.process = Value::integer(static_cast<std::int64_t>(rng.below(3)));
    if (rng.chance(45)) {
      invocation.function = rng.chance(15) ? Function::cas : Function::write;
      invocation.input = Value::integer(static_cast<std::int64_t>(i) + 1);
      written[key].push_back(static_cast<std::int64_t>(i) + 1);
    }
    requested.push_back(invocation);
  }
  const auto any_of = [&](Value key) {
    const auto& values = written[key == builder.values().string("x") ? 0 : 1];
    const std::uint64_t at = rng.below(values.size() + 1);
    if (rng.chance(1)) return Value::integer(77);
    return at == values.size() ? Value::nil() : Value::integer(values[at]);
  };
  std::vector<bool> retired(3);
  for (Invocation& invocation : requested) {
    const auto process = static_cast<std::size_t>(invocation.process.as_integer());
    if (retired[process]) continue;
    if (invocation.function == Function::cas) invocation.expected = any_of(invocation.key);
    builder.invoke(invocation);
    CompletionEvent end;
    end.process = invocation.process;
    if (invocation.function == Function::read) end.output = any_of(invocation.key);
    if (invocation.function == Function::write && rng.chance(7)) {
      end.completion = rng.chance(50) ? Completion::info : Completion::fail;
      retired[process] = end.completion == Completion::info;
    }
    builder.complete(end);
  }
  return builder.finish();
}

}  // namespace ordeal::checkers::testing
