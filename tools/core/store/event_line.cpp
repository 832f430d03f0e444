#include "tools/core/store/event_line.hpp"

#include "checkers/text/json_text.hpp"
#include "sim/core/time.hpp"

namespace ordeal::tools {
namespace {

// Larger integers lose precision in parsers that store every number as a double.
constexpr std::uint64_t kExactInDouble = std::uint64_t{1} << 53;

}  // namespace

void add_event_line(std::string& line, std::uint64_t index, const sim::TraceEvent& event,
                    sim::NodeNames names) {
  using checkers::add_json_text;
  line += "{\"i\":" + std::to_string(index);
  line += ",\"t\":" + std::to_string(event.time.time_since_epoch().count());
  const auto add_text = [&](std::string_view member, std::string_view text) {
    line += member;
    add_json_text(line, text);
  };
  if (event.node != sim::kNoNode) add_text(",\"node\":", names.of(event.node));
  add_text(",\"kind\":", sim::kind_text(event.kind));
  if (event.peer != sim::kNoNode) add_text(",\"peer\":", names.of(event.peer));
  if (!event.label.empty()) add_text(",\"label\":", event.label);
  if (event.payload && names.is_json) {
    line += ",\"message\":" + event.payload.text(names);
  } else if (event.payload) {
    add_text(",\"text\":", event.payload.text(names));
  }
  if (event.detail >= kExactInDouble) {
    add_text(",\"detail\":", sim::digest_text(event.detail));
  } else if (event.detail != 0) {
    line += ",\"detail\":" + std::to_string(event.detail);
  }
  line += ",\"cause\":[";
  if (event.cause != 0) line += std::to_string(event.cause);
  line += "]}";
}

}  // namespace ordeal::tools
