#include "tools/backends/supervisor/log_pattern.hpp"

#include <algorithm>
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

std::vector<std::string> LogPattern::groups(const std::string& line) const {
  std::vector<regmatch_t> found(compiled_.re_nsub + 1);
  if (::regexec(&compiled_, line.c_str(), found.size(), found.data(), 0) != 0) return {};
  std::vector<std::string> texts;
  for (const auto& [begin, end] : found)
    texts.push_back(begin < 0 ? "" : std::string(line.begin() + begin, line.begin() + end));
  return texts;
}

std::string LogPattern::replace_all(const std::string& line, const std::string& replacement) const {
  std::string replaced;
  std::size_t at = 0;
  for (regmatch_t found; at < line.size();) {
    if (::regexec(&compiled_, line.c_str() + at, 1, &found, at > 0 ? REG_NOTBOL : 0) != 0) break;
    const auto begin = static_cast<std::size_t>(found.rm_so);
    const auto end = static_cast<std::size_t>(found.rm_eo);
    replaced += end > begin ? line.substr(at, begin) + replacement : line.substr(at, begin + 1);
    at += std::max(end, begin + 1);
  }
  return replaced + line.substr(std::min(at, line.size()));
}

}  // namespace ordeal::tools
