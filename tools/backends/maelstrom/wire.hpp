#pragma once
// Represents Maelstrom protocol messages in the simulated network. Programs read and write one JSON
// object per line on stdin and stdout:
//   {"src": "c1", "dest": "n1", "body": {"type": "echo", "msg_id": 1, "echo": "hello"}}

#include <cstdint>
#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <string_view>

#include "sim/core/payload.hpp"
#include "tools/core/support/json.hpp"

namespace ordeal::tools {

/// A message in transit. The body is kept as text, since only the endpoints interpret it.
struct WireMessage {
  /// The `src` field as written. It may name another node if the message is being forwarded.
  std::string source;
  std::string body;  ///< a JSON object with a string "type"
};
BOOST_DESCRIBE_STRUCT(WireMessage, (), (source, body))

/// Wraps a message in a payload whose type name is the body's "type", such as "echo", so that
/// faults, decisions and diagrams can distinguish message types.
/// REQUIRES: `body` has a string "type".
sim::Payload to_payload(std::string source, const Json& body);

/// Returns the line to write to the receiving program, without a newline. `id` is any unique
/// number.
/// `time_ns` is the receiver's monotonic clock, for a program that cannot read it otherwise.
std::string line_of(const WireMessage& message, std::string_view destination, std::uint64_t id,
                    std::optional<std::int64_t> time_ns = {});

/// Returns the integer field `key` of `body`, such as "msg_id". Empty if it is missing or not an
/// integer.
std::optional<std::int64_t> integer_field(const Json& body, const char* key);

/// Returns a response body for `request`, e.g. {"type": "read_ok", "in_reply_to": 7}.
Json response_to(const Json& request, std::string_view type);
/// Returns an error body, e.g. {"type": "error", "in_reply_to": 7, "code": 20, "text": "..."}.
Json error_response(const Json& request, int code, std::string_view text);

}  // namespace ordeal::tools
