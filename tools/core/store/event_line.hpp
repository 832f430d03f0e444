#pragma once
// Serializes a trace event as one line of JSON:
//   {"i":17,"t":13000000000,"node":"n1","kind":"send","peer":"n3","text":"Ping{}",
//    "cause":[12]}
//
// - `t` is the virtual time in nanoseconds.
// - `cause` is the event that caused this one. It is empty for initial events.
// - `detail` is a number whose meaning depends on the kind, such as a term or a hash in
//   hexadecimal.

#include <cstdint>
#include <string>

#include "sim/trace/trace.hpp"

namespace ordeal::tools {

/// Appends the event to `line`, without a newline. If `names.is_json` is set, the payload is
/// written as an object under "message" instead of a string under "text".
void add_event_line(std::string& line, std::uint64_t index, const sim::TraceEvent& event,
                    sim::NodeNames names);

}  // namespace ordeal::tools
