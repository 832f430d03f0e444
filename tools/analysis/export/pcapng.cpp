// Exports the TCP segments and UDP datagrams of a run as a packet capture, for Wireshark.
// Sources: draft-ietf-opsawg-pcapng; RFC 791, 768, 9293 and 7323.
//
// A packet's timestamp is the simulated time at which it was sent. Comments mark faults, and
// packets that were lost or late. All packets are IPv4, between the addresses of their nodes.

#include <algorithm>
#include <map>

#include "sim/net/segment.hpp"
#include "sim/process/ip_address.hpp"
#include "tools/analysis/export/formats.hpp"
#include "tools/analysis/html/packet_labels.hpp"
#include "tools/core/support/numbers.hpp"

namespace ordeal::tools {
namespace {

using sim::Segment;
using sim::SegmentKind;

constexpr sim::Duration kLateDelivery = std::chrono::milliseconds(100);
constexpr std::size_t kPacketPayloadMax = 65'000;  // An IPv4 packet has at most 65,535 bytes.
constexpr int kWindowScale = 8;
constexpr std::uint8_t kTcp = 6, kUdp = 17;

struct CapturedPacket {
  sim::TraceEvent sent;
  std::vector<std::string> faults;  // Those that began or ended since the previous packet.
  std::string fate = "not delivered before the end of the run";  // Empty if it arrived in time.
};

// Both return the last `size` bytes of `value`.
std::string little_endian(std::uint64_t value, int size) {
  std::string bytes;
  for (int i = 0; i < size; ++i) bytes += static_cast<char>(value >> 8 * i);
  return bytes;
}
std::string big_endian(std::uint64_t value, int size) {
  const std::string bytes = little_endian(value, size);
  return {bytes.rbegin(), bytes.rend()};
}

std::string word_aligned(std::string bytes) {
  bytes.resize((bytes.size() + 3) / 4 * 4);
  return bytes;
}

// Returns an option of a block, or a record of names. The one with code 0 ends their list.
std::string block_option(int code, const std::string& value = "") {
  return little_endian(static_cast<std::uint64_t>(code), 2) + little_endian(value.size(), 2) +
         word_aligned(value);
}

std::string capture_block(std::uint32_t type, const std::string& body) {
  const std::string length = little_endian(body.size() + 12, 4);
  return little_endian(type, 4) + length + body + length;
}

std::string node_address(sim::NodeId node) {
  return big_endian(sim::process::ip_address_of(node), 4);
}

std::string capture_header(const std::vector<std::string>& nodes) {
  constexpr std::uint32_t kSection = 0x0a0d0d0a, kByteOrderMark = 0x1a2b3c4d, kInterface = 1;
  constexpr std::uint32_t kNames = 4, kRawIp = 101, kTimeResolution = 9, kNanoseconds = 9;
  std::string names;
  for (std::uint32_t id = 0; id < nodes.size(); ++id)
    names += block_option(1, node_address({id}) + nodes[id] + '\0');
  return capture_block(kSection, little_endian(kByteOrderMark, 4) + little_endian(1, 4) +
                                     little_endian(UINT64_MAX, 8)) +
         capture_block(kInterface, little_endian(kRawIp, 8) +
                                       block_option(kTimeResolution, {char{kNanoseconds}}) +
                                       block_option(0)) +
         capture_block(kNames, names + block_option(0));
}

std::string packet_block(sim::Time time, const std::string& bytes, const std::string& options) {
  constexpr std::uint32_t kPacket = 6;
  const auto time_ns = static_cast<std::uint64_t>(time.time_since_epoch().count());
  const std::string length = little_endian(bytes.size(), 4);
  return capture_block(kPacket, little_endian(0, 4) + little_endian(time_ns >> 32, 4) +
                                    little_endian(time_ns, 4) + length + length +
                                    word_aligned(bytes) + options);
}

// RFC 1071.
std::string internet_checksum(const std::string& bytes) {
  std::uint64_t sum = 0;
  for (std::size_t i = 0; i < bytes.size(); ++i)
    sum += std::uint64_t{static_cast<unsigned char>(bytes[i])} << (i % 2 == 0 ? 8 : 0);
  return big_endian(0xffff - (sum - 1) % 0xffff - 1, 2);
}

// `contents` is a TCP segment or a UDP datagram without its checksum.
std::string ip_packet(const sim::TraceEvent& sent, std::uint8_t protocol, std::string contents) {
  constexpr std::uint64_t kVersionAndLength = 0x4500, kDoNotFragment = 0x4000, kTimeToLive = 64;
  const std::string addresses = node_address(sent.node) + node_address(sent.peer);
  const std::string pseudo_header =
      addresses + big_endian(protocol, 2) + big_endian(contents.size(), 2);
  contents.replace(protocol == kTcp ? 16 : 6, 2, internet_checksum(pseudo_header + contents));
  const std::string start = big_endian(kVersionAndLength, 2) + big_endian(20 + contents.size(), 2) +
                            big_endian(kDoNotFragment, 4) + big_endian(kTimeToLive, 1) +
                            big_endian(protocol, 1);
  return start + internet_checksum(start + addresses) + addresses + contents;
}

class PacketEncoder {
 public:
  // Returns no packet for the report of a closed UDP port, and two for the largest segments.
  std::vector<std::string> packets(const sim::TraceEvent& sent) {
    const Segment& segment = sent.payload.get<Segment>();
    const std::string ports = big_endian(segment.source_port, 2) + big_endian(segment.port, 2);
    if (segment.kind == SegmentKind::datagram) {
      const std::string bytes = segment.bytes.substr(0, UINT16_MAX - 28);
      return {ip_packet(sent, kUdp, ports + big_endian((8 + bytes.size()) << 16, 4) + bytes)};
    }
    std::vector<std::string> encoded;
    if (segment.endpoint == 0) return encoded;
    for (std::size_t at = 0; at == 0 || at < segment.bytes.size(); at += kPacketPayloadMax) {
      const std::string bytes = segment.bytes.substr(at, kPacketPayloadMax);
      encoded.push_back(ip_packet(sent, kTcp, ports + tcp_header(segment, at) + bytes));
    }
    return encoded;
  }

