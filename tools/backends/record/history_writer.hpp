#pragma once
// Writes a history while it is being built, so that the completed operations are in the file
// however the recording ends. `sim check` can read the file.

#include <fstream>
#include <functional>
#include <string>
#include <vector>

#include "checkers/formats/read_history.hpp"
#include "sim/core/time.hpp"

namespace ordeal::tools {

class HistoryWriter {
 public:
  using OnOperation = std::function<void(const checkers::Operation&)>;

  /// Creates `file`, and becomes the listener of `builder`. `on_operation` receives each event in
  /// its place, outside the clients' fibers. It may be null.
  HistoryWriter(const std::string& file, checkers::HistoryBuilder& builder,
                OnOperation on_operation);

  /// Passes the new events to the file's buffer and to `on_operation`.
  void catch_up();
  /// Appends a nemesis event for the start or the healing of a fault, and flushes.
  void add_fault(sim::Time time, const std::string& text, bool heals);
  void flush();

  bool is_written() const { return file_.good(); }
  const std::vector<checkers::RecordedFault>& faults() const { return faults_; }

 private:
  std::ofstream file_;
  checkers::HistoryBuilder& builder_;
  const checkers::History names_;
  OnOperation on_operation_;
  std::vector<checkers::Operation> unwritten_;  // one entry per invocation and per completion
  std::string text_ = "{\"format\":\"sim-history\",\"version\":1}\n";
  std::vector<checkers::RecordedFault> faults_;
};

}  // namespace ordeal::tools
