#include "tools/backends/servers/printed_errors.hpp"

#include <algorithm>
#include <array>
#include <span>

#include "tools/backends/supervisor/log_pattern.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

using Lines = std::vector<std::string>;

constexpr std::size_t kErrorsMax = 64;

bool is_tolerated(const std::string& line) {
  static const LogPattern transient(
      "connect|econn|broken.?pipe|epipe|timed? ?out|timeout|unreachable|unavailable|urlerror|"
      "socket|fetch failed|retry|attempt|warning|ignor");
  return transient.match(lower_case(line)) && !line.contains("Assertion");
}

bool is_indented(const std::string& line) {
  return line.starts_with(' ') || line.starts_with('\t');
}

// Returns the tracebacks of Python, Node.js and Java, apart from those that have caused a later
// one.
std::vector<std::string> tracebacks_in(const Lines& lines) {
  static const LogPattern frame("^[ \t]+at [^ ]"),
      chain("^(During handling of|The above exception was)");
  std::vector<std::string> tracebacks;
  std::string causes;
  for (std::size_t i = 0; i + 1 < lines.size(); ++i) {
    const bool is_python = lines[i].starts_with("Traceback (most recent call last)");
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
      } else if (!is_tolerated(heading) && !heading.starts_with("Caused by")) {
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
    if (const ExitCause cause = exit_cause(status, error, {}, true); !cause.suffix.empty())
      add_causes(causes, {cause});
  }
  if (causes.size() == 1) causes.clear();
  return causes;
}

}  // namespace

std::vector<ExitCause> printed_errors(sim::process::ExitStatus status, std::string_view output) {
  static const std::array<LogPattern, 3> forms = {
      LogPattern("^([-0-9TZ:.,+ ]* )?\\[?(ERROR|[Ee]rror)[]:] *[A-Za-z]"),
      LogPattern("^[^ ]+:[0-9]+: .*([Cc]heck|CHECK|[Aa]ssert|ASSERT|[Ee]xpect).* fail"),
      LogPattern("^[^ +].*( is wrong| mismatch|[Ee]xpected .*(got|but|found|actual))|^[Ww]rong ")};
  static const LogPattern success("^[^A-Za-z]*(ok|OK|PASS|[Pp]ass|✓)");
  if (status.code == 0) return {};
  const Lines lines = split_at(without_colors(without_ignored_exceptions(output)), '\n');
  if (const auto tracebacks = tracebacks_in(lines); !tracebacks.empty())
    return causes_after(tracebacks, status);
  for (const LogPattern& form : forms) {
    Lines errors = lines;
    std::erase_if(errors, [&](const std::string& line) {
      return !form.match(line) || success.match(line) || is_tolerated(line);
    });
    if (std::vector<ExitCause> causes = causes_after(errors, status); !causes.empty())
      return causes;
  }
  return {};
}

bool has_failed_thread(std::string_view output) {
  static const LogPattern start("Exception in thread [^\"]"), exception("^ *([A-Za-z_.]+)(:|$)");
  if (!output.contains("Exception in thread ")) return false;
  bool is_in_report = false;
  for (const std::string& line : split_at(output, '\n')) {
    const std::string name = is_in_report ? exception.match(line).value_or("") : "";
    if (name == "AssertionError") return true;
    is_in_report = start.match(line) || (is_in_report && !name.ends_with("Error"));
  }
  return false;
}

void add_causes(std::vector<ExitCause>& causes, const std::vector<ExitCause>& others) {
  for (const ExitCause& other : others) {
    const auto is_same = [&](const ExitCause& each) {
      return each.cause == other.cause && each.site == other.site;
    };
    if (std::ranges::none_of(causes, is_same)) causes.push_back(other);
  }
}

}  // namespace ordeal::tools
