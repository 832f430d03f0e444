#include "tools/backends/servers/printed_errors.hpp"

#include <algorithm>
#include <array>
#include <span>
#include <utility>

#include "tools/backends/servers/test_reports.hpp"
#include "tools/backends/supervisor/log_pattern.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

using Lines = std::vector<std::string>;

constexpr std::size_t kErrorsMax = 64;

bool is_indented(const std::string& line) {
  return line.starts_with(' ') || line.starts_with('\t');
}

// Returns the tracebacks of Python, Node.js and Java, apart from those that have caused a later
// one. The output before a traceback may lack a line break.
std::vector<std::string> tracebacks_in(const Lines& lines) {
  static const LogPattern frame("^[ \t]+at [^ ]"),
      chain("^(During handling of|The above exception was)");
  std::vector<std::string> tracebacks;
  std::string causes;
  for (std::size_t i = 0; i + 1 < lines.size(); ++i) {
    const bool is_python =
        lines[i].ends_with("Traceback (most recent call last):") && !is_indented(lines[i]);
    if (!is_python && (is_indented(lines[i]) || lines[i].empty() || !lines[i].contains("Error")))
      continue;
    std::size_t end = i + 1;  // The message of an assertion of Node.js may have several lines.
    while (!is_python && end < lines.size() && !frame.match(lines[end]) &&
           !lines[end].contains("Error"))
      ++end;
    if (!is_python && (end == lines.size() || !frame.match(lines[end]))) continue;
    while (end < lines.size() && is_indented(lines[end])) ++end;
    end += std::size_t{is_python && end < lines.size()};
    const std::string text = joined(std::span(lines).subspan(i, end - i), "\n") + '\n';
    if (is_python && end + 1 < lines.size() && chain.match(lines[end + 1])) {
      causes += text + '\n' + lines[end + 1] + "\n\n";
    } else {
      const std::string& heading = lines[is_python ? end - 1 : i];
      if (heading.contains("CalledProcessError") && !tracebacks.empty()) {
        tracebacks.back() += text;  // That of the child process.
      } else if (!is_transient(heading) && !heading.starts_with("Caused by")) {
        tracebacks.push_back(causes + text);
      }
      causes.clear();
    }
    i = end - 1;
  }
  return tracebacks;
}

std::vector<ExitCause> causes_after(const std::vector<std::string>& errors,
                                    sim::process::ExitStatus status) {
  std::vector<ExitCause> causes;
  for (const std::string& error : std::span(errors).last(std::min(errors.size(), kErrorsMax))) {
    const ExitCause cause = exit_cause(status, error, {}, true);
    const auto is_same = [&](const ExitCause& each) {
      return each.cause == cause.cause && each.site == cause.site;
    };
    if (!cause.suffix.empty() && std::ranges::none_of(causes, is_same)) causes.push_back(cause);
  }
  if (causes.size() == 1) causes.clear();
  // An exit code that counts the errors would have been 1 for each alone.
  if (status.code > 1 && std::cmp_equal(status.code, errors.size()))
    return causes_after(errors, {1});
  return causes;
}

}  // namespace

// A check may be about a timeout or about availability, so these nouns alone show no error of the
// network. Nor does a condition for which the program has waited in vain.
bool is_transient(const std::string& line) {
  static const LogPattern error(
      "connect(ion)? ?(refused|reset|closed|aborted|error|fail)|(not|n't|to) connect|econn|epipe|"
      "broken.?pipe|urlerror|socket hang|fetch failed|starting up|retrying|will retry|retry in|"
      "attempt[ =#]+[0-9]|ignoring|continuing");
  static const LogPattern silence(
      "timed out|etimedout|unreachable|timeout ?(error|exception|exceeded|expired|of [0-9]|after)|"
      "code = unavailable|(: |\\(|due to |50[234] |(request|read|write|connect|connection|socket|"
      "operation|call|rpc|i/"
      "o|gateway|host|network|server|service|database|db|peer|backend|upstream|"
      "cache|redis|temporarily)( (is|was))?[ ._]?)(timeout|unavailable)($|[^ a-z]| "
      "(while|on|for|from|in) )");
  static const LogPattern response(
      "waiting for (an? |the )?(response|reply|connection|server|headers|[^ ]+:[0-9]+)"),
      verdict(
          "(^| )(expected|want|should|must|still|never|waiting for|did not|within|giving up|gave "
          "up) ");
  const std::string text = lower_case(line);
  return (error.match(text) ||
          (silence.match(text) && !verdict.match(response.replace_all(text, "")))) &&
         !line.contains("Assertion") && !line.contains(" is wrong");
}

