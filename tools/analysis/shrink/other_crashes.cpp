#include "tools/analysis/shrink/other_crashes.hpp"

#include <algorithm>

#include "tools/core/run/crash_codes.hpp"

namespace ordeal::tools {
namespace {

bool matches_any_site(FailurePattern pattern, const FailureKey& key) {
  pattern.site.clear();
  return pattern.matches(key);
}

bool may_be_renamed_crash(const RegressionGuard& guards, const FailureKey& key) {
  const FailureKey guarded = guards.breaks.literal_key();
  const bool is_same_program =
      key.check == guarded.check && (key.check.empty() || key.subject == guarded.subject);
  return !guarded.code.empty() && is_crash(key) && is_same_program && !guards.breaks.matches(key) &&
         std::ranges::none_of(guards.others, [&](const FailurePattern& other) {
           return matches_any_site(other, key);
         });
}

// A command without tests does not show which of its checks have run. The exception is a target
// that failed beside the guarded one: make goes on, and the run shows which targets it has reached.
bool is_other_end_of_script(const RegressionGuard& guards, const FailureKey& key) {
  const FailureKey guarded = guards.breaks.literal_key();
  const auto is_key = [&](const FailurePattern& other) { return other.matches(key); };
  if (std::ranges::any_of(guards.others, is_key)) return false;
  return !is_crash(key) && key.check == guarded.check && key.subject.empty() &&
         guarded.subject.empty() && !key.cause.empty() && !guards.breaks.matches(key);
}

}  // namespace

std::vector<FailurePattern> find_other_crashes(const FailureKey& key, const Scenario& original,
                                               const std::set<FailureKey>& seen) {
  constexpr std::size_t kOthersMax = 20;
  std::vector<FailurePattern> others;

  const auto add = [&](const FailurePattern& pattern) {
    if (others.size() < kOthersMax && !pattern.matches(key) &&
        !std::ranges::contains(others, pattern))
      others.push_back(pattern);
  };
  if (original.guards) std::ranges::for_each(original.guards->others, add);
  for (const KnownFailure& known : original.known_failures) {
    const bool is_specific =
        !known.pattern.cause.empty() || (key.check.empty() && !known.pattern.subject.empty());
    if (is_specific && !matches_any_site(known.pattern, key)) add(known.pattern);
  }
  for (const FailureKey& other : seen) {
    if (other.check == key.check) add(FailurePattern::exactly(other));
  }
  return others;
}

std::optional<std::string> doubt_about_known_failures(const Scenario& regression,
                                                      const std::set<FailureKey>& seen) {
  for (const FailureKey& key : seen) {
    const auto names_site = [&](const KnownFailure& known) {
      return !known.pattern.site.empty() && known.matches(key);
    };
    if (regression.guards->breaks.matches(key) &&
        std::ranges::any_of(regression.known_failures, names_site))
      return "the known failure at " + key.site + " may be this bug, or come before it";
    if (is_known(regression.known_failures, key) && is_other_end_of_script(*regression.guards, key))
      return "the known failure " + FailurePattern::of(key).text() +
             " may end the command before this bug; if it does not, add it to guards.others";
    if (is_known(regression.known_failures, key) && may_be_renamed_crash(*regression.guards, key))
      return "the known crash " + FailurePattern::of(key).text() +
             " may be this bug after an edit; if it is not, add it to guards.others";
  }
  return std::nullopt;
}

bool has_ambiguous_key(const RegressionGuard& guards) {
  return std::ranges::any_of(guards.others, [&](const FailurePattern& other) {
    const bool is_other_caller =
        has_caller(other.site) && without_caller(other.site) == without_caller(guards.site);
    return !is_other_caller && matches_any_site(other, guards.breaks.literal_key());
  });
}

}  // namespace ordeal::tools
