#include "tools/backends/record/passwords.hpp"

#include <algorithm>
#include <string_view>
#include <utility>

namespace ordeal::tools {
namespace {

// Returns the range of the value that starts at `at`, without its quotes. In a YAML string, double
// quotes are escaped. A plain one that is followed by no other on its line ends that string.
std::pair<std::size_t, std::size_t> value_at(std::string_view text, std::size_t at) {
  const std::string_view line = text.substr(0, text.find('\n', at));
  for (const std::string_view quote : {"'", "\"", "\\\""}) {
    if (!line.substr(at).starts_with(quote)) continue;
    const std::size_t begin = at + quote.size(), end = line.find(quote, begin);
    if (end != line.npos) return {begin, end};
  }
  return {at, text.find_first_of("&; \"'`\\\n", at)};
}

}  // namespace

std::string without_passwords(std::string text) {
  const auto redact = [&text](std::size_t begin, std::size_t end) {
    end = std::min(end, text.size());
    if (begin < end && text[begin] != '$') text.replace(begin, end - begin, "REDACTED");
  };
  for (std::size_t at = 0; (at = text.find("://", at)) != std::string::npos;) {
    at += 3;
    const std::string authority = text.substr(at, text.find_first_of("/ \"\n", at) - at);
    const std::size_t colon = authority.find(':'), host = authority.rfind('@');
    if (host != std::string::npos && colon < host) redact(at + colon + 1, at + host);
  }
  for (const std::string_view key : {"password=", "PASSWORD="}) {
    for (std::size_t at = 0; (at = text.find(key, at)) != std::string::npos;) {
      at += key.size();
      const auto [begin, end] = value_at(text, at);
      redact(begin, end);
    }
  }
  return text;
}

}  // namespace ordeal::tools
