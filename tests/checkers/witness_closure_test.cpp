// Tests `WitnessClosure`, which groups the operations on an object that must stay together in a
// witness, and the witnesses that remain of invalid histories.

#include "checkers/linearizability/witness_closure.hpp"

#include <doctest/doctest.h>

#include <algorithm>
#include <iterator>
#include <string>
#include <vector>

#include "checkers/linearizability/linearizable.hpp"
#include "checkers/registry/certify.hpp"
#include "tests/checkers/history_text.hpp"
#include "tests/checkers/interleave.hpp"
#include "tests/checkers/random_objects.hpp"
#include "tests/checkers/read_text.hpp"

namespace ordeal::checkers::testing::witness_closure_test {
namespace {

Verdict verdict_of(const History& history, const ModelSpec& model, const Semantics& semantics,
                   const std::vector<OperationId>& ids) {
  return model.search(history.operations(), ids, semantics, {}).verdict;
}

std::vector<OperationId> some_of(const std::vector<OperationId>& all, Splitmix& rng) {
  std::vector<OperationId> some;
  const std::uint64_t percent = 10 + rng.below(90);
  std::ranges::copy_if(all, std::back_inserter(some),
                       [&](OperationId) { return rng.chance(percent); });
  return some;
}

void erase_at(std::vector<OperationId>& ids, std::size_t at) {
  ids.erase(ids.begin() + static_cast<std::ptrdiff_t>(at));
}

// Checks that the closed sub-histories of a linearizable history are also linearizable.
void try_parts(const History& history, const ModelSpec& model, const Semantics& semantics,
               const std::vector<OperationId>& all, Splitmix& rng) {
  const WitnessClosure closure(history, model, semantics, all);
  for (int i = 0; i < 6; ++i) {
    std::vector<OperationId> some = closure.closed(closure.units_of(some_of(all, rng)), i % 2 == 0);
    REQUIRE(closure.is_proof(some));
    REQUIRE(verdict_of(history, model, semantics, some) == Verdict::valid);
    if (some.size() > 1) erase_at(some, rng.below(some.size()));
    if (!some.empty() && closure.is_proof(some)) {
      REQUIRE(verdict_of(history, model, semantics, some) == Verdict::valid);
    }
  }
}

void check_witness(const History& history, const ModelSpec& model, const Semantics& semantics,
                   const std::vector<OperationId>& all, const Report& report) {
  const WitnessClosure closure(history, model, semantics, all);
  REQUIRE(report.witness_is_minimal);
  REQUIRE(closure.is_proof(report.witness));
  REQUIRE(verdict_of(history, model, semantics, report.witness) == Verdict::invalid);
  for (const OperationId id : report.witness) {
    const std::vector<OperationId> rest = closure.without(report.witness, id);
    if (rest.empty() || closure.is_needed(rest, id)) continue;
    REQUIRE(verdict_of(history, model, semantics, rest) == Verdict::valid);
  }
}

}  // namespace

TEST_CASE("every object: subhistories prove the violation and witnesses are minimal") {
  for (const char* name : {"mutex", "multi-register", "set", "queue", "stack", "priority-queue",
                           "append-list", "register", "cas-register"}) {
    const ModelSpec& model = *find_model(name);
    std::uint64_t valid = 0;
    std::uint64_t invalid = 0;
    for (std::uint64_t seed = 0; seed < histories_wanted(1'500); ++seed) {
      CAPTURE(seed);
      Splitmix rng(seed);
      const History history = RandomObjects(seed, name).history(9, seed % 2 == 0 ? 25 : 0);
      const std::string text = text_of(history);
      CAPTURE(text);
      CheckOptions options;
      options.model = name;
      options.semantics.values = &history.values();
      if (rng.chance(20)) options.semantics.fail = FailMeaning::in_doubt;
      if (rng.chance(30)) options.semantics.nil_read = NilRead::matches_anything;
      if (rng.chance(30)) options.semantics.initial = Value::integer(1);
      const Report report = check_linearizable(history, options, model);
      if (history.by_key().size() == 0 || !report.refusal.empty()) continue;
      // Use the object with the violation, or any object if there is none.
      const OperationId some = report.witness.empty() ? 0 : report.witness.front();
      const auto keys = history.by_key();
      const auto all = *std::ranges::find_if(
          keys, [&](const auto& ids) { return std::ranges::count(ids, some) > 0; });
      if (report.verdict == Verdict::valid) {
        ++valid;
        try_parts(history, model, options.semantics, all, rng);
      } else {
        ++invalid;
        check_witness(history, model, options.semantics, all, report);
      }
    }
    CHECK(valid > invalid / 4);
    CHECK(invalid > histories_wanted(1'500) / 60);
  }
}

TEST_CASE("a lock held twice late in a history has the two holders as its witness") {
  std::string text;
  for (int i = 0; i < 500; ++i) {
    const std::string process = std::to_string(i % 7);
    for (const char* call : {":acquire nil", ":release nil"}) {
      text += process + " :invoke " + call + "\n" + process + " :ok " + call + "\n";
    }
  }
  for (const char* process : {"1", "2"}) {
    text += std::string(process) + " :invoke :acquire nil\n" + process + " :ok :acquire nil\n";
  }
  const History history = history_read(text);
  const Report report = check_linearizable(history, {}, *find_model("mutex"));
  CHECK(report.code == "LIN017");
  CHECK(report.witness == std::vector<OperationId>{1000, 1001});
}

TEST_CASE("witnesses for transactions that read unwritten or long-overwritten values") {
  std::string text;
  const auto act = [&](int process, const std::string& did) {
    const std::string requested = did.starts_with("[:r") ? "[:r :x nil]" : did;
    text += std::to_string(process) + " :invoke :txn [" + requested + "]\n";
    text += std::to_string(process) + " :ok :txn [" + did + "]\n";
  };
  for (int i = 0; i < 300; ++i) act(i % 5, "[:w :x " + std::to_string(1 + i % 3) + "]");
  act(1, "[:r :x 3]");
  const std::string good = text;
  act(2, "[:r :x 9]");
  const History unwritten = history_read(text);
  Report report = check_linearizable(unwritten, {}, *find_model("multi-register"));
  CHECK(report.code == "LIN002");
  CHECK(report.witness == std::vector<OperationId>{301});
  CHECK(report.reasons.front() == "c2: (r :x -> 9) read 9 of :x (event 603).");
  text = good;
  act(2, "[:r :x 2]");
  const History stale = history_read(text);
  report = check_linearizable(stale, {}, *find_model("multi-register"));
  CHECK(report.code == "LIN001");
  CHECK(report.witness == std::vector<OperationId>{298, 299, 301});
}

// Either 4 was read after 2 was written, or 3 after 4 was written. The write of 2 is never read,
// but the witness needs it.
TEST_CASE("a transaction that only overwrites values read by others is in the witness") {
  const History history = history_read(
      "0 :invoke :txn [[:w :x 4]]\n0 :ok :txn [[:w :x 4]]\n"
      "1 :invoke :txn [[:w :y 4] [:r :x nil]]\n"
      "2 :invoke :txn [[:w :x 2]]\n2 :ok :txn [[:w :x 2]]\n"
      "3 :invoke :txn [[:r :y nil]]\n3 :ok :txn [[:r :y nil]]\n"
      "1 :ok :txn [[:w :y 4] [:r :x 4]]\n");
  CheckOptions options;
  options.model = "multi-register";
  options.semantics.nil_read = NilRead::value_was_nil;
  const Report report = check_linearizable(history, options);
  CHECK(report.verdict == Verdict::invalid);
  CHECK(report.witness == std::vector<OperationId>{0, 1, 2, 3});
  CHECK(certify(history, options, report).verification.outcome == Verification::Outcome::verified);
}

}  // namespace ordeal::checkers::testing::witness_closure_test
