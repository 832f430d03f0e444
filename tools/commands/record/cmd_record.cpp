#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <nlohmann/json.hpp>
#include <system_error>
#include <utility>

#include "tools/backends/record/passwords.hpp"
#include "tools/backends/record/recorder.hpp"
#include "tools/backends/record/recording_report.hpp"
#include "tools/commands/check/check_counts.hpp"
#include "tools/commands/check/check_diagram.hpp"
#include "tools/commands/check/check_files.hpp"
#include "tools/commands/check/check_session.hpp"
#include "tools/commands/check/stream_observer.hpp"
#include "tools/commands/record/check_reports.hpp"
#include "tools/commands/record/known_anomalies.hpp"
#include "tools/commands/record/record_flags.hpp"
#include "tools/core/cli/commands.hpp"
#include "tools/core/run/verdict.hpp"
#include "tools/core/scenario/load_checks.hpp"
#include "tools/core/scenario/print.hpp"
#include "tools/core/support/descriptor.hpp"
#include "tools/core/support/json.hpp"
#include "tools/core/support/numbers.hpp"
#include "tools/core/support/printable.hpp"
#include "tools/core/support/shell_quote.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

// A recording is rarely repeated, so the search for further anomalies may take about a second.
constexpr std::size_t kRecheckedOperations = 1'000'000;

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

// Only its owner may read the file, because commands may contain secrets in other forms.
bool save_scenario(const std::string& path, const std::string& scenario) {
  const std::string text = without_passwords(scenario);
  const Descriptor file(::open(path.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600));
  return ::write(file.number(), text.data(), text.size()) == std::ssize(text);
}

class RecordSession {
 public:
  RecordSession(const Invocation& call, RecordRequest request, Proxies proxies)
      : call_(call), request_(std::move(request)), proxies_(std::move(proxies)) {}

  Result<ExitCode> run() {
    ORDEAL_TRY(create_folder());
    if (call_.has(flag::kFor) && call_.has(flag::kFault))
      warn("--for is deprecated with --fault, where it counts from the healing: use --after-heal");
    ExitCode exit = request_.recordings.size() == 1 ? record_once() : record_each();
    if (!latest_.status.ok() && exit != ExitCode::violation)
      exit = worse(exit, latest_.status.error().exit);
    exit = exit_after_signal(exit, latest_.signal);
    if (!is_json_) return exit;
    env_.out << json_document("sim-record", {{"recordings", recordings_},
                                             {"errors", errors_},
                                             {"warnings", warnings_},
                                             {"exit", static_cast<int>(exit)}});
    return exit;
  }

 private:
  std::string path_of(const PlannedRecording& planned, const char* extension = ".jsonl") const {
    return request_.folder + '/' + planned.name() + extension;
  }

  Status create_folder() {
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
    for (const PlannedRecording& planned : request_.recordings) {
      for (const std::string& file : {path_of(planned), path_of(planned, ".yaml")}) {
        if (!std::filesystem::exists(file, error)) continue;
        return Error{ExitCode::usage,
                     file + " already exists: choose another folder with --output"};
      }
    }
    return {};
  }

  // Prints the same report as `sim check` would, and returns its exit code.
  ExitCode record_once() {
    const PlannedRecording& planned = request_.recordings.front();
    if (!make(planned)) return ExitCode::inconclusive;
    if (!is_json_) {
      std::string text = recording_text(latest_.history, latest_.outage,
                                        planned.scenario.workload.final_reads != FinalReads::none);
      if (latest_.retried > 0) text += hanging("  retried ", counted(latest_.retried, "operation"));
      for (const CheckResult& check : latest_.service_checks) {
        if (check.verdict != RunVerdict::pass || check.summary.empty()) continue;
        text += hanging("  service ", check.name + ": " + check.summary);
      }
      env_.out << for_terminal(call_.out_style(), text + '\n');
    }
    const CheckedFile file = evaluate(planned);
    CheckSession session(call_, false);
    session.show(file);
    for (const CheckedFile& control : failed_controls_) session.show(control);
    if (diagram_) session.draw(file, *diagram_);
    return is_json_ ? session.exit() : session.finish();
  }

  ExitCode record_each() {
    std::vector<FaultSweepRow> rows;
    CheckCounts counts;
    std::string violation;
    bool is_complete = true;
    for (const PlannedRecording& planned : request_.recordings) {
      if (latest_.signal != 0 || !is_complete) break;
      env_.err << "the fault is held for " << planned.hold << '\n';
      is_complete = make(planned) && !latest_.is_server_lost;
      if (!latest_.status.ok()) break;
      const CheckedFile file = evaluate(planned);
      counts.add(file);
      const bool is_first = violation.empty() && file.verdict() == checkers::Verdict::invalid;
      if (is_first) violation = file.name;
      if (diagram_ && (is_first || rows.empty())) draw(file);
      rows.push_back(row_of(planned, file));
    }
    if (rows.empty()) return ExitCode::inconclusive;
    for (const CheckedFile& control : failed_controls_) {
      counts.add(control);
      if (violation.empty()) violation = control.name;
    }
    const ExitCode exit =
        is_complete ? counts.exit() : worse(counts.exit(), ExitCode::inconclusive);
    if (is_json_) return exit;
    const auto& timeouts = running_system_of(request_.recordings.front().scenario)->timeouts;
    env_.out << for_terminal(call_.out_style(), sweep_table(rows, timeouts) + '\n');
    if (!violation.empty())
      env_.out << command_lines("  why  ", recheck_command(violation, request_.check));
    env_.out << list_item_line("", counts.line());
    return exit;
  }

