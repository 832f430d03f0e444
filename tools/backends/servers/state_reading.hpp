#pragma once
// Runs the state command of a group's replicas, and decides whether its output is a state.

#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>

#include "tools/backends/servers/deployment_control.hpp"

namespace ordeal::tools {

/// The limit for one run of the state command, except in a recovery check.
inline constexpr sim::Duration kReadingTimeout = std::chrono::seconds(10);

/// The output of the state command on one node.
struct StateReading {
  bool is_success() const { return status && status->is_success(); }
  bool has_state() const {
    return is_success() && text.find_first_not_of(" \t\r\n") != text.npos && !defect();
  }
  /// Returns why the output is not a state, such as "prints an error: ERR unknown command". Many
  /// clients exit with 0 after an error, and so does a pipeline.
  std::optional<std::string> defect() const;
  /// Returns true if the command, or one of its steps, has printed something like "access denied".
  bool has_refusal() const;
  /// Returns true unless there is a refusal, or no step prints more than labels and empty values.
  bool may_show_data() const;
  /// Returns true if each step prints more than that, and one prints more than a hash.
  bool shows_data() const;
  /// Returns the beginning of the output.
  std::string first_line() const;

  std::string text;
  std::map<int, std::string> piped_texts;  ///< The first output to pipes and files, by process.
  std::set<sim::NodeId> peers;         ///< The nodes whose servers, or their files, it has used.
  bool has_failed_to_execute = false;  ///< A child process has exited with 127.
  bool has_missing_file = false;       ///< According to standard error.
  std::optional<sim::process::ExitStatus> status;  ///< Unset while it runs, or after a timeout.
  bool is_over = false;                            ///< Never set if the node crashes meanwhile.
};

/// Runs `arguments` on `node`, and logs the outcome after the name of the `check`. Fails the run if
/// the output exceeds 64 MiB. Blocks. REQUIRES: called from a fiber of `node`.
void read_replica_state(DeploymentControl& control, sim::Node& node, const Arguments& arguments,
                        sim::Duration timeout, const char* check,
                        const std::shared_ptr<StateReading>& reading);

}  // namespace ordeal::tools
