#include "tools/backends/supervisor/worker_errors.hpp"

#include <algorithm>
#include <cstdlib>

#include "tools/backends/supervisor/exit_cause.hpp"
#include "tools/backends/supervisor/log_pattern.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

struct WorkerPatterns {
  LogPattern sanitizer{"(^|\n)SUMMARY: [A-Za-z]+Sanitizer: [A-Za-z]"};
  LogPattern undefined_behavior{"^[^ ]+:[0-9]+:[0-9]+: runtime error: "};
  LogPattern go_error{
      "^(panic|fatal error): (runtime error|assignment to entry|interface conversion|close of|"
      "send on closed|concurrent map)"};
  LogPattern ruby_class{"^[^ ]+:in .*\\(([A-Za-z:]+)\\)$"};
  LogPattern programming_error{
      "^(Assertion|Attribute|Import|Index|Key|ModuleNotFound|Name|NoMethod|Range|"
      "Recursion|Reference|StackOverflow|SystemStack|Type|UnboundLocal|ZeroDivision)Error$|^("
      "Arithmetic|"
      "ClassCast|"
      "ConcurrentModification|[A-Za-z]*IndexOutOfBounds|NullPointer)Exception$"};
  LogPattern failed_fetch{": (fetch failed|terminated)$"};  // Node.js reports these as TypeError.
  // Matches the class and the message of an error, in lower case.
  LogPattern environment{
      "(^|[^a-z])(os|io|permission|file[a-z]*|blockingio|(child|called)process)e(rror|xception)|"
      "errno|os error|(^|[^a-z])eof|end of|connect|e(pipe|nospc|io[^a-z]|addr)|broken ?pipe|"
      "socket|network|peer|host|http|unreach|refused|reset|closed|hang ?up|truncated|short read|"
      "incomplete|time[d ]*out|deadline|unavailable|busy|locked|in use|leader|quorum|retr(y|ies)|"
      "no space|disk|i/o|interrupt|signal|sig(term|int|quit|hup)|stopp|cancel|shut ?down|reload"};
  LogPattern rejected_input{
      "valueerror|argument|invalid|validation|malformed|reject(ed)? |pars(e|ing)|denied"};
  LogPattern general_handler{"except *( (Base)?Exception[^\n]*)?\n"};
  LogPattern inline_code{"^(\\[(eval|stdin)](-wrapper)?|-e):"};  // Python's has no own frame.
  LogPattern missing_attribute{"^(module|type object) "};
  // The innermost frame is also the program's own if a built-in function rejects some input.
  LogPattern python_raise{"(^|[ :;])raise "}, ruby_conversion{"in .(Integer|Float)'"};
};

const WorkerPatterns& worker_patterns() {
  static const WorkerPatterns patterns;
  return patterns;
}

// Returns the `except` clauses around the line of Python at `frame`.
std::string handlers_around(const SourceFrame& frame, const FileReader& read_source) {
  const std::size_t colon = frame.location.rfind(':');
  const std::vector<std::string> lines =
      split_at(read_source(frame.location.substr(0, colon)).value_or(""), '\n');
  std::string handlers;
  std::size_t depth = std::string::npos;
  for (std::size_t i = std::strtoul(frame.location.c_str() + colon + 1, nullptr, 10) - 1;
       i < lines.size(); ++i) {
    const std::size_t indent = lines[i].find_first_not_of(" \t");
    if (indent == std::string::npos || indent > depth || lines[i][indent] == '#') continue;
    const bool is_handler = lines[i].compare(indent, 6, "except") == 0;
    if (is_handler && depth != std::string::npos)
      handlers += lines[i].substr(0, lines[i].find(':')) + '\n';
    // Later handlers at the depth of a statement belong to another `try`.
    const bool is_try = lines[i].compare(indent, 4, "try:") == 0 && depth == std::string::npos;
    if (!is_handler && !is_try && indent == 0) break;
    depth = is_handler || is_try ? indent : indent - 1;
  }
  return handlers;
}

