#pragma once
// Translates client operations into Maelstrom requests, and Maelstrom responses into outcomes.

#include <cstdint>
#include <map>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "protocols/api/operation.hpp"
#include "tools/backends/maelstrom/wire.hpp"

namespace ordeal::tools {

/// Maps an Ordeal workload to a Maelstrom workload.
struct ExecWorkload {
  std::string_view name;       ///< e.g. "register"
  std::string_view maelstrom;  ///< e.g. "lin-kv"
  bool has_keys;               ///< false if there is only a single object
  /// The next offset that a client will poll, by log name.
  using Offsets = std::map<std::string, std::int64_t>;
  /// Builds the request body for an operation, without `msg_id`.
  Json (*request)(const protocols::Operation& operation, const Offsets& next);
  /// Decodes a successful response into `outcome`. Throws UnexpectedResponse if the response is
  /// malformed.
  void (*read)(const protocols::Operation& operation, const Json& response,
               protocols::Outcome& outcome, Offsets& next);
};

std::span<const ExecWorkload> exec_workloads();
/// Finds a workload by its Ordeal or Maelstrom name. Returns null if there is none.
const ExecWorkload* find_exec_workload(std::string_view name);

/// Returns the value in the response to a read of a register that need not hold an integer. Throws
/// UnexpectedResponse if it is missing, an object or a fraction.
protocols::Value any_value_of(const Json& response);

/// Returns the `list_committed_offsets` request to send before a client's first poll of a log, or
/// JSON null if none is needed. The client resumes from the committed offset, like a member of a
/// consumer group.
Json committed_offsets_request(const protocols::Operation& operation,
                               const ExecWorkload::Offsets& next);
/// Stores the offset from the response to `committed_offsets_request()` in `next`.
void read_committed(const protocols::Operation& operation, const Json& response,
                    ExecWorkload::Offsets& next);
/// Returns the `commit_offsets` request to send after a poll that returned messages, or JSON null
/// otherwise.
Json commit_after(const protocols::Operation& operation, const protocols::Outcome& outcome);

/// Converts an error response into an outcome: fail for reads and definite errors, info otherwise.
/// A read of a missing key is ok, with a nil value.
protocols::Outcome outcome_of_error(const protocols::Operation& operation, const Json& error);
/// Describes the code of an error response: "error 11 (temporarily-unavailable)".
std::string error_code_text(const Json& error);

}  // namespace ordeal::tools
