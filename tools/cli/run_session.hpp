#pragma once
// One `sim run`, from scenarios that are ready to the closing line: what it was asked for, where it
// prints, what it keeps, and the counts so far.

#include <chrono>
#include <cstdint>
#include <memory>
#include <nlohmann/json.hpp>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "tools/cli/exit_code.hpp"
#include "tools/cli/ready_scenario.hpp"
#include "tools/cli/run_flags.hpp"
#include "tools/cli/surroundings.hpp"
#include "tools/report/run_record.hpp"
#include "tools/report/tally.hpp"
#include "tools/report/test_case.hpp"
#include "tools/store/campaign.hpp"
#include "tools/store/made_runs.hpp"

namespace ordeal::tools {

class RunSession {
 public:
  RunSession(const RunFlags& flags, std::vector<std::string> arguments, Surroundings& around);

  const RunFlags& flags() const { return flags_; }
  const Style& style() const { return style_; }
  /// Of the same pages in files.
  Style plain_style() const { return {.color = false, .unicode = style_.unicode}; }
  Surroundings& around() { return around_; }
  const std::vector<std::string>& arguments() const { return arguments_; }

  // --- printing ----------------------------------------------------------------------------------
  bool is_human() const { return flags_.format == Format::human; }
  /// A page, or part of one; a blank line before it when the last one was long.
  void show(const std::string& page);
  /// Adds to what is told of a scenario elsewhere than here: see TestCase.
  void explain(const std::string& page);
  /// The picture that --picture wants is written, or what was in the way. It changes no verdict.
  void tell_picture(const std::string& problem);
  /// A warning on stderr, once however often it is said.
  void warn(const std::string& text);
  /// "sim run FILE --seed N", or "--seeds A..B", with the settings of this session.
  std::string again_command(const ReadyScenario& ready, SeedRange seeds) const;
  /// "sim replay raft@17": a command about a kept run.
  std::string kept_command(const std::string& verb, const std::string& reference) const;

  // --- runs of other machines --------------------------------------------------------------------
  /// Finds what --results names. Empty, or what is wrong, in words.
  std::string find_results();
  const MadeRuns& made_runs() const { return made_runs_; }
  /// What runs of that scenario are runs of, in this session.
  RunOrigin origin_of(const Scenario& scenario) const;

  // --- counting ----------------------------------------------------------------------------------
  /// A run has ended: the campaign, and the JSON, get it. `decisions`: if they were asked for.
  void note(const ReadyScenario& ready, const RunRecord& record, const Json& decisions = {});
  /// A scenario is done: its counts become the session's.
  void close(const ReadyScenario& ready, const Tally& tally);
  /// A folder was to be run that holds no scenario: that is no pass.
  void tell_empty(const std::string& folder);
  /// A scenario whose turn never came, with so many seeds.
  void skip(const ReadyScenario& ready, std::uint64_t runs);
  void end_with(ExitCode exit) { exit_ = worse(exit_, exit); }
  /// Somebody wants the end, by this signal: what has finished is told.
  void interrupt(int signal) { interrupted_by_ = signal; }
  bool is_interrupted() const { return interrupted_by_ != 0; }
  void commit();

  /// The closing line, or the JSON document; before it, what CI wants. Returns the exit code.
  ExitCode finish();

 private:
  std::string overrides_text() const;
  TestCase& add_case(const ReadyScenario& ready, TestCase::Status status);
  void report_cases();

  const RunFlags& flags_;
  std::vector<std::string> arguments_;
  Surroundings& around_;
  Style style_;
  std::unique_ptr<Campaign> campaign_;
  MadeRuns made_runs_;
  std::set<std::string> warned_;
  bool last_was_long_ = false;
  bool shown_anything_ = false;
  bool has_picture_ = false;
  std::uint64_t passed_ = 0;
  std::uint64_t failed_ = 0;
  std::uint64_t skipped_ = 0;
  std::uint64_t stale_ = 0;
  std::uint64_t vacuous_ = 0;
  ExitCode exit_ = ExitCode::ok;
  int interrupted_by_ = 0;
  Json runs_ = Json::array();
  Json scenarios_ = Json::array();
  std::vector<std::string> empty_folders_;
  TestCases cases_;
  std::string page_;  // of the next one
  std::chrono::steady_clock::time_point opened_ = std::chrono::steady_clock::now();
};

/// "N passed, N failed", and the inconclusive, stale and skipped ones if there are any.
std::string counts_line(std::uint64_t passed, std::uint64_t failed, std::uint64_t skipped,
                        std::uint64_t stale = 0, std::uint64_t inconclusive = 0);

}  // namespace ordeal::tools
