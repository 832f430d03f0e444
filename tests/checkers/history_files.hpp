#pragma once

#include <string>
#include <vector>

#include "checkers/history/history.hpp"

namespace ordeal::checkers::testing {

// One history event, rendered as a line of a file.
struct FileLine {
  std::string text;
  bool is_invocation = false;
  OperationId operation = 0;
};

// A history file split into its event lines and, if the format has them, the header and footer
// around them.
struct EventFile {
  std::string format;
  std::string header;
  std::vector<FileLine> lines;
  std::string footer;

  std::string text() const;
};

// Renders `history` in every format that can represent it: `jsonl`, Jepsen's EDN with and without
// index and time, the older single-vector EDN, Jepsen's log of a CAS register and Porcupine's log
// of a map.
std::vector<EventFile> files_of(const History& history);

// A small valid history for one checker. It contains successful operations and one indeterminate
// operation.
struct WorkloadSample {
  std::string checker;
  History history;
};
// Returns one sample for every kind of history that has a checker.
std::vector<WorkloadSample> workload_samples();

}  // namespace ordeal::checkers::testing
