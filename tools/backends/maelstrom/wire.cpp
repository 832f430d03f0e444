#include "tools/backends/maelstrom/wire.hpp"

#include <map>
#include <utility>

namespace ordeal::tools {
namespace {

// Writes a message like a C++ struct, `vote{term: 3, msg_id: 7}`. The ids come last, because
// diagrams shorten long labels.
void add_wire_text(std::string& out, const void* box, sim::NodeNames names) {
  const std::string& text = sim::boxed_value<WireMessage>(box).body;
  if (names.is_json) {
    out += text;
    return;
  }
  const Json body = Json::parse(text);
  std::string fields;
  for (const bool wants_ids : {false, true}) {
    for (const auto& [key, value] : body.items()) {
      if (key == "type" || (key == "msg_id" || key == "in_reply_to") != wants_ids) continue;
      fields += (fields.empty() ? "" : ", ") + key + ": " + compact_json(value);
    }
  }
  out += body.at("type").get<std::string>() + '{' + fields + '}';
}

void transmit_numbers(sim::Wire& wire, const std::string& name, Json& value) {
  if (value.is_number_integer()) {
    const auto sent = value.get<std::uint64_t>();
    const std::uint64_t arrived = wire.transmit_number(name, sent);
    if (arrived != sent) value = static_cast<std::int64_t>(arrived);
  } else if (value.is_structured()) {
    for (auto each = value.begin(); each != value.end(); ++each) {
      transmit_numbers(wire, value.is_object() ? each.key() : name, *each);
    }
  }
}

// Passes a message through `wire`, which may corrupt its integers. The result is still valid JSON.
// The message's size on the wire is the length of its text.
sim::Payload transmit_json(sim::Wire& wire, const sim::Payload& box) {
  const auto& message = box.get<WireMessage>();
  Json body = Json::parse(message.body);
  transmit_numbers(wire, "", body);
  if (message.body.size() > wire.size()) wire.transmit_bytes(message.body.size() - wire.size());
  return to_payload(message.source, body);
}

// Returns the payload type for `name`, creating it on first use. The table is process-wide, but no
// behavior depends on which names it holds.
const sim::PayloadType& wire_type(const std::string& name) {
  static std::map<std::string, sim::PayloadType> types;
  const auto [entry, is_new] = types.try_emplace(name);
  if (is_new) {
    entry->second =
        sim::payload_type_named<WireMessage>(entry->first, &add_wire_text, &transmit_json);
  }
  return entry->second;
}

}  // namespace

sim::Payload to_payload(std::string source, const Json& body) {
  return sim::Payload::of(WireMessage{std::move(source), compact_json(body)},
                          wire_type(body.at("type").get_ref<const std::string&>()));
}

std::string line_of(const WireMessage& message, std::string_view destination, std::uint64_t id,
                    std::optional<std::int64_t> time_ns) {
  return R"({"id":)" + std::to_string(id) + R"(,"src":)" + compact_json(message.source) +
         R"(,"dest":)" + compact_json(destination) + R"(,"body":)" + message.body +
         (time_ns ? R"(,"time_ns":)" + std::to_string(*time_ns) : "") + '}';
}

std::optional<std::int64_t> integer_field(const Json& body, const char* key) {
  const auto found = body.find(key);
  if (found == body.end() || !found->is_number_integer()) return std::nullopt;
  return found->get<std::int64_t>();
}

Json response_to(const Json& request, std::string_view type) {
  Json response = {{"type", type}};
  response["in_reply_to"] = request.value("msg_id", Json());
  return response;
}

Json error_response(const Json& request, int code, std::string_view text) {
  Json refusal = response_to(request, "error");
  refusal["code"] = code;
  refusal["text"] = text;
  return refusal;
}

}  // namespace ordeal::tools
