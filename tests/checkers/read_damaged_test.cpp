// Tests that a valid file with one event dropped, duplicated or misplaced yields a parse error or
// an unknown verdict. Also passes randomly corrupted files to every checker, applicable or not.

#include <doctest/doctest.h>

#include <algorithm>
#include <string>

#include "checkers/registry/registry.hpp"
#include "tests/checkers/history_files.hpp"
#include "tests/checkers/interleave.hpp"
#include "tests/checkers/read_text.hpp"

namespace ordeal::checkers::testing::read_damaged_test {
namespace {

// Returns true if `file` fails to parse or no applicable checker reaches a verdict.
bool is_no_verdict(const EventFile& file) {
  const HistoryFile read = read_text(file.text(), file.format);
  if (!read.history) return read.error.line > 0 && !read.error.message.empty();
  CheckOptions options;
  options.semantics = read.semantics;
  return std::ranges::all_of(checkers(), [&](const CheckerSpec& checker) {
    return !checker.fits(*read.history) ||
           checker.check(*read.history, options).verdict == Verdict::unknown;
  });
}

void check_no_verdict(const EventFile& file, const char* damage, std::size_t line) {
  if (is_no_verdict(file)) return;
  CAPTURE(damage);
  CAPTURE(line);
  const std::string text = file.text();
  CAPTURE(text);
  CHECK(is_no_verdict(file));
}

std::ptrdiff_t signed_of(std::size_t index) { return static_cast<std::ptrdiff_t>(index); }

// For each event in turn, drops it, duplicates it or swaps the order of invocation and completion.
void damage_each_event(const History& history, const EventFile& good) {
  for (std::size_t i = 0; i < good.lines.size(); ++i) {
    EventFile doubled = good;
    doubled.lines.insert(doubled.lines.begin() + signed_of(i), good.lines[i]);
    check_no_verdict(doubled, "doubled", i);
    if (!good.lines[i].is_invocation) continue;
    const Operation& operation = history.operation(good.lines[i].operation);
    if (operation.is_pending()) continue;
    EventFile lost = good;
    lost.lines.erase(lost.lines.begin() + signed_of(i));
    check_no_verdict(lost, "lost its invocation", i);
    const auto other =
        std::find_if(good.lines.begin(), good.lines.end(), [&](const FileLine& line) {
          return !line.is_invocation && line.operation == good.lines[i].operation;
        });
    EventFile swapped = good;
    std::swap(swapped.lines[i],
              swapped.lines[static_cast<std::size_t>(other - good.lines.begin())]);
    check_no_verdict(swapped, "swapped", i);
  }
}

void damage_at_random(EventFile& file, Splitmix& rng) {
  for (std::uint64_t times = 1 + rng.below(3); times > 0; --times) {
    if (file.lines.empty()) return;
    const std::size_t at = rng.below(file.lines.size());
    std::string& text = file.lines[at].text;
    switch (rng.below(6)) {
      case 0:
        file.lines.erase(file.lines.begin() + signed_of(at));
        break;
      case 1:
        file.lines.insert(file.lines.begin() + signed_of(at),
                          file.lines[rng.below(file.lines.size())]);
        break;
      case 2:
        std::swap(file.lines[at], file.lines[rng.below(file.lines.size())]);
        break;
      case 3:
        text[rng.below(text.size())] = static_cast<char>(rng.below(256));
        break;
      case 4:
        text.erase(rng.below(text.size()), 1 + rng.below(3));
        break;
      default: {
        // Copy a fragment of the text to another position.
        const std::size_t from = rng.below(text.size());
        text.insert(rng.below(text.size()), text.substr(from, 1 + rng.below(6)));
      }
    }
  }
}

}  // namespace

TEST_CASE("a lost invocation, a duplicate event or a swapped pair never gets a verdict") {
  for (const WorkloadSample& sample : workload_samples()) {
    CAPTURE(sample.checker);
    const CheckerSpec& checker = *find_checker(sample.checker);
    REQUIRE(checker.fits(sample.history));
    for (const EventFile& file : files_of(sample.history)) {
      CAPTURE(file.format);
      const std::string text = file.text();
      CAPTURE(text);
      const HistoryFile read = read_text(text, file.format);
      REQUIRE_MESSAGE(read.history, read.error.text());
      CheckOptions options;
      options.semantics = read.semantics;
      CHECK(checker.check(*read.history, options).verdict == Verdict::valid);
      damage_each_event(sample.history, file);
    }
  }
}

TEST_CASE("a damaged file crashes no checker") {
  const std::vector<WorkloadSample> samples = workload_samples();
  std::uint64_t requested = 0;
  for (std::uint64_t seed = 0; seed < histories_wanted(6'000); ++seed) {
    CAPTURE(seed);
    Splitmix rng(seed);
    const History& history = samples[rng.below(samples.size())].history;
    std::vector<EventFile> files = files_of(history);
    EventFile file = files[rng.below(files.size())];
    damage_at_random(file, rng);
    const std::string text = file.text();
    CAPTURE(text);
    const HistoryFile read = read_text(text, file.format);
    if (!read.history) continue;
    CheckOptions options;
    options.semantics = read.semantics;
    options.steps_max = 100'000;
    for (const CheckerSpec& checker : checkers()) {
      CAPTURE(checker.name);
      const Report report = checker.check(*read.history, options);
      ++requested;
      if (report.verdict == Verdict::invalid) {
        REQUIRE(!report.code.empty());
        REQUIRE(!report.reasons.empty());
      }
      if (!report.refusal.empty()) REQUIRE(report.verdict == Verdict::unknown);
    }
  }
  CHECK(requested > histories_wanted(10'000));
}

TEST_CASE("long fork: a transaction with a malformed completion is rejected") {
  const HistoryFile read = read_text(
      R"({"format":"sim-history","version":1,"operations":2}
{"index":0,"time":0,"process":0,"type":"invoke","f":"txn","value":[["w",1,1]]}
{"index":1,"time":0,"process":0,"type":"ok","f":"txn","value":[["",1,1]]}
{"index":2,"time":0,"process":1,"type":"invoke","f":"txn","value":[["r",1,null]]}
{"index":3,"time":0,"process":1,"type":"ok","f":"txn","value":[[]]}
)");
  REQUIRE(read.history);
  const Report report = find_checker("long-fork")->check(*read.history, {});
  CHECK(report.verdict == Verdict::unknown);
  CHECK(report.refusal.find("(operation 0): its parts are not reads or writes") !=
        std::string::npos);
}

}  // namespace ordeal::checkers::testing::read_damaged_test
