#include "checkers/core/verdict.hpp"

#include "checkers/core/codes.hpp"

namespace ordeal::checkers {

std::string_view verdict_name(Verdict verdict) {
  constexpr std::string_view kNames[] = {"valid", "unknown", "invalid"};
  return kNames[static_cast<std::size_t>(verdict)];
}

std::string_view dependency_name(Dependency kind) {
  constexpr std::string_view kNames[] = {"ww", "wr", "rw", "process", "realtime"};
  return kNames[static_cast<std::size_t>(kind)];
}

Warning Warning::of(std::string_view warning_code, const std::string& reason,
                    const std::string& details) {
  return {std::string(warning_code), details.empty() ? reason : reason + ": " + details, reason};
}

void Report::set_anomaly(std::string_view anomaly_code) {
  const CodeSpec& spec = code_spec(anomaly_code);
  code = spec.code;
  title = spec.title;
  short_title = spec.name;
}

std::string Report::anomaly_name() const {
  return code + ' ' + (short_title.empty() ? title : short_title);
}

}  // namespace ordeal::checkers
