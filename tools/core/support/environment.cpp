#include "tools/core/support/environment.hpp"

#include <sys/auxv.h>
#include <sys/ioctl.h>
#include <unistd.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <iostream>
#include <system_error>
#include <thread>

#include "tools/core/support/parse_integer.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

bool is_utf8_locale(const Environment& env) {
  for (const char* name : {"LC_ALL", "LC_CTYPE", "LANG"}) {
    if (!env.has(name)) continue;
    std::string letters = lower_case(*env.variable(name));
    std::erase(letters, '-');
    return letters.contains("utf8");
  }
  return false;
}

std::optional<std::string> environment_variable(const std::string& name) {
  const char* value = std::getenv(name.c_str());
  return value == nullptr ? std::nullopt : std::optional<std::string>(value);
}

// Returns the data directories: first share/ordeal next to the program's bin/, then the system
// locations (XDG Base Directory Specification 0.8). The program's path comes from `AT_EXECFN`,
// because a bare chroot has no /proc.
std::vector<std::string> shared_folders() {
  namespace fs = std::filesystem;
  std::vector<std::string> folders;
  std::error_code ignored;
  const auto add = [&](const fs::path& share) {
    const fs::path folder = share / "ordeal";
    if (!fs::is_directory(folder, ignored)) return;
    const bool is_known = std::any_of(folders.begin(), folders.end(), [&](const auto& known) {
      return fs::equivalent(known, folder, ignored);
    });
    if (!is_known) folders.push_back(folder.string());
  };
  const char* const started_as = reinterpret_cast<const char*>(::getauxval(AT_EXECFN));
  const fs::path program = fs::canonical(started_as == nullptr ? "" : started_as, ignored);
  if (!program.empty()) add(program.parent_path().parent_path() / "share");
  const std::string requested = environment_variable("XDG_DATA_DIRS").value_or("");
  const std::string list = requested.empty() ? "/usr/local/share:/usr/share" : requested;
  for (const std::string& share : split_at(list, ':')) {
    if (!share.empty()) add(share);
  }
  return folders;
}

// Returns `COLUMNS` if it is set, else the terminal's width, or 0 if stdout is not a terminal.
std::uint64_t screen_columns(const Environment& env) {
  std::uint64_t columns = 0;
  if (env.has("COLUMNS") && parse_unsigned(*env.variable("COLUMNS"), columns)) return columns;
  winsize size{};
  return ::ioctl(STDOUT_FILENO, TIOCGWINSZ, &size) == 0 ? size.ws_col : 0;
}

}  // namespace

bool Environment::has(const std::string& name) const {
  const std::optional<std::string> value = variable(name);
  return value && !value->empty();
}

Environment process_environment() {
  Environment env{std::cin,
                  std::cout,
                  std::cerr,
                  ::isatty(STDOUT_FILENO) == 1,
                  ::isatty(STDERR_FILENO) == 1,
                  &environment_variable,
                  shared_folders()};
  const std::uint64_t columns = screen_columns(env);
  if (columns != 0) {
    env.terminal.is_screen = true;
    env.terminal.columns = std::clamp<std::size_t>(columns, 40, env.terminal.columns);
  }
  return env;
}

Style style_for(const Environment& env, const std::string& color, bool terminal) {
  Style style;
  style.unicode = is_utf8_locale(env);
  if (color != "auto") {
    style.color = color == "always";
  } else if (env.has("NO_COLOR")) {
    style.color = false;
  } else if (env.has("CLICOLOR_FORCE") && *env.variable("CLICOLOR_FORCE") != "0") {
    style.color = true;
  } else {
    style.color = terminal && env.variable("TERM").value_or("") != "dumb";
  }
  return style;
}

std::filesystem::path find_shared(const Environment& env, const std::string& name) {
  std::error_code ignored;
  for (const std::string& shared : env.shared) {
    std::filesystem::path path = std::filesystem::path(shared) / name;
    if (std::filesystem::exists(path, ignored)) return path;
  }
  return {};
}

int processor_count() {
  return static_cast<int>(std::max(1U, std::thread::hardware_concurrency()));
}

}  // namespace ordeal::tools
