// Tests published transactional histories with known verdicts: the small cases of Elle and AWDIT.
// The files are not in this repository; see real_histories_test.cpp.

#include <doctest/doctest.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <map>
#include <sstream>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "checkers/formats/read_history.hpp"
#include "checkers/registry/registry.hpp"
#include "tests/checkers/shared_data.hpp"

namespace ordeal::checkers::testing::known_transactions_test {
namespace {

namespace fs = std::filesystem;

// The cases in which our verdict differs from Elle's, with the reason.
const std::map<std::string, const char*> kDisagreements = {
    {"rw-053.edn", "a read returns 2, which was never written: garbage-read; Elle does not look"},
    {"rw-069.edn", "reads return 1, which was never written: garbage-read; Elle does not look"},
    {"rw-073.edn", "reads return 1, which was never written: garbage-read; Elle does not look"},
    {"rw-067.edn", "asked for G2 alone; what is there is G1c, which rules out more"},
};

struct ElleCase {
  std::string file;
  std::string options;
  std::string valid;
  std::vector<std::string> anomalies;
};

// Returns the keywords in a list such as "[:G1a :G1b]", without their colons.
std::vector<std::string> names_in(const std::string& text) {
  std::vector<std::string> names;
  std::istringstream tokens(text);
  for (std::string token; tokens >> token;) {
    std::erase_if(token, [](char c) { return c == '[' || c == ']' || c == ',' || c == '}'; });
    if (token.size() > 1 && token[0] == ':') names.push_back(token.substr(1));
  }
  return names;
}

std::vector<ElleCase> elle_cases() {
  std::vector<ElleCase> cases;
  if (!has_shared_data("elle")) return cases;
  std::ifstream input(shared_data("elle") / "expected.tsv");
  std::string line;
  std::getline(input, line);
  while (std::getline(input, line)) {
    std::istringstream cells(line);
    std::string operations;
    std::string anomalies;
    ElleCase elle_case;
    std::getline(cells, elle_case.file, '\t');
    std::getline(cells, operations, '\t');
    std::getline(cells, elle_case.options, '\t');
    std::getline(cells, elle_case.valid, '\t');
    std::getline(cells, anomalies, '\t');
    elle_case.anomalies = names_in(anomalies);
    std::erase(elle_case.anomalies, "empty-transaction-graph");
    cases.push_back(elle_case);
  }
  return cases;
}

// Returns the levels that Elle checked, or the strongest level if the case names only anomalies.
std::vector<std::string> levels_of(const ElleCase& elle_case) {
  const std::string_view heading = ":consistency-models [";
  const auto at = elle_case.options.find(heading);
  if (at == std::string::npos) return {"strict-serializable"};
  const auto end = elle_case.options.find(']', at);
  return names_in(elle_case.options.substr(at + heading.size(), end - at - heading.size()));
}

// Checks `history` at each level of the case and returns the report with the worst verdict.
Report evaluated(const History& history, const ElleCase& elle_case) {
  CheckOptions options;
  options.model = elle_case.file.starts_with("la-") ? "list-append" : "rw-register";
  for (const std::string name : {"wfr-keys", "sequential-keys", "linearizable-keys"}) {
    for (const bool assumed : {false, true}) {
      const std::string option = ':' + name + "? " + (assumed ? "true" : "false");
      if (elle_case.options.find(option) == std::string::npos) continue;
      REQUIRE(set_switch(name, assumed ? "yes" : "no", options.semantics));
    }
  }
  Report worst;
  for (const std::string& level : levels_of(elle_case)) {
    Report report = find_checker(level)->check(history, options);
    if (report.verdict != Verdict::valid || worst.checker.empty()) worst = std::move(report);
    if (worst.verdict == Verdict::invalid) break;
  }
  return worst;
}

History known_history(const fs::path& path) {
  std::ifstream input(path);
  HistoryFile file = read_history(input);
  REQUIRE_MESSAGE(file.history, file.error.text());
  return std::move(*file.history);
}

bool has_anomaly_with_prefix(const Report& report, const std::string& anomaly) {
  return std::any_of(report.anomalies.begin(), report.anomalies.end(),
                     [&](const AnomalyReport& found) { return found.name.rfind(anomaly, 0) == 0; });
}

}  // namespace

TEST_CASE("Elle's cases: the same anomalies are found, apart from listed differences") {
  for (const ElleCase& elle_case : elle_cases()) {
    CAPTURE(elle_case.file);
    const Report report = evaluated(known_history(shared_data("elle") / elle_case.file), elle_case);
    if (kDisagreements.contains(elle_case.file)) {
      CHECK(report.verdict == Verdict::invalid);
      continue;
    }
    CHECK(report.refusal == "");
    for (const std::string& anomaly : elle_case.anomalies) {
      CAPTURE(anomaly);
      CHECK(has_anomaly_with_prefix(report, anomaly));
    }
    if (elle_case.valid == ":unknown") CHECK(report.verdict == Verdict::unknown);
    if (elle_case.valid == "false") CHECK(report.verdict == Verdict::invalid);
    const auto requested = elle_case.options.find(":anomalies");
    if (elle_case.valid == "true" && requested == std::string::npos) {
      CHECK(report.verdict == Verdict::valid);
    } else if (elle_case.valid == "true") {
      CHECK(!has_anomaly_with_prefix(report,
                                     names_in(elle_case.options.substr(requested + 10)).front()));
    }
  }
}

TEST_CASE("AWDIT's cases: the strongest of read committed, read atomic and causal that holds") {
  // Pairs of our name for a level and AWDIT's name.
  const std::pair<std::string, std::string> levels[] = {{"read-committed", "read-committed"},
                                                        {"read-atomic", "read-atomic"},
                                                        {"transactional-causal", "causal"}};
  if (!has_shared_data("weak_isolation")) return;
  for (const auto& entry : fs::directory_iterator(shared_data("weak_isolation"))) {
    const std::string name = entry.path().filename().string();
    CAPTURE(name);
    const History history = known_history(entry.path());
    std::string strongest = "none";
    for (const auto& [level, theirs] : levels) {
      if (find_checker(level)->check(history, {}).verdict == Verdict::valid) strongest = theirs;
    }
    CHECK(strongest == name.substr(0, name.find("__")));
  }
}

}  // namespace ordeal::checkers::testing::known_transactions_test
