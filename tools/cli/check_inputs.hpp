#pragma once
// What `sim check` was given to judge: files, folders, stdin.

#include <string>
#include <vector>

#include "checkers/formats/read_history.hpp"

namespace ordeal::tools {

struct CheckInput {
  std::string name;
  /// Found in a folder, not named: passed over when it is no history.
  bool is_found = false;
  /// Of a folder that is one history, its files: each a session or a client, in their order.
  std::vector<std::string> logs = {};
  /// Of such a folder, the format of its files: cobra, viper or operations.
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

/// Of a folder that is one history. Where there is none, `blamed` is the log that the error is in,
/// if it is in one.
checkers::HistoryFile read_logs(const CheckInput& folder, std::string& blamed);

}  // namespace ordeal::tools
