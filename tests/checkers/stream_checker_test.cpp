#include "checkers/stream/stream_checker.hpp"

#include <doctest/doctest.h>

#include <algorithm>
#include <optional>
#include <vector>

#include "checkers/core/codes.hpp"
#include "checkers/linearizability/linearizable.hpp"
#include "checkers/stream/register_window.hpp"
#include "checkers/text/event_order.hpp"
#include "tests/checkers/brute_force.hpp"
#include "tests/checkers/generate_history.hpp"

namespace ordeal::checkers::testing::stream_checker_test {
namespace {

// Returns the history as it was after `event`.
History history_until(const History& history, EventNumber event) {
  std::vector<Operation> operations(history.operations().begin(), history.operations().end());
  rewind_to(event, operations);
  return history.with_operations(std::move(operations));
}

struct Streamed {
  Report report;
  std::optional<StreamViolation> violation;
  std::optional<EventNumber> noticed_at;
  std::uint64_t most_retained = 0;
};

// Feeds `history` to a StreamChecker, and calls check_now() after every `poll` events.
Streamed streamed(const History& history, const CheckOptions& options, StreamOptions stream,
                  std::uint64_t poll = kNever) {
  StreamChecker checker(history, options, stream);
  Streamed result;
  std::uint64_t count = 0;
  for (const HistoryEvent& event : events_in_order(history)) {
    std::vector<Operation> single = {history.operation(event.operation)};
    const EventNumber now = event.is_completion ? single[0].complete_event : single[0].invoke_event;
    rewind_to(now, single);
    checker.add(single[0]);
    if (++count % poll == 0) checker.check_now();
    if (checker.violation() && !result.noticed_at) result.noticed_at = now;
    result.most_retained = std::max(result.most_retained, checker.retained_count());
  }
  result.report = checker.finish();
  result.violation = checker.violation();
  return result;
}

// Changes the results and outcomes of `count` operations, which often makes the history invalid.
History with_random_changes(const History& history, std::uint64_t count, Splitmix& random) {
  std::vector<Operation> all(history.operations().begin(), history.operations().end());
  for (; count > 0; --count) {
    const std::uint64_t at = random.below(all.size());
    const std::uint64_t near = at + 4 - std::min(at + 4, random.below(16));
    const Value other = all[std::min<std::uint64_t>(near, all.size() - 1)].input;
    Operation& operation = all[at];
    if (operation.is_pending()) continue;
    if (operation.function == Function::read) {
      if (operation.is_ok()) operation.output = other;
    } else if (operation.function == Function::cas && random.chance(50)) {
      operation.expected = other;
    } else if (random.chance(50)) {
      operation.input = other;
    } else {
      operation.completion = static_cast<Completion>(random.below(3));
    }
  }
  return history.with_operations(std::move(all));
}

// Gives each pending operation an info completion right after its invocation, as a timeout would.
History with_timeouts(const History& history) {
  std::vector<Operation> all(history.operations().begin(), history.operations().end());
  for (Operation& operation : all) {
    operation.invoke_event *= 2;
    operation.complete_event =
        operation.is_pending() ? operation.invoke_event + 1 : 2 * operation.complete_event;
  }
  return history.with_operations(std::move(all));
}

CheckOptions random_stream_semantics(Splitmix& random) {
  CheckOptions options;
  options.steps_max = 2'000'000;
  if (random.chance(10)) options.semantics.initial = Value::integer(1);
  if (random.chance(15)) options.semantics.fail = FailMeaning::in_doubt;
  if (random.chance(30)) options.semantics.failed_cas = FailedCas::value_differed;
  if (random.chance(15)) options.semantics.nil_read = NilRead::matches_anything;
  return options;
}

History random_stream_history(std::uint64_t operations, std::uint64_t keys, Splitmix& random) {
  const RegisterWorkload workload{.operations = operations,
                                  .clients = 1 + random.below(6),
                                  .keys = keys,
                                  .values = random.chance(40) ? 0 : 2 + random.below(12),
                                  .read_percent = 20 + random.below(35),
                                  .cas_percent = random.chance(40) ? 0 : random.below(45),
                                  .info_percent = random.chance(30) ? 0 : random.below(25)};
  const History history = generate_history(workload, random);
  return with_random_changes(random.chance(70) ? with_timeouts(history) : history, random.below(4),
                             random);
}

// Attempts to discard operations at nearly every event.
StreamOptions random_stream_options(Splitmix& random) {
  return {random.chance(50), 1 + random.below(4), random.chance(50) ? 1 + random.below(20) : 1000};
}

TEST_CASE("streaming agrees with the reference implementation on small histories") {
  std::uint64_t invalid = 0;
  constexpr std::uint64_t kSeeds = 10'000;
  for (std::uint64_t seed = 0; seed < kSeeds; ++seed) {
    CAPTURE(seed);
    Splitmix random(seed);
    const History history = random_stream_history(3 + random.below(8), 1, random);
    const CheckOptions options = random_stream_semantics(random);
    const Streamed result = streamed(history, options, random_stream_options(random));
    REQUIRE(result.violation.has_value() !=
            brute_force_register(history.operations(), options.semantics));
    invalid += result.violation.has_value();
  }
  CHECK(invalid > kSeeds / 10);
  CHECK(invalid < kSeeds * 9 / 10);
}

TEST_CASE("streaming agrees with the batch checker, and finds the first invalid event") {
  std::uint64_t invalid = 0;
  constexpr std::uint64_t kSeeds = 3'000;
  for (std::uint64_t seed = 0; seed < kSeeds; ++seed) {
    CAPTURE(seed);
    Splitmix random(seed);
    const History history = random_stream_history(10 + random.below(90), 1 + seed % 2, random);
    const CheckOptions options = random_stream_semantics(random);
    const StreamOptions stream = random_stream_options(random);
    const Report batch = check_linearizable(history, options);
    if (batch.verdict == Verdict::unknown) continue;
    const Streamed result = streamed(history, options, stream);
    REQUIRE(result.violation.has_value() == (batch.verdict == Verdict::invalid));
    if (!result.violation) {
      REQUIRE(result.report.evidence == batch.evidence);
      REQUIRE(result.report.model == batch.model);
      continue;
    }
    ++invalid;
    const EventNumber event = result.violation->event;
    REQUIRE(check_linearizable(history_until(history, event), options).verdict == Verdict::invalid);
    REQUIRE(check_linearizable(history_until(history, event - 1), options).verdict ==
            Verdict::valid);
    REQUIRE(!result.report.witness.empty());
    REQUIRE(!result.report.reasons.empty());
    REQUIRE(streamed(history, options, stream, 1 + seed % 7).violation->event == event);
  }
  CHECK(invalid > kSeeds / 10);
  CHECK(invalid < kSeeds * 9 / 10);
}

TEST_CASE("a stream's window does not grow with the history") {
  for (const RegisterWorkload workload : {
           RegisterWorkload{.operations = 20'000, .clients = 30, .cas_percent = 20},
           RegisterWorkload{.operations = 20'000, .clients = 5, .values = 5, .cas_percent = 25},
           RegisterWorkload{.operations = 20'000, .clients = 8, .keys = 3, .info_percent = 2},
       }) {
    CAPTURE(workload.clients);
    Splitmix random(1);
    const Streamed result =
        streamed(with_timeouts(generate_history(workload, random)), {}, {.is_eager = false});
    CHECK(result.report.verdict == Verdict::valid);
    CHECK(result.most_retained < 1'000);
  }
}

TEST_CASE("a stale read in a stream is reported at its completion, with its witness") {
  Splitmix random(1);
  const History history =
      generate_history({.operations = 5'000, .keys = 10, .stale_reads = 1}, random);
  const Streamed result = streamed(history, {}, {});
  REQUIRE(result.violation);
  const Report batch = check_linearizable(history, {});
  CHECK(result.noticed_at == history.operation(*batch.culprit).complete_event);
  CHECK(result.report.code == kStaleRead);
  CHECK(result.report.witness.size() == batch.witness.size());
}

TEST_CASE("a stream does not claim that a discarded value was never written") {
  HistoryBuilder builder;
  StreamChecker stream(builder.names(), {}, {.context = 10});
  builder.set_listener([&](const Operation& operation) { stream.add(operation); });
  builder.discard_operations();
  const Value process = Value::integer(0);
  for (std::int64_t value = 1; value <= 100; ++value) {
    builder.invoke({0, process, Function::write, Value::nil(), Value::integer(value)});
    builder.complete({0, process});
  }
  builder.invoke({0, process, Function::read});
  builder.complete({0, process, Completion::ok, Value::integer(3)});
  REQUIRE(stream.violation());
  CHECK(stream.violation()->report.code == kNotLinearizable);
  CHECK(stream.violation()->report.reasons.back().find("had been overwritten or was never") !=
        std::string::npos);
  CHECK(builder.operation_count() == 101);
}

TEST_CASE("a stream that exhausts a budget is unknown") {
  Splitmix random(1);
  const History history =
      generate_history({.operations = 2'000, .clients = 20, .values = 3}, random);
  for (const bool limits_steps : {false, true}) {
    CheckOptions options;
    (limits_steps ? options.steps_max : options.memory_max) = 20;
    const Report report = streamed(history, options, {}).report;
    CHECK(report.verdict == Verdict::unknown);
    REQUIRE(report.exhausted);
    CHECK(report.exhausted->setting == (limits_steps ? "budget" : "memory"));
  }
}

}  // namespace
}  // namespace ordeal::checkers::testing::stream_checker_test
