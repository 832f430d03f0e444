#pragma once
// Keeps passwords out of the files and reports of a recording, which are often shared.

#include <string>

namespace ordeal::tools {

/// Replaces the passwords in "scheme://user:password@host" and "password=..." by REDACTED. The name
/// of a shell variable, as in "PGPASSWORD=$secret", is kept.
std::string without_passwords(std::string text);

}  // namespace ordeal::tools
