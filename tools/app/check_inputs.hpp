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
  bool is_found = false;
  /// For a directory that forms one history: its files in order, one per session or client.
  std::vector<std::string> logs = {};
  /// The format of `logs`: "cobra", "viper" or "operations".
  std::string logger = {};
  /// The history of a Jepsen run's folder: reported even if it turns out to be unreadable.
  bool is_jepsen_run = false;
};

/// The words as files: "-" is stdin, a folder all the files below it, in the order of their names.
/// The *.log files of a folder are one history where one of them is a log of Cobra or of Viper, or
/// the format says so: such a log alone reads what others wrote. So are several files of operations
/// in a folder, or in its folders client-1, client-2 and so on. The folder of a Jepsen or Maelstrom
/// run is one history too, and its other files are ignored. `format` is empty unless --format is
/// given.
std::vector<CheckInput> check_inputs(const std::vector<std::string>& words,
                                     const std::string& format);

/// Reads a directory that forms one history. If the error is in a particular file, sets `blamed` to
/// that file's path.
checkers::HistoryFile read_logs(const CheckInput& folder, std::string& blamed);

}  // namespace ordeal::tools
