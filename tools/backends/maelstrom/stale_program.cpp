#include "tools/backends/maelstrom/stale_program.hpp"

#include <unistd.h>

#include <fstream>
#include <vector>

namespace ordeal::tools {
namespace {

namespace fs = std::filesystem;

// Returns the prerequisites of the first rule in a dependency file. A backslash escapes a space or
// continues the line.
std::vector<std::string> prerequisites_in(const std::string& file) {
  std::ifstream rule(file);
  std::string target;
  std::getline(rule, target, ':');
  std::vector<std::string> names(1);
  for (char c = 0; rule.get(c) && c != '\n';) {
    const bool is_escaped = c == '\\' && rule.get(c);
    if (c == '\n' || (c == ' ' && !is_escaped)) {
      names.emplace_back();
    } else {
      names.back() += c;
    }
  }
  std::erase(names, "");
  return names;
}

}  // namespace

std::optional<protocols::Warning> stale_program_warning(const fs::path& program) {
  std::error_code error;
  if (!fs::is_regular_file(program, error) || ::access(program.c_str(), X_OK) != 0) {
    return std::nullopt;
  }
  const std::string name = program.filename();
  std::vector<std::string> sources = prerequisites_in(program.string() + ".d");
  for (const char* suffix : {".c", ".cc", ".cpp", ".go", ".rs"}) sources.push_back(name + suffix);
  const fs::file_time_type built = fs::last_write_time(program, error);
  for (const std::string& source : sources) {
    if (fs::last_write_time(program.parent_path() / source, error) <= built || error) continue;
    return protocols::Warning{"EVD025", name + " is older than " + source +
                                            ", so this run may have tested old code; rebuild it "
                                            "(in an exercise, with `sim learn N`)"};
  }
  return std::nullopt;
}

}  // namespace ordeal::tools
