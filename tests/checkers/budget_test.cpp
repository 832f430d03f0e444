// Tests search budgets: a stop request is obeyed and never causes a wrong verdict, and the memory
// limit covers the cache even while it grows. Also tests the lookup of checkers by name.

#include <doctest/doctest.h>

#include <array>
#include <optional>
#include <string>
#include <vector>

#include "checkers/classification/model_bounds.hpp"
#include "checkers/core/stop.hpp"
#include "checkers/linearizability/configuration_cache.hpp"
#include "checkers/linearizability/model_spec.hpp"
#include "checkers/registry/checker_names.hpp"
#include "checkers/registry/registry.hpp"
#include "tests/checkers/history_text.hpp"
#include "tests/checkers/splitmix.hpp"

namespace ordeal::checkers::testing::budget_test {
namespace {

// Returns a history of one register with many busy clients and a few repeated values. Each
// operation takes effect at some point in its interval.
History hard_history() {
  struct Client {
    std::optional<Invocation> open;
    std::optional<Value> seen;
  };
  Splitmix rng(7);
  HistoryBuilder builder;
  std::vector<Client> clients(50);
  Value held;
  for (std::size_t begun = 0; begun < 20'000;) {
    const std::size_t client_index = rng.below(clients.size());
    const Value process = Value::integer(static_cast<std::int64_t>(client_index));
    Client& client = clients[client_index];
    if (!client.open) {
      const Value value = Value::integer(static_cast<std::int64_t>(rng.below(100)));
      const bool reads = rng.below(2) == 0;
      client.open = Invocation{.process = process,
                               .function = reads ? Function::read : Function::write,
                               .input = reads ? Value() : value};
      builder.invoke(*client.open);
      ++begun;
    } else if (!client.seen) {
      if (client.open->function == Function::write) held = client.open->input;
      client.seen = held;
    } else {
      const bool reads = client.open->function == Function::read;
      builder.complete({.process = process, .output = reads ? *client.seen : Value()});
      client = {};
    }
  }
  return builder.finish();
}

Report evaluated(const History& history, std::string_view checker,
                 const CheckOptions& options = {}) {
  return find_checker(checker)->check(history, options);
}

}  // namespace

// Modeled on Porcupine's c50-bad, whose first key took forty seconds and a gigabyte.
TEST_CASE("a hard key does not delay finding a violation on an easy key") {
  HistoryBuilder builder;
  const auto text = [&](const std::string& characters) {
    return builder.values().string(characters);
  };
  constexpr std::int64_t kClients = 30;
  for (std::int64_t client = 0; client < kClients; ++client) {
    builder.invoke({.process = Value::integer(client),
                    .function = Function::append,
                    .key = text("hard"),
                    .input = text(std::to_string(client))});
  }
  for (std::int64_t client = 0; client < kClients; ++client)
    builder.complete({.process = Value::integer(client)});
  for (const char* key : {"hard", "easy"}) {
    builder.invoke({.process = Value::integer(0), .key = text(key)});
    builder.complete({.process = Value::integer(0), .output = text("never written")});
  }
  CheckOptions options;
  options.model = "kv";
  options.steps_max = 1'000'000;
  const Report report = evaluated(builder.finish(), "linearizable", options);
  CHECK(report.verdict == Verdict::invalid);
  CHECK(report.key == "easy");
  CHECK(report.keys.front().steps < 100'000);
  CHECK_FALSE(report.exhausted);
}

TEST_CASE("a cancelled check returns unknown with time as the reason") {
  CheckOptions options;
  options.steps_max = 20'000;
  const History history = hard_history();
  const Report patient = evaluated(history, "linearizable", options);
  CHECK(patient.verdict == Verdict::unknown);
  REQUIRE(patient.exhausted);
  CHECK(patient.exhausted->setting == "budget");
  const std::uint64_t requests_max = 3;
  std::uint64_t requested = 0;
  {
    const StopWhen stop([&] { return ++requested > requests_max; });
    const Report report = evaluated(history, "linearizable");
    CHECK(report.verdict == Verdict::unknown);
    REQUIRE(report.exhausted);
    CHECK(report.exhausted->setting == "time");
    CHECK(report.exhausted->operations == 20'000);
    CHECK(report.exhausted->advice.find("gets past operation") != std::string::npos);
    CHECK(is_stopped());
  }
  CHECK(requested == requests_max + 1);
  CHECK_FALSE(is_stopped());
  CHECK(evaluated(history, "linearizable", options).exhausted->setting == "budget");
}

TEST_CASE("cancellation never causes a wrong verdict, at worst a larger witness") {
  const History stale = history_of("1 write 1 0 1\n2 write 2 2 3\n3 write 3 0 3\n1 read 1 4 5\n");
  for (std::uint64_t poll_budget = 0; poll_budget < 20; ++poll_budget) {
    CAPTURE(poll_budget);
    std::uint64_t requested = 0;
    const StopWhen stop([&] { return requested++ >= poll_budget; });
    for (const CheckerSpec& checker : checkers()) {
      CAPTURE(checker.name);
      if (!checker.fits(stale)) continue;
      HistoryChecker history_checker(stale, {});
      Report report = history_checker.check(checker);
      const Verdict truth = checker.name == "linearizable" ? Verdict::invalid : Verdict::valid;
      CHECK((report.verdict == truth || report.verdict == Verdict::unknown));
      find_model_bounds(history_checker, {}, report);
    }
  }
}

TEST_CASE("memory exhaustion is not reported as step exhaustion") {
  CheckOptions options;
  options.memory_max = 20'000;
  const Report report = evaluated(hard_history(), "linearizable", options);
  CHECK(report.verdict == Verdict::unknown);
  REQUIRE(report.exhausted);
  CHECK(report.exhausted->setting == "memory");
  CHECK(report.exhausted->limit == 20'000);
}

TEST_CASE("a cache stays within its memory limit, even while its index is resized") {
  constexpr std::uint64_t kMax = 300'000;
  ConfigurationCache cache(2, 1, kMax);
  for (std::uint32_t i = 0;; ++i) {
    const std::uint64_t wanted = cache.bytes() + cache.bytes_to_grow();
    const std::array<std::uint64_t, 2> live = {i, i};
    const std::array<std::uint64_t, 1> used = {1};
    const auto visit = cache.visit(i, 0, live, used);
    if (visit == ConfigurationCache::Visit::full) break;
    REQUIRE(wanted < kMax);
  }
  CHECK(cache.bytes() > kMax / 3);
}

TEST_CASE("a checker can be looked up by its standard name") {
  for (const CheckerAlias& alias : checker_aliases()) {
    CAPTURE(alias.name);
    const CheckerSpec* spec = find_checker(alias.name);
    REQUIRE(spec != nullptr);
    CHECK(spec->name == alias.checker);
    for (const CheckerSpec& other : checkers()) CHECK(other.name != alias.name);
  }
  CHECK(find_checker("pl-3")->name == "serializable");
  CHECK(find_checker("Strict-1SR")->name == "strict-serializable");
  CHECK(find_checker("PRAM")->name == "pram");
  CHECK(find_checker("PL-4") == nullptr);
  CHECK(find_model("fenced-lock")->name == "mutex");
}

}  // namespace ordeal::checkers::testing::budget_test
