#pragma once

#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "checkers/formats/read_history.hpp"

namespace ordeal::checkers {

/// Reads a history that is split across several files, one per session or client.
///
/// Call add() for each file, then finish() once. Make no further calls after an error.
class LogFiles {
 public:
  /// Returns a reader for the format "cobra", "viper" or "operations".
  static std::unique_ptr<LogFiles> of_format(std::string_view format);
  virtual ~LogFiles() = default;

  /// Reads the file of one session. `session` is its display name, such as "T3", and may be empty.
  /// Returns the error, or nullopt on success.
  std::optional<ReadError> add(ByteSource& bytes, std::string_view session);
  /// Builds the history. Errors are reported in HistoryFile::error.
  HistoryFile finish();

  /// Variants of add() and finish() that throw ReadError, for use by format readers.
  virtual void read(ByteSource& bytes, std::string_view session) = 0;
  virtual HistoryFile make_history() = 0;

 private:
  std::string format_;
};

std::unique_ptr<LogFiles> cobra_logs();
std::unique_ptr<LogFiles> viper_logs();
std::unique_ptr<LogFiles> operation_files();

}  // namespace ordeal::checkers
