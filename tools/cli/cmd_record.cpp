#include <algorithm>
#include <filesystem>
#include <system_error>
#include <utility>

#include "tools/cli/check_counts.hpp"
#include "tools/cli/check_files.hpp"
#include "tools/cli/check_picture.hpp"
#include "tools/cli/check_session.hpp"
#include "tools/cli/commands.hpp"
#include "tools/cli/record_words.hpp"
#include "tools/cli/usage.hpp"
#include "tools/record/recording_page.hpp"
#include "tools/report/numbers.hpp"
#include "tools/report/printable.hpp"

namespace ordeal::tools {
namespace {

class RecordSession {
 public:
  RecordSession(const RecordWords& words, const RecordRequest& request, Surroundings& around)
      : words_(words),
        request_(request),
        around_(around),
        style_(style_for(around, words.color.value_or("auto"), around.out_is_terminal)),
        err_style_(style_for(around, words.color.value_or("auto"), around.err_is_terminal)) {}

  ExitCode run() {
    std::error_code error;
    for (std::size_t i = 0; i < request_.holds.size(); ++i) {
      const std::string file = request_.plan_of(i).file;
      if (!std::filesystem::exists(file, error)) continue;
      complain(file + " is there already: name another folder with --output");
      return ExitCode::usage;
    }
    std::filesystem::create_directories(request_.folder, error);
    if (error) {
      complain("cannot make the folder " + request_.folder + ": " + error.message());
      return ExitCode::output_lost;
    }
    const ExitCode exit = request_.holds.size() == 1 ? record_once() : record_each();
    return exit == ExitCode::ok && signal_ != 0 ? interrupted_by(signal_) : exit;
  }

 private:
  ExitCode record_once() {
    const RecordingPlan plan = request_.plan_of(0);
    if (!make(plan)) return ExitCode::inconclusive;
    if (history_.history) {
      around_.out << for_terminal(style_, recording_text(history_, silence_) + '\n');
    }
    return show(judge(plan.file));
  }

  // The page and the exit code that `sim check` has for the file.
  ExitCode show(const CheckedFile& file) {
    CheckWords words;
    words.color = words_.color;
    CheckSession session(words, false, around_);
    session.show(file);
    if (words_.picture) session.draw(file, *words_.picture);
    return session.finish();
  }

  ExitCode record_each() {
    std::vector<HeldFault> rows;
    CheckCounts counts;
    std::string violation;
    bool is_complete = true;
    for (std::size_t i = 0; i < request_.holds.size() && signal_ == 0; ++i) {
      const RecordingPlan plan = request_.plan_of(i);
      around_.err << "the fault is held for " << request_.holds[i] << '\n';
      is_complete = make(plan);
      if (!is_complete) break;
      const CheckedFile file = judge(plan.file);
      counts.add(file);
      if (file.outcome != CheckedFile::Outcome::judged) return show(file);
      rows.push_back(row_of(request_.holds[i], *file.history, file.reports.front()));
      const bool is_first = violation.empty() && file.verdict() == checkers::Verdict::kInvalid;
      if (is_first) violation = plan.file;
      if (words_.picture && (is_first || i == 0)) draw(file);
    }
    if (rows.empty()) return ExitCode::inconclusive;
    around_.out << for_terminal(style_, sweep_table(rows, request_.patiences) + '\n');
    if (!violation.empty()) {
      around_.out << command_lines("  why  ", as_typed("check " + shell_word(violation)));
    }
    around_.out << listed_line("", counts.line());
    return is_complete ? counts.exit() : worse(counts.exit(), ExitCode::inconclusive);
  }

  CheckedFile judge(const std::string& file) {
    CheckRequest request;
    request.checkers = {request_.checker};
    request.picture = words_.picture.has_value();
    if (request_.holds.size() == 1) request.border.emplace();
    return check_read_file({.name = file}, request, std::move(history_));
  }

  HeldFault row_of(const std::string& hold, const checkers::History& history,
                   const checkers::Report& report) const {
    std::string verdict(checkers::verdict_name(report.verdict));
    if (!report.code.empty()) {
      verdict += "  " + report.code + ' ' + report.title.substr(0, report.title.find(':'));
    }
    return {hold, verdict, history.operations().size(), silence_,
            harms_by_patience(history, request_.plan.clients, request_.patiences.size())};
  }

  void draw(const CheckedFile& file) {
    const WrittenPicture written = write_picture(file, *words_.picture);
    if (!written.error.empty()) complain(written.error);
  }

  // False, with what was wrong told, when there is nothing to judge.
  bool make(RecordingPlan plan) {
    if (around_.err_is_terminal) {
      plan.on_progress = [this](std::int64_t time_ns, std::uint64_t operations) {
        around_.err << erase_line() << simulated_text(time_ns) << "  "
                    << counted(operations, "operation") << std::flush;
      };
    }
    Recording recording = record(plan);
    if (around_.err_is_terminal) around_.err << erase_line() << std::flush;
    signal_ = recording.signal;
    silence_ = recording.silence;
    history_ = std::move(recording.history);
    tell(recording);
    if (recording.operations == 0) {  // no folder is left behind for a misspelt command
      std::error_code ignored;
      std::filesystem::remove(plan.file, ignored);
      std::filesystem::remove(request_.folder, ignored);
    }
    return recording.error.empty();
  }

  // What does not go without saying, on stderr.
  void tell(const Recording& recording) {
    if (!recording.error.empty()) complain(recording.error);
    for (const std::string& fault : recording.failed_faults) warn("the command failed: " + fault);
    if (recording.unread > 0) {
      warn(counted(recording.unread, "key") +
           " could not be read in the end: whatever was lost "
           "there is not known");
    }
    for (const auto& [line, count] : recording.oddities) {
      warn("clients answered " + counted(count, "time") + ": " + line);
    }
    if (recording.error.empty() && recording.oddities.empty()) return;
    for (const std::string& line : recording.complaints)
      around_.err << "  stderr: " << line << '\n';
  }

  void complain(const std::string& text) {
    around_.err << listed_line(err_style_.painted(Tint::bad, "error:") + ' ', text);
  }
  void warn(const std::string& text) { around_.err << listed_line("warning: ", text); }

  const RecordWords& words_;
  const RecordRequest& request_;
  Surroundings& around_;
  Style style_;
  Style err_style_;
  int signal_ = 0;
  Silence silence_;  // of the latest recording
  checkers::HistoryFile history_;
};

}  // namespace

ExitCode cmd_record(const Words& arguments, const Rooms& /*rooms*/, Surroundings& around) {
  RecordWords words;
  CommandLine line = record_command_line(words);
  const auto dashes = std::ranges::find(arguments, "--");
  if (dashes != arguments.end()) words.command.assign(dashes + 1, arguments.end());
  ExitCode exit = ExitCode::ok;
  if (!read_arguments(line, {arguments.begin(), dashes}, around, exit)) return exit;
  RecordRequest request;
  if (const auto error = read_record_words(words, request)) {
    const Style style = style_for(around, "auto", around.err_is_terminal);
    return tell_usage_error(*error, line.usage(), style, around);
  }
  return RecordSession(words, request, around).run();
}

std::string record_help() {
  RecordWords words;
  return record_command_line(words).help();
}

}  // namespace ordeal::tools