 private:
  // Returns the initial sequence number plus one. It differs between connections, so that Wireshark
  // detects the reuse of a port.
  static std::uint64_t first_sequence(std::uint64_t endpoint) { return sim::mix(endpoint); }

  // Returns the fields after the ports, for the part of the segment from `offset` on.
  std::string tcp_header(const Segment& segment, std::uint64_t offset) {
    using enum SegmentKind;
    constexpr std::uint64_t kFin = 1, kSyn = 2, kReset = 4, kPush = 8, kAck = 16;
    // The options of a SYN: the maximum segment size, padding, and the window scale.
    constexpr std::uint64_t kOptions =
        0x0204'0000'01'0303'00 | kPacketPayloadMax << 32 | kWindowScale;
    const SegmentKind kind = segment.kind;
    const bool opens = kind == syn || kind == syn_ack;
    std::uint64_t& sent = sent_[segment.endpoint];
    std::uint64_t sequence = sent;
    if (kind == bytes || kind == fin) {
      sequence = segment.sequence + offset;
      sent = std::max(sent, segment.sequence + segment.bytes.size() + (kind == fin ? 1 : 0));
    }
    const std::uint64_t flags = (opens ? kSyn : 0) | (kind == syn ? 0 : kAck) |
                                (kind == fin ? kFin : 0) | (kind == reset ? kReset : 0) |
                                (segment.bytes.empty() ? 0 : kPush);
    const std::uint64_t window =
        (segment.window_end - segment.acknowledged) >> (opens ? 0 : kWindowScale);
    return big_endian(first_sequence(segment.endpoint) + sequence - (opens ? 1 : 0), 4) +
           big_endian(kind == syn ? 0 : first_sequence(segment.endpoint ^ 1) + segment.acknowledged,
                      4) +
           big_endian((opens ? 0x7000 : 0x5000) | flags, 2) +
           big_endian(std::min<std::uint64_t>(window, UINT16_MAX), 2) + big_endian(0, 4) +
           (opens ? big_endian(kOptions, 8) : "");
  }

  std::map<std::uint64_t, std::uint64_t> sent_;  // The next sequence number, by endpoint.
};

// Returns the packets by the index of the event that sent them.
std::map<std::uint64_t, CapturedPacket> capture(const ExportedRun& run) {
  std::map<std::uint64_t, CapturedPacket> packets;
  std::vector<std::string> faults;
  run.replay_events([&](std::uint64_t index, const sim::TraceEvent& event, sim::NodeNames) {
    using enum sim::EventKind;
    if (event.kind == fault)
      faults.push_back("fault at " + instant_text(event.time) + ": " + event.label);
    if (segment_of(event) == nullptr) return;
    if (event.kind == send) packets[index] = {event, std::exchange(faults, {})};
    const auto found = packets.find(event.cause);
    if (found == packets.end() || (event.kind != deliver && event.kind != drop)) return;
    found->second.fate = event.kind == drop ? "lost: " + event.label
                         : event.time - found->second.sent.time < kLateDelivery
                             ? ""
                             : "delivered at " + instant_text(event.time);
  });
  if (!packets.empty())
    std::ranges::move(faults, std::back_inserter(packets.rbegin()->second.faults));
  return packets;
}

}  // namespace

void write_pcapng(const ExportedRun& run, std::ostream& output) {
  constexpr int kComment = 1;
  output << capture_header(run.result.node_names);
  PacketEncoder encoder;
  for (const auto& [index, packet] : capture(run)) {
    std::string comments;
    for (const std::string& fault : packet.faults) comments += block_option(kComment, fault);
    if (!packet.fate.empty()) comments += block_option(kComment, packet.fate);
    if (!comments.empty()) comments += block_option(0);
    for (const std::string& bytes : encoder.packets(packet.sent))
      output << packet_block(packet.sent.time, bytes, comments);
  }
}

std::vector<std::size_t> write_packets(const std::vector<sim::TraceEvent>& sent,
                                       std::ostream& output) {
  output << capture_header({});
  PacketEncoder encoder;
  std::vector<std::size_t> frames;
  for (std::size_t i = 0; i < sent.size(); ++i) {
    for (const std::string& bytes : encoder.packets(sent[i])) {
      output << packet_block(sent[i].time, bytes, "");
      frames.push_back(i);
    }
  }
  return frames;
}

}  // namespace ordeal::tools
