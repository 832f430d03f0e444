#pragma once
// Identifies this build of `sim`, for manifests and `sim version`.

#include <string>

namespace ordeal::tools {

/// Returns the version, such as "0.2.0".
std::string sim_version();
/// Returns the compiler and its version, such as "g++ 16.2.0" or "clang++ 22.1.8".
std::string compiler_text();
/// Returns the build type, such as "release", "debug" or "debug with AddressSanitizer".
std::string build_text();
/// Returns these three as the JSON document of `sim version --json`.
std::string version_json();

}  // namespace ordeal::tools
