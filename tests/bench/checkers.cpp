// Benchmarks checking whole files, from parsing to verdict, as `sim check` does.

#include <algorithm>
#include <array>
#include <cstdint>
#include <fstream>
#include <iterator>
#include <string>
#include <utility>
#include <vector>

#include "checkers/formats/read_history.hpp"
#include "checkers/registry/history_checker.hpp"
#include "checkers/registry/registry.hpp"
#include "tests/bench/bench.hpp"
#include "tests/bench/memory_stream.hpp"
#include "tests/checkers/edn_text.hpp"
#include "tests/checkers/generate_transactions.hpp"
#include "tests/checkers/plume_text.hpp"

namespace ordeal::bench {
namespace {

using checkers::CheckOptions;
using checkers::HistoryFile;
using checkers::Report;
using checkers::Verdict;
using checkers::testing::TransactionGenerator;
using checkers::testing::TransactionShape;

Report evaluated(const HistoryFile& file, std::string_view checker, std::string_view model) {
  CheckOptions options;
  options.semantics = file.semantics;
  options.model = model;
  return checkers::find_checker(checker)->check(*file.history, options);
}

std::array<Report, 3> checked_at_three_levels(const HistoryFile& file) {
  CheckOptions options;
  options.semantics = file.semantics;
  options.model = "rw-register";
  checkers::HistoryChecker history_checker(*file.history, std::move(options));
  return {history_checker.check(*checkers::find_checker("read-committed")),
          history_checker.check(*checkers::find_checker("read-atomic")),
          history_checker.check(*checkers::find_checker("causal"))};
}

void measure_file(Table& table, const std::string& name, const std::string& text,
                  const std::string& beside, bool is_valid) {
  const double before = reset_peak_bytes();
  double peak = 0;
  table.seconds(name, beside, [&] {
    MemoryStream input(text);
    const HistoryFile file = checkers::read_history(input);
    const Report report = evaluated(file, "strict-serializable", "list-append");
    peak = std::max(peak, peak_bytes());
    return report.verdict == (is_valid ? Verdict::valid : Verdict::invalid);
  });
  table.add(name + "/memory", (peak - before) / 1e6, "MB", "beside the file; target 1500");
}

void measure_lists(Table& table) {
  struct Job {
    const char* name;
    const char* beside;
    std::vector<std::string> planted;
  };
  const std::array jobs = {
      Job{"check/list-append/1M/good", "Elle 53 + 30 s, 7900 MB; target 3", {}},
      Job{"check/list-append/1M/G1c",
          "Elle 117 + 30 s; target 3",
          {"append a 1, r b [1]", "append b 1, r a [1]"}},
      Job{"check/list-append/1M/G-single",
          "Elle 113 + 30 s; target 3",
          {"append a 1, append b 1", "append a 2, r b []", "r a [1 2]"}},
      Job{"check/list-append/1M/G2",
          "Elle 301 + 30 s; target 3",
          {"append a 1, r b []", "append b 1, r a []"}},
  };
  for (const Job& job : jobs) {
    TransactionShape shape;
    shape.transactions = 1'000'000;
    shape.planted = job.planted;
    const std::string text = checkers::testing::edn_text(TransactionGenerator(shape, 7).run());
    measure_file(table, job.name, text, job.beside, job.planted.empty());
  }
}

// Measures a history in which nearly all transactions form one strongly connected component. Every
// read is stale, so anti-dependency edges point backward in time while real-time edges point
// forward.
void measure_component(Table& table) {
  TransactionShape shape;
  shape.transactions = 20'000;
  shape.stale_percent = 100;
  HistoryFile file;
  file.history = TransactionGenerator(shape, 7).run();
  for (const std::string_view level : {"strict-serializable", "serializable"}) {
    Report report;
    table.seconds("check/one component of 20,000/" + std::string(level),
                  "Elle: cycle-search timeout; target 0.2", [&] {
                    report = evaluated(file, level, "list-append");
                    return report.verdict == Verdict::invalid && !report.exhausted;
                  });
  }
}

// AWDIT's recorded histories are not in this repository. This generates the same number of
// histories, with 20 to 980 transactions each, in both AWDIT's input format and Jepsen's EDN.
void measure_many(Table& table) {
  constexpr std::uint64_t kHistories = 6'729;
  std::vector<std::string> as_plume;
  std::vector<std::string> as_edn;
  for (std::uint64_t i = 0; i < 97; ++i) {
    TransactionShape shape;
    shape.transactions = static_cast<std::uint32_t>(20 + 10 * i);
    shape.registers = true;
    const checkers::History history = TransactionGenerator(shape, i).run();
    as_plume.push_back(checkers::testing::plume_text(history));
    as_edn.push_back(checkers::testing::edn_text(history));
  }
  const auto all_valid = [](const std::vector<std::string>& texts) {
    bool all_right = true;
    for (std::uint64_t i = 0; i < kHistories; ++i) {
      MemoryStream input(texts[i % texts.size()]);
      const HistoryFile file = checkers::read_history(input);
      for (const Report& report : checked_at_three_levels(file)) {
        all_right = all_right && report.verdict == Verdict::valid;
      }
    }
    return all_right;
  };
  const char* beside = "AWDIT 113 s for 6,729 recorded ones, a process each; target 5";
  table.seconds("check/6729 generated histories, three levels/text of Plume", beside,
                [&] { return all_valid(as_plume); });
  table.seconds("check/6729 generated histories, three levels/EDN", beside,
                [&] { return all_valid(as_edn); });
}

// Parses and checks the available recorded histories repeatedly, until their count matches AWDIT's
// data set.
void measure_recorded(Table& table) {
  constexpr std::size_t kHistories = 6'729;
  std::vector<std::string> texts;
  for (const std::string& path : recorded_files("weak_isolation")) {
    std::ifstream file(path, std::ios::binary);
    texts.emplace_back(std::istreambuf_iterator<char>(file), std::istreambuf_iterator<char>());
  }
  if (texts.empty()) return;
  table.seconds("check/recorded, three levels",
                std::to_string(texts.size()) +
                    " over and over, 6,729 in all; AWDIT 113 s for as "
                    "many others, a process each; target 5",
                [&] {
                  bool all_checked = true;
                  for (std::size_t i = 0; i < kHistories; ++i) {
                    MemoryStream input(texts[i % texts.size()]);
                    const HistoryFile file = checkers::read_history(input);
                    for (const Report& report : checked_at_three_levels(file)) {
                      all_checked = all_checked && report.refusal.empty();
                    }
                  }
                  return all_checked;
                });
}

// Checks Elle's own 20,602-event strongly connected component, if it is available.
void measure_recorded_component(Table& table) {
  for (const std::string& path : recorded_files("elle")) {
    if (path.find("scc") == std::string::npos) continue;
    table.seconds("check/recorded component", "Elle: cycle-search timeout; target 0.2", [&] {
      std::ifstream file(path, std::ios::binary);
      const Report report = evaluated(checkers::read_history(file), "strict-serializable", "");
      return report.verdict == Verdict::invalid && !report.exhausted;
    });
  }
}

}  // namespace

void bench_checkers(Table& table) {
  measure_lists(table);
  measure_component(table);
  measure_recorded_component(table);
  measure_many(table);
  measure_recorded(table);
}

}  // namespace ordeal::bench
