#include "tools/core/session/run_session.hpp"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <utility>

#include "sim/trace/trace.hpp"
#include "tools/core/crash/watchdog.hpp"
#include "tools/core/report/run_report.hpp"
#include "tools/core/run/evidence.hpp"
#include "tools/core/run/verdict.hpp"
#include "tools/core/session/fuzzing.hpp"
#include "tools/core/session/referenced_run.hpp"
#include "tools/core/store/run_folder.hpp"
#include "tools/core/support/atomic_file.hpp"
#include "tools/core/support/numbers.hpp"
#include "tools/core/support/shell_quote.hpp"
#include "tools/core/support/text.hpp"
#include "tools/core/support/version.hpp"

namespace ordeal::tools {

std::string counts_line(std::uint64_t passed, std::uint64_t failed, std::uint64_t skipped,
                        std::uint64_t stale, std::uint64_t inconclusive, std::uint64_t known,
                        std::uint64_t not_reproduced) {
  std::string line = std::to_string(passed) + " passed, " + std::to_string(failed) + " failed";
  if (known != 0) line += ", " + std::to_string(known) + " known";
  if (inconclusive != 0) line += ", " + std::to_string(inconclusive) + " inconclusive";
  if (not_reproduced != 0) line += ", " + std::to_string(not_reproduced) + " not reproduced";
  if (stale != 0) line += ", " + std::to_string(stale) + " stale";
  if (skipped != 0) line += ", " + std::to_string(skipped) + " skipped";
  return line + '\n';
}

RunSession::RunSession(const RunFlags& flags, std::vector<std::string> arguments, Environment& env)
    : flags_(flags),
      arguments_(std::move(arguments)),
      env_(env),
      style_(style_for(env, flags.color, env.out_is_terminal)),
      shard_writer_(env.out) {
  if (exchanges_results()) own_code_ = hash_own_code();
  if (flags.keep == Keep::none) return;
  database_ =
      std::make_unique<ResultsDatabase>(std::filesystem::path(flags.runs_dir) / kDatabaseFile);
}

void RunSession::show(const std::string& report_text) {
  const bool is_long = std::count(report_text.begin(), report_text.end(), '\n') > 3;
  if (shown_anything_ && (is_long || last_was_long_)) env_.out << '\n';
  env_.out << for_terminal(style_, report_text) << std::flush;
  shown_anything_ = true;
  last_was_long_ = is_long;
}

void RunSession::explain(const std::string& report_text) {
  report_ += (report_.empty() ? "" : "\n") + report_text;
}

std::string RunSession::report(const std::function<std::string(const Style&)>& text) {
  if (is_human()) show(text(style_));
  const std::string plain = text(plain_style());
  explain(plain);
  return plain;
}

void RunSession::warn(const std::string& text) {
  if (!warned_.insert(text).second) return;
  const Style style = style_for(env_, flags_.color, env_.err_is_terminal);
  env_.err << list_item_line(style.painted(Tint::doubt, "warning:") + ' ', text);
}

void RunSession::warn_if_failed(const Status& status) {
  if (!status.ok()) warn(status.error().message + "; the verdict is not affected");
}

void RunSession::report_diagram(const Status& written) {
  has_diagram_ = true;
  warn_if_failed(written);
  if (written.ok() && is_human())
    env_.out << command_lines("  diagram  ", *flags_.diagram) << std::flush;
}

std::string RunSession::overrides_text() const {
  std::string text;
  for (const auto& [name, value] : flags_.overrides) {
    text += (text.empty() ? "" : " ") + name + '=' + value;
  }
  return text;
}

std::string RunSession::rerun_command(const ValidatedScenario& validated, SeedRange seeds) const {
  std::string command =
      sim_command((validated.fuzzer ? "fuzz " : "run ") + shell_quote(validated.file));
  // The run of a regression may be one that only its search finds.
  const bool is_replay = flags_.replays(validated.scenario);
  if (!is_replay || flags_.has_seed_flag())
    command += " --" + seeds_text(is_replay ? flags_.seeds->range : seeds);
  sim::Overrides overrides = flags_.overrides;
  overrides.insert(validated.overrides.begin(), validated.overrides.end());
  if (validated.fuzzer) command += fuzzer_flags(*validated.fuzzer, overrides);
  for (const std::string& set : flags_.sets) command += " --set " + shell_quote(set);
  for (const std::string& set : validated.sets) command += " --set " + shell_quote(set);
  for (const auto& [name, value] : overrides) {
    command += " --override " + shell_quote(name + '=' + value);
  }
  if (flags_.budget) command += " --budget " + std::to_string(*flags_.budget);
  return command;
}

std::string RunSession::saved_run_command(const std::string& verb,
                                          const std::string& reference) const {
  std::string command = sim_command(verb + ' ' + shell_quote(reference));
  if (flags_.runs_dir_source == "--runs-dir")
    command += " --runs-dir " + shell_quote(flags_.runs_dir);
  return command;
}

void RunSession::add_to_database(const ValidatedScenario& validated, const RunRecord& record) {
  const auto yaml = [&](const std::optional<FailurePattern>& focus) {
    Scenario scenario = validated.for_seed(record.seed).scenario;
    if (focus) scenario.focus = focus;
    return single_run_scenario(scenario, record.seed, flags_.overrides).resolved;
  };
  if (!database_->has_sweep()) {
    std::string command;
    for (const std::string& argument : arguments_)
      command += (command.empty() ? "" : " ") + shell_quote(argument);
    database_->begin_sweep({validated.scenario.name, validated.scenario.hash, overrides_text(),
                            command, validated.fuzzer ? "" : yaml({})});
  }
  database_->add(record, yaml);
}

void RunSession::count_known_failures(const Scenario& scenario, const RunRecord& record) {
  for (const KnownFailure& known : scenario.known_failures) {
    KnownFailureUse& use =
        known_failures_[known.location.text() + known.pattern.text() + known.needs];
    // Only one run of a regression is seen here, and it is about another bug.
    // A run with a violation does not report a stopped service.
    const bool is_hidden = record.verdict > RunVerdict::inconclusive &&
                           (known.matches({kNoResponseCode}) || known.matches({kNoRecoveryCode}) ||
                            known.matches({kUnconfirmedFailureCode}));
    if (!scenario.guards && !is_hidden && use.runs++ == 0) use.entry = known;
    use.test_case = cases_.size();
    use.has_matched |= is_suspected_failure(record.key.code) && known.matches({record.key.code});
    for (const RunFailure& failure : record.failures) {
      // If the failure also occurs without that kind, another bug may have hidden the known one.
      const bool has_cause = known.needs.empty() || !record.control_overrides.empty() ||
                             effective_kinds(record.faults).contains(known.needs);
      use.has_matched |= has_cause && known.matches(failure.key);
    }
  }
}

// Several scenarios may share a list, so an entry is unmatched only if none of them has matched it.
Json RunSession::report_unmatched_known_failures() {
  Json unmatched = Json::array();
  for (const auto& [name, use] : known_failures_) {
    if (use.has_matched || use.runs == 0 || flags_.shard || has_unchecked_input_) continue;
    const KnownFailure& known = use.entry;
    const std::string text = unmatched_text(known, use.runs);
    warn(text);
    if (use.test_case < cases_.size())
      cases_[use.test_case].warnings += "  warning: " + text + '\n';
    unmatched.push_back(
        {{"location", known.location.text()}, {"reason", known.reason}, {"runs", use.runs}});
  }
  return unmatched;
}

void RunSession::add_run(const ValidatedScenario& validated, const RunRecord& record,
                         const Json& decisions) {
  count_known_failures(validated.scenario, record);
  if (record.key.code == kRunawayCode && !flags_.shard) end_with(ExitCode::inconclusive);
  if (database_) add_to_database(validated, record);
  if (is_human()) return;
  if (flags_.shard) {
    const std::uint64_t seeds = seed_count(flags_.seeds_for(validated.scenario).range);
    shard_writer_.set_shard({flags_.shard->number, std::min(flags_.shard->count, seeds)},
                            flags_.time.has_value());
    return shard_writer_.add(origin_of(validated.scenario), record,
                             validated.scenario.each_fault.has_value());
  }
  Json json = to_json(record);
  if (!decisions.is_null()) json["decisions"] = decisions;
  if (flags_.format == Format::jsonl) {
    add_origin(origin_of(validated.scenario), json);
    env_.out << compact_json(json) << '\n';
  } else {
    runs_.push_back(std::move(json));
  }
}

TestCase& RunSession::add_case(const ValidatedScenario& validated, TestCase::Status status) {
  const std::filesystem::path file = validated.scenario.location.file;
  const std::string folder = file.lexically_normal().parent_path().filename().string();
  const auto now = std::chrono::steady_clock::now();
  // With `--seeds`, a sweep of the saved run follows the replay of a regression.
  const bool follows_replay =
      validated.scenario.guards && !cases_.empty() && cases_.back().file == file;
  TestCase& test = cases_.emplace_back();
  test.folder = folder.empty() ? validated.scenario.protocol : folder;
  test.name = validated.scenario.name + (follows_replay ? " with other seeds" : "");
  test.file = file.string();
  test.status = status;
  test.wall_ns = std::chrono::duration_cast<std::chrono::nanoseconds>(now - opened_).count();
  test.report_text = std::exchange(report_, {});
  test.warnings = std::exchange(warnings_, {});
  opened_ = now;
  return test;
}

void RunSession::interrupt(int signal) {
  if (signal != Watchdog::kTimeIsUp) interrupted_by_ = signal;
}

void RunSession::skip(const ValidatedScenario& validated, std::uint64_t runs) {
  skipped_ += std::min(runs, UINT64_MAX - skipped_);
  if (Watchdog::interrupted() != Watchdog::kTimeIsUp)
    return void(add_case(validated, TestCase::Status::skipped));
  report_unchecked(
      validated.file,
      validated.scenario.name + " did not end within the time of --for, so it has no verdict");
}

void RunSession::close(const ValidatedScenario& validated, const SweepSummary& summary) {
  if (database_) database_->end_sweep();
  using enum TestCase::Status;
  TestCase::Status status = summary.has_violation() ? failed : error;
  if (summary.failed() == 0 && is_interrupted()) status = skipped;
  if (summary.failed() + summary.skipped() + summary.stale() == 0 && !summary.has_inconclusive())
    status = summary.not_reproduced() == 0 ? passed : skipped;
  TestCase& test = add_case(validated, status);
  test.seeds = summary.run();
  test.checks = summary.checks();
  const auto with_command = [&](const FailureGroup& kind) {
    return TestCase::Failure{
        kind, rerun_command(validated.for_group(kind), {kind.first_seed, kind.first_seed})};
  };
  for (const FailureGroup& kind : summary.failures()) test.failures.push_back(with_command(kind));
  for (FailureGroup kind : summary.kinds()) {
    if (kind.verdict == RunVerdict::inconclusive && status == passed && !kind.expected) {
      test.warnings += "inconclusive in " + counted(kind.seeds, "seed") + ", first in " +
                       std::to_string(kind.first_seed) + ": " + kind.title + '\n';
    }
    if (!kind.is_known) continue;
    kind.title = known_failure_text(validated.scenario, kind.key, kind.title);
    test.known_failures.push_back(with_command(kind));
  }
  // A regression that is not reproduced counts once, even if its run has a known failure.
  known_ += summary.known() - std::min(summary.known(), summary.not_reproduced());
  not_reproduced_ += summary.not_reproduced();
  passed_ += summary.passed() - std::min(summary.passed(), summary.not_reproduced());
  std::uint64_t runaways = 0;
  for (const FailureGroup& kind : summary.failures()) {
    if (kind.key.code == kRunawayCode || is_suspected_failure(kind.key.code))
      runaways = std::min(runaways + kind.seeds, summary.failed());
  }
  failed_ += summary.failed() - runaways;
  skipped_ += std::min(summary.skipped(), UINT64_MAX - skipped_);
  stale_ += summary.stale();
  inconclusive_ += summary.inconclusive() + runaways;
  end_with(summary.exit_code());
  if (flags_.format != Format::json) return;
  Json json = {{"scenario", validated.scenario.name},
               {"file", validated.file},
               {"hash", sim::digest_text(validated.scenario.hash)},
               {"seeds", std::to_string(summary.range().first) + ".." +
                             std::to_string(summary.range().last)},
               {"run", summary.run()},
               {"digest_of_digests", sim::digest_text(summary.digest_of_digests())}};
  summary.add_confidence(validated.failpoints(), json);
  scenarios_.push_back(std::move(json));
}

void RunSession::report_empty(const std::string& folder) {
  empty_folders_.push_back(folder);
  report_unchecked(folder, empty_folder_text(folder));
}

// Makes the command inconclusive, and adds a test case that gives the reason.
void RunSession::report_unchecked(const std::string& path, const std::string& text) {
  warn(text);
  has_unchecked_input_ = true;
  ++inconclusive_;
  end_with(ExitCode::inconclusive);
  cases_.push_back(unchecked_case(path, text, sim_command("run " + shell_quote(path))));
}

void RunSession::commit() {
  shard_writer_.flush();
  if (!database_) return;
  database_->commit();
  warn_if_failed(database_->status());
}

void RunSession::report_cases() {
  if (flags_.junit) {
    std::error_code ignored;  // the write below reports a clearer error
    std::filesystem::create_directories(std::filesystem::path(*flags_.junit).parent_path(),
                                        ignored);
    const Status written = write_file_atomically(*flags_.junit, junit_xml(cases_));
    if (!written.ok()) warn(written.error().message);
    if (!written.ok() && exit_ == ExitCode::ok) exit_ = written.error().exit;
  }
  if (!env_.has("GITHUB_ACTIONS")) return;
  env_.err << github_annotations(cases_) << std::flush;
  if (!env_.has("GITHUB_STEP_SUMMARY")) return;
  std::ofstream(*env_.variable("GITHUB_STEP_SUMMARY"), std::ios::binary | std::ios::app)
      << github_summary(cases_);
}

ExitCode RunSession::finish() {
  commit();
  const Json unmatched = report_unmatched_known_failures();
  report_cases();
  if (flags_.diagram && !has_diagram_ && !is_interrupted()) {
    warn("no run was shown, so there is no diagram; --seed N shows one");
  }
  database_.reset();  // close the database so that SQLite removes its side files
  const ExitCode exit = exit_after_signal(exit_, interrupted_by_);
  if (is_human()) {
    env_.out << counts_line(passed_, failed_, skipped_, stale_, inconclusive_, known_,
                            not_reproduced_)
             << std::flush;
  } else if (flags_.format == Format::json) {
    Json document = {{"sim", sim_version()}};
    document["runs"] = std::move(runs_);
    document["scenarios"] = scenarios_;
    document["passed"] = passed_;
    document["failed"] = failed_;
    document["skipped"] = skipped_;
    if (inconclusive_ != 0) document["inconclusive"] = inconclusive_;
    if (known_ != 0) document["known"] = known_;
    if (!unmatched.empty()) document["unmatched_known_failures"] = unmatched;
    if (not_reproduced_ != 0) document["not_reproduced"] = not_reproduced_;
    if (stale_ != 0) document["stale"] = stale_;
    if (scenarios_.size() == 1) {
      document["digest_of_digests"] = scenarios_[0]["digest_of_digests"];
    }
    if (!empty_folders_.empty()) document["empty_folders"] = empty_folders_;
    document["exit"] = static_cast<int>(exit);
    env_.out << json_document("sim-run", std::move(document));
  }
  env_.out << std::flush;
  return exit;
}

}  // namespace ordeal::tools
