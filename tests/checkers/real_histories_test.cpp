// Tests third-party histories against their known verdicts; see shared_data.hpp.

#include <doctest/doctest.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <map>
#include <sstream>
#include <string>
#include <vector>

#include "checkers/formats/read_history.hpp"
#include "checkers/registry/certify.hpp"
#include "checkers/registry/registry.hpp"
#include "tests/checkers/report_rules.hpp"
#include "tests/checkers/shared_data.hpp"

namespace ordeal::checkers::testing::real_histories_test {
namespace {

namespace fs = std::filesystem;

// Returns the sorted paths of the history files in `folder`.
std::vector<fs::path> histories_in(const std::string& folder) {
  std::vector<fs::path> files;
  if (!has_shared_data(folder)) return files;
  for (const auto& entry : fs::directory_iterator(shared_data(folder))) {
    if (entry.path().extension() != ".tsv") files.push_back(entry.path());
  }
  std::ranges::sort(files);
  return files;
}

// Returns the rows of expected.tsv, keyed by file name.
std::map<std::string, std::vector<std::string>> expected_in(const std::string& folder) {
  std::map<std::string, std::vector<std::string>> rows;
  std::ifstream input(shared_data(folder) / "expected.tsv");
  for (std::string line; std::getline(input, line);) {
    std::istringstream cells(line);
    std::string name;
    std::getline(cells, name, '\t');
    for (std::string cell; std::getline(cells, cell, '\t');) rows[name].push_back(cell);
  }
  return rows;
}

HistoryFile read_file(const fs::path& path) {
  std::ifstream input(path, std::ios::binary);
  REQUIRE(input);
  return read_history(input);
}

Report evaluated(const HistoryFile& file, std::string_view checker, const std::string& model = {}) {
  REQUIRE_MESSAGE(file.history, file.error.text());
  CheckOptions options;
  options.semantics = file.semantics;
  options.model = model;
  return HistoryChecker(*file.history, options).check(*find_checker(checker));
}

bool nothing_succeeded(const History& history) {
  return std::ranges::none_of(history.operations(), &Operation::is_ok);
}

}  // namespace

TEST_CASE("every recorded history is read, as the format it is of") {
  const std::vector<std::pair<std::string, std::vector<std::string>>> folders = {
      {"etcd", {"jepsen-log"}},          {"kv", {"porcupine"}},
      {"knossos/good", {"knossos-edn"}}, {"knossos/bad", {"knossos-edn"}},
      {"elle", {"jepsen-edn"}},          {"jepsen", {"jepsen-edn"}},
      {"queue_stack", {"call-return"}},  {"weak_isolation", {"plume"}}};
  for (const auto& [folder, formats] : folders) {
    for (const fs::path& path : histories_in(folder)) {
      CAPTURE(path.filename().string());
      const HistoryFile file = read_file(path);
      CHECK_MESSAGE(file.history, file.error.text());
      CHECK(std::ranges::find(formats, file.format) != formats.end());
    }
  }
}

TEST_CASE("etcd logs of 2014 get the verdicts they are known for") {
  const auto expected = expected_in("etcd");
  for (const fs::path& path : histories_in("etcd")) {
    CAPTURE(path.filename().string());
    const Report report = evaluated(read_file(path), "linearizable", "cas-register");
    CHECK(verdict_name(report.verdict) == expected.at(path.filename()).at(0));
  }
}

TEST_CASE("Knossos' own histories: those of cas-registers get their folder's verdict") {
  for (const bool good : {true, false}) {
    std::uint64_t checked_count = 0;
    for (const fs::path& path : histories_in(good ? "knossos/good" : "knossos/bad")) {
      CAPTURE(path.filename().string());
      const HistoryFile file = read_file(path);
      const Report report = evaluated(file, "linearizable");
      if (report.verdict == Verdict::unknown && !report.refusal.empty()) continue;
      if (nothing_succeeded(*file.history)) {
        CHECK(report.verdict == Verdict::unknown);
        continue;
      }
      CHECK(report.verdict == (good ? Verdict::valid : Verdict::invalid));
      ++checked_count;
    }
    MESSAGE(checked_count << " histories of Knossos checked");
  }
}

TEST_CASE("Porcupine's key-value logs get the verdict in their name") {
  for (const fs::path& path : histories_in("kv")) {
    CAPTURE(path.filename().string());
    const bool good = path.stem().string().ends_with("-ok");
    const Report report = evaluated(read_file(path), "linearizable", "kv");
    CHECK(report.verdict == (good ? Verdict::valid : Verdict::invalid));
  }
}

TEST_CASE("queues and stacks get the verdicts two monitors agree on") {
  const auto expected = expected_in("queue_stack");
  for (const fs::path& path : histories_in("queue_stack")) {
    CAPTURE(path.filename().string());
    const auto& row = expected.at(path.filename());
    CHECK(verdict_name(evaluated(read_file(path), "linearizable", row.at(0)).verdict) == row.at(1));
  }
}

// Each history is checked by its workload's rule. Despite its name, bank-neg has no negative
// balance: its only read is {0 10, 1 10, 2 10}. It is invalid only if the expected total is known.
TEST_CASE("Jepsen's own histories get the verdict of their workload, which is recognised") {
  struct Known {
    const char* file;
    const char* checker;
    Verdict verdict;
    const char* code;    // anomaly code; empty if valid
    bool is_recognised;  // the workload is detected automatically
  };
  const Known known[] = {{"bank.edn", "bank", Verdict::valid, "", true},
                         {"bank-neg.edn", "bank", Verdict::valid, "", true},
                         {"counter.edn", "counter", Verdict::unknown, "", true},  // no reads
                         {"long-fork.edn", "long-fork", Verdict::invalid, "FRK001", false},
                         {"set.edn", "set-full", Verdict::valid, "", true}};
  if (!has_shared_data("jepsen")) return;
  CHECK(histories_in("jepsen").size() == std::size(known));
  for (const Known& example : known) {
    CAPTURE(example.file);
    const HistoryFile file = read_file(shared_data("jepsen") / example.file);
    const Report report = evaluated(file, example.checker);
    CHECK(report.verdict == example.verdict);
    CHECK(report.code == example.code);
    const CheckerSpec* chosen = first_matching_checker(*file.history);
    REQUIRE(chosen != nullptr);
    if (example.is_recognised) CHECK(chosen->name == example.checker);
    CHECK(evaluated(file, chosen->name).verdict == example.verdict);
  }
  const HistoryFile file = read_file(shared_data("jepsen") / "bank-neg.edn");
  CheckOptions options;
  options.total = 100;  // the default total of Jepsen's bank workload
  CHECK(find_checker("bank")->check(*file.history, options).code == "BNK001");
}

// Longer histories are skipped because some checkers are slow on them.
TEST_CASE("no certificate of a recorded history is refused, and no report contradicts itself") {
  constexpr std::size_t kOperationsMax = 200;
  for (const char* folder :
       {"etcd", "knossos/good", "knossos/bad", "elle", "jepsen", "queue_stack", "weak_isolation"}) {
    for (const fs::path& path : histories_in(folder)) {
      CAPTURE(path.filename().string());
      const HistoryFile file = read_file(path);
      if (!file.history || file.history->operations().size() > kOperationsMax) continue;
      CheckOptions options;
      options.semantics = file.semantics;
      options.keep_order = true;
      HistoryChecker history_checker(*file.history, options);
      for (const CheckerSpec& checker : checkers()) {
        if (!checker.fits(*file.history)) continue;
        CAPTURE(checker.name);
        const Report report = history_checker.check(checker);
        CHECK(contradiction_in(report) == "");
        CHECK(certify(history_checker, report).verification.outcome !=
              Verification::Outcome::refused);
      }
    }
  }
}

}  // namespace ordeal::checkers::testing::real_histories_test
