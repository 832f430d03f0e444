#pragma once
// Reads the history files given to `sim check` and runs the checkers on them.

#include <functional>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "checkers/classification/model_bounds.hpp"
#include "checkers/formats/function_renaming.hpp"
#include "checkers/formats/read_history.hpp"
#include "checkers/registry/certify.hpp"
#include "checkers/registry/registry.hpp"
#include "sim/core/time.hpp"
#include "tools/analysis/html/check_report.hpp"
#include "tools/commands/check/check_inputs.hpp"
#include "tools/core/support/environment.hpp"

namespace ordeal::tools {

/// The options of `sim check`, apart from the input files.
struct CheckRequest {
  std::vector<std::string> checkers;  ///< empty: the first applicable checker
  std::string format;                 ///< empty: detect from the contents
  /// The `semantics` field is replaced by the format's defaults, then modified by `switches`.
  checkers::CheckOptions options;
  std::vector<std::pair<std::string, std::string>> switches;  ///< e.g. "fail" -> "in-doubt"
  std::vector<std::string> initial;                           ///< arguments of `--initial`
  std::optional<std::string> missing;                         ///< the argument of --missing
  checkers::FunctionNames functions;                          ///< from --function
  /// The given flags that only some checkers read, without dashes; see CheckerSpec::options.
  std::vector<std::string> checker_flags;
  /// Limits the search for the strongest satisfied and weakest violated consistency models. If
  /// unset, there is no search.
  std::optional<checkers::ModelBoundsLimits> model_bounds;
  std::string info = "in-doubt";      ///< meaning of info; or "never-happened"
  std::optional<sim::Duration> time;  ///< time limit per file, including reading
  bool verify = false;                ///< build and verify a certificate for each verdict
  bool scales_budget = true;  ///< raise the step budget for long histories; false after --budget
  bool needs_update = true;   ///< see downgrade_without_update()
  bool diagram = false;       ///< retain the data needed for a diagram
  bool follows = false;       ///< --follow: wait at the end of the file; `time` limits the waiting
  std::size_t jobs = 1;       ///< number of threads
};

/// The result of reading and checking one file.
struct CheckedFile {
  /// `absent`: the file could not be opened. `skipped`: the file was found by scanning a
  /// directory and is not a history.
  enum class Outcome { evaluated, unreadable, absent, skipped };
  Outcome outcome = Outcome::evaluated;
  std::string name;                             ///< as given; "stdin" for "-"
  std::string format;                           ///< the format it was parsed as
  checkers::ReadError error;                    ///< set if unreadable
  std::optional<checkers::History> history;     ///< set if checked
  std::vector<checkers::RecordedFault> faults;  ///< faults recorded in the file
  std::vector<checkers::Report> reports;        ///< one per checker; nonempty if checked
  std::set<std::string> renamed_functions;      ///< the names of --function that the file has
  HistoryExtent extent;
  int signal = 0;                  ///< the signal that ended --follow, or 0
  bool has_known_failure = false;  ///< `reports` omit it

  std::vector<checkers::Certification> certifications;  ///< one per report, with `--verify`
  /// One entry per report if a diagram was requested. An entry is set if the diagram needs an order
  /// of operations that the report does not contain.
  std::vector<std::optional<checkers::Certification>> orders;

  /// Returns true if the verifier rejected any certificate.
  bool has_rejected_certificate() const;
  /// Returns the worst verdict among the reports.
  checkers::Verdict verdict() const;
};

/// Adds the `--info` setting to the switches that the checker listed in `report`.
void record_info(const std::string& info, checkers::Report& report);

/// Checks a file that has already been parsed. `read` holds the history or the parse error.
CheckedFile check_read_file(const CheckInput& input, const CheckRequest& request,
                            checkers::HistoryFile read);
/// Checks up to `request.jobs` inputs at a time, and passes the results to `show` on this thread,
/// in the order of `inputs`. The name "-" means stdin. Read errors are in a result's `outcome`.
void check_files(const std::vector<CheckInput>& inputs, const CheckRequest& request,
                 Environment& env, const std::function<void(const CheckedFile&)>& show);

}  // namespace ordeal::tools
