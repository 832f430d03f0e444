// Decodes packets with tshark, for the labels of diagrams.

#include <fcntl.h>
#include <sys/resource.h>

#include <charconv>
#include <fstream>
#include <nlohmann/json.hpp>
#include <span>

#include "tools/analysis/export/formats.hpp"
#include "tools/analysis/html/packet_labels.hpp"
#include "tools/core/support/folder_draft.hpp"
#include "tools/core/support/json.hpp"
#include "tools/core/support/parse_integer.hpp"
#include "tools/core/support/subprocess.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

using namespace std::string_view_literals;

// Wireshark chooses a dissector by port, and servers under test listen anywhere. A connection whose
// first data contains `bytes` within `end` bytes is therefore moved to the standard `port`.
struct Signature {
  std::string_view bytes;
  std::size_t end;
  std::uint16_t port;
};
constexpr Signature kSignatures[] = {
    {" HTTP/1.", 2000, 80},
    {"PRI * HTTP/2.0", 14, 80},
    {"\r\n$", 7, 6379},
    {"\0\0\0\x08\x04\xd2\x16"sv, 7, 5432},  // A request for encryption.
    {"\0\3\0\0user\0"sv, 13, 5432},
    {"_password\0"sv, 200, 3306},  // The authentication plugin in the greeting.
};

// The fields that say more than the column Info, in the order in which a label shows them.
struct DetailField {
  std::string name;
  bool is_hex = false;
  const char* lead = "";  // Precedes the values.
};
const DetailField kDetailFields[] = {{"http.request.method"},
                                     {"http.request.uri"},
                                     {"http.response.code"},
                                     {"http.response.phrase"},
                                     {"http.file_data", true},
                                     {"http2.headers.path"},
                                     {"http2.headers.status"},
                                     {"grpc.message_data", true},
                                     {"protobuf.field.value.uint32"},
                                     {"protobuf.field.value.uint64"},
                                     {"resp.string"},
                                     {"resp.error"},
                                     {"resp.bulk_string.value", true},
                                     {"resp.integer"},
                                     {"pgsql.query"},
                                     {"pgsql.tag"},
                                     {"pgsql.val.data", true, " ->"},
                                     {"pgsql.message", false, " message:"},
                                     {"mysql.query"},
                                     {"mysql.row.text"},
                                     {"mysql.error.message"}};

// Further fields that labels depend on.
constexpr const char* kOtherFields[] = {
    "frame.number",        "_ws.col.Protocol",   "_ws.col.Info",
    "_ws.malformed",       "pgsql.type",         "http2.type",
    "http2.header.name",   "http2.header.value", "protobuf.field.wiretype",
    "protobuf.field.value"};

// The types of message that only set up or maintain a connection. For HTTP/2 these are PRIORITY,
// SETTINGS, PING and WINDOW_UPDATE (RFC 9113, section 6).
constexpr std::string_view kHttp2Overhead[] = {"2", "4", "6", "8"};
constexpr std::string_view kPostgresOverhead[] = {
    "SSL ",      "GSS ", "Startup ",         "Authentication ",
    "Password ", "SASL", "Parameter status", "Backend key",
    "Ready for"};
constexpr std::string_view kMysqlOverhead[] = {"Server Greeting", "Login Request"};

// Returns the bytes of "6869" or "68:69", or `text` itself if it has another form.
std::string from_hex(const std::string& text) {
  std::string bytes;
  for (std::size_t i = 0; i < text.size(); i += 2) {
    i += text[i] == ':';
    unsigned byte = 0;
    const char* digits = text.data() + i;
    if (i + 2 > text.size() || std::from_chars(digits, digits + 2, byte, 16).ptr != digits + 2)
      return text;
    bytes += static_cast<char>(byte);
  }
  return bytes;
}

// The fields of one packet in tshark's output.
class DissectedPacket {
 public:
  explicit DissectedPacket(const std::string& line) {
    const Json json = Json::parse(line, nullptr, false);
    if (!json.contains("layers")) return;
    for (const auto& [name, values] : json["layers"].items()) {
      for (const Json& value : values)
        fields_[lower_case(name)].push_back(value.is_string() ? value.get<std::string>()
                                                              : value.dump());
    }
  }

  const std::vector<std::string>& values(std::string name) {
    std::ranges::replace(name, '.', '_');
    return fields_[name];
  }
  std::string text(const std::string& name) { return joined(values(name), ", "); }

