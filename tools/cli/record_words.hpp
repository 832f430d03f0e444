#pragma once
// The words of `sim record`: its flags, and what they ask for.

#include <optional>
#include <string>
#include <vector>

#include "tools/cli/check_words.hpp"
#include "tools/cli/command_line.hpp"
#include "tools/cli/commands.hpp"
#include "tools/record/recorder.hpp"

namespace ordeal::tools {

/// As the user wrote them.
struct RecordWords {
  std::optional<std::string> workload, clients, length, rate, patience, retries, settle;
  std::optional<std::string> fault, at, hold, heal;
  std::optional<std::string> output, picture, color, isolation;
  CheckWords check;  ///< the flags that are shared with `sim check`
  Words stores;      ///< "postgres://..."
  Words command;     ///< what stands behind `--`
};

/// What they ask for: a recording, or one for each time that the fault is held.
struct RecordRequest {
  RecordingPlan plan;              ///< without its file
  std::vector<std::string> holds;  ///< "1s", "3s": a recording for each; or one that is empty
  std::vector<sim::Duration> held_for;
  std::vector<std::string> patiences;
  std::string folder;
  CheckRequest check;

  /// The plan of one of the recordings.
  RecordingPlan plan_of(std::size_t index) const;
};

/// The usage; reading fills the words.
CommandLine record_command_line(RecordWords& words);

/// What the words ask for, or what is wrong with them.
std::optional<UsageError> read_record_words(const RecordWords& words, RecordRequest& request);

}  // namespace ordeal::tools
