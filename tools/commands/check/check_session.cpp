#include "tools/commands/check/check_session.hpp"

#include <utility>

#include "tools/analysis/html/check_report.hpp"
#include "tools/commands/check/check_diagram.hpp"
#include "tools/core/run/run_record.hpp"
#include "tools/core/support/printable.hpp"

namespace ordeal::tools {

using Outcome = CheckedFile::Outcome;

CheckSession::CheckSession(const Invocation& call, bool has_many_files)
    : env_(call.env),
      has_many_files_(has_many_files),
      json_(call.has(flag::kJson)),
      style_(call.out_style()),
      err_style_(call.err_style()) {}

void CheckSession::show(const CheckedFile& file) {
  counts_.add(file);
  if (file.outcome == Outcome::skipped) return;
  if (file.outcome != Outcome::evaluated) return report_unreadable(file);
  for (std::size_t i = 0; i < file.reports.size(); ++i) {
    const checkers::Report& report = file.reports[i];
    const auto* proof = i < file.certifications.size() ? &file.certifications[i] : nullptr;
    if (json_) {
      checks_.push_back(
          check_json(file.name, file.format, *file.history, report, proof, file.extent));
    } else if (has_many_files_) {
      env_.out << for_terminal(
          style_, check_report_line(style_, file.name, *file.history, report, proof, file.extent));
    } else {
      env_.out << for_terminal(style_, check_report(style_, file.name, file.format, *file.history,
                                                    report, proof, file.extent));
    }
  }
}

void CheckSession::draw(const CheckedFile& file, const std::string& path) {
  if (file.outcome != Outcome::evaluated) return;
  const Result<std::string> line = write_diagram(file, path);
  is_output_lost_ |= !line.ok();
  if (!line.ok()) return print_error(line.error().message);
  if (!json_) env_.out << for_terminal(style_, '\n' + *line);
}

ExitCode CheckSession::finish() {
  if (counts_.total_files() == 0) print_error("no history was found in the given paths");
  if (json_) {
    const bool is_single = !has_many_files_ && checks_.size() == 1;
    if (!checks_.empty() || !unreadable_.empty() || has_many_files_) {
      const Json document = is_single ? checks_[0]
                                      : Json{{"format", "sim-checks"},
                                             {"version", 1},
                                             {"checks", checks_},
                                             {"unreadable", unreadable_},
                                             {"counts", counts_.line()}};
      env_.out << document.dump(2, ' ', false, Json::error_handler_t::replace) << '\n';
    }
  } else if (has_many_files_ || !counts_.has_unread()) {
    env_.out << list_item_line("", counts_.line());
  }
  env_.out << std::flush;
  return exit();
}

ExitCode CheckSession::exit() const {
  const ExitCode code = counts_.exit();
  return is_output_lost_ && code == ExitCode::ok ? ExitCode::output_lost : code;
}

void CheckSession::report_unreadable(const CheckedFile& file) {
  const bool is_absent = file.outcome == Outcome::absent;
  Json entry = {{"file", file.name}, {"error", is_absent ? "cannot read it" : file.error.message}};
  if (file.error.line > 0) entry["line"] = file.error.line;
  if (file.error.column > 0) entry["column"] = file.error.column;
  if (file.error.byte) entry["byte"] = *file.error.byte;
  unreadable_.push_back(std::move(entry));
  if (is_absent) return print_error("cannot read " + file.name);
  print_error(file.name + (file.error.line == 0 ? ": " : ":") + file.error.text());
}

void CheckSession::print_error(const std::string& text) {
  env_.err << err_style_.painted(Tint::bad, "error:") << ' ' << without_line_feeds(text) << '\n';
}

}  // namespace ordeal::tools
