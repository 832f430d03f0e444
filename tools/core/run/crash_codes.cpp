#include "tools/core/run/crash_codes.hpp"

#include <algorithm>

#include "tools/core/run/program_events.hpp"

namespace ordeal::tools {
namespace {

// Replaces each word that contains a digit by "N", and likewise the workloads' keys x, y and z.
std::string without_values(const std::string& text) {
  constexpr std::string_view kWord =
      "0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ";
  std::string out;
  for (std::size_t at = 0; at < text.size();) {
    const std::size_t end =
        std::max(at + 1, std::min(text.find_first_not_of(kWord, at), text.size()));
    const std::string word = text.substr(at, end - at);
    const bool is_value = word.find_first_of(kWord.substr(0, 10)) != std::string::npos ||
                          word == "x" || word == "y" || word == "z";
    out += is_value ? "N" : word;
    at = end;
  }
  return out;
}

bool has_stable_location(const sim::Failure& failure) {
  return !failure.location.empty() && failure.kind != sim::FailureKind::stack_overflow &&
         failure.kind != sim::FailureKind::livelock;
}

}  // namespace

std::string_view crash_code(const sim::Failure& failure) {
  using enum sim::FailureKind;
  switch (failure.kind) {
    case assertion:
    case contract:
      return "CRS001";
    case signal:
      return "CRS002";
    case exception:
      return "CRS003";
    case sanitizer:
      return "CRS004";
    case stack_overflow:
      return "CRS005";
    case exit:
      return "CRS006";
    case blocked:
      return kStallCode;
    case livelock:  // The kernel also reports a livelock when too many events share one instant.
      return failure.backtrace.size != 0 ? kStallCode : "";
    case event_limit:
    case script:
    case program:
    case spin:
      break;
  }
  return "";
}

bool is_crash(const FailureKey& key) { return key.check.empty() || key.check == kNoCrashProperty; }

std::string failure_title(const sim::Failure& failure) {
  using enum sim::FailureKind;
  if (failure.kind == program || failure.kind == script) return failure.message;
  if (failure.kind != spin && crash_code(failure).empty()) return failure.text();
  // The message of a failed require() has its own location.
  const bool is_located = has_stable_location(failure) && failure.kind != contract;
  return failure.reason() + (is_located ? ", at " + failure.location : "");
}

FailureKey failure_key(const sim::Failure& failure) {
  using enum sim::FailureKind;
  const sim::FailureKind kind = failure.kind;
  if (kind == spin) return {.code = kSpinCode, .cause = sim::failure_kind_text(kind)};
  FailureKey key{failure.code.empty() ? std::string(crash_code(failure)) : failure.code};
  if (kind == livelock || kind == event_limit || kind == stack_overflow) {
    key.cause = sim::failure_kind_text(kind);
  } else if (kind == program && !failure.requirement.empty()) {  // An exit; see fail_at_exit().
    return {key.code, "", failure.function, failure.requirement, failure.location};
  } else if (kind == exception || kind == program) {  // These quote the code under test.
    key.cause = without_values(failure.message);
  } else {
    key.cause = failure.requirement.empty() ? failure.message : failure.requirement;
  }
  if (!has_stable_location(failure)) return key;
  // The function depends on inlining, so it is used only if the message does not name a rule.
  if (kind != assertion && kind != contract && kind != exception) key.subject = failure.function;
  if (failure.location != key.subject)
    key.site = site_with_caller(failure.location, failure.caller);
  return key;
}

}  // namespace ordeal::tools
