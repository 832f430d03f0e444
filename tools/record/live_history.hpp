#pragma once
// A history that is written while it is made: whatever ends the recording, what had finished is
// there, and `sim check` reads it.

#include <cstdint>
#include <fstream>
#include <string>
#include <string_view>

#include "checkers/history/history.hpp"
#include "tools/run/workloads/workload_row.hpp"

namespace ordeal::tools {

enum class OperationRole {
  ordinary,
  setup,       ///< not part of the history
  final_read,  ///< marked as final in the history
};

/// An operation that is under way.
struct AskedOperation {
  protocols::Operation operation;
  checkers::Function function{};
  OperationRole role = OperationRole::ordinary;
  std::string id;       ///< unique among all operations of all recordings
  std::string request;  ///< the line for the client
  std::string subject;  ///< its function and key, and its value, as JSON has them
  std::string value;
};

class LiveHistory {
 public:
  /// `mark`: see request_line(). is_written() tells whether the file can be written.
  LiveHistory(const std::string& file, const Generator& generator, std::string mark);

  AskedOperation invoke(std::int64_t time_ns, std::int64_t process,
                        const protocols::Operation& operation, OperationRole role);
  void complete(std::int64_t time_ns, std::int64_t process, const AskedOperation& asked,
                const protocols::Outcome& outcome);
  void note_fault(std::int64_t time_ns, std::string_view command, bool heals);

  /// Hands over what has finished. To be called now and then; events are kept back only for speed.
  void flush();
  bool is_written() const { return file_.good(); }
  std::uint64_t operation_count() const { return operations_; }

 private:
  void begin(std::int64_t time_ns, std::int64_t process, std::string_view type);

  std::ofstream file_;
  const Generator& generator_;
  std::string mark_;
  checkers::HistoryBuilder words_;  // keeps no operation: it only knows what values are
  std::string text_;
  std::uint64_t events_ = 0;
  std::uint64_t operations_ = 0;
  std::uint64_t ids_ = 0;
};

}  // namespace ordeal::tools
