#include "tools/core/crash/fatal_error.hpp"

#include <csignal>
#include <cstring>
#include <filesystem>

#include "tools/core/crash/symbolizer.hpp"

namespace ordeal::tools {
namespace {

std::string base_name(const std::string& path) { return std::filesystem::path(path).filename(); }

std::string signal_text(int signal) {
  return std::to_string(signal) + " (" + ::strsignal(signal) + ')';
}

// Recognizes the message of the C library's assert(), and of libstdc++'s own assertions:
//   [PROGRAM: ]FILE:LINE: FUNCTION: Assertion `EXPRESSION' failed.
bool read_assertion(const std::string& output, sim::Failure& failure) {
  constexpr std::string_view kBefore = "Assertion ";
  const std::size_t end = output.rfind("' failed.");
  const std::size_t begin = output.rfind(": " + std::string(kBefore), end);
  if (end == std::string::npos || begin == std::string::npos) return false;
  const std::size_t expression = begin + 2 + kBefore.size() + 1;
  failure.kind = sim::FailureKind::assertion;
  failure.message = output.substr(expression, end - expression);
  const std::size_t line = output.rfind('\n', begin) + 1;
  for (std::size_t at = line, next = 0; at < begin; at = next + 2) {
    next = output.find(": ", at);
    const std::string field = output.substr(at, next - at);
    const std::size_t colon = field.find_last_not_of("0123456789");
    if (colon >= field.size() - 1 || field[colon] != ':') continue;
    if (!is_system_header(field)) failure.location = base_name(field);
    break;
  }
  return true;
}

}  // namespace

void describe(const FatalError& error, std::string output, sim::Failure& failure,
              const sim::LoadedObjects* objects) {
  constexpr std::uintptr_t kNullPageEnd = 64 * 1024;
  failure.kind = error.kind;
  failure.message = error.message.data();
  failure.backtrace = error.backtrace;
  if (error.location.front() != '\0') failure.location = base_name(error.location.data());
  if (error.signal != 0 && !(error.signal == SIGABRT && read_assertion(output, failure))) {
    failure.message = signal_text(error.signal);
    // Other addresses differ between processes.
    if (error.address && *error.address < kNullPageEnd) failure.message += ", null pointer access";
  }
  symbolize(failure, objects);
  if (error.is_after_last_event) failure.message += ", after the last event of the run";
  failure.output = std::move(output);
}

std::string process_end_text(ProcessEnd end) {
  return end.signal != 0 ? "was killed by signal " + signal_text(end.signal)
                         : "ended with exit code " + std::to_string(end.exit_code);
}

}  // namespace ordeal::tools
