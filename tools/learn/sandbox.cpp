#include "tools/learn/sandbox.hpp"

#include <unistd.h>

#include <cstdlib>

#include "tools/learn/shell.hpp"
#include "tools/support/shell_quote.hpp"

namespace ordeal::tools {
namespace {

namespace fs = std::filesystem;
using Line = std::vector<std::string>;

constexpr const char* kMountedFolder = "/srv";  // exists on every machine and is usually empty

void add(Line& line, const Line& words) { line.insert(line.end(), words.begin(), words.end()); }

// Hides home directories, which contain private keys.
void hide_homes(Line& bwrap_prefix) {
  const char* own = std::getenv("HOME");
  std::error_code ignored;
  for (const fs::path home : {"/home", "/root", own == nullptr ? "" : own}) {
    if (home.has_relative_path() && fs::is_directory(home, ignored))
      add(bwrap_prefix, {"--tmpfs", home});
  }
}

// Makes the interpreter's installation visible again, since it may be in a hidden home directory.
// Interpreters under /usr are already visible.
void show_interpreter(Line& bwrap_prefix, const fs::path& program) {
  const bool is_seen = program.is_relative() || program.string().starts_with("/usr/") ||
                       program.string().starts_with(kMountedFolder);
  if (is_seen) return;
  const fs::path all_of_it = program.parent_path().parent_path();
  fs::path above;
  for (const fs::path& part : all_of_it.parent_path()) {
    above /= part;
    add(bwrap_prefix, {"--perms", "0755", "--dir", above});
  }
  if (all_of_it.has_relative_path()) add(bwrap_prefix, {"--ro-bind", all_of_it, all_of_it});
}

Line isolation_args(const std::vector<fs::path>& hidden) {
  Line bwrap_prefix = {"bwrap",
                       "--die-with-parent",
                       "--unshare-ipc",
                       "--unshare-pid",
                       "--unshare-net",
                       "--unshare-uts",
                       "--ro-bind",
                       "/",
                       "/",
                       "--dev",
                       "/dev",
                       "--proc",
                       "/proc"};
  std::error_code ignored;
  for (const fs::path& place : hidden) {
    const fs::path whole = fs::canonical(place, ignored);
    if (ignored || !whole.has_relative_path()) continue;
    if (fs::is_directory(whole, ignored)) add(bwrap_prefix, {"--tmpfs", whole});
    if (fs::is_regular_file(whole, ignored)) add(bwrap_prefix, {"--ro-bind", "/dev/null", whole});
  }
  hide_homes(bwrap_prefix);
  add(bwrap_prefix, {"--bind", ".", "/tmp", "--chdir", "/tmp"});
  return bwrap_prefix;
}

// Returns a command prefix that drops root privileges, or nothing if not root. Process limits do
// not apply to root, so each grading runs under its own unnamed user ID.
Line without_privileges() {
  if (::geteuid() != 0) return {};
  const std::string user = std::to_string(1'000'000 + ::getpid());
  return {"setpriv", "--reuid", user, "--regid", user, "--clear-groups", "--inh-caps=-all"};
}

Line limits() {
  return {"prlimit", "--cpu=30", "--as=1073741824", "--fsize=16777216", "--nofile=256", "--core=0"};
}

// Wraps the command so that it, and bubblewrap too (see /proc/1/environ), gets only the variables
// listed here. The result is one shell script because the scenario parser would rewrite any
// separate argument that matches the name of a submitted file.
Line with_clean_environment(const Line& command) {
  std::string script =  // the sandbox may hide the folders on the caller's PATH
      R"(exec env -i PATH="$PATH:/usr/bin:/bin" LANG=C.UTF-8 PYTHONHASHSEED=0 )"
      R"(SIM_SEED="$SIM_SEED")";
  for (const std::string& word : command) script += ' ' + shell_quote(word);
  return {"/bin/sh", "-c", script};
}

}  // namespace

Sandbox::Sandbox(const std::vector<fs::path>& hidden) {
  if (!run_in_shell("command -v bwrap").succeeded) {
    warning_ = "submissions run with limits, but without a sandbox: bubblewrap is not installed";
    return;
  }
  bwrap_prefix_ = isolation_args(hidden);
  std::string trial = "cd /tmp && ";
  for (const std::string& word : wrap_command({"true"}, "/")) trial += shell_quote(word) + ' ';
  const ShellResult run = run_in_shell(trial + "2>&1");
  if (run.succeeded) return;
  bwrap_prefix_.clear();
  warning_ = "submissions run with limits, but without a sandbox, which is not allowed here: " +
             run.output.substr(0, run.output.find('\n'));
}

fs::path Sandbox::mounted_folder(const fs::path& folder) const {
  return bwrap_prefix_.empty() ? fs::absolute(folder) : fs::path(kMountedFolder);
}

std::vector<std::string> Sandbox::wrap_command(const Line& command, const fs::path& folder) const {
  Line line = bwrap_prefix_;
  if (!bwrap_prefix_.empty()) {
    show_interpreter(line, command.front());
    add(line, {"--ro-bind", fs::absolute(folder), kMountedFolder});
    if (::geteuid() == 0) {
      add(line, {"--cap-drop", "ALL", "--cap-add", "CAP_SETUID", "--cap-add", "CAP_SETGID"});
    }
    line.emplace_back("--");
    add(line, without_privileges());
  }
  add(line, limits());
  if (!bwrap_prefix_.empty()) line.emplace_back("--nproc=64");
  add(line, command);
  return with_clean_environment(line);
}

}  // namespace ordeal::tools
