#include <algorithm>
#include <filesystem>
#include <mutex>
#include <nlohmann/json.hpp>
#include <system_error>
#include <utility>

#include "checkers/core/codes.hpp"
#include "tools/backends/record/recording_report.hpp"
#include "tools/commands/check/check_counts.hpp"
#include "tools/commands/check/check_diagram.hpp"
#include "tools/commands/check/check_files.hpp"
#include "tools/commands/check/check_session.hpp"
#include "tools/commands/check/stream_observer.hpp"
#include "tools/commands/record/record_flags.hpp"
#include "tools/core/cli/commands.hpp"
#include "tools/core/support/json.hpp"
#include "tools/core/support/numbers.hpp"
#include "tools/core/support/printable.hpp"
#include "tools/core/support/shell_quote.hpp"

namespace ordeal::tools {
namespace {

// Creates `folder`, or else the first of folder-2, folder-3, ... that does not exist, and sets
// `folder` to it. Concurrent processes get different folders.
void create_new_folder(std::string& folder, std::error_code& error) {
  const std::string stem = folder;
  std::filesystem::create_directories(std::filesystem::path(stem).parent_path(), error);
  for (int number = 2; !error && !std::filesystem::create_directory(folder, error); ++number) {
    folder = stem + '-' + std::to_string(number);
  }
}

// The command that checks the file in the same way again.
std::string recheck_command(const std::string& file, const CheckRequest& check) {
  std::string command = "check " + shell_quote(file);
  for (const std::string& name : check.checkers) command += " --checker " + name;
  if (!check.options.model.empty()) command += " --model " + check.options.model;
  if (check.options.total) command += " --total " + std::to_string(*check.options.total);
  for (const std::string& value : check.initial) command += " --initial " + shell_quote(value);
  if (check.missing) command += " --missing " + shell_quote(*check.missing);
  for (const auto& [name, value] : check.switches) command += " --" + name + ' ' + value;
  if (check.info != CheckRequest().info) command += " --info " + check.info;
  return sim_command(command);
}

// Makes a verdict unknown if the recording does not support it: a pass needs the fault and all
// final reads, and the loss of an element needs the final reads.
void withdraw_unsupported_verdict(const Recording& recording, checkers::Report& report) {
  const bool is_invalid = report.verdict == checkers::Verdict::invalid;
  const bool is_loss =
      report.code == checkers::kSetLostElement || report.code == checkers::kKafkaUnseen;
  checkers::Report unknown;
  if (!is_invalid && !recording.fault_failures.empty()) {
    unknown.refusal = "no anomaly was found, but " + recording.fault_failures.front();
  } else if ((!is_invalid || is_loss) && recording.unread > 0) {
    unknown.refusal = "the final reads did not complete, so lost data would not be known";
  } else {
    return;
  }
  unknown.checker = report.checker;
  unknown.verdict = checkers::Verdict::unknown;
  report = std::move(unknown);
}

// Checks a recording of registers while it is being made, on the thread that reads its file.
class EarlyViolation {
 public:
  explicit EarlyViolation(const CheckRequest& request) : observer_(request, true) {}

  HistoryWatch watch() {
    return {&observer_, [this] { poll(); }};
  }

  // Returns a description of the first violation, once. Otherwise returns nullopt.
  std::optional<std::string> take() {
    const std::lock_guard lock(mutex_);
    return std::exchange(text_, std::nullopt);
  }

 private:
  void poll() {
    observer_.poll();
    const checkers::StreamViolation* violation = observer_.violation();
    if (violation == nullptr || std::exchange(is_found_, true)) return;
    const checkers::Report& report = violation->report;
    const std::lock_guard lock(mutex_);
    text_ = report.code + ' ' + report.title.substr(0, report.title.find(':')) +
            (report.key.empty() ? "" : " (key \"" + report.key + "\")") + " at event " +
            std::to_string(violation->event) +
            "; press Ctrl-C to end the recording and see the report";
  }

  StreamObserver observer_;
  bool is_found_ = false;
  std::mutex mutex_;
  std::optional<std::string> text_;
};

class RecordSession {
 public:
  RecordSession(const Invocation& call, RecordRequest request)
      : call_(call),
        request_(std::move(request)),
        env_(call.env),
        style_(call.out_style()),
        err_style_(call.err_style()) {}

