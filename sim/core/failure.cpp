#include "sim/core/failure.hpp"

#include <string_view>

namespace ordeal::sim {

const char* failure_kind_text(FailureKind kind) {
  switch (kind) {
    case FailureKind::event_limit:
      return "never ends";
    case FailureKind::livelock:
      return "livelock";
    case FailureKind::stack_overflow:
      return "fiber stack overflow";
    case FailureKind::contract:
      return "contract failed";
    case FailureKind::exception:
      return "uncaught exception";
    case FailureKind::script:
      return "the script failed";
    case FailureKind::signal:
      return "killed by a signal";
    case FailureKind::exit:
      return "exit called";
    case FailureKind::program:
      return "a node's program failed";
    case FailureKind::spin:
      return "spinning thread";
    case FailureKind::assertion:
      return "assertion failed";
    case FailureKind::sanitizer:
      return "sanitizer error";
    case FailureKind::blocked:
      return "blocked in the operating system";
  }
  return "?";
}

std::string Failure::full_message() const {
  return (code.empty() ? "" : code + ": ") + message + (details.empty() ? "" : '\n' + details);
}

std::string Failure::reason() const {
  return std::string(failure_kind_text(kind)) + ": " + message;
}

std::string Failure::text() const {
  return reason() + " (node " + node + ", fiber " + fiber + ", event " + std::to_string(event) +
         ", " + seconds_text(time.time_since_epoch()) + ", seed " + std::to_string(seed) + ")";
}

void contract_failed(const char* requirement, const char* file, int line) {
  // Keep only the base name, so that traces and reports do not contain build paths.
  std::string_view path(file);
  path.remove_prefix(path.rfind('/') + 1);
  ContractFailed error(std::string(requirement) + " [" + std::string(path) + ":" +
                       std::to_string(line) + "]");
  error.requirement = requirement;
  throw error;
}

}  // namespace ordeal::sim
