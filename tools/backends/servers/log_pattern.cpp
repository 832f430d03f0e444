#include "tools/backends/servers/log_pattern.hpp"

#include <stdexcept>

namespace ordeal::tools {

LogPattern::LogPattern(const std::string& expression) {
  const int error = ::regcomp(&compiled_, expression.c_str(), REG_EXTENDED);
  if (error == 0) return;
  char reason[128];
  ::regerror(error, &compiled_, reason, sizeof reason);
  throw std::invalid_argument(reason);
}

std::optional<std::string> LogPattern::match(const std::string& line) const {
  regmatch_t groups[2];
  if (::regexec(&compiled_, line.c_str(), 2, groups, 0) != 0) return std::nullopt;
  if (groups[1].rm_so < 0) return "";
  return std::string(line.begin() + groups[1].rm_so, line.begin() + groups[1].rm_eo);
}

}  // namespace ordeal::tools
