#pragma once
// Expands the arguments of `sim check` (files, directories, stdin) into a list of inputs.

#include <string>
#include <vector>

#include "checkers/formats/read_history.hpp"

namespace ordeal::tools {

/// One history to check: a file, stdin, or a directory of per-client files.
struct CheckInput {
  std::string name;
  /// True if the input was found by scanning a directory rather than named explicitly. Such a file
  /// is skipped if it is not a history.
  bool is_discovered = false;
  /// For a directory that forms one history: its files in order, one per session or client.
  std::vector<std::string> logs = {};
  /// The format of `logs`: "cobra", "viper" or "operations".
  std::string logger = {};
  /// True if this is the history in a Jepsen run's directory. It is reported even if it is
  /// unreadable.
  bool is_jepsen_run = false;
};

/// Expands `arguments` into the histories to check. "-" is stdin, and a directory expands to all
/// files under it, sorted by name. In these cases, several files form a single history:
/// - The *.log files of a directory, if one of them is a Cobra or Viper log or `format` says so. A
///   single log is incomplete, because it reads values that other clients wrote.
/// - Several files of operations in a directory, or in its subdirectories client-1, client-2, ...
/// - The directory of a Jepsen or Maelstrom run, whose other files are ignored.
///
/// `format` is the argument of --input-format, or empty.
std::vector<CheckInput> check_inputs(const std::vector<std::string>& arguments,
                                     const std::string& format);

/// Reads a directory that forms one history. If the error is in a particular file, sets
/// `failed_file` to that file's path.
checkers::HistoryFile read_logs(const CheckInput& folder, std::string& failed_file);

}  // namespace ordeal::tools
