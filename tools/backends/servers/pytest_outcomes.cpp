#include "tools/backends/servers/pytest_outcomes.hpp"

#include <algorithm>
#include <utility>

#include "tools/backends/servers/test_endings.hpp"
#include "tools/backends/supervisor/log_pattern.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {

void PytestOutcomes::on_write(std::string_view bytes) {
  static const LogPattern failure("(FAILED|ERROR)(" + std::string(kPytestPosition) + ")?$"),
      other_outcome("(PASSED|SKIPPED|XFAIL|XPASS|RERUN)( \\(.*)?(" + std::string(kPytestPosition) +
                    ")?$");
  if (test_.empty() && !bytes.contains("::")) {  // Most writes of other runners.
    is_at_line_start_ = bytes.ends_with('\n');
    return;
  }
  const std::string text = without_colors(std::string(bytes));
  if (text.empty()) return;
  // Without buffering, the next test begins with one line break, and print() ends with one.
  if (state_ == State::marked) {
    state_ = text == "\n" || text == " " ? State::printed : State::failed;
  } else if (state_ == State::printed && text == "\n") {
    state_ = State::running;
  }
  for (const std::string& line : split_at(text, '\n')) {
    if (!std::exchange(is_at_line_start_, true)) continue;
    if (const auto test = started_pytest_test(line)) start(*test);
    if (line.starts_with("[gw")) start("");  // The outcome of a worker precedes the name.
  }
  is_at_line_start_ = text.ends_with('\n');
  if (state_ == State::failed) return;
  const std::string end = text.substr(text.rfind('\n') + 1);
  if (other_outcome.match(end)) state_ = State::running;
  const std::vector<std::string> parts = failure.groups(end);
  if (parts.empty()) return;
  state_ = parts[2].empty() ? State::marked : State::failed;
  is_teardown_ &= parts[1] == "ERROR";
}

// A test is listed again if its tear-down fails.
void PytestOutcomes::start(const std::string& test) {
  if (state_ == State::printed) state_ = State::failed;
  add_current_failure(earlier_failures_);
  is_teardown_ = test == std::exchange(test_, test);
  state_ = State::running;
}

void PytestOutcomes::add_current_failure(std::vector<ReportedTest>& failed) const {
  if (!test_.empty() && (state_ == State::marked || state_ == State::failed))
    failed.push_back({test_ + (is_teardown_ ? kTeardownSuffix : "")});
}

std::vector<ReportedTest> PytestOutcomes::failures() const {
  std::vector<ReportedTest> failed = earlier_failures_;
  add_current_failure(failed);
  return failed;
}

// The parameters may contain spaces and any brackets, and so may the text after them.
std::string leading_pytest_id(const std::string& text) {
  const std::size_t begin = text.find_first_of(" [");
  if (begin == text.npos || text[begin] == ' ') return text.substr(0, begin);
  std::size_t first_end = text.npos;
  for (std::size_t i = begin, open = 0; i < text.size(); ++i) {
    open += text[i] == '[';
    if (text[i] != ']') continue;
    open -= open > 0;
    if (i + 1 < text.size() && text[i + 1] != ' ') continue;
    if (open == 0) return text.substr(0, i + 1);
    first_end = std::min(first_end, i + 1);
  }
  return text.substr(0, first_end);
}

std::optional<std::string> started_pytest_test(const std::string& line) {
  static const LogPattern start("^[^ ]+\\.[a-z]+::[^ []");
  if (!line.contains("::") || !start.match(line)) return std::nullopt;
  const std::string id = leading_pytest_id(line);
  return id.size() < line.size() ? std::optional(id) : std::nullopt;
}

}  // namespace ordeal::tools
