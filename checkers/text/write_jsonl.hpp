#pragma once

#include <ostream>
#include <string>

#include "checkers/history/history.hpp"

namespace ordeal::checkers {

/// Writes `history` in Ordeal's JSON Lines format (see read_jsonl.cpp). Reading the output back
/// yields an equal history, and equal histories produce identical bytes.
///
/// `more_header` optionally holds extra header members without braces, such as
/// `"scenario":"raft-partition","seed":17`.
void write_jsonl(const History& history, std::ostream& output, const std::string& more_header = {});

/// Appends the line for the invocation or completion of `operation`. `history` supplies only names
/// and values, and need not contain the operation.
void add_event_line(std::string& out, const History& history, const Operation& operation,
                    bool is_completion);

/// Appends `value` to `out` as JSON: null, 7, "a" or [1,"b"].
void add_json_value(std::string& out, const ValuePool& pool, Value value);

}  // namespace ordeal::checkers
