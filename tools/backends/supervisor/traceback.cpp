#include "tools/backends/supervisor/traceback.hpp"

#include <algorithm>
#include <utility>

#include "tools/backends/supervisor/log_pattern.hpp"
#include "tools/backends/supervisor/message_pattern.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

struct TracebackPatterns {
  LogPattern python{"^[ |]+File \"(.+)\", line ([0-9]+), in (.+)$"};
  LogPattern node_library{"^([^ ]+\\.py):([0-9]+) in ([^ ]+)$"};  // The short form of node.py.
  LogPattern named_call{"^[ \t]+at (async |new )?([^ (]+)[^(]*\\((.*)\\)"};  // Java and Node.js
  LogPattern unnamed_call{"^ +at (async )?([^ ]+:[0-9]+):[0-9]+"};
  LogPattern ruby{"^(\tfrom )?([^ ]+:[0-9]+):in [`']([^']+)'"};
  LogPattern go{"^\t([^ ]+\\.(go|s):[0-9]+)"};  // The function is in the preceding line.
  LogPattern rust{"^thread .* panicked at (.* )?([^ ]+\\.rs:[0-9]+)"};
  LogPattern go_start{"^(panic|fatal error): "};
  LogPattern exception{
      "^(Exception in thread \".*\" |Caused by: "
      ")?([A-Za-z0-9_$]+\\.)*([A-Za-z0-9_$]*(Error|Exception|PromiseRejection))(:| \\[|$)"};
  LogPattern message{"^[^ ]+: '?(.*[^'])'?$"};
};

const TracebackPatterns& traceback_patterns() {
  static const TracebackPatterns patterns;
  return patterns;
}

}  // namespace

bool is_exception_line(const std::string& line) {
  return traceback_patterns().exception.match(line).has_value();
}

bool is_last_error(const Traceback& traceback, std::string_view output) {
  static const LogPattern announcement("exit|terminat|shutting|aborting|crash|dying|died");
  return !traceback.has_later_output || announcement.match(lower_case(last_line(output)));
}

std::string without_ignored_exceptions(std::string_view output) {
  static const LogPattern report(
      "(^|\n)Exception ignored [^\n]*\nTraceback [^\n]*\n( [^\n]*\n)+[^\n]*");
  const std::string text(output);
  return !text.contains("Exception ignored ") ? text : report.replace_all(text, "");
}

std::string with_logged_traceback(std::string_view output) {
  const std::string_view lines = output.substr(0, output.find_last_not_of("\r\n") + 1);
  const std::string_view last = lines.substr(lines.rfind('\n') + 1);
  const std::size_t frame =
      std::min({last.find("\\n  File \\\""), last.find("\\n    at "), last.find("\\n\\tat ")});
  if (frame == last.npos || !last.ends_with('}')) return std::string(output);
  std::string field;  // The string that is being read, without its escapes.
  for (std::size_t i = 0; i < last.size() && (i < frame || last[i] != '"'); ++i) {
    if (last[i] == '"') {
      field.clear();
    } else if (last[i] == '\\') {
      const char escaped = last[++i];
      field += escaped == 'n' ? '\n' : escaped == 't' ? '\t' : escaped;
    } else {
      field += last[i];
    }
  }
  return field;
}

Traceback final_traceback(std::string_view output) {
  constexpr int kTrailingLinesMax = 5;
  const TracebackPatterns& patterns = traceback_patterns();
  Traceback traceback;
  std::string previous, exception, heading, panic;
  int gap = 0;  // The number of lines without indentation since the last frame.
  bool is_python = false, is_of_thread = false;
  const auto add = [&](SourceFrame frame, bool is_first, bool is_inner = false) {
    if (is_first) traceback = {{}, exception, "", std::exchange(is_of_thread, false), heading};
    traceback.frames.insert(is_inner ? traceback.frames.begin() : traceback.frames.end(),
                            std::move(frame));
    is_python = is_inner;
    exception.clear();
    heading.clear();
    gap = 0;
  };
  for (const std::string& line : split_at(output, '\n')) {
    std::vector<std::string> parts;
    const auto is = [&](const LogPattern& pattern) {
      return !(parts = pattern.groups(line)).empty();
    };
    if (is(patterns.python) || is(patterns.node_library)) {
      add({parts[3], parts[1] + ':' + parts[2]}, gap > 0, true);
    } else if (is(patterns.named_call)) {
      add({parts[2], parts[3]}, gap > 0);
    } else if (is(patterns.unnamed_call)) {
      add({"", parts[2]}, gap > 0);
    } else if (is(patterns.ruby)) {
      // A backtrace that is logged has no message and no "from".
      const bool is_first =
          parts[1].empty() && !(line.ends_with('\'') && patterns.ruby.match(previous));
      if (is_first) heading = line;
      add({parts[3], parts[2]}, is_first);
    } else if (is(patterns.go)) {
      add({previous.substr(0, previous.rfind('(')), parts[1]}, false);
    } else if (line.starts_with("\tpanic: ")) {
      traceback.has_second_panic |= !line.contains(panic);
    } else if (is(patterns.rust)) {
      add({"", parts[2]}, true);
    } else if (line.starts_with("(Use `node --trace-uncaught")) {  // The value is not an Error.
      add({"", "node:"}, true);
      traceback.exception = message_pattern(previous);
    } else if (line.starts_with("Emitted 'error' event") || line.starts_with("----------")) {
      continue;  // More frames of the same error follow, or Python's socketserver ends its report.
    } else if (line.find_first_not_of(" \t") == 0) {
      is_of_thread |= line.starts_with("Exception in thread ") && line.ends_with(':');
      if (is_python && gap == 0 && is(patterns.message)) traceback.message = parts[1];
      if (is(patterns.exception))
        (is_python && gap == 0 ? traceback.exception : exception) = parts[3];
      if (!parts.empty() && !exception.empty()) heading = line;
      if (++gap > kTrailingLinesMax || is(patterns.go_start)) traceback = {};
      if (is(patterns.go_start)) traceback.heading = line;
      if (line.starts_with("panic: ")) {
        panic = line.substr(0, line.rfind(" [recovered")).substr(line.find(' '));
        traceback.exception = exit_message_pattern(line.substr(line.find(' ')));
        gap = 0;
      }
    } else if (is_python && gap == 0 && !traceback.frames.empty()) {
      traceback.frames.front().source += line;
    }
    previous = line;
  }
  traceback.has_later_output = gap > 1;
  traceback.is_python = is_python;
  return traceback;
}

}  // namespace ordeal::tools
