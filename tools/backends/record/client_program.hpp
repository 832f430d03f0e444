#pragma once
// Runs a user-supplied client of the system under test. The program receives each operation as one
// line and replies with the outcome as one line; see line_protocol.hpp.

#include <sys/types.h>

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "tools/backends/drivers/driver.hpp"
#include "tools/core/support/descriptor.hpp"
#include "tools/core/workload/workload_spec.hpp"

namespace ordeal::tools {

/// The state that all client programs of a recording share.
struct ClientProgramContext {
  std::unique_ptr<Generator> encoder;  ///< Only encodes operations.
  bool sends_ids = false;              ///< Each request ends with " id=" and the operation's id.
  int stderr_fd = -1;
  bool has_text_values = false;  ///< Responses may contain values other than integers.
  /// The number of times that each of the first few unrecognized responses was received.
  std::map<std::string, std::uint64_t> malformed_responses = {};
};

/// A program in its own process group, connected by pipes.
class ProgramDriver final : public Driver {
 public:
  ProgramDriver(ClientProgramContext& context, SocketWait& waiting)
      : context_(context), waiting_(waiting) {}
  /// Kills the process group without waiting; `reap_killed_clients()` reaps the process later.
  ~ProgramDriver() override;

  /// Starts `command`, in which `{client}` stands for `number`. Call this first, once.
  Status start(std::vector<std::string> command, std::size_t number);
  protocols::Outcome run(const protocols::Operation& operation, const std::string& id) override;
  /// Returns true if the program has exited, or written output that would be mistaken for the next
  /// response.
  bool is_unusable() { return read_line() || has_ended_ || !text_.empty(); }

 private:
  std::optional<std::string> read_line();

  ClientProgramContext& context_;
  SocketWait& waiting_;
  checkers::HistoryBuilder values_;  // only interns the values of requests
  std::uint64_t requests_ = 0;
  pid_t pid_ = -1;
  Descriptor to_;
  Descriptor from_;
  bool has_ended_ = false;
  std::string text_;
};

/// Starts a process in a new process group with the given stdin, stdout and stderr. Returns its
/// PID.
Result<pid_t> start_process(const std::vector<std::string>& command, int in, int out, int err);

/// Reaps killed client processes that have exited. Does not block.
void reap_killed_clients();

}  // namespace ordeal::tools