// The traceback of a caught exception of Python begins where the program has caught it. Returns
// the handlers there.
std::string own_handlers(const Traceback& traceback, const FileReader& read_source) {
  const SourceFrame& outermost = traceback.frames.back();
  return traceback.is_python && own_frame({outermost}) ? handlers_around(outermost, read_source)
                                                       : "";
}

// A handler in a library, such as that of `multiprocessing`, stands for the runtime's own.
bool is_uncaught(const Traceback& traceback, const std::string& handlers, const std::string& text) {
  const SourceFrame& outermost = traceback.frames.back();
  if (traceback.is_python) {
    return !own_frame({outermost}) || worker_patterns().general_handler.match(handlers) ||
           (outermost.function == "<module>" && handlers.empty());
  }
  return last_line(text).starts_with("Node.js v") || traceback.heading.starts_with("panic: ") ||
         traceback.heading.starts_with("Exception in thread \"main\"") ||
         worker_patterns().ruby_class.match(traceback.heading);
}

// An error may wrap another, which then has a line of its own.
bool has_outside_cause(const Traceback& traceback, const std::string& text, BugScope scope) {
  std::string errors = traceback.heading.substr(traceback.heading.find("': ") + 1);
  for (const std::string& line : split_at(text, '\n')) {
    if (is_exception_line(line) || line.contains("[cause]: ") ||
        worker_patterns().ruby_class.match(line))
      errors += '\n' + line.substr(line.find("': ") + 1);
  }
  errors = lower_case(errors);
  return worker_patterns().environment.match(errors) ||
         (scope < BugScope::rejected_input && worker_patterns().rejected_input.match(errors));
}

}  // namespace

bool ends_with_bug(std::string_view output, const FileReader& read_source, BugScope scope) {
  const WorkerPatterns& patterns = worker_patterns();
  const std::string text = without_ignored_exceptions(with_logged_traceback(output));
  if (patterns.sanitizer.match(text) || patterns.undefined_behavior.match(last_line(text)))
    return true;
  const Traceback traceback = final_traceback(text);
  if (!own_frame(traceback.frames) || traceback.is_of_thread) return false;
  if (patterns.go_error.match(traceback.heading)) return true;
  const std::string handlers = own_handlers(traceback, read_source);
  const bool is_fatal = is_uncaught(traceback, handlers, text);
  if ((traceback.is_python || !is_fatal) && !is_last_error(traceback, text)) return false;
  const std::string type =
      patterns.ruby_class.match(traceback.heading).value_or(traceback.exception);
  const bool is_expected =
      traceback.is_python &&
      LogPattern("[ (,.](" + type + "|LookupError|ArithmeticError)").match(handlers);
  if (type.empty() || is_expected) return false;
  const SourceFrame& innermost = traceback.frames.front();
  const bool is_from_own_code = own_frame({innermost}).has_value();
  if (patterns.programming_error.match(type)) {
    return (is_fatal || is_from_own_code) && !patterns.failed_fetch.match(traceback.heading) &&
           !text.contains("[cause]: ");
  }
  const bool is_raised = traceback.is_python
                             ? patterns.python_raise.match(innermost.source).has_value()
                             : !patterns.ruby_conversion.match(traceback.heading);
  return scope >= BugScope::raised_errors && is_fatal && is_from_own_code && is_raised &&
         !has_outside_cause(traceback, text, scope);
}

bool is_failed_probe(std::string_view output, const FileReader& read_source, bool is_awaited) {
  const Traceback traceback = final_traceback(without_ignored_exceptions(output));
  const std::optional<SourceFrame> frame = own_frame(traceback.frames);
  if (!frame) return false;
  const std::string& type = traceback.exception;
  const bool lacks_feature =
      type == "ImportError" || type == "ModuleNotFoundError" ||
      (type == "AssertionError" && frame->function == "<module>") ||
      (type == "AttributeError" && worker_patterns().missing_attribute.match(traceback.message));
  return worker_patterns().inline_code.match(frame->location) ||
         (is_awaited &&
          (lacks_feature || !ends_with_bug(output, read_source, BugScope::programming_errors)));
}

}  // namespace ordeal::tools
