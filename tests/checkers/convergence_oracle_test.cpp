// Compares the convergence checker and the verifier with a direct implementation of the definition,
// on small random histories.

#include <doctest/doctest.h>

#include <algorithm>
#include <set>
#include <vector>

#include "checkers/registry/certify.hpp"
#include "checkers/registry/registry.hpp"
#include "tests/checkers/counted_anomalies.hpp"
#include "tests/checkers/history_text.hpp"
#include "tests/checkers/interleave.hpp"
#include "tests/scale.hpp"

namespace ordeal::checkers::testing::convergence_oracle_test {
namespace {

enum class Kind : std::uint8_t { register_, set, counter };

// Generates a few updates followed by reads, on two keys of one type whose replicas sometimes
// differ.
class RandomReplicas {
 public:
  RandomReplicas(std::uint64_t seed, Kind kind) : rng_(seed), kind_(kind) {}

  History history() {
    return interleave(
        rng_, 3, 3 + rng_.below(7), [&](HistoryBuilder&) { return next_invocation(); },
        [&](HistoryBuilder& builder, const Invocation& requested) {
          return response(builder, requested);
        });
  }

 private:
  Invocation next_invocation() {
    Invocation invocation;
    invocation.key = Value::integer(static_cast<std::int64_t>(rng_.below(2)));
    if (rng_.chance(65)) return invocation;
    invocation.function = kind_ == Kind::register_ ? Function::write : Function::add;
    invocation.input = Value::integer(static_cast<std::int64_t>(1 + rng_.below(3)));
    return invocation;
  }

  CompletionEvent response(HistoryBuilder& builder, const Invocation& requested) {
    CompletionEvent end;
    const std::uint64_t fate = rng_.below(12);
    if (fate == 0) end.completion = Completion::info;
    if (fate == 1) end.completion = Completion::fail;
    if (end.completion != Completion::ok || requested.function != Function::read) return end;
    const auto number = Value::integer(static_cast<std::int64_t>(rng_.chance(80) ? 1 : 2));
    end.output = rng_.chance(5) ? Value::nil() : number;
    if (kind_ != Kind::set) return end;
    std::vector<Value> elements = {number, Value::integer(3)};
    if (rng_.chance(50)) std::swap(elements[0], elements[1]);
    if (rng_.chance(10)) elements.push_back(Value::integer(1));
    end.output = builder.values().list(elements);
    return end;
  }

