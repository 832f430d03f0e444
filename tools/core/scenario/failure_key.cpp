#include "tools/core/scenario/failure_key.hpp"

#include <algorithm>

namespace ordeal::tools {
namespace {

constexpr const char* kCallerPrefix = ", called at ";

// Names of tests contain the other special characters of fnmatch(3).
bool matches_wildcards(std::string_view pattern, std::string_view text) {
  std::vector<std::string> parts(1);  // between the wildcards
  for (std::size_t i = 0; i < pattern.size(); ++i) {
    if (pattern[i] == '*') {
      parts.emplace_back();
    } else {
      i += pattern.substr(i).starts_with("\\*");
      parts.back() += pattern[i];
    }
  }
  if (parts.size() == 1) return pattern.empty() || parts.front() == text;
  if (!text.starts_with(parts.front())) return false;
  for (std::size_t i = 0; i + 1 < parts.size(); ++i) {
    const std::size_t found = text.find(parts[i]);
    if (found == std::string_view::npos) return false;
    text.remove_prefix(found + parts[i].size());
  }
  return text.ends_with(parts.back());
}

std::string caller_in(const std::string& site) { return site.substr(without_caller(site).size()); }

std::string without_wildcards(const std::string& text) {
  std::string pattern;
  for (const char c : text) pattern += c == '*' ? "\\*" : std::string(1, c);
  return pattern;
}

}  // namespace

std::string FailureKey::name() const {
  std::string text;
  for (const std::string* part : {&check, &subject, &cause}) {
    if (!part->empty()) text += (text.empty() ? "" : ": ") + *part;
  }
  return text;
}

std::string FailureKey::located_name() const {
  return site.empty() ? name() : name() + " (" + site + ')';
}

std::string site_with_caller(const std::string& location, const std::string& caller) {
  return location.empty() || caller.empty() ? location : location + kCallerPrefix + caller;
}

std::string without_caller(const std::string& site) {
  return site.substr(0, site.find(kCallerPrefix));
}

FailurePattern FailurePattern::of(const FailureKey& key) {
  return {"", key.code, without_wildcards(key.check), without_wildcards(key.subject),
          without_wildcards(key.cause)};
}

FailurePattern FailurePattern::exactly(const FailureKey& key) {
  FailurePattern pattern = of(key);
  pattern.site = key.site;
  return pattern;
}

FailureKey FailurePattern::literal_key() const {
  const auto unescaped = [](std::string text) {
    for (std::size_t at = 0; (at = text.find("\\*", at)) != std::string::npos;) text.erase(at++, 1);
    return text;
  };
  return {code, unescaped(check), unescaped(subject), unescaped(cause)};
}

bool FailurePattern::matches(const FailureKey& key) const {
  const bool has_name = name.empty() || name == key.code || name == key.check ||
                        (name == kBrokenRun && key.check.empty());
  return has_name && matches_wildcards(code, key.code) && matches_wildcards(check, key.check) &&
         matches_wildcards(subject, key.subject) && matches_wildcards(cause, key.cause) &&
         matches_wildcards(without_caller(site), without_caller(key.site)) &&
         matches_wildcards(caller_in(site), caller_in(key.site));
}

bool KnownFailure::matches(const FailureKey& key) const {
  return pattern.matches(key) && std::ranges::none_of(except, [&](const FailurePattern& each) {
           return each.matches(key);
         });
}

std::set<std::string> known_needs(const std::vector<KnownFailure>& known_failures,
                                  const FailureKey& key) {
  std::set<std::string> kinds;
  for (const KnownFailure& known : known_failures) {
    if (known.matches(key) && !known.needs.empty()) kinds.insert(known.needs);
  }
  return kinds;
}

bool is_known(const std::vector<KnownFailure>& known_failures, const FailureKey& key) {
  return std::ranges::any_of(known_failures,
                             [&](const KnownFailure& known) { return known.matches(key); });
}

}  // namespace ordeal::tools