  Result<ExitCode> run() {
    std::error_code error;
    if (call_.has(flag::kOutput)) {
      std::filesystem::create_directories(request_.folder, error);
    } else {
      create_new_folder(request_.folder, error);
    }
    if (error) {
      return Error{ExitCode::output_lost,
                   "cannot create the folder " + request_.folder + ": " + error.message()};
    }
    for (std::size_t i = 0; i < request_.hold_texts.size(); ++i) {
      const std::string file = request_.plan_of(i).file;
      if (!std::filesystem::exists(file, error)) continue;
      return Error{ExitCode::usage, file + " already exists: choose another folder with --output"};
    }
    ExitCode exit = request_.hold_texts.size() == 1 ? record_once() : record_each();
    const bool has_no_violation = exit == ExitCode::ok || exit == ExitCode::inconclusive;
    if (has_no_violation && latest_.signal != 0) exit = interrupted_by(latest_.signal);
    if (!is_json_) return exit;
    env_.out << json_document("sim-record",
                              {{"recordings", recordings_}, {"exit", static_cast<int>(exit)}});
    return exit;
  }

 private:
  ExitCode record_once() {
    const RecordingPlan plan = request_.plan_of(0);
    if (!make(plan)) return ExitCode::inconclusive;
    if (latest_.history.history && !is_json_) {
      std::string text = recording_text(latest_.history, latest_.outage);
      if (latest_.retried > 0) text += hanging("  retried ", counted(latest_.retried, "operation"));
      env_.out << for_terminal(style_, text + '\n');
    }
    return show(evaluate(0));
  }

  // Prints the same report as `sim check` would for `file`, except with --json, and returns its
  // exit code.
  ExitCode show(const CheckedFile& file) {
    CheckSession session(call_, false);
    session.show(file);
    if (diagram_) session.draw(file, *diagram_);
    return is_json_ ? session.exit() : session.finish();
  }

  ExitCode record_each() {
    std::vector<FaultSweepRow> rows;
    CheckCounts counts;
    std::string violation;
    bool is_complete = true;
    for (std::size_t i = 0; i < request_.hold_texts.size() && latest_.signal == 0 && is_complete;
         ++i) {
      const RecordingPlan plan = request_.plan_of(i);
      env_.err << "the fault is held for " << request_.hold_texts[i] << '\n';
      is_complete = make(plan);
      if (!is_complete) break;
      is_complete = !latest_.is_server_lost;
      const CheckedFile file = evaluate(i);
      counts.add(file);
      if (file.outcome != CheckedFile::Outcome::evaluated) return show(file);
      rows.push_back(row_of(request_.hold_texts[i], file));
      const bool is_first = violation.empty() && file.verdict() == checkers::Verdict::invalid;
      if (is_first) violation = plan.file;
      if (diagram_ && (is_first || i == 0)) draw(file);
    }
    if (rows.empty()) return ExitCode::inconclusive;
    const ExitCode exit =
        is_complete ? counts.exit() : worse(counts.exit(), ExitCode::inconclusive);
    if (is_json_) return exit;
    env_.out << for_terminal(style_, sweep_table(rows, request_.timeout_texts) + '\n');
    if (!violation.empty()) {
      env_.out << command_lines("  why  ", recheck_command(violation, request_.check));
    }
    env_.out << list_item_line("", counts.line());
    return exit;
  }

  // Checks the latest recording, which is that of `hold_texts[index]`.
  CheckedFile evaluate(std::size_t index) {
    const std::string file = request_.plan_of(index).file;
    CheckRequest request = request_.check;
    request.diagram = diagram_.has_value();
    if (request_.hold_texts.size() == 1) request.model_bounds.emplace();
    CheckedFile checked = check_read_file({.name = file}, request, std::move(latest_.history));
    for (checkers::Report& report : checked.reports) withdraw_unsupported_verdict(latest_, report);
    if (is_json_) recordings_.push_back(recording_json(index, checked));
    return checked;
  }

