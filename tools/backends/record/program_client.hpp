#pragma once
// Implements clients that run a user-supplied program. See line_protocol.hpp for the protocol.

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "tools/backends/record/client_program.hpp"
#include "tools/backends/record/system_client.hpp"

namespace ordeal::tools {

/// Counts unrecognized response lines. Only the first three distinct lines are tracked.
class MalformedResponses {
 public:
  void add(const std::string& line);
  const std::map<std::string, std::uint64_t>& lines() const { return lines_; }

 private:
  std::map<std::string, std::uint64_t> lines_;
};

class ProgramClient final : public SystemClient {
 public:
  /// REQUIRES: `malformed_responses` outlives this object.
  ProgramClient(bool sends_ids, MalformedResponses& malformed_responses)
      : sends_ids_(sends_ids), malformed_responses_(malformed_responses) {}

  ClientProcess& program() { return program_; }

  void invoke(const PendingOperation& pending) override;
  pollfd poll_target() const override { return {program_.output(), POLLIN, 0}; }
  std::optional<protocols::Outcome> poll_outcome(const PendingOperation* pending) override;

 private:
  ClientProcess program_;
  bool sends_ids_;
  MalformedResponses& malformed_responses_;
};

/// Returns a factory for clients that run `command`, in which `{client}` is replaced by the
/// client's number, starting at 1. If `sends_ids` is true, each request ends with " id=" and the id
/// of its operation.
ClientFactory program_client_factory(std::vector<std::string> command, bool sends_ids,
                                     int stderr_fd, MalformedResponses& malformed_responses);

}  // namespace ordeal::tools
