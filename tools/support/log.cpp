#include "tools/support/log.hpp"

#include <fcntl.h>
#include <spdlog/logger.h>
#include <spdlog/sinks/stdout_sinks.h>
#include <unistd.h>

#include <cstdio>
#include <memory>

#include "tools/support/printable.hpp"

namespace ordeal::tools {
namespace {

LogLevel log_level = LogLevel::kOff;

// Writes to a duplicate of standard error. A worker's own standard error is a pipe whose last line
// explains a crash, and a log message must not take that line's place.
spdlog::logger make_logger() {
  std::FILE* duplicate = ::fdopen(::fcntl(STDERR_FILENO, F_DUPFD_CLOEXEC, STDERR_FILENO + 1), "w");
  using Sink = spdlog::sinks::stdout_sink_base<spdlog::details::console_mutex>;
  spdlog::logger logger("sim", std::make_shared<Sink>(duplicate != nullptr ? duplicate : stderr));
  const std::string erase_progress_line = ::isatty(STDERR_FILENO) != 0 ? "\r\x1b[K" : "";
  logger.set_pattern(erase_progress_line + "[%H:%M:%S.%e] [%P] [%l] %v");
  logger.set_level(spdlog::level::debug);
  return logger;
}

spdlog::logger& process_logger() {
  static spdlog::logger logger = make_logger();
  return logger;
}

}  // namespace

void set_log_level(LogLevel level) {
  log_level = level;
  if (level != LogLevel::kOff) process_logger();  // before a worker redirects standard error
}

bool is_logged(LogLevel level) { return level <= log_level; }

void write_log(LogLevel level, const std::string& message) {
  const std::string line = Escaper().escape(without_line_feeds(message));
  process_logger().log(level == LogLevel::kDebug ? spdlog::level::debug : spdlog::level::info,
                       spdlog::string_view_t(line));
}

std::string command_for_log(const std::vector<std::string>& command) {
  std::string text;
  for (const std::string& argument : command) text += (text.empty() ? "" : " ") + argument;
  return text;
}

}  // namespace ordeal::tools
