// Compares the queue, lock and long-fork checkers with direct implementations of their definitions,
// on small random histories.

#include <doctest/doctest.h>

#include <algorithm>
#include <string>
#include <vector>

#include "checkers/registry/registry.hpp"
#include "tests/checkers/counted_anomalies.hpp"
#include "tests/checkers/interleave.hpp"

namespace ordeal::checkers::testing::workload_definitions_test {
namespace {

// Returns a history that enqueues and dequeues the values 1 to 4 repeatedly and at random.
History random_queue(Splitmix& rng) {
  const auto next_invocation = [&](HistoryBuilder&) {
    Invocation invocation;
    invocation.function = rng.chance(55) ? Function::enqueue : Function::dequeue;
    if (invocation.function == Function::enqueue) {
      invocation.input = Value::integer(1 + static_cast<std::int64_t>(rng.below(4)));
    }
    return invocation;
  };
  const auto response = [&](HistoryBuilder&, const Invocation& requested) {
    CompletionEvent end;
    if (rng.chance(10)) end.completion = rng.chance(50) ? Completion::info : Completion::fail;
    const bool returns =
        requested.function == Function::dequeue && end.completion == Completion::ok;
    if (returns && rng.chance(90)) {
      end.output = Value::integer(1 + static_cast<std::int64_t>(rng.below(4)));
    }
    return end;
  };
  return interleave(rng, 3, 3 + rng.below(6), next_invocation, response);
}

// Counts the values that are lost, unexpected, dequeued despite a failed enqueue, duplicated or
// dequeued before their enqueue.
Counts queue_oracle(const History& history, bool total, const Semantics& semantics) {
  Counts found;
  std::uint64_t missing = 0;
  std::uint64_t in_doubt = 0;
  for (const Operation& operation : history.operations()) {
    in_doubt += operation.function == Function::dequeue && operation.is_info();
  }
  for (std::int64_t value = 1; value <= 4; ++value) {
    std::uint64_t certain = 0;
    std::uint64_t failed = 0;
    std::vector<EventNumber> in;
    std::vector<EventNumber> out;
    for (const Operation& operation : history.operations()) {
      if (operation.input == Value::integer(value)) {
        certain += operation.is_ok();
        failed += operation.is_fail();
        const bool may_be_in =
            !operation.is_fail() || semantics.failed_adds == FailMeaning::in_doubt;
        if (may_be_in) in.push_back(operation.invoke_event);
      }
      if (operation.output == Value::integer(value)) out.push_back(operation.complete_event);
    }
    std::sort(in.begin(), in.end());
    std::sort(out.begin(), out.end());
    missing += certain > out.size() ? certain - out.size() : 0;
    if (total && certain > out.size()) ++found["QUE001"];
    if (!out.empty() && in.empty()) {
      ++found[failed > 0 ? "QUE003" : "QUE002"];
    } else if (out.size() > in.size()) {
      ++found["QUE004"];
    } else {
      bool future = false;
      // When a dequeue completes, the completed dequeues must not outnumber the invoked enqueues.
      for (const EventNumber end : out) {
        const auto before = [&](EventNumber event) { return event <= end; };
        future = future || std::count_if(out.begin(), out.end(), before) >
                               std::count_if(in.begin(), in.end(), before);
      }
      found["QUE005"] += future;
    }
  }
  bool was_emptied = false;
  bool ends_in_doubt = false;
  for (const Operation& operation : history.operations()) {
    if (operation.function == Function::enqueue) {
      was_emptied = was_emptied && !operation.is_ok();
    } else {
      ends_in_doubt = operation.is_info();
      was_emptied = was_emptied || (!ends_in_doubt && operation.output.is_nil());
    }
  }
  if (missing <= in_doubt || (ends_in_doubt && !was_emptied)) found["QUE001"] = 0;
  return found;
}

History random_lock(Splitmix& rng, bool tokens) {
  std::int64_t next = 1;
  const auto next_invocation = [&](HistoryBuilder&) {
    Invocation invocation;
    invocation.function = rng.chance(55) ? Function::acquire : Function::release;
    return invocation;
  };
  const auto response = [&](HistoryBuilder&, const Invocation& requested) {
    CompletionEvent end;
    if (rng.chance(30)) end.completion = rng.chance(30) ? Completion::info : Completion::fail;
    const bool returns = tokens && requested.function == Function::acquire;
    if (returns && end.completion == Completion::ok) {
      end.output =
          Value::integer(rng.chance(80) ? next++ : 1 + static_cast<std::int64_t>(rng.below(3)));
    }
    return end;
  };
  return interleave(rng, 3, 3 + rng.below(6), next_invocation, response);
}

// An interval in which a lock is certainly held. It ends when the holder invokes its release.
struct Held {
  const Operation* acquire = nullptr;
  EventNumber from = 0;
  EventNumber until = kNever;
};

Counts lock_oracle(const History& history) {
  Counts found;
  std::vector<Held> all;
  for (const Operation& acquire : history.operations()) {
    if (acquire.function != Function::acquire || !acquire.is_ok()) continue;
    Held held{&acquire, acquire.complete_event, kNever};
    for (const Operation& release : history.operations()) {
      const bool ends = release.function == Function::release && !release.is_fail() &&
                        release.process == acquire.process && release.invoke_event > held.from;
      if (ends) held.until = std::min(held.until, release.invoke_event);
    }
    all.push_back(held);
  }
  for (const Held& hold : all) {
    bool doubled = false;
    for (const Held& other : all) {
      doubled = doubled || (other.from < hold.from && hold.from < other.until);
    }
    found["MTX001"] += doubled;
  }
  for (const Held& hold : all) {
    bool stale = false;
    for (const Held& other : all) {
      if (!hold.acquire->output.is_integer()) continue;
      stale = stale || (other.from < hold.acquire->invoke_event &&
                        other.acquire->output.as_integer() >= hold.acquire->output.as_integer());
    }
    found["MTX003"] += stale;
  }
  for (const Operation& release : history.operations()) {
    if (release.function != Function::release || !release.is_ok()) continue;
    found["MTX005"] += std::none_of(all.begin(), all.end(), [&](const Held& held) {
      return held.acquire->process == release.process && held.from < release.invoke_event &&
             release.invoke_event <= held.until;
    });
  }
  return found;
}

// Returns the entries of `expected` for the given codes.
Counts only(const std::vector<std::string>& codes, Counts expected) {
  Counts kept;
  for (const std::string& code : codes) kept[code] = expected[code];
  return kept;
}

}  // namespace

TEST_CASE("queues: every value is classified according to the definition") {
  const std::vector<std::string> codes = {"QUE001", "QUE002", "QUE003", "QUE004", "QUE005"};
  Counts seen;
  for (std::uint64_t seed = 0; seed < histories_wanted(20'000); ++seed) {
    CAPTURE(seed);
    Splitmix rng(seed);
    const History history = random_queue(rng);
    CheckOptions options;
    if (rng.chance(30)) options.semantics.failed_adds = FailMeaning::in_doubt;
    if (rng.chance(30)) options.semantics.duplicates = Duplicates::allowed;
    for (const bool total : {false, true}) {
      check_counts(history, total ? "total-queue" : "queue",
                   only(codes, queue_oracle(history, total, options.semantics)), Compared::count,
                   seen, options);
    }
  }
  check_all_seen(seen);
}

TEST_CASE("locks: holders and tokens are those of the definitions") {
  const std::vector<std::string> codes = {"MTX001", "MTX003", "MTX005"};
  Counts seen;
  for (std::uint64_t seed = 0; seed < histories_wanted(20'000); ++seed) {
    CAPTURE(seed);
    Splitmix rng(seed);
    const History history = random_lock(rng, seed % 2 == 0);
    check_counts(history, "mutex", only(codes, lock_oracle(history)), Compared::count, seen);
  }
  check_all_seen(seen);
}

TEST_CASE("long fork: reading a key twice does not change the set of keys read") {
  const History history = one_by_one(
      "0 txn nil [[:r_1_nil]_[:r_2_nil]_[:r_2_nil]] [[:r_1_1]_[:r_2_nil]_[:r_2_nil]] ok\n"
      "1 txn nil [[:r_1_nil]_[:r_2_nil]] [[:r_1_nil]_[:r_2_1]] ok\n");
  const Report report = find_checker("long-fork")->check(history, {});
  CHECK(report.verdict == Verdict::invalid);
  CHECK(problem_with_workload(history, {}, report) == "");
}

TEST_CASE("long fork: neighbours in the chain of reads are enough to find a fork") {
  std::uint64_t forks = 0;
  for (std::uint64_t seed = 0; seed < histories_wanted(10'000); ++seed) {
    Splitmix rng(seed);
    std::vector<std::uint64_t> views;
    std::string text;
    for (std::uint64_t i = 0; i < 2 + rng.below(5); ++i) {
      views.push_back(rng.chance(70) && !views.empty() ? views.back() | rng.below(16)
                                                       : rng.below(16));
      std::string requested;
      std::string seen;
      for (std::uint64_t key = 0; key < 4; ++key) {
        const std::string name = (key > 0 ? "_" : "") + std::string("[:r_") + std::to_string(key);
        requested += name + "_nil]";
        seen += name + ((views.back() >> key & 1) != 0 ? "_1]" : "_nil]");
      }
      text += std::to_string(i) + " txn nil [" + requested + "] [" + seen + "] ok\n";
    }
    bool forked = false;
    for (const std::uint64_t a : views) {
      for (const std::uint64_t b : views) forked = forked || ((a & ~b) != 0 && (b & ~a) != 0);
    }
    forks += forked;
    const History history = one_by_one(text);
    const Report report = find_checker("long-fork")->check(history, {});
    CAPTURE(text);
    if (problem_with_workload(history, {}, report) != "") {
      REQUIRE(problem_with_workload(history, {}, report) == "");
    }
    if ((report.verdict == Verdict::invalid) != forked) REQUIRE(report.code == "as it is forked");
  }
  CHECK(forks > histories_wanted(500));
}

}  // namespace ordeal::checkers::testing::workload_definitions_test