  CheckRequest request_for(const Check& check) const {
    CheckRequest request = request_.check;
    request.needs_update = false;  // Recording::missing_update also knows about scripts.
    const std::uint64_t budget = check.get_if<HistoryCheck>()->budget;
    request.checkers = {check.name};
    request.options.model = check.model();
    request.scales_budget = budget == 0;
    if (budget != 0) request.options.steps_max = budget;
    return request;
  }

  // Makes at most one control recording for each set of kinds; see KnownAnomalies::Control.
  Recurrence recurs_without(const Scenario& scenario, const FailureKey& key,
                            const std::set<std::string>& kinds) {
    const auto [entry, is_new] = controls_.try_emplace(kinds);
    ControlResult& result = entry->second;
    if (is_new && latest_.signal == 0 && !latest_.is_server_lost) {
      env_.err << "recording again without " << joined(kinds, ", ")
               << " to confirm a known failure\n";
      PlannedRecording control{without_fault_kinds(scenario, kinds), "", "", joined(kinds, "-")};
      control.text = resolved_text(control.scenario);
      Recording original = std::move(latest_);
      KnownAnomalies anomalies(control.scenario);
      if (make(control)) {
        CheckedFile file = check_latest(control, anomalies);
        result.has_passed = file.verdict() == checkers::Verdict::valid && latest_.signal == 0;
        if (file.verdict() == checkers::Verdict::invalid) {
          if (is_json_) recordings_.push_back(recording_json(control, file));
          failed_controls_.push_back(std::move(file));
        }
      }
      result.keys = anomalies.keys();
      original.signal = latest_.signal;
      latest_ = std::move(original);
    }
    return result.keys.contains(key) ? Recurrence::same_failure
           : result.has_passed       ? Recurrence::no_failure
                                     : Recurrence::undecided;
  }

  // Checks and reports the latest recording, which is that of `planned`.
  CheckedFile evaluate(const PlannedRecording& planned) {
    KnownAnomalies known(planned.scenario, std::bind_front(&RecordSession::recurs_without, this,
                                                           std::cref(planned.scenario)));
    const auto position = std::ssize(recordings_);  // Control recordings come after this one.
    CheckedFile file = check_latest(planned, known);
    file.has_known_failure = known.has_known();
    for (const std::string& text : known.warnings()) warn(text);
    if (is_json_) recordings_.insert(recordings_.begin() + position, recording_json(planned, file));
    return file;
  }

  CheckedFile check_latest(const PlannedRecording& planned, KnownAnomalies& known) {
    CheckedFile all;
    all.name = path_of(planned);
    all.format = latest_.history.format;
    all.faults = latest_.history.faults;
    for (const Check& check : planned.scenario.checks) {
      if (!check.is<HistoryCheck>()) continue;
      CheckRequest request = request_for(check);
      request.diagram = diagram_.has_value();
      if (request_.recordings.size() == 1) request.model_bounds.emplace();
      CheckedFile checked =
          check_read_file({.name = all.name}, request, std::move(latest_.history));
      latest_.history = {std::move(checked.history), {}, all.format, {}, ""};
      const auto recheck = [&](const checkers::History& relaxed) {
        return check_read_file({.name = all.name}, request_for(check),
                               {relaxed, {}, all.format, {}, ""})
            .reports.front();
      };
      if (const checkers::Report& first = checked.reports.front();
          first.verdict == checkers::Verdict::invalid) {
        checked.reports = known.set_aside(
            check.name, list_anomalies(planned.scenario, check, *latest_.history.history, first,
                                       recheck, kRecheckedOperations));
      }
      for (checkers::Report& report : checked.reports)
        all.reports.push_back(supported_report(latest_, check, std::move(report)));
      if (diagram_) all.orders.push_back(std::move(checked.orders.front()));
      if (diagram_) all.orders.resize(all.reports.size());
    }
    all.history = std::move(latest_.history.history);
    for (const CheckResult& check : std::vector(latest_.service_checks)) {
      const checkers::Report report =
          check.evaluation() == Evaluation::violated
              ? known.set_aside(check.name, {{report_of(check)}, true}).front()
              : report_of(check);
      all.reports.push_back(supported_report(latest_, check.check, report));
    }
    return all;
  }

  Json recording_json(const PlannedRecording& planned, const CheckedFile& file) const {
    Json json = {{"file", file.name},
                 {"scenario", path_of(planned, ".yaml")},
                 {"operations", latest_.operations},
                 {"retried", latest_.retried},
                 {"longest_outage_ns", latest_.outage.length().count()}};
    if (!planned.hold.empty()) json["hold_ns"] = planned.scenario.faults.front().lasts->count();
    json["checks"] = Json::array();
    for (const checkers::Report& report : file.reports) {
      json["checks"].push_back(check_json(file.name, file.format, *file.history, report, nullptr));
    }
    return json;
  }

