#include "sim/net/segment.hpp"

#include <array>
#include <utility>

namespace ordeal::sim {
namespace {

constexpr std::size_t kShownBytes = 120;

// Appends e.g. `{"type": "Data", "source_port": 40000, "port": 6379, "size": 2, "bytes": "OK"}`.
void add_segment_json(std::string& out, std::string_view type, const Segment& segment,
                      NodeNames names) {
  out += "{\"type\": ";
  add_quoted(out, type, names);
  out += ", \"source_port\": " + std::to_string(segment.source_port) +
         ", \"port\": " + std::to_string(segment.port) +
         ", \"size\": " + std::to_string(segment.bytes.size()) + ", \"bytes\": ";
  add_quoted(out, std::string_view(segment.bytes).substr(0, kShownBytes), names);
  out += '}';
}

// Appends e.g. `Data{40000>6379, 14 bytes: "*1\r\n$4\r\nPING\r\n"}`. Unprintable bytes are dots.
void add_segment_text(std::string& out, const void* box, NodeNames names) {
  const auto& boxed = *static_cast<const payload_detail::BoxOf<Segment>*>(box);
  const Segment& segment = boxed.value;
  if (names.is_json) return add_segment_json(out, boxed.type->name, segment, names);
  out += std::string(boxed.type->name) + '{' + std::to_string(segment.source_port) + '>' +
         std::to_string(segment.port);
  if (!segment.bytes.empty()) {
    out += ", " + std::to_string(segment.bytes.size()) + " bytes: \"";
    for (const char c : std::string_view(segment.bytes).substr(0, kShownBytes)) {
      if (c == '\r' || c == '\n') {
        out += c == '\r' ? "\\r" : "\\n";
      } else {
        out += c >= ' ' && c <= '~' ? c : '.';
      }
    }
    out += segment.bytes.size() > kShownBytes ? "\"..." : "\"";
  }
  out += '}';
}

// Only the payload can be corrupted, because a damaged header does not reach the application.
Payload transmit_segment(Wire& wire, const Payload& message) {
  Segment copy = message.get<Segment>();
  const std::uint64_t size_before = wire.size();
  for (char& byte : copy.bytes) {
    byte = static_cast<char>(wire.transmit_number("bytes", static_cast<unsigned char>(byte)));
  }
  wire.transmit_bytes(size_before + copy.bytes.size() - wire.size());  // One byte each, unsigned.
  return segment_payload(std::move(copy));
}

constexpr PayloadType segment_type(std::string_view name) {
  return payload_type_named<Segment>(name, &add_segment_text, &transmit_segment);
}

// In the order of SegmentKind.
constexpr std::array kSegmentTypes = {
    segment_type("Syn"), segment_type("SynAck"), segment_type("Data"),    segment_type("Ack"),
    segment_type("Fin"), segment_type("Reset"),  segment_type("Datagram")};

}  // namespace

Payload segment_payload(Segment segment) {
  const PayloadType& type = kSegmentTypes[static_cast<std::size_t>(segment.kind)];
  return Payload::of(std::move(segment), type);
}

std::vector<std::string> segment_type_names() {
  std::vector<std::string> names;
  for (const PayloadType& type : kSegmentTypes) names.emplace_back(type.name);
  return names;
}

}  // namespace ordeal::sim