  Json recording_json(std::size_t index, const CheckedFile& file) const {
    Json json = {{"file", file.name},
                 {"operations", latest_.operations},
                 {"retried", latest_.retried},
                 {"longest_outage_ns", latest_.outage.length_ns}};
    if (!request_.hold_texts[index].empty())
      json["hold_ns"] = request_.hold_durations[index].count();
    json["checks"] = Json::array();
    for (const checkers::Report& report : file.reports) {
      json["checks"].push_back(check_json(file.name, file.format, *file.history, report, nullptr));
    }
    return json;
  }

  FaultSweepRow row_of(const std::string& hold, const CheckedFile& file) const {
    const checkers::History& history = *file.history;
    const checkers::Report& report =
        *std::ranges::find(file.reports, file.verdict(), &checkers::Report::verdict);
    std::string verdict(checkers::verdict_name(report.verdict));
    if (!report.code.empty()) {
      verdict += "  " + report.code + ' ' + report.title.substr(0, report.title.find(':'));
    }
    return {hold, verdict, history.operations().size(), latest_.outage,
            lost_writes_by_timeout(history, request_.plan.clients, request_.timeout_texts.size())};
  }

  void draw(const CheckedFile& file) {
    const Result<std::string> line = write_diagram(file, *diagram_);
    if (!line.ok()) call_.report(line.error());
  }

  // Makes one recording. Prints an error and returns false if there is no usable history to check.
  bool make(RecordingPlan plan) {
    EarlyViolation early(request_.check);
    if (!flag_against_streaming(request_.check)) plan.watch = early.watch();
    plan.on_progress = [&](std::int64_t time_ns, std::uint64_t operations) {
      if (const auto text = early.take()) {
        if (env_.err_is_terminal) env_.err << erase_line();
        env_.err << list_item_line(err_style_.painted(Tint::bad, "violation:") + ' ', *text)
                 << std::flush;
      }
      if (!env_.err_is_terminal) return;
      env_.err << erase_line() << simulated_text(time_ns) << "  "
               << counted(operations, "operation") << std::flush;
    };
    latest_ = record(plan);
    if (env_.err_is_terminal) env_.err << erase_line() << std::flush;
    print_outcome(latest_);
    if (latest_.operations == 0) {  // clean up, e.g. after a mistyped command
      std::error_code ignored;
      std::filesystem::remove(plan.file, ignored);
      std::filesystem::remove(request_.folder, ignored);
    }
    return latest_.status.ok();
  }

  // Prints the recording's errors and warnings to stderr.
  void print_outcome(const Recording& recording) {
    if (!recording.status.ok()) call_.report(recording.status.error());
    for (const std::string& failure : recording.fault_failures)
      call_.report({ExitCode::inconclusive, failure});
    for (const std::string& warning : recording.warnings) warn(warning);
    if (request_.plan.retries > 0 && recording.retried == 0 && recording.status.ok()) {
      warn("--retries had no effect: no operation was indeterminate");
    }
    if (recording.missing > 0) {
      warn(counted(recording.missing, "acknowledged element") + " did not appear within " +
           sim::duration_text(request_.plan.settle) +
           "; if the system may take longer, raise --settle");
    }
    if (recording.unread > 0) {
      warn(counted(recording.unread, "key") +
           " could not be read at the end: data lost there is not detected");
    }
    for (const auto& [line, count] : recording.malformed_responses) {
      warn("clients answered " + counted(count, "time") + ": " + line);
    }
    if (recording.status.ok() && recording.malformed_responses.empty()) return;
    for (const std::string& line : recording.stderr_lines) env_.err << "  stderr: " << line << '\n';
  }

  void warn(const std::string& text) { env_.err << list_item_line("warning: ", text); }

  const Invocation& call_;
  const bool is_json_ = call_.has(flag::kJson);
  const std::optional<std::string> diagram_ = call_.value(flag::kDiagram);
  RecordRequest request_;
  Environment& env_;
  Style style_;
  Style err_style_;
  Recording latest_;
  Json recordings_ = Json::array();  // for --json
};

}  // namespace

Result<ExitCode> cmd_record(const Invocation& call) {
  RecordRequest request;
  ORDEAL_TRY(read_record_flags(call, request));
  return RecordSession(call, std::move(request)).run();
}

}  // namespace ordeal::tools
