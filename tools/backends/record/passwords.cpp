#include "tools/backends/record/passwords.hpp"

#include <algorithm>
#include <string_view>

namespace ordeal::tools {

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
      redact(at, text.find_first_of("&; \"'`\\\n", at));
    }
  }
  return text;
}

}  // namespace ordeal::tools
