#pragma once
// Labels the TCP segments and UDP datagrams of a diagram. Wireshark's tshark decodes them if it is
// installed; otherwise, and for protocols that it does not know, a label is the payload's text.
// Labels never reach a trace or a verdict.

#include <algorithm>
#include <array>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "sim/net/segment.hpp"
#include "sim/trace/trace.hpp"

namespace ordeal::tools {

struct PacketLabel {
  std::string protocol;  ///< E.g. "PGSQL"; empty if the packet was not decoded.
  std::string summary;   ///< E.g. "select 1".
  /// The packet only sets up or maintains a connection, or the next packet has the body of this
  /// message and the same label.
  bool is_overhead = false;
};

/// Runs tshark and returns a label for each of the events, which send data on connections from
/// their start. The summaries may contain any bytes. Returns nullopt if tshark is missing or fails.
/// Defined in the module analysis/export.
std::optional<std::vector<PacketLabel>> dissect_packets(const std::vector<sim::TraceEvent>& sent);

/// Returns the segment or datagram that the event carries, or null.
inline const sim::Segment* segment_of(const sim::TraceEvent& event) {
  const bool has_segment = event.payload && event.payload.holds<sim::Segment>();
  return has_segment ? &event.payload.get<sim::Segment>() : nullptr;
}

/// Returns true if `bytes` has an ASCII control character other than white space.
inline bool is_binary(std::string_view bytes) {
  return std::ranges::any_of(bytes,
                             [](unsigned char c) { return c < '\t' || (c > '\r' && c < ' '); });
}

class PacketLabels {
 public:
  /// Adds the next event of the trace. Packets after the first 100,000 or 64 MiB are not decoded.
  void add(const sim::TraceEvent& event);
  /// Decodes the packets that were added.
  void decode();
  /// Returns true if decode() needed tshark and could not run it.
  bool lacks_tshark() const { return lacks_tshark_; }

  /// Returns the label, whose summary is printable, and empty if the payload has no text.
  PacketLabel of(const sim::Segment& segment) const;
  /// See PacketLabel::is_overhead.
  bool is_overhead(const sim::Segment& segment) const;

 private:
  // The endpoint, sequence number and hash of the data, which a retransmission repeats.
  using Key = std::array<std::uint64_t, 3>;
  static Key key_of(const sim::Segment& segment);

  std::vector<sim::TraceEvent> sent_;
  std::size_t bytes_ = 0;
  std::map<Key, PacketLabel> labels_;
  bool lacks_tshark_ = false;
};

}  // namespace ordeal::tools
