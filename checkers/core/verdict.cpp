#include "checkers/core/verdict.hpp"

namespace ordeal::checkers {

std::string_view verdict_name(Verdict verdict) {
  constexpr std::string_view kNames[] = {"valid", "unknown", "invalid"};
  return kNames[static_cast<std::size_t>(verdict)];
}

std::string_view dependency_name(Dependency kind) {
  constexpr std::string_view kNames[] = {"ww", "wr", "rw", "process", "realtime"};
  return kNames[static_cast<std::size_t>(kind)];
}

}  // namespace ordeal::checkers
