#pragma once
// Implements clients that run a user-supplied program. See line_protocol.hpp for the protocol.

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "tools/record/client_program.hpp"
#include "tools/record/system_client.hpp"

namespace ordeal::tools {

/// Counts unrecognized response lines. Only the first three distinct lines are tracked.
class MalformedResponses {
 public:
  void note(const std::string& line);
  const std::map<std::string, std::uint64_t>& lines() const { return lines_; }

 private:
  std::map<std::string, std::uint64_t> lines_;
};

class ProgramClient final : public SystemClient {
 public:
  /// Starts the program; see `ClientProgram` for the arguments.
  /// REQUIRES: `oddities` outlives this object.
  ProgramClient(const std::vector<std::string>& command, bool sends_ids, int stderr_fd,
                MalformedResponses& oddities, std::string& error)
      : program_(command, stderr_fd, error), sends_ids_(sends_ids), oddities_(oddities) {}

  void invoke(const PendingOperation& asked) override;
  pollfd awaits() const override { return {program_.output(), POLLIN, 0}; }
  std::optional<protocols::Outcome> answer(const PendingOperation* asked) override;

 private:
  ClientProgram program_;
  bool sends_ids_;
  MalformedResponses& oddities_;
};

/// Starts the command; `{client}` in it is the client's number, from 1. `sends_ids`: each request
/// ends with " id=" and the id of its operation.
StartClient start_programs(std::vector<std::string> command, bool sends_ids, int stderr_fd,
                           MalformedResponses& oddities);

}  // namespace ordeal::tools