  Splitmix rng_;
  Kind kind_;
};

std::multiset<Value> seen_by(const History& history, const Operation& read) {
  if (!read.output.is_list()) return {read.output};
  const auto elements = history.values().elements_of(read.output);
  return {elements.begin(), elements.end()};
}

// Returns true if an indeterminate update of `key` may explain the differing values in `odd`.
bool may_explain(const History& history, KeyId key, const std::set<Value>& odd) {
  return std::ranges::any_of(history.operations(), [&](const Operation& update) {
    if (update.function == Function::read || !update.is_info() || update.key != key) return false;
    const bool is_sum = std::ranges::any_of(history.operations(), [&](const Operation& read) {
      return read.function == Function::read && read.key == key && read.is_ok() &&
             read.output.is_integer();
    });
    return odd.contains(update.input) || (is_sum && update.function == Function::add);
  });
}

bool is_final(const History& history, const Operation& read) {
  const auto is_over = [&](const Operation& update) {
    const EventNumber end = update.is_pending() ? update.invoke_event : update.complete_event;
    return update.function == Function::read || update.key != read.key || end < read.invoke_event;
  };
  return read.function == Function::read && read.is_ok() &&
         std::ranges::all_of(history.operations(), is_over);
}

// Returns true if a final read of some key differs from the first one by more than indeterminate
// updates can explain.
bool has_diverged(const History& history) {
  for (const KeyId key : {KeyId{0}, KeyId{1}}) {
    const Operation* first = nullptr;
    for (const Operation& read : history.operations()) {
      if (read.key != key || !is_final(history, read)) continue;
      if (first == nullptr) first = &read;
      const auto seen_by_first = seen_by(history, *first);
      const auto other = seen_by(history, read);
      std::set<Value> odd;
      for (const Value value : seen_by_first) {
        if (seen_by_first.count(value) != other.count(value)) odd.insert(value);
      }
      for (const Value value : other) {
        if (seen_by_first.count(value) != other.count(value)) odd.insert(value);
      }
      if (!odd.empty() && !may_explain(history, key, odd)) return true;
    }
  }
  return false;
}

}  // namespace

TEST_CASE("convergence: divergent keys match the definition") {
  for (const Kind kind : {Kind::register_, Kind::set, Kind::counter}) {
    Counts seen;
    for (std::uint64_t seed = 0; seed < histories_wanted(5'000); ++seed) {
      CAPTURE(seed);
      const History history = RandomReplicas(seed, kind).history();
      const Counts expected = {{"CVG001", has_diverged(history) ? 1U : 0U}};
      check_counts(history, "convergence", expected, Compared::presence, seen);
    }
    check_all_seen(seen);
  }
}

TEST_CASE("eventual-consistency: the verifier agrees with every verdict") {
  std::set<std::string> codes;
  for (const char* model : {"any-order", "process-order", "real-time", "weak"}) {
    for (std::uint64_t seed = 0; seed < 3'000 * test_scale(); ++seed) {
      const History history = RandomReplicas(seed, static_cast<Kind>(seed % 3)).history();
      CheckOptions options;
      options.model = model;
      HistoryChecker checker(history, options);
      const Report report = checker.check(*find_checker("eventual-consistency"));
      if (report.verdict == Verdict::unknown) continue;
      INFO(std::string(model), ", seed ", seed);
      CHECK(certify(checker, report).verification.outcome == Verification::Outcome::verified);
      codes.insert(report.code);
    }
  }
  CHECK(codes.size() >= 4);
}

TEST_CASE("eventual-consistency: the models differ in the write that may win") {
  const auto verdicts = [](const std::string& text) {
    const History history = history_of(text);
    std::string all;
    for (const char* model : {"weak", "any-order", "process-order", "real-time"}) {
      CheckOptions options;
      options.model = model;
      const Report report =
          HistoryChecker(history, options).check(*find_checker("eventual-consistency"));
      all += (report.code.empty() ? std::string(verdict_name(report.verdict)) : report.code) + ' ';
    }
    return all;
  };
  const std::string first = "1 write 1 0 1\n";
  CHECK(verdicts(first + "2 read nil 2 3\n2 read 1 4 5\n") == "valid valid valid valid ");
  CHECK(verdicts(first + "2 read 7 2 3\n") == "CVG002 CVG002 CVG002 CVG002 ");
  CHECK(verdicts("2 read 1 0 1\n1 write 1 2 3\n") == "CVG002 CVG002 CVG002 CVG002 ");
  CHECK(verdicts("1 write 1 0 1 fail\n2 read 1 2 3\n") == "valid CVG002 CVG002 CVG002 ");
  CHECK(verdicts(first + "2 read nil 2 3\n") == "unknown CVG003 CVG003 CVG003 ");
  CHECK(verdicts(first + "2 write 2 2 3\n3 read 1 4 5\n") == "valid valid valid CVG004 ");
  CHECK(verdicts(first + "1 write 2 2 3\n3 read 1 4 5\n") == "valid valid CVG004 CVG004 ");
  CHECK(verdicts(first + "2 write 2 2 3 info\n3 read 1 4 5\n") == "valid valid valid valid ");
  CHECK(verdicts(first + "1 write nil 2 3\n3 read nil 4 5\n") == "unknown valid valid valid ");
  CHECK(verdicts("1 write nil 0 1\n1 write 1 2 3\n3 read nil 4 5\n") ==
        "unknown valid CVG004 CVG004 ");
  CHECK(verdicts("1 add 2 0 1\n2 read 3 2 3\n") == "CVG002 unknown unknown unknown ");
  CHECK(verdicts("1 add 2 0 1\n2 read 2 2 3\n2 read:y 0 4 5\n") ==
        "valid unknown unknown unknown ");
}

}  // namespace ordeal::checkers::testing::convergence_oracle_test
