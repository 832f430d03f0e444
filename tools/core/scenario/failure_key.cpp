#include "tools/core/scenario/failure_key.hpp"

#include <algorithm>

namespace ordeal::tools {
namespace {

// Names of tests contain the other special characters of fnmatch(3).
bool matches_wildcards(std::string_view pattern, std::string_view text) {
  std::size_t star = pattern.find('*');
  if (star == std::string_view::npos) return pattern.empty() || pattern == text;
  if (!text.starts_with(pattern.substr(0, star))) return false;
  while (star != std::string_view::npos) {
    const std::size_t found = text.find(pattern.substr(0, star));
    if (found == std::string_view::npos) return false;
    text.remove_prefix(found + star);
    pattern.remove_prefix(star + 1);
    star = pattern.find('*');
  }
  return text.ends_with(pattern);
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

FailurePattern FailurePattern::of(const FailureKey& key) {
  return {"", key.code, key.check, key.subject, key.cause};
}

FailurePattern FailurePattern::exactly(const FailureKey& key) {
  return {"", key.code, key.check, key.subject, key.cause, key.site};
}

bool FailurePattern::matches(const FailureKey& key) const {
  const bool has_name = name.empty() || name == key.code || name == key.check ||
                        (name == kBrokenRun && key.check.empty());
  return has_name && matches_wildcards(code, key.code) && matches_wildcards(check, key.check) &&
         matches_wildcards(subject, key.subject) && matches_wildcards(cause, key.cause) &&
         matches_wildcards(site, key.site);
}

bool is_known(const std::vector<KnownFailure>& known_failures, const FailureKey& key) {
  return std::ranges::any_of(known_failures,
                             [&](const KnownFailure& known) { return known.pattern.matches(key); });
}

}  // namespace ordeal::tools
