#include "tools/core/run/program_coverage.hpp"

#include <algorithm>

#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

constexpr std::size_t kPatternWordsMax = 12;

bool is_lower_case(char c) { return c >= 'a' && c <= 'z'; }
bool is_upper_case(char c) { return c >= 'A' && c <= 'Z'; }
bool is_alphanumeric(char c) {
  return is_lower_case(c) || is_upper_case(c) || (c >= '0' && c <= '9');
}

// Random names have digits or mixed case, and keys often have a single letter.
bool is_constant_word(std::string_view word) {
  if (word.size() < 2) return false;
  return std::ranges::all_of(word, is_upper_case) ||
         ((is_lower_case(word[0]) || is_upper_case(word[0])) &&
          std::ranges::all_of(word.substr(1), is_lower_case));
}

}  // namespace

std::string log_pattern_of(std::string_view line) {
  std::string pattern;
  auto begin = line.begin();
  for (std::size_t count = 0; count < kPatternWordsMax && begin != line.end();) {
    const auto end = std::find_if_not(begin, line.end(), is_alphanumeric);
    if (const std::string_view word(begin, end); is_constant_word(word))
      (pattern += count++ == 0 ? "" : " ") += word;
    begin = std::find_if(end, line.end(), is_alphanumeric);
  }
  return pattern;
}

void add_log_patterns(const RunResult& result, Coverage& coverage) {
  const auto add = [&](const std::string& pattern) {
    if (!pattern.empty()) coverage[kLogPatternsCategory][pattern] = true;
  };
  std::ranges::for_each(result.cluster.log_patterns, add);
  if (result.cluster.system_calls > 0) return;
  for (const protocols::NodeLog& log : result.protocol.logs) {  // Untraced programs emit no events.
    for (const std::string& line : split_at(log.text, '\n')) add(log_pattern_of(line));
  }
}

bool keep_new_program_coverage(const Coverage& known, Coverage& coverage) {
  bool has_new = false;
  for (const char* category : {kFunctionsCategory, kLogPatternsCategory}) {
    const auto items = coverage.find(category);
    if (items == coverage.end()) continue;
    if (const auto old = known.find(category); old != known.end()) {
      std::erase_if(items->second,
                    [&](const auto& item) { return old->second.contains(item.first); });
    }
    has_new |= !items->second.empty();
    if (items->second.empty()) coverage.erase(items);
  }
  return has_new;
}

}  // namespace ordeal::tools
