#pragma once
// Defines the commands that an operator can issue outside the client workload.

#include <functional>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "protocols/api/cluster.hpp"
#include "sim/core/failure.hpp"

namespace ordeal::protocols {

/// Declares one argument of an admin command.
struct CommandArgSpec {
  std::string name;  ///< E.g. "at".
  /// The type of the value: "node" (a node name in the scenario), "text", or a list of alternatives
  /// such as "commit|abort".
  std::string kind = "text";
  bool is_required = true;
};

/// Declares an admin command that an operator can issue outside the client workload, e.g.
/// "snapshot" or "decide".
struct CommandSpec {
  std::string name;
  std::string about;
  std::string example;  ///< In script syntax, e.g. "{operator: snapshot, at: n1}".
  std::vector<CommandArgSpec> args = {};  ///< The arguments. If empty, they are not validated.
  /// True if the command changes data visible to clients. Such changes are missing from the
  /// history, so no checker can check it, unless the command has an argument `key` and no client
  /// uses that key.
  bool changes_data = false;
  /// True if the command only exchanges messages with the servers, so that `sim client` can issue
  /// it.
  bool is_remote = false;
};

/// An invocation of an admin command. `args` holds its arguments, e.g. {"at", "n1"}, which are
/// validated if CommandSpec::args declares them.
struct Command {
  std::string name;
  std::map<std::string, std::string> args;
};

/// The outcome of an admin command: success (`return {};`), or a message that explains why the
/// command is invalid or was refused.
class CommandStatus {
 public:
  CommandStatus() = default;
  /// A failure. REQUIRES: `message` is not empty.
  CommandStatus(std::string message) : error_(std::move(message)) {  // NOLINT
    sim::require(!error_.empty(), "a command returns {} for success, or an error message");
  }
  CommandStatus(const char* message) : CommandStatus(std::string(message)) {}  // NOLINT

  bool ok() const { return error_.empty(); }
  const std::string& error() const { return error_; }

 private:
  std::string error_;
};

/// The admin commands of a protocol.
struct AdminCommands {
  std::vector<CommandSpec> commands;
  /// Executes an admin command on a fiber of `admin`, the admin client's node. Blocks until the
  /// command has been answered or abandoned. Null if the protocol has no commands.
  std::function<CommandStatus(const Cluster&, sim::Node& admin, const Command&)> run_command;
};

}  // namespace ordeal::protocols
