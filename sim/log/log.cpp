#include "sim/log/log.hpp"

#include <fcntl.h>
#include <spdlog/logger.h>
#include <spdlog/sinks/stdout_sinks.h>
#include <unistd.h>

#include <cstdio>
#include <memory>

namespace ordeal::sim::real {
namespace {

// Writes to a duplicate of standard error. A worker's own standard error is a pipe whose last line
// explains a crash, and a log message must not take that line's place.
spdlog::logger make_logger() {
  std::FILE* duplicate = ::fdopen(::fcntl(STDERR_FILENO, F_DUPFD_CLOEXEC, STDERR_FILENO + 1), "w");
  using Sink = spdlog::sinks::stdout_sink_base<spdlog::details::console_mutex>;
  spdlog::logger logger("sim", std::make_shared<Sink>(duplicate != nullptr ? duplicate : stderr));
  const std::string erase_progress_line = ::isatty(STDERR_FILENO) != 0 ? "\r\x1b[K" : "";
  logger.set_pattern(erase_progress_line + "[%Y-%m-%d %H:%M:%S.%e] [%P] [%l] %v");
  logger.set_level(spdlog::level::debug);
  return logger;
}

spdlog::logger& process_logger() {
  static spdlog::logger logger = make_logger();
  return logger;
}

}  // namespace

void open_log() { process_logger(); }

void write_log(Severity severity, std::string_view line) {
  using namespace spdlog::level;
  constexpr level_enum kLevels[] = {debug, info, warn, err};
  process_logger().log(kLevels[static_cast<int>(severity)],
                       spdlog::string_view_t(line.data(), line.size()));
}

}  // namespace ordeal::sim::real
