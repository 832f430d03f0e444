// Tests the row-insertion workloads `causal-reverse` and `sequential-inserts`. Compares the
// checkers with direct implementations of their definitions on small random histories, and tests
// Jepsen's notation for them.

#include <doctest/doctest.h>

#include <algorithm>
#include <string>
#include <vector>

#include "checkers/registry/registry.hpp"
#include "tests/checkers/counted_anomalies.hpp"
#include "tests/checkers/interleave.hpp"
#include "tests/checkers/read_text.hpp"

namespace ordeal::checkers::testing::workload_rows_test {
namespace {

std::vector<Value> elements(const History& history, Value list) {
  const auto inside = history.values().elements_of(list);
  return {inside.begin(), inside.end()};
}

// Returns a history of unique writes to two keys and reads that return a random subset of them.
History random_inserts(Splitmix& rng) {
  std::int64_t written = 0;
  const auto next_invocation = [&](HistoryBuilder&) {
    Invocation invocation;
    invocation.key = Value::integer(rng.chance(25) ? 1 : 0);
    invocation.function = rng.chance(60) ? Function::write : Function::read;
    if (invocation.function == Function::write) invocation.input = Value::integer(++written);
    return invocation;
  };
  const auto response = [&](HistoryBuilder& builder, const Invocation& requested) {
    CompletionEvent end;
    if (rng.chance(15)) end.completion = rng.chance(50) ? Completion::info : Completion::fail;
    if (requested.function != Function::read || end.completion != Completion::ok) return end;
    std::vector<Value> seen;
    for (std::int64_t value = 1; value <= written; ++value) {
      if (rng.chance(80)) seen.push_back(Value::integer(value));
    }
    if (rng.chance(10)) seen.push_back(Value::integer(99));  // never written
    if (rng.chance(10) && !seen.empty()) seen.push_back(seen.front());
    if (rng.chance(30)) std::ranges::reverse(seen);
    end.output = rng.chance(95) ? builder.values().list(seen) : Value::nil();
    return end;
  };
  return interleave(rng, 3, 3 + rng.below(8), next_invocation, response);
}

// Counts the reads that saw a write but missed another write that completed before it began.
std::uint64_t reversed_reads(const History& history) {
  std::uint64_t found = 0;
  for (const Operation& read : history.operations()) {
    if (read.function != Function::read || !read.is_ok() || read.output.is_nil()) continue;
    const std::vector<Value> seen = elements(history, read.output);
    const auto sees = [&](const Operation& write) {
      return write.key == read.key && std::ranges::find(seen, write.input) != seen.end();
    };
    bool is_wrong = false;
    for (const Operation& operation : history.operations()) {
      for (const Operation& other : history.operations()) {
        const bool are_writes = operation.function == Function::write &&
                                other.function == Function::write && operation.key == read.key;
        is_wrong = is_wrong || (are_writes && operation.is_ok() && sees(other) &&
                                !sees(operation) && operation.complete_event < other.invoke_event);
      }
    }
    found += is_wrong;
  }
  return found;
}

Value random_rows(Splitmix& rng, ValuePool& pool, Value key) {
  std::vector<Value> rows(1 + rng.below(5));
  std::size_t missing = rng.below(rows.size() + 1);
  if (rng.chance(20)) missing = 0;
  for (std::size_t i = 0; i < rows.size(); ++i) {
    const bool is_there = rng.chance(15) ? rng.chance(50) : i >= missing;
    if (is_there)
      rows[i] = pool.string(pool.plain(key) + '_' + std::to_string(rows.size() - 1 - i));
  }
  const Value list = pool.list(rows);
  return pool.list(std::vector<Value>{key, list});
}

History random_sequences(Splitmix& rng) {
  std::int64_t written = 0;
  const auto next_invocation = [&](HistoryBuilder&) {
    Invocation invocation;
    invocation.function = rng.chance(50) ? Function::write : Function::read;
    if (invocation.function == Function::write) invocation.input = Value::integer(written++);
    return invocation;
  };
  const auto response = [&](HistoryBuilder& builder, const Invocation& requested) {
    CompletionEvent end;
    if (rng.chance(15)) end.completion = rng.chance(50) ? Completion::info : Completion::fail;
    if (requested.function == Function::read && end.completion == Completion::ok) {
      const auto key = static_cast<std::int64_t>(rng.below(4));
      end.output = random_rows(rng, builder.values(), Value::integer(key));
    }
    return end;
  };
  return interleave(rng, 3, 2 + rng.below(5), next_invocation, response);
}

// Counts the reads in which a row is present but a row queried later is missing.
std::uint64_t torn_reads(const History& history) {
  std::uint64_t found = 0;
  for (const Operation& read : history.operations()) {
    if (read.function != Function::read || !read.is_ok()) continue;
    const std::vector<Value> rows = elements(history, elements(history, read.output)[1]);
    bool is_wrong = false;
    for (std::size_t i = 0; i < rows.size(); ++i) {
      for (std::size_t j = i + 1; j < rows.size(); ++j) {
        is_wrong = is_wrong || (!rows[i].is_nil() && rows[j].is_nil());
      }
    }
    found += is_wrong;
  }
  return found;
}

bool is_row_workload(const History& history) {
  const bool writes = std::ranges::any_of(history.operations(), [](const Operation& operation) {
    return operation.function == Function::write;
  });
  return writes && std::ranges::any_of(history.operations(), [](const Operation& operation) {
           return operation.function == Function::read && operation.is_ok() &&
                  !operation.output.is_nil();
         });
}

std::string event(int process, const std::string& rest) {
  return "{:process " + std::to_string(process) + ", " + rest + "}\n";
}

bool fits(const History& history, const char* checker) {
  return find_checker(checker)->fits(history);
}

std::string name_of_fitting(const History& history) {
  const CheckerSpec* spec = first_matching_checker(history);
  return spec == nullptr ? "" : std::string(spec->name);
}

}  // namespace

TEST_CASE("causal-reverse: reads are wrong by definition, and no others") {
  Counts seen;
  for (std::uint64_t seed = 0; seed < histories_wanted(20'000); ++seed) {
    CAPTURE(seed);
    Splitmix rng(seed);
    const History history = random_inserts(rng);
    CHECK(fits(history, "causal-reverse") == is_row_workload(history));
    if (!is_row_workload(history)) continue;
    check_counts(history, "causal-reverse", {{"CRV001", reversed_reads(history)}}, Compared::count,
                 seen);
  }
  check_all_seen(seen);
}

TEST_CASE("sequential-inserts: reads are wrong by definition, and no others") {
  Counts seen;
  for (std::uint64_t seed = 0; seed < histories_wanted(20'000); ++seed) {
    CAPTURE(seed);
    Splitmix rng(seed);
    const History history = random_sequences(rng);
    CHECK(fits(history, "sequential-inserts") == is_row_workload(history));
    if (!is_row_workload(history)) continue;
    check_counts(history, "sequential-inserts", {{"SQI001", torn_reads(history)}}, Compared::count,
                 seen);
  }
  check_all_seen(seen);
}

// jepsen.independent stores the key inside the value.
TEST_CASE("causal-reverse: of two failed writes of a value, the first may have been seen") {
  const History history = one_by_one(
      "0 write nil 1 nil fail\n1 write nil 2 nil ok\n0 write nil 1 nil fail\n3 read nil nil [1] "
      "ok\n");
  CHECK(find_checker("causal-reverse")->check(history, {}).verdict != Verdict::invalid);
}

TEST_CASE("Jepsen's causal-reverse workload is detected from its content") {
  const std::string writes = event(0, ":type :invoke, :f :write, :value [5 1]") +
                             event(1, ":type :invoke, :f :write, :value [6 1]") +
                             event(0, ":type :ok, :f :write, :value [5 1]") +
                             event(1, ":type :info, :f :write, :value [6 1], :error :timeout") +
                             event(0, ":type :invoke, :f :write, :value [5 2]") +
                             event(2, ":type :invoke, :f :read, :value [5 nil]");
  const History bad = history_read(writes + event(2, ":type :ok, :f :read, :value [5 #{2}]"));
  CHECK(name_of_fitting(bad) == "causal-reverse");
  const Report report = first_matching_checker(bad)->check(bad, {});
  CHECK(report.verdict == Verdict::invalid);
  CHECK(report.code == "CRV001");
  CHECK(report.witness.size() == 3);
  const History good = history_read(writes + event(2, ":type :ok, :f :read, :value [5 #{1 2}]"));
  CHECK(first_matching_checker(good)->check(good, {}).verdict == Verdict::valid);
  // No write completed before the only observed write began.
  const History thin = history_read(writes + event(2, ":type :ok, :f :read, :value [5 #{1}]"));
  CHECK(first_matching_checker(thin)->check(thin, {}).verdict == Verdict::unknown);
  const History twice = history_read(writes + event(2, ":type :ok, :f :read, :value [5 #{1}]") +
                                     event(0, ":type :info, :f :write, :value [5 2]") +
                                     event(3, ":type :invoke, :f :write, :value [5 2]"));
  CHECK(first_matching_checker(twice)->check(twice, {}).refusal ==
        "2 is written twice: a read cannot identify which write it saw");
}

TEST_CASE("Jepsen's sequential workload is detected from its content and by name") {
  const std::string begin = event(0, ":type :invoke, :f :write, :value 4") +
                            event(1, ":type :invoke, :f :read, :value 4") +
                            event(1, ":type :ok, :f :read, :value [4 [nil nil nil]]") +
                            event(1, ":type :invoke, :f :read, :value 4");
  const History bad =
      history_read(begin + event(1, ":type :ok, :f :read, :value [4 [nil \"4_1\" nil]]"));
  CHECK(name_of_fitting(bad) == "sequential-inserts");
  for (const char* name : {"sequential-inserts", "sequential"}) {
    CAPTURE(name);
    const Report report = find_checker(name)->check(bad, {});
    CHECK(report.checker == "sequential-inserts");
    CHECK(report.verdict == Verdict::invalid);
    CHECK(report.code == "SQI001");
    REQUIRE(report.reasons.size() == 2);
    CHECK(report.reasons[0] == "The write of 4 inserted 4_0, and then 4_1.");
  }
  const History good =
      history_read(begin + event(1, ":type :ok, :f :read, :value [4 [nil \"4_1\" \"4_0\"]]"));
  CHECK(find_checker("sequential")->check(good, {}).verdict == Verdict::valid);
  const History thin = history_read(begin);
  CHECK(find_checker("sequential")->check(thin, {}).verdict == Verdict::unknown);
}

TEST_CASE("register, set and list histories are not detected as row workloads") {
  for (const char* other :
       {"0 write nil 1 nil ok\n1 read nil nil 1 ok\n",
        "0 write nil [1] nil ok\n1 read nil nil [1] ok\n",
        "0 write nil 1 nil ok\n1 read nil nil nil ok\n",
        "0 add nil 1 nil ok\n1 read nil nil [1] ok\n",
        "0 write nil 1 nil ok\n1 read nil nil [1] ok\n1 cas nil [1_2] [1_2] ok\n",
        "0 append nil 1 nil ok\n1 read nil nil [1] ok\n", "1 read nil nil [] info\n",
        "1 read nil nil [1_[2]_3] ok\n", "1 read nil nil [1_[2_3]] ok\n",
        "1 read nil nil [1_2] ok\n", "1 read nil nil [1_[2_[3]]] ok\n"}) {
    CAPTURE(other);
    const History history = one_by_one(other);
    CHECK_FALSE(fits(history, "causal-reverse"));
    CHECK_FALSE(fits(history, "sequential-inserts"));
  }
}

}  // namespace ordeal::checkers::testing::workload_rows_test
