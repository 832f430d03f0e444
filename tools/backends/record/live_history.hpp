#pragma once
// Writes a history incrementally, so that the completed operations are in the file however the
// recording ends. `sim check` can read the file.

#include <cstdint>
#include <fstream>
#include <string>
#include <string_view>

#include "checkers/history/history.hpp"
#include "tools/core/workload/workload_spec.hpp"

namespace ordeal::tools {

enum class OperationRole {
  ordinary,
  setup,       ///< not part of the history
  final_read,  ///< marked as final in the history
};

/// An operation that has been invoked and has not completed.
struct PendingOperation {
  protocols::Operation operation;
  checkers::Function function{};
  OperationRole role = OperationRole::ordinary;
  std::string id;       ///< unique among all operations of all recordings
  std::string request;  ///< request line for the client program
  std::string subject;  ///< JSON text of the function and key
  /// JSON text of the invocation's value.
  std::string value;
};

class LiveHistory {
 public:
  /// Creates `file`. `key_suffix` is added to every key; see `request_line()`. If the file cannot
  /// be written, `is_written()` returns false.
  LiveHistory(const std::string& file, const Generator& generator, std::string key_suffix);

  /// Appends an invocation event and returns the state to pass to `complete()`.
  PendingOperation invoke(std::int64_t time_ns, std::int64_t process,
                          const protocols::Operation& operation, OperationRole role);
  /// Appends the completion event of `pending`.
  void complete(std::int64_t time_ns, std::int64_t process, const PendingOperation& pending,
                const protocols::Outcome& outcome);
  /// Appends a nemesis event for the start or healing of a fault, and flushes.
  void record_fault(std::int64_t time_ns, std::string_view command, bool heals);

  /// Writes buffered events to the file. Call periodically; events are buffered only for speed.
  void flush();
  bool is_written() const { return file_.good(); }
  std::uint64_t operation_count() const { return operations_; }

 private:
  void begin(std::int64_t time_ns, std::int64_t process, std::string_view type);

  std::ofstream file_;
  const Generator& generator_;
  std::string key_suffix_;
  checkers::HistoryBuilder values_;  // only interns values; stores no operations
  std::string text_;
  std::uint64_t events_ = 0;
  std::uint64_t operations_ = 0;
  std::uint64_t ids_ = 0;
};

}  // namespace ordeal::tools
