#include "tools/commands/list/lanes_text.hpp"

#include <algorithm>
#include <vector>
namespace ordeal::tools {
namespace {

constexpr std::size_t kBetween = 3;  // Columns between operations.

std::string drawn_step(const Style& style, bool is_read, const std::string& key,
                       const std::string& value) {
  return is_read ? "read " + key + ' ' + style.right_arrow() + ' ' + value
                 : "write " + key + " = " + value;
}

std::string drawn_operation(const Style& style, const checkers::History& history,
                            const checkers::Operation& operation) {
  if (operation.function != checkers::Function::txn) {
    const bool is_read = operation.function == checkers::Function::read;
    return drawn_step(style, is_read, history.key_text(operation.key),
                      history.value_text(is_read ? operation.output : operation.input));
  }
  const checkers::ValuePool& values = history.values();
  std::string text;
  for (const checkers::Value step : values.elements_of(operation.output)) {
    const auto parts = values.elements_of(step);
    text += (text.empty() ? "" : ", ") + drawn_step(style, values.plain(parts[0]) == "r",
                                                    values.plain(parts[1]), values.text(parts[2]));
  }
  return '[' + text + ']';
}

}  // namespace

std::string lanes_text(const Style& style, const std::string& margin,
                       const checkers::History& history) {
  std::vector<std::string> lanes(history.process_count());
  for (std::size_t lane = 0; lane < lanes.size(); ++lane) {
    lanes[lane] = margin + history.process_text(static_cast<checkers::ProcessId>(lane));
  }
  std::vector<std::size_t> ends;  // End column of each operation drawn so far.
  for (const checkers::Operation& operation : history.operations()) {
    std::string& lane = lanes[static_cast<std::size_t>(operation.process)];
    std::size_t begin = columns_of(lane) + kBetween;
    for (std::size_t i = 0; i < ends.size(); ++i) {
      const checkers::Operation& former = history.operations()[i];
      const bool was_over = former.complete_event < operation.invoke_event;
      if (history.has_real_time() && was_over) begin = std::max(begin, ends[i] + kBetween);
    }
    lane = padded(lane, begin) + drawn_operation(style, history, operation);
    ends.push_back(columns_of(lane));
  }
  std::string text;
  for (const std::string& lane : lanes) text += lane + '\n';
  return text;
}

}  // namespace ordeal::tools
