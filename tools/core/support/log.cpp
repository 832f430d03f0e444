#include "tools/core/support/log.hpp"

#include "sim/log/log.hpp"
#include "tools/core/support/printable.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

LogLevel log_level = LogLevel::off;

}  // namespace

void set_log_level(LogLevel level) {
  log_level = level;
  if (level != LogLevel::off) sim::real::open_log();  // before a worker redirects standard error
}

bool is_logged(LogLevel level) { return level <= log_level; }

void write_log(LogLevel level, const std::string& message) {
  using sim::real::Severity;
  sim::real::write_log(level == LogLevel::debug ? Severity::debug : Severity::info,
                       Escaper().escape(without_line_feeds(message)));
}

std::string command_for_log(const std::vector<std::string>& command) {
  return joined(command, " ");
}

}  // namespace ordeal::tools
