#pragma once
// Detects a compiled program that was not rebuilt after a change to its source code.

#include <filesystem>
#include <optional>
#include <string>

#include "protocols/api/property.hpp"

namespace ordeal::tools {

/// Returns warning EVD025 if `program` is an executable file that is older than one of its source
/// files, and nullopt otherwise. The source files are:
/// - the prerequisites in PROGRAM.d, the Makefile rule that `cc -MMD`, Cargo and `sim learn` write;
/// - PROGRAM.c, PROGRAM.cc, PROGRAM.cpp, PROGRAM.go and PROGRAM.rs.
std::optional<protocols::Warning> stale_program_warning(const std::filesystem::path& program);

}  // namespace ordeal::tools
