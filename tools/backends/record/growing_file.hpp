#pragma once
// Parses a history file while it is being written, so that checking can start as soon as the
// recording ends.

#include <atomic>
#include <functional>
#include <string>
#include <thread>

#include "checkers/formats/read_history.hpp"

namespace ordeal::tools {

/// Watches a history on the thread that reads it. Either member may be unset.
struct HistoryWatch {
  checkers::HistoryObserver* observer = nullptr;
  std::function<void()> poll = {};  ///< called before each read from the file
};

/// Reads the file on a background thread, during the recorder's idle time.
class GrowingFile {
 public:
  /// Starts reading.
  /// REQUIRES: the file exists.
  GrowingFile(const std::string& name, const HistoryWatch& watch);
  GrowingFile(const GrowingFile&) = delete;
  GrowingFile& operator=(const GrowingFile&) = delete;
  ~GrowingFile();

  /// Signals that the file is complete, waits for the rest to be parsed, and returns the history.
  /// Call at most once.
  checkers::HistoryFile finish();

 private:
  std::atomic<bool> is_complete_ = false;
  checkers::HistoryFile history_;
  std::thread reader_;
};

}  // namespace ordeal::tools
