#include "tools/backends/cluster/server_crash.hpp"

#include <sys/wait.h>

#include <algorithm>
#include <array>
#include <sstream>

namespace ordeal::tools {
namespace {

// A sanitizer may let the process go on after an error. Returns true if the error, whose `summary`
// extends to the end of the log, has ended it with this wait status.
bool was_fatal(const std::string& summary, int status) {
  constexpr std::array kSanitizerExitCodes = {1, 23, 66, 77};
  if (summary.ends_with("==ABORTING\n") || summary.ends_with("\nExiting\n")) return true;
  const bool is_last_line =
      summary.find_first_not_of("=\n", summary.find('\n', 1)) == std::string::npos;
  return is_last_line &&
         (WIFSIGNALED(status) ? WTERMSIG(status) == SIGABRT
                              : std::ranges::contains(kSanitizerExitCodes, WEXITSTATUS(status)));
}

// A sanitizer ends the process without any handler. Recognizes the summary of its report:
//   SUMMARY: AddressSanitizer: heap-use-after-free /src/kv.cpp:48:3 in put
bool read_sanitizer_summary(const std::string& log, int status, sim::Failure& failure) {
  const std::string report = log.substr(std::min(log.rfind("\nSUMMARY: "), log.size()));
  std::istringstream words(report);
  std::string title, tool, error, path;
  if (!(words >> title >> tool >> error >> path) || !tool.ends_with("Sanitizer:") ||
      !was_fatal(report, status))
    return false;
  path.erase(0, path.rfind('/') + 1);
  failure.kind = sim::FailureKind::sanitizer;
  failure.message = tool + ' ' + error;
  failure.location = path.substr(0, path.find_first_of(":)", path.find(':') + 1));
  const std::size_t begin = log.rfind("ERROR: " + tool);
  failure.output = log.substr(begin == log.npos ? 0 : begin);
  return true;
}

}  // namespace

void ServerCrash::add_line(const std::string& line) {
  std::istringstream tokens(line);
  std::string keyword, text;
  std::uint64_t number = 0;
  if (tokens >> keyword; keyword != "message" && !(tokens >> number)) return;
  std::getline(tokens.ignore(), text);
  sim::Backtrace& stack = error_.backtrace;
  if (keyword == "object") objects_[number] = text;
  if (keyword == "frame" && stack.size < stack.addresses.size())
    stack.addresses[stack.size++] = number;
  if (keyword == "signal") error_.signal = static_cast<int>(number);
  if (keyword == "address") error_.address = number;
  if (keyword == "message") message_ += (message_.empty() ? "" : "\n") + text;
  if (keyword != "crash") return;
  error_.kind = static_cast<sim::FailureKind>(number);
  is_reported_ = true;
}

bool ServerCrash::describe(const std::string& log, int status, sim::Failure& failure) const {
  using enum sim::FailureKind;
  if (!is_reported_) return read_sanitizer_summary(log, status, failure);
  if (error_.kind == program) return false;
  tools::describe(error_, log, failure, &objects_);
  if (error_.kind == exit) {
    failure.message = "the code under test ended its server";
    failure.requirement = kExitCause;
  } else if (error_.kind != signal) {
    failure.message = error_.kind == stack_overflow ? "raise limits.stack" : message_;
  }
  return true;
}

}  // namespace ordeal::tools
