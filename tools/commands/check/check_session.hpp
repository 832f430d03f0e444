#pragma once
// Prints the results of `sim check` as each history is checked.

#include <nlohmann/json.hpp>
#include <string>

#include "tools/commands/check/check_counts.hpp"
#include "tools/commands/check/check_files.hpp"
#include "tools/core/cli/invocation.hpp"
#include "tools/core/run/run_record.hpp"
#include "tools/core/support/exit_code.hpp"
#include "tools/core/support/style.hpp"

namespace ordeal::tools {

class CheckSession {
 public:
  /// If `has_many_files` is true, prints one line per result instead of a full report.
  CheckSession(const Invocation& call, bool has_many_files);

  /// Counts `file` and prints its results or read error. JSON output is buffered until `finish()`.
  void show(const CheckedFile& file);
  /// Writes the diagram of `file` to `path`. A write error does not change any verdict, but turns
  /// exit code `ok` into `output_lost`.
  void draw(const CheckedFile& file, const std::string& path);
  /// Prints the summary line or the JSON document, and returns the exit code.
  ExitCode finish();
  /// Returns the exit code for the files so far.
  ExitCode exit() const;

 private:
  void report_unreadable(const CheckedFile& file);
  void print_error(const std::string& text);

  Environment& env_;
  bool has_many_files_;
  bool json_;
  Style style_;
  Style err_style_;
  CheckCounts counts_;
  bool is_output_lost_ = false;
  Json checks_ = Json::array();
  Json unreadable_ = Json::array();  ///< errors with their locations
};

}  // namespace ordeal::tools
