#include "tools/commands/record/check_reports.hpp"

#include "tools/core/run/check_run.hpp"

namespace ordeal::tools {

checkers::Report supported_report(const Recording& recording, const Check& check,
                                  checkers::Report report) {
  const bool is_invalid = report.verdict == checkers::Verdict::invalid;
  checkers::Report unknown;
  if (!is_invalid && !recording.fault_failures.empty()) {
    unknown.refusal = "no anomaly was found, but " + recording.fault_failures.front();
  } else if ((!is_invalid || needs_end_of_run(check, report)) && recording.lacks_final_reads) {
    unknown.refusal = "the final reads did not complete, so lost data would not be known";
  } else if (report.verdict == checkers::Verdict::valid && check.is<HistoryCheck>() &&
             recording.missing_update) {
    unknown.refusal = *recording.missing_update;
  } else {
    return report;
  }
  unknown.checker = report.checker;
  unknown.verdict = checkers::Verdict::unknown;
  return unknown;
}

checkers::Report report_of(const CheckResult& check) {
  checkers::Report report;
  report.checker = check.name;
  if (check.evaluation() == Evaluation::violated) {
    report.verdict = checkers::Verdict::invalid;
    report.code = check.code;
    report.title = check.title;
    report.short_title = check.short_title;
  } else if (check.verdict != RunVerdict::pass) {
    report.verdict = checkers::Verdict::unknown;
    report.refusal = check.title;
  }
  return report;
}

}  // namespace ordeal::tools
