#pragma once
// Defines the packets of the transport layer (see transport.hpp). They travel through the Network
// like any other message, so every network fault and every message trigger applies to them.

#include <cstdint>
#include <string>
#include <vector>

#include "sim/core/payload.hpp"

namespace ordeal::sim {

enum class SegmentKind : std::uint8_t { syn, syn_ack, bytes, ack, fin, reset, datagram };
BOOST_DESCRIBE_ENUM(SegmentKind, syn, syn_ack, bytes, ack, fin, reset, datagram)

/// A TCP segment or a UDP datagram. Sequence numbers count bytes from 0; a FIN takes one number.
struct Segment {
  SegmentKind kind = SegmentKind::ack;
  /// Identifies the sender's end of the connection. The receiver's end is `endpoint ^ 1`. The
  /// number is never reused, so a late segment cannot reach a later connection on the same ports.
  std::uint64_t endpoint = 0;
  std::uint16_t source_port = 0;
  std::uint16_t port = 0;
  bool is_loopback = false;        ///< Addressed to the loopback interface of the sender.
  std::uint64_t sequence = 0;      ///< The number of the first byte in `bytes`.
  std::uint64_t acknowledged = 0;  ///< The next number that the sender expects.
  std::uint64_t window_end = 0;    ///< The sender accepts bytes below this number.
  std::string bytes;
};
BOOST_DESCRIBE_STRUCT(Segment, (),
                      (kind, endpoint, source_port, port, is_loopback, sequence, acknowledged,
                       window_end, bytes))

/// Boxes `segment` as a message whose type is named after its kind.
Payload segment_payload(Segment segment);

/// Returns the message types of segments: Syn, SynAck, Data, Ack, Fin, Reset and Datagram.
std::vector<std::string> segment_type_names();

}  // namespace ordeal::sim
