#pragma once
// Reports the result of each scenario to CI systems, as JUnit XML or GitHub Actions output.

#include <string>
#include <vector>

#include "tools/core/report/sweep_summary.hpp"

namespace ordeal::tools {

/// The result of one scenario over all of its seeds.
struct TestCase {
  /// `error`: a run was broken or reached no verdict. `skipped`: the session was stopped before
  /// this scenario, or it is a regression that was not reproduced.
  enum class Status : std::uint8_t { passed, failed, error, skipped };
  struct Failure {
    SweepSummary::Kind kind;
    std::string rerun_command;  ///< Command that reproduces the failure.
  };

  /// Name of the directory that contains the file, or the protocol name if the file is in the
  /// current directory.
  std::string folder;
  std::string name;
  std::string file;
  Status status = Status::passed;
  std::uint64_t seeds = 0;  ///< Number of seeds run.
  std::int64_t wall_ns = 0;
  std::vector<Failure> failures;  ///< Ordered by first failing seed.
  std::vector<Failure> known_failures;
  CheckTallies checks;
  std::string report_text;  ///< Full report, for a monospaced font.
  std::string warnings;     ///< Empty, or lines that each end in a newline.
};

using TestCases = std::vector<TestCase>;

/// Returns an error for an input that `command` could not check.
TestCase unchecked_case(const std::string& path, const std::string& reason,
                        const std::string& command);

/// Returns JUnit XML with one test case per scenario, and one more for each further failure. A
/// known failure is a skipped test case. An `error` scenario is an error, because it fails the job.
///
/// The output uses only features that all consumers accept. A test case has at most one failure,
/// with all details in its text, because GitLab shows nothing else. All attributes are in the
/// schema of the Jenkins xUnit plugin.
std::string junit_xml(const TestCases& cases);

/// Returns GitHub Actions workflow commands that annotate each kind of failure at its line in the
/// scenario file, up to GitHub's limit per step. Returns an empty string if nothing failed.
std::string github_annotations(const TestCases& cases);

/// Returns the Markdown job summary: a table of failures followed by the full reports. Stays below
/// GitHub's limit of 1 MiB. Returns an empty string if nothing failed.
std::string github_summary(const TestCases& cases);

}  // namespace ordeal::tools
