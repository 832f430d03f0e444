#include "tools/core/run/crash_codes.hpp"

#include <algorithm>

namespace ordeal::tools {
namespace {

// Replaces each word that contains a digit by "N".
std::string without_numbers(const std::string& text) {
  constexpr std::string_view kWord =
      "0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ";
  std::string out;
  for (std::size_t at = 0; at < text.size();) {
    const std::size_t end =
        std::max(at + 1, std::min(text.find_first_not_of(kWord, at), text.size()));
    const std::string word = text.substr(at, end - at);
    out += word.find_first_of(kWord.substr(0, 10)) == std::string::npos ? word : "N";
    at = end;
  }
  return out;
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

std::string crash_title(const sim::Failure& failure) {
  using enum sim::FailureKind;
  // The message of a failed require() has its own location.
  const bool is_located = failure.kind != stack_overflow && failure.kind != livelock &&
                          failure.kind != contract && !failure.location.empty();
  return failure.reason() + (is_located ? ", at " + failure.location : "");
}

std::string crash_cause(const sim::Failure& failure) {
  sim::Failure general = failure;
  if (failure.kind == sim::FailureKind::exception || failure.kind == sim::FailureKind::livelock) {
    general.message = without_numbers(failure.message);
  }
  return crash_title(general);
}

}  // namespace ordeal::tools