bool reports_success(const std::string& line) {
  static const LogPattern success("^[^A-Za-z]*(ok|OK|PASS|[Pp]ass|✓)|(ok|OK|PASS(ED)?|passed)]?$"),
      comparison("[Ee]xpected:? ([^ ,]+),? got:? ([^ )]+)");
  const std::vector<std::string> values = comparison.groups(line);
  return success.match(line) || (!values.empty() && values[1] == values[2]);
}

std::vector<ExitCause> printed_errors(sim::process::ExitStatus status, std::string_view output,
                                      const LinePredicate& is_recorded) {
  static const std::array<LogPattern, 4> forms = {
      LogPattern("^([-0-9TZ:.,+ ]* )?\\[?(ERROR|[Ee]rror)[]:] *[A-Za-z]"),
      LogPattern("^(\\[?[0-9][-0-9TZ:.,+/ ]*]? ([-|] )?([^ ]+ ([-|] )?)?)?\\[?(ERROR|CRITICAL)[] "
                 "]|level\"?[=:] ?\"?(error|ERROR)"),
      LogPattern("^[^ ]+:[0-9]+: .*([Cc]heck|CHECK|[Aa]ssert|ASSERT|[Ee]xpect).* fail"),
      LogPattern("^[^ +].*( is wrong| mismatch:|[Ee]xpected .*(got|but|found|actual))|^[Ww]rong ")};
  if (status.code == 0) return {};
  const Lines lines = split_at(without_colors(without_ignored_exceptions(output)), '\n');
  if (std::vector<std::string> tracebacks = tracebacks_in(lines); !tracebacks.empty()) {
    // A loop over tests catches all their exceptions in one place. Any other is only logged.
    const auto handler_of = [](const std::string& text) {
      const std::vector<SourceFrame> frames = final_traceback(text).frames;
      return frames.empty() ? "" : frames.back().location;
    };
    std::erase_if(tracebacks, [&, last = handler_of(tracebacks.back())](const std::string& each) {
      return !each.contains("Assertion") && handler_of(each) != last;
    });
    return causes_after(tracebacks, status);
  }
  for (const LogPattern& form : forms) {
    Lines errors = lines;
    std::erase_if(errors, [&](const std::string& line) {
      return !form.match(line) || reports_success(line) ||
             (is_transient(line) && !is_recorded(line));
    });
    if (std::vector<ExitCause> causes = causes_after(errors, status); !causes.empty())
      return causes;
  }
  return {};
}

bool ends_with_failed_assertion(std::string_view output) {
  constexpr std::size_t kTailBytes = 8 << 10;
  static const LogPattern console_assert("^Assertion failed($|: )");
  if (console_assert.match(last_line(output))) return true;
  if (!output.contains("AssertionError")) return false;
  const Lines lines =
      split_at(without_colors(
                   std::string(output.substr(output.size() - std::min(output.size(), kTailBytes)))),
               '\n');
  const std::vector<std::string> tracebacks = tracebacks_in(lines);
  // Node.js ends with the fields of the error.
  const auto last = std::ranges::find_last_if(lines, [](const std::string& line) {
    return !line.empty() && line != "}" && !is_indented(line);
  });
  if (tracebacks.empty() || !tracebacks.back().contains("AssertionError") || last.empty() ||
      !tracebacks.back().contains(last.front() + '\n'))
    return false;
  // has_failed_thread() decides on a process of multiprocessing.
  static const LogPattern tolerated("[Aa]ttempt|[Rr]etry|[Ee]xpected|^Process [^ ]+:$");
  const std::string heading = tracebacks.back().substr(0, tracebacks.back().find('\n'));
  auto begin = lines.end();  // Each exception of a chain has that heading.
  for (auto count = std::ranges::count(split_at(tracebacks.back(), '\n'), heading); count > 0;
       --count)
    begin = std::ranges::find_last(lines.begin(), begin, heading).begin();
  return begin == lines.begin() || !tolerated.match(*std::prev(begin));
}

bool has_failed_thread(std::string_view output, bool with_processes) {
  static const LogPattern exception("^ *[A-Za-z_.]+(Error|Exception)(:|$)"),
      chain("^ *(During handling of|The above exception was)");
  static const LogPattern thread(
      "Exception in (thread .*:$|callback )|(Task|Future) exception was never retrieved$"),
      process("^Process [^ ]+:$");
  if (!output.contains("AssertionError")) return false;
  const Lines lines = split_at(output, '\n');
  bool is_in_report = false;
  for (std::size_t i = 0; i < lines.size(); ++i) {
    is_in_report |= thread.match(lines[i]) || (with_processes && process.match(lines[i]));
    if (!is_in_report || !exception.match(lines[i])) continue;
    is_in_report = i + 2 < lines.size() && chain.match(lines[i + 2]);
    if (!is_in_report && lines[i].contains("AssertionError")) return true;
  }
  return false;
}

}  // namespace ordeal::tools
