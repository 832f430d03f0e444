// Tests the `--sessions` setting under which, as in Adya and Elle, process order constrains
// register transactions only at the causal, strong-session and strong levels.

#include <doctest/doctest.h>

#include <algorithm>
#include <map>
#include <sstream>
#include <string>
#include <string_view>
#include <vector>

#include "checkers/classification/model_bounds.hpp"
#include "checkers/registry/certify.hpp"
#include "checkers/registry/registry.hpp"
#include "checkers/transactions/check_level.hpp"
#include "checkers/transactions/lattice.hpp"
#include "tests/checkers/interleave.hpp"
#include "tests/checkers/read_text.hpp"
#include "tests/checkers/report_rules.hpp"
#include "tests/checkers/small_transactions.hpp"
#include "tests/checkers/transaction_oracle.hpp"
#include "tests/checkers/transaction_text.hpp"

namespace ordeal::checkers::testing::session_switch_test {
namespace {

CheckOptions options_of_elle() {
  CheckOptions options;
  options.semantics.sessions = Sessions::bind_causal_and_sessions;
  return options;
}

Report evaluate_switch(const History& history, std::string_view level) {
  return find_checker(level)->check(history, options_of_elle());
}

// Returns `history` with each transaction on its own process.
History with_processes_apart(const History& history) {
  constexpr std::string_view kProcess = "\"process\":";
  std::istringstream lines(text_of(history));
  std::map<std::string, int> current;
  std::string text;
  int next = 0;
  for (std::string line; std::getline(lines, line); text += line + '\n') {
    const auto at = line.find(kProcess);
    if (at == std::string::npos) continue;
    const auto begin = at + kProcess.size();
    const auto end = line.find(',', begin);
    const std::string process = line.substr(begin, end - begin);
    if (line.find("\"invoke\"") != std::string::npos) current[process] = next++;
    line.replace(begin, end - begin, std::to_string(current[process]));
  }
  HistoryFile file = read_text(text);
  REQUIRE_MESSAGE(file.history, file.error.text());
  return std::move(*file.history);
}

}  // namespace

TEST_CASE("process order applies only to session levels: other levels ignore it") {
  struct Tally {
    const char* level;
    const char* definition;
    std::uint64_t valid = 0;
    std::uint64_t invalid = 0;
    std::uint64_t freed = 0;  // valid only if process order is ignored
  };
  Tally tallies[] = {{"read-atomic", "read-atomic"},
                     {"prefix-consistency", "prefix-consistency"},
                     {"parallel-snapshot-isolation", "parallel-snapshot-isolation"},
                     {"snapshot-isolation", "strong-session-snapshot-isolation"},
                     {"serializable", "strong-session-serializable"}};
  for (std::uint64_t seed = 0; seed < histories_wanted(10'000); ++seed) {
    CAPTURE(seed);
    const History history = SmallTransactions(seed, true).history();
    const History apart = with_processes_apart(history);
    for (Tally& tally : tallies) {
      CAPTURE(tally.level);
      const Report report = evaluate_switch(history, tally.level);
      const bool accepts = oracle_accepts(apart, tally.definition);
      ++(accepts ? tally.valid : tally.invalid);
      if (accepts && !oracle_accepts(history, tally.definition)) ++tally.freed;
      const bool is_nothing = report.verdict == Verdict::unknown && !report.exhausted;
      if (!is_nothing) CHECK(report.verdict == (accepts ? Verdict::valid : Verdict::invalid));
    }
  }
  for (const Tally& tally : tallies) {
    CAPTURE(tally.level);
    CHECK(tally.valid > 100);
    CHECK(tally.invalid > 100);
    CHECK(tally.freed > 20);
  }
}

TEST_CASE("process order applies only to session levels: certificates and the lattice") {
  std::uint64_t verdicts = 0;
  for (std::uint64_t seed = 0; seed < histories_wanted(2'000); ++seed) {
    CAPTURE(seed);
    const History history = SmallTransactions(seed, true).history();
    CheckOptions options = options_of_elle();
    options.shrink = seed % 4 == 0;
    HistoryChecker history_checker(history, options);
    std::map<std::string_view, Report> reports;
    for (const LevelSpec& spec : levels()) {
      CAPTURE(spec.name);
      Report report = history_checker.check(*find_checker(spec.name));
      if (report.verdict == Verdict::unknown) continue;
      const Certification made = certify(history_checker, report);
      CAPTURE(report.code);
      CHECK(made.verification.why == "");
      CHECK(made.verification.outcome == Verification::Outcome::verified);
      CHECK(contradiction_in(report) == "");
      ++verdicts;
      reports.emplace(spec.name, std::move(report));
    }
    std::vector<std::string_view> valid;
    std::vector<std::string_view> invalid;
    for (const auto& [name, report] : reports) {
      (report.verdict == Verdict::valid ? valid : invalid).push_back(name);
      for (const auto& [weaker, below] : reports) {
        const bool is_implied =
            report.verdict == Verdict::valid && model_implies(name, weaker, false);
        if (is_implied) CHECK(below.verdict == Verdict::valid);
      }
    }
    if (reports.size() < levels().size() || seed % 8 != 0) continue;
    const auto sorted = [](std::vector<std::string> names) {
      std::ranges::sort(names);
      return names;
    };
    const auto strongest = strongest_models(valid, false);
    const auto weakest = weakest_models(invalid, false);
    for (const auto& [level, report] : reports) {
      const auto& name = level;
      CAPTURE(name);
      Report completed = report;
      find_model_bounds(history_checker, {}, completed);
      CHECK(sorted(completed.models_satisfied) == sorted({strongest.begin(), strongest.end()}));
      CHECK(sorted(completed.models_violated) == sorted({weakest.begin(), weakest.end()}));
      CHECK(contradiction_in(completed) == "");
    }
  }
  CHECK(verdicts > 10 * histories_wanted(2'000));
}

TEST_CASE("process order applies only to session levels: own writes may be missed") {
  const History missed = transactions_of("1 0 1: w x 1\n1 2 3: r x nil\n");
  for (const char* level : {"serializable", "snapshot-isolation", "read-atomic",
                            "parallel-snapshot-isolation", "repeatable-read"}) {
    CAPTURE(level);
    CHECK(evaluate_switch(missed, level).verdict == Verdict::valid);
    CHECK(find_checker(level)->check(missed, {}).verdict == Verdict::invalid);
  }
  for (const char* level :
       {"transactional-causal", "strong-session-serializable", "strict-serializable",
        "strong-session-snapshot-isolation", "strong-snapshot-isolation"}) {
    CAPTURE(level);
    CHECK(evaluate_switch(missed, level).verdict == Verdict::invalid);
  }
  // An earlier read constrains a later one only at monotonic atomic view and above.
  const History skewed = transactions_of("1 0 3: w x 1, w y 1\n2 1 2: r x 1, r y nil\n");
  for (const char* level : {"read-committed", "cursor-stability"}) {
    CAPTURE(level);
    CHECK(evaluate_switch(skewed, level).verdict == Verdict::valid);
    CHECK(find_checker(level)->check(skewed, {}).verdict == Verdict::invalid);
  }
  CHECK(evaluate_switch(skewed, "monotonic-atomic-view").verdict == Verdict::invalid);
}

TEST_CASE("process order follows the format's default unless specified") {
  const HistoryFile elle = read_text(
      "{:index 0 :process 0 :type :invoke :f :txn :value [[:w x 1]]}"
      "{:index 1 :process 0 :type :ok :f :txn :value [[:w x 1]]}");
  CHECK(elle.semantics.sessions == Sessions::bind_causal_and_sessions);
  CHECK(read_text("w 1 1\n=====\nr 1 1\n").semantics.sessions == Sessions::bind_every_level);
  Semantics reported;
  REQUIRE(set_switch("sessions", "bind-causal-and-session-levels", reported));
  CHECK(reported.sessions == Sessions::bind_causal_and_sessions);
}

}  // namespace ordeal::checkers::testing::session_switch_test
