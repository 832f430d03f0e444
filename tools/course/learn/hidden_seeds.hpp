#pragma once
// Derives grading seeds that are the same for the whole class but cannot be guessed without the
// salt.

#include <cstdint>
#include <filesystem>
#include <string>

namespace ordeal::tools {

/// Returns the offset to add to the seeds of `check`, a name such as "03_exactly_once/late". `salt`
/// is a file with arbitrary text. Staff can reproduce the offset as the first twelve hex digits
/// printed by:
///   { cat SALT; printf %s 03_exactly_once/late; } | b2sum
/// Throws `std::runtime_error` if `b2sum` is unavailable.
/// REQUIRES: `salt` is a nonempty file.
std::uint64_t hidden_seed(const std::filesystem::path& salt, const std::string& check);

}  // namespace ordeal::tools