  PacketLabel label(const std::string& payload) {
    const std::string protocol = text("_ws.col.protocol");
    if (protocol == "TCP" || protocol == "UDP") return {};
    // The fields have neither the nulls of a reply nor the order of elements of different types.
    const bool is_array_reply =
        payload.starts_with('*') && text("_ws.col.info").starts_with("Response");
    if (protocol == "RESP" && (is_array_reply || payload.contains("$-1\r")))
      return {protocol, printable(payload)};
    // Wireshark 4.4 repeats the URI in the response.
    if (values("http.request.method").empty()) fields_.erase("http_request_uri");
    const bool is_grpc = protocol.starts_with("GRPC") || header("grpc-status");
    std::string summary = is_grpc ? grpc_status() : "";
    if (is_grpc) select_grpc_fields();
    for (const DetailField& field : kDetailFields) {
      if (!values(field.name).empty()) summary += field.lead;
      for (const std::string& value : values(field.name)) {
        // Before Wireshark 4.2, the body of an HTTP message is text.
        summary +=
            ' ' + (field.is_hex && !payload.ends_with("\r\n" + value) ? printable(from_hex(value))
                                                                      : value);
      }
    }
    // The rest of a body is shown as it is.
    if (text("_ws.col.info").starts_with("Continuation")) return {};
    if (summary.empty()) summary = text("pgsql.type");
    return {is_grpc ? "GRPC" : protocol.substr(0, protocol.find('/')),
            summary.empty() ? text("_ws.col.info") : summary, is_overhead(protocol)};
  }

 private:
  bool is_overhead(const std::string& protocol) {
    const auto has_only = [&](const char* field, std::span<const std::string_view> prefixes) {
      return std::ranges::all_of(values(field), [&](const std::string& value) {
        return std::ranges::any_of(prefixes, [&](auto each) { return value.starts_with(each); });
      });
    };
    // The HTTP status of a gRPC response is 200 even if the call fails.
    const bool is_grpc_header = header(":status") == "200" && !header("grpc-status") &&
                                header("content-type").value_or("").starts_with("application/grpc");
    if (is_grpc_header) std::erase(fields_["http2_type"], "1");
    if (protocol == "HTTP2") return has_only("http2.type", kHttp2Overhead);
    if (protocol == "PGSQL") return has_only("pgsql.type", kPostgresOverhead);
    return protocol == "MySQL" && has_only("_ws.col.info", kMysqlOverhead);
  }

  // Returns the first HTTP/2 header of that name whose value is not `ignored`.
  std::optional<std::string> header(std::string_view name, std::string_view ignored = "") {
    const auto &names = values("http2.header.name"), &texts = values("http2.header.value");
    for (std::size_t i = 0; i < std::min(names.size(), texts.size()); ++i) {
      if (names[i] == name && texts[i] != ignored) return texts[i];
    }
    return std::nullopt;
  }

  // Returns an empty string unless the packet ends a call. A failed call takes precedence.
  std::string grpc_status() {
    const auto error = header("grpc-status", "0"), message = header("grpc-message");
    if (!error) return header("grpc-status") ? "OK" : "";
    return "error " + *error + (message ? ": " + *message : "");
  }

  // Replaces a protobuf message by its strings, so that its integers do not appear as letters.
  void select_grpc_fields() {
    fields_.erase("http2_headers_status");
    for (std::string& number : fields_["protobuf_field_value_uint64"]) {
      // The type is unknown, and a value this close to 2^64 is probably negative.
      if (std::uint64_t bits = 0; parse_unsigned(number, bits) && ~bits >> 32 == 0)
        number = std::to_string(static_cast<std::int64_t>(bits));
    }
    const auto &types = values("protobuf.field.wiretype"), &all = values("protobuf.field.value");
    if (all.empty() || types.size() != all.size()) return;
    std::vector<std::string>& strings = fields_["grpc_message_data"] = {};
    for (std::size_t i = 0; i < all.size(); ++i) {
      if (types[i] == "2" && all[i] != "<MISSING>") strings.push_back(all[i]);
    }
  }

  // Returns text as it is, and the strings of binary data with a dot for each gap.
  static std::string printable(std::string bytes) {
    if (!is_binary(bytes)) return bytes;
    std::ranges::replace_if(
        bytes, [](char c) { return c < ' ' || c > '~'; }, '\n');
    std::vector<std::string> strings = split_at(bytes, '\n');
    std::erase_if(strings, [](const std::string& each) {
      return std::ranges::none_of(each, [](char c) { return is_word_character(c, ""); });
    });
    return strings.empty() ? "." : '.' + joined(strings, ".");
  }

  std::map<std::string, std::vector<std::string>> fields_;
};

// Writes a line of JSON for each packet of `capture` to `output`. Returns false on failure.
bool run_tshark(const std::string& capture, const std::string& output) {
  SubprocessOptions options{{"tshark", "-n", "-r", capture, "-T", "ek"}};
  // The capture has no acknowledgments, and the body of a streaming response never ends.
  for (const std::string preference : {"tcp.analyze_sequence_numbers", "http.desegment_body"})
    options.argv.insert(options.argv.end(), {"-o", preference + ":FALSE"});
  for (const char* field : kOtherFields) options.argv.insert(options.argv.end(), {"-e", field});
  for (const DetailField& field : kDetailFields)
    options.argv.insert(options.argv.end(), {"-e", field.name});
  const Descriptor null(::open("/dev/null", O_RDWR | O_CLOEXEC));
  const Descriptor file(::open(output.c_str(), O_WRONLY | O_CREAT | O_CLOEXEC, 0600));
  if (!null || !file) return false;
  options.stdio = {null.number(), file.number(), null.number()};
  options.dies_with_parent = true;
  options.before_exec = []() -> const char* {
    const rlimit seconds{60, 60};
    ::setrlimit(RLIMIT_CPU, &seconds);
    return nullptr;
  };
  const pid_t pid = start_subprocess(options);
  return pid > 0 && wait_for_subprocess(pid);
}

