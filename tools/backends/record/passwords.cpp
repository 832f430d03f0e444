#include "tools/backends/record/passwords.hpp"

#include <algorithm>
#include <string_view>
#include <utility>

namespace ordeal::tools {
namespace {

// Returns the range of the value that starts at `at`, without its quotes. In a YAML string, double
// quotes are escaped. A quote that a separator follows ends the enclosing string instead. The value
// ends with the first quote that ends a word, so it includes escaped quotes, or else with the next
// one.
std::pair<std::size_t, std::size_t> value_at(std::string_view text, std::size_t at) {
  const std::string_view line = text.substr(0, text.find('\n', at));
  const auto ends_word = [&](std::size_t end) {
    return end == line.size() || std::string_view(" ,;&|)]}\"").find(line[end]) != line.npos;
  };
  for (const std::string_view quote : {"'", "\"", "\\\""}) {
    const std::size_t begin = at + quote.size();
    if (!line.substr(at).starts_with(quote) || (quote == "\"" && ends_word(begin))) continue;
    for (std::size_t end = begin; (end = line.find(quote, end)) != line.npos; ++end) {
      if (ends_word(end + quote.size()) && (quote == "'" || line[end - 1] != '\\'))
        return {begin, end};
    }
    if (const std::size_t end = line.find(quote, begin); end != line.npos) return {begin, end};
  }
  return {at, text.find_first_of("&; \"'`\\\n", at)};
}

}  // namespace

std::string without_passwords(std::string text) {
  const auto redact = [&text](std::size_t begin, std::size_t end) {
    end = std::min(end, text.size());
    const bool is_variable = begin < end && text[begin] == '$' && text[begin - 1] != '\'';
    if (begin < end && !is_variable) text.replace(begin, end - begin, "REDACTED");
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
