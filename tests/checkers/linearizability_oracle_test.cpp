// Compares the search, pattern-based refutations, witnesses and linearizations with brute force, on
// small random histories with random semantic options.

#include <doctest/doctest.h>

#include <algorithm>
#include <array>
#include <sstream>
#include <vector>

#include "checkers/linearizability/linearizable.hpp"
#include "checkers/linearizability/register_refutation.hpp"
#include "checkers/registry/registry.hpp"
#include "checkers/text/write_jsonl.hpp"
#include "tests/checkers/brute_force.hpp"
#include "tests/checkers/certified.hpp"
#include "tests/checkers/splitmix.hpp"
#include "tests/scale.hpp"

namespace ordeal::checkers::testing::linearizability_oracle_test {
namespace {

std::uint64_t round_count() { return (is_quick() ? 20'000 : 200'000) * test_scale(); }

Semantics draw_semantics(Splitmix& random) {
  Semantics semantics;
  if (random.chance(30)) semantics.initial = Value::integer(0);
  if (random.chance(20)) semantics.fail = FailMeaning::in_doubt;
  if (random.chance(30)) semantics.failed_cas = FailedCas::value_differed;
  if (random.chance(20)) semantics.nil_read = NilRead::matches_anything;
  return semantics;
}

// Returns an arbitrary well-formed history. Most longer histories would not be linearizable, so
// values come from a small set and reads often return a written value.
History draw_history(Splitmix& random) {
  HistoryBuilder builder;
  const std::uint64_t operations = 1 + random.below(10);
  const std::uint64_t values = 1 + random.below(4);
  const bool unique = random.chance(40);
  const std::uint64_t processes = 1 + random.below(4);
  const std::uint64_t cas_percent = random.chance(50) ? 30 : 0;
  std::vector<std::int64_t> names(processes);
  std::int64_t next_name = 0;
  for (auto& name : names) name = next_name++;
  std::int64_t time_ns = 0;
  std::int64_t fresh = 0;
  // Half of the histories return only recent values, which makes them nearly valid or subtly
  // invalid.
  const bool plausible = random.chance(50);
  std::vector<Value> recent = {Value::nil()};
  const auto draw = [&] {
    if (plausible && random.chance(95)) {
      return recent[recent.size() - 1 - random.below(std::min<std::size_t>(recent.size(), 3))];
    }
    return random.chance(10) ? Value::nil()
                             : Value::integer(static_cast<std::int64_t>(random.below(
                                   unique ? static_cast<std::uint64_t>(fresh) + 1 : values)));
  };
  std::uint64_t invoked = 0;
  while (true) {
    const std::uint64_t client = random.below(processes);
    const Value process = Value::integer(names[client]);
    time_ns += static_cast<std::int64_t>(random.below(2));
    const Operation* open = builder.open_operation(process);
    if (open == nullptr) {
      if (invoked == operations) break;
      ++invoked;
      Invocation invocation{.time_ns = time_ns, .process = process};
      const std::uint64_t kind = random.below(100);
      if (kind >= 50) {
        invocation.function = kind < 50 + cas_percent ? Function::cas : Function::write;
        invocation.input = unique ? Value::integer(++fresh) : draw();
        if (invocation.function == Function::cas) invocation.expected = draw();
        recent.push_back(invocation.input);
      }
      REQUIRE_FALSE(builder.invoke(invocation));
      continue;
    }
    CompletionEvent conclusion{.time_ns = time_ns, .process = process};
    const std::uint64_t fate = random.below(100);
    if (fate < 12) conclusion.completion = Completion::info;
    if (fate >= 12 && fate < 22) conclusion.completion = Completion::fail;
    if (fate >= 22 && open->function == Function::read) conclusion.output = draw();
    REQUIRE_FALSE(builder.complete(conclusion));
    if (conclusion.completion == Completion::info) names[client] = next_name++;
  }
  return builder.finish();
}

bool is_invalid(const History& history, const Semantics& semantics) {
  return !brute_force_register(history.operations(), semantics);
}

std::vector<OperationId> without(const std::vector<OperationId>& ids, OperationId left_out) {
  std::vector<OperationId> rest;
  for (const OperationId id : ids) {
    if (id != left_out) rest.push_back(id);
  }
  return rest;
}

bool may_happen(const Operation& operation, const Semantics& semantics) {
  return !operation.is_fail() || semantics.fail == FailMeaning::in_doubt;
}

// Returns true for a CAS whose failure shows that the register held a value other than the expected
// one.
bool is_evidence(const Operation& operation, const Semantics& semantics) {
  return operation.function == Function::cas && !may_happen(operation, semantics) &&
         semantics.failed_cas == FailedCas::value_differed;
}

bool is_observed_writer(const History& history, const std::vector<OperationId>& ids,
                        OperationId writer, const Semantics& semantics) {
  const Operation& written = history.operation(writer);
  if (written.function == Function::read) return false;
  for (const OperationId id : ids) {
    const Operation& other = history.operation(id);
    if (id == writer) continue;
    if (is_evidence(other, semantics)) {
      const bool seen = may_happen(written, semantics) && other.expected != written.input &&
                        written.invoke_event < other.complete_event;
      if (seen) return true;
      continue;
    }
    if (other.function == Function::read && other.is_ok() && other.output == written.input) {
      return true;
    }
    if (other.function == Function::cas && other.expected == written.input) return true;
  }
  return false;
}

// Returns true if every write that `observer` could have seen is in the witness or was certainly
// overwritten by a write in it. A violation in the witness is then also a violation in the whole
// history.
bool has_sources(const History& history, const std::vector<OperationId>& ids, OperationId observer,
                 const Semantics& semantics) {
  const Operation& seer = history.operation(observer);
  const bool is_read = seer.function == Function::read;
  if (seer.function == Function::write || !may_happen(seer, semantics)) return true;
  if (is_read && !seer.is_ok()) return true;
  const Value seen = is_read ? seer.output : seer.expected;
  const EventNumber seen_by = seer.is_ok() ? seer.complete_event : kNever;
  for (OperationId id = 0; id < history.operations().size(); ++id) {
    const Operation& writer = history.operation(id);
    const bool writes = writer.function == Function::write ||
                        (writer.function == Function::cas && writer.expected != writer.input);
    if (!writes || writer.input != seen || !may_happen(writer, semantics)) continue;
    if (writer.invoke_event >= seen_by) continue;
    bool covered = std::find(ids.begin(), ids.end(), id) != ids.end();
    for (const OperationId other : ids) {
      const Operation& later = history.operation(other);
      covered |= later.is_ok() && later.function != Function::read &&
                 later.complete_event < seer.invoke_event && writer.is_ok() &&
                 writer.complete_event < later.invoke_event;
    }
    if (!covered) return false;
  }
  return true;
}

std::string shown(const History& history) {
  std::ostringstream out;
  write_jsonl(history, out);
  return out.str();
}

void check_witness(const History& history, const Report& report, const CheckOptions& options) {
  REQUIRE_FALSE(report.witness.empty());
  CHECK_FALSE(report.reasons.empty());
  REQUIRE(report.culprit);
  for (const OperationId id : report.witness) {
    CHECK(has_sources(history, report.witness, id, options.semantics));
  }
  const History alone = history.select(report.witness);
  CHECK(is_invalid(alone, options.semantics));
  const Report again = check_linearizable(alone, options);
  CHECK(again.verdict == Verdict::invalid);
  CHECK(again.code == report.code);
  REQUIRE(report.witness_is_minimal);
  CHECK(again.witness.size() == report.witness.size());
  for (const OperationId id : report.witness) {
    if (is_observed_writer(history, report.witness, id, options.semantics)) continue;
    CHECK_FALSE(is_invalid(history.select(without(report.witness, id)), options.semantics));
  }
}

}  // namespace

TEST_CASE("verdicts, orders and witnesses agree with brute force on random small histories") {
  const std::uint64_t rounds = round_count();
  const ModelSpec& model = *find_model("cas-register");
  std::uint64_t invalid = 0;
  std::uint64_t refuted = 0;
  // Regression seeds, run first: their witnesses once kept a failed write next to a failed CAS.
  constexpr std::array<std::uint64_t, 4> kRare = {465'710, 3'093'558, 8'456'069, 9'463'451};
  for (std::uint64_t round = 0; round < kRare.size() + rounds; ++round) {
    const std::uint64_t seed = round < kRare.size() ? kRare[round] : round - kRare.size() + 1;
    Splitmix random(seed);
    const History history = draw_history(random);
    CheckOptions options;
    options.semantics = draw_semantics(random);
    options.model = "cas-register";
    options.keep_order = true;
    CAPTURE(seed);
    CAPTURE(shown(history));
    const bool expect_invalid = is_invalid(history, options.semantics);
    invalid += expect_invalid;

    std::vector<OperationId> ids(history.operations().size());
    for (OperationId id = 0; id < ids.size(); ++id) ids[id] = id;
    const SearchOutcome outcome =
        model.search(history.operations(), ids, options.semantics, SearchLimits{});
    REQUIRE(outcome.verdict == (expect_invalid ? Verdict::invalid : Verdict::valid));
    if (refute_register(model.task(history.operations(), ids, options.semantics))) {
      ++refuted;
      REQUIRE(expect_invalid);
    }
    const Report report = check_linearizable(history, options);
    REQUIRE(report.verdict == outcome.verdict);
    REQUIRE(problem_with(history, options, report) == "");
    if (expect_invalid) check_witness(history, report, options);
  }
  // The test is meaningful only if both verdicts, and both ways of reaching them, are common.
  CHECK(invalid * 5 > rounds);
  CHECK((rounds - invalid) * 5 > rounds);
  CHECK(refuted + 50 < invalid);
  CHECK(refuted * 3 > invalid);
  MESSAGE("rounds " << rounds << ", invalid " << invalid << ", refuted by pattern " << refuted);
}

}  // namespace ordeal::checkers::testing::linearizability_oracle_test