  FaultSweepRow row_of(const PlannedRecording& planned, const CheckedFile& file) const {
    const checkers::History& history = *file.history;
    const checkers::Report& report =
        *std::ranges::find(file.reports, file.verdict(), &checkers::Report::verdict);
    std::string verdict(checkers::verdict_name(report.verdict));
    if (!report.code.empty()) verdict += "  " + report.anomaly_name();
    return {
        planned.hold, verdict, history.operations().size(), latest_.outage,
        lost_writes_by_timeout(history, static_cast<std::size_t>(planned.scenario.clients.count),
                               running_system_of(planned.scenario)->timeouts.size())};
  }

  void draw(const CheckedFile& file) {
    const Result<std::string> line = write_diagram(file, *diagram_);
    if (!line.ok()) report(line.error());
  }

  // Makes one recording. Prints an error and returns false if there is no usable history to check.
  bool make(const PlannedRecording& planned) {
    const auto& checks = planned.scenario.checks;
    const auto first = std::ranges::find_if(checks, &Check::is<HistoryCheck>);
    const CheckRequest request = first != checks.end() ? request_for(*first) : CheckRequest();
    StreamObserver observer(request, true);
    RecordingOptions options{path_of(planned), proxies_,
                             call_.value(flag::kFailedCas) == "value-differed"};
    // The clients wait while the observer checks, which a check of load would blame on the system.
    if (first != checks.end() && !flag_against_streaming(request) &&
        !has_load_check(planned.scenario)) {
      options.on_start = [&](checkers::HistoryBuilder& builder) { observer.begin(builder, {}); };
      options.on_operation = std::bind_front(&StreamObserver::add, &observer);
    }
    options.on_progress = [&, is_announced = false](sim::Time time, std::uint64_t count) mutable {
      is_announced = is_announced || announce_violation(observer);
      if (!env_.err_is_terminal) return;
      env_.err << erase_line() << simulated_text(time.time_since_epoch().count()) << "  "
               << counted(count, "operation") << std::flush;
    };
    if (!save_scenario(path_of(planned, ".yaml"), planned.text))
      warn("cannot write " + path_of(planned, ".yaml"));
    latest_ = record(planned.scenario, options);
    if (env_.err_is_terminal) env_.err << erase_line() << std::flush;
    print_problems();
    if (latest_.operations == 0) {  // clean up, e.g. after a mistyped command
      std::error_code ignored;
      for (const std::string& path : {options.file, path_of(planned, ".yaml"), request_.folder})
        std::filesystem::remove(path, ignored);
    }
    return latest_.status.ok();
  }

  // Checks a recording of registers while it is being made. Returns true if it found a violation.
  bool announce_violation(StreamObserver& observer) {
    observer.poll();
    const checkers::StreamViolation* violation = observer.violation();
    if (violation == nullptr) return false;
    const std::string& key = violation->report.key;
    if (env_.err_is_terminal) env_.err << erase_line();
    env_.err << list_item_line(call_.err_style().painted(Tint::bad, "violation:") + ' ',
                               violation->report.anomaly_name() +
                                   (key.empty() ? "" : " (key \"" + key + "\")") + " at event " +
                                   std::to_string(violation->event) +
                                   "; press Ctrl-C to end the recording and see the report")
             << std::flush;
    return true;
  }

  void print_problems() {
    if (!latest_.status.ok()) report(latest_.status.error());
    for (const std::string& text : latest_.fault_failures) report({ExitCode::inconclusive, text});
    for (const std::string& text : latest_.warnings) warn(text);
    for (const std::string& line : latest_.stderr_lines) env_.err << "  stderr: " << line << '\n';
  }

  void report(const Error& error) {
    errors_.push_back(error.message);
    call_.report(error);
  }

  void warn(const std::string& text) {
    warnings_.push_back(text);
    env_.err << list_item_line("warning: ", text);
  }

  const Invocation& call_;
  Environment& env_ = call_.env;
  const bool is_json_ = call_.has(flag::kJson);
  const std::optional<std::string> diagram_ = call_.value(flag::kDiagram);
  RecordRequest request_;
  Proxies proxies_;
  Recording latest_;
  struct ControlResult {
    std::set<FailureKey> keys;
    bool has_passed = false;
  };
  std::map<std::set<std::string>, ControlResult> controls_;  // By the omitted kinds of fault.
  std::vector<CheckedFile> failed_controls_;
  // For --json
  Json recordings_ = Json::array();
  Args errors_, warnings_;
};

}  // namespace

Result<ExitCode> cmd_record(const Invocation& call) {
  RecordRequest request;
  ORDEAL_TRY(read_record_flags(call, request));
  Proxies proxies =
      ORDEAL_TRY(prepare_system(*running_system_of(request.recordings.front().scenario)));
  return RecordSession(call, std::move(request), std::move(proxies)).run();
}

}  // namespace ordeal::tools