// Many libraries write the header and the body of a message separately.
void join_http_bodies(const std::vector<sim::TraceEvent>& sent, std::vector<PacketLabel>& labels) {
  std::map<std::uint64_t, PacketLabel*> headers;  // The previous packet of an endpoint, or null.
  for (std::size_t i = 0; i < sent.size(); ++i) {
    const sim::Segment& segment = *segment_of(sent[i]);
    const bool is_header = labels[i].protocol == "HTTP" && segment.bytes.ends_with("\r\n\r\n");
    PacketLabel* header =
        std::exchange(headers[segment.endpoint], is_header ? &labels[i] : nullptr);
    if (header == nullptr || !labels[i].protocol.empty() || is_binary(segment.bytes)) continue;
    header->summary += ' ' + segment.bytes;
    labels[i] = *header;
    header->is_overhead = true;
  }
}

// A TCP connection, or all datagrams between two ports.
struct Conversation {
  std::uint64_t client_endpoint = 0;
  std::uint16_t standard_port = 0;  // See Signature; 0 if none matches.
  bool has_data = false;
  bool is_decoded = false;
};

}  // namespace

std::optional<std::vector<PacketLabel>> dissect_packets(const std::vector<sim::TraceEvent>& sent) {
  std::map<std::pair<std::uint64_t, int>, Conversation> conversations;
  const auto conversation_of = [&](std::size_t i) -> Conversation& {
    const sim::Segment& segment = *segment_of(sent[i]);
    return conversations[{segment.endpoint / 2, std::min(segment.port, segment.source_port)}];
  };
  for (std::size_t i = 0; i < sent.size(); ++i) {
    const sim::Segment& segment = *segment_of(sent[i]);
    Conversation& conversation = conversation_of(i);
    if (segment.kind == sim::SegmentKind::syn) conversation.client_endpoint = segment.endpoint;
    if (segment.bytes.empty() || std::exchange(conversation.has_data, true)) continue;
    const auto* match = std::ranges::find_if(kSignatures, [&](const Signature& each) {
      return segment.bytes.substr(0, each.end).find(each.bytes) != std::string::npos;
    });
    if (match != std::end(kSignatures) && segment.kind == sim::SegmentKind::bytes)
      conversation.standard_port = match->port;
    // Other text is more readable as it is, and its port may belong to an unrelated protocol.
    conversation.is_decoded = conversation.standard_port != 0 || is_binary(segment.bytes);
  }

  std::vector<sim::TraceEvent> packets;
  std::vector<std::size_t> origins;  // For each of `packets`, its index in `sent`.
  for (std::size_t i = 0; i < sent.size(); ++i) {
    const Conversation& conversation = conversation_of(i);
    if (!conversation.is_decoded) continue;
    origins.push_back(i);
    packets.push_back(sent[i]);
    if (conversation.standard_port == 0) continue;
    sim::Segment moved = *segment_of(sent[i]);
    (moved.endpoint == conversation.client_endpoint ? moved.port : moved.source_port) =
        conversation.standard_port;
    packets.back().payload = sim::segment_payload(std::move(moved));
  }
  std::vector<PacketLabel> labels(sent.size());
  if (packets.empty()) return labels;

  std::error_code error;
  const std::filesystem::path temporary = std::filesystem::temp_directory_path(error);
  if (error) return std::nullopt;
  const FolderDraft scratch(temporary / "sim-packets");
  if (!scratch.status().ok()) return std::nullopt;
  std::ofstream capture(scratch.file("capture"), std::ios::binary);
  const std::vector<std::size_t> frames = write_packets(packets, capture);
  if (!capture.flush() || !run_tshark(scratch.file("capture"), scratch.file("fields")))
    return std::nullopt;
  std::ifstream fields(scratch.file("fields"));
  for (std::string line; std::getline(fields, line);) {
    DissectedPacket packet(line);
    std::uint64_t frame = 0;
    if (!parse_unsigned(packet.text("frame.number"), frame) || frame - 1 >= frames.size()) continue;
    const std::size_t i = origins[frames[frame - 1]];
    if (!packet.values("_ws.malformed").empty()) {
      // Without a signature, this shows that the port suggested the wrong dissector.
      conversation_of(i).is_decoded = conversation_of(i).standard_port != 0;
    } else if (labels[i].protocol.empty()) {
      labels[i] = packet.label(segment_of(sent[i])->bytes);
    }
  }
  for (const std::size_t i : origins) {
    if (!conversation_of(i).is_decoded) labels[i] = {};
  }
  join_http_bodies(sent, labels);
  return labels;
}

}  // namespace ordeal::tools
