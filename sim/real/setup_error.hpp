#pragma once
// Defines the error that keeps a real server or client from starting. Its message says what is
// wrong and how to fix it.

#include <stdexcept>
#include <string>

namespace ordeal::sim::real {

/// A code from `sim list codes`, and the exit code that the error causes.
struct ErrorKind {
  const char* code;
  int exit_code;
};

inline constexpr ErrorKind kBadFlag{"CLI006", 64};
inline constexpr ErrorKind kBadPeersFile{"SRV001", 65};
inline constexpr ErrorKind kNoPeersFile{"SRV001", 66};
inline constexpr ErrorKind kCannotListen{"SRV002", 3};
inline constexpr ErrorKind kBadDataDirectory{"SRV003", 3};
inline constexpr ErrorKind kOnlySimulated{"SRV004", 65};
inline constexpr ErrorKind kBadCredentials{"SRV007", 65};
inline constexpr ErrorKind kNoCredentials{"SRV007", 66};

/// what() returns the complete report, e.g. "error[SRV002]: cannot listen on ...".
class SetupError : public std::runtime_error {
 public:
  SetupError(ErrorKind kind, const std::string& message)
      : std::runtime_error("error[" + std::string(kind.code) + "]: " + message),
        exit_code(kind.exit_code) {}

  int exit_code;
};

}  // namespace ordeal::sim::real
