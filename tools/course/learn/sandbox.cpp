#include "tools/course/learn/sandbox.hpp"

#include <unistd.h>

#include <algorithm>
#include <cstdlib>

#include "sim/process/program_limits.hpp"
#include "tools/core/support/shell_quote.hpp"
#include "tools/core/support/text.hpp"
#include "tools/course/learn/shell.hpp"

namespace ordeal::tools {
namespace {

namespace fs = std::filesystem;
using Line = std::vector<std::string>;

constexpr const char* kSystemFolders[] = {"/bin",   "/etc",    "/lib",  "/lib32",
                                          "/lib64", "/libx32", "/sbin", "/usr"};

constexpr int kProcessorSeconds = 30;
constexpr rlim_t kProcessesMax = 128;  // including threads

struct ResourceLimit {
  int resource;
  const char* flag;  // of prlimit
  rlim_t value;
};
// Go's runtime and glibc's threads reserve much more address space than they use.
constexpr ResourceLimit kResourceLimits[] = {{RLIMIT_DATA, "--data=", rlim_t{1} << 30},
                                             {RLIMIT_AS, "--as=", rlim_t{2} << 30},
                                             {RLIMIT_FSIZE, "--fsize=", 16 << 20},
                                             {RLIMIT_NOFILE, "--nofile=", 256},
                                             {RLIMIT_CORE, "--core=", 0}};

void add(Line& line, const Line& words) { line.insert(line.end(), words.begin(), words.end()); }

bool is_within(const fs::path& path, const fs::path& folder) {
  return std::ranges::mismatch(folder, path).in1 == folder.end();
}

bool is_system_path(const fs::path& path) {
  return std::ranges::any_of(kSystemFolders, [&](const char* top) { return is_within(path, top); });
}

// Follows a link to a tool, except in a Python virtual environment. The sandbox shows the folder
// above the tool's `bin`, which for a link in ~/bin would be the home directory.
fs::path installed_tool(const fs::path& path) {
  std::error_code error;
  if (fs::exists(path.parent_path().parent_path() / "pyvenv.cfg", error)) return path;
  return fs::weakly_canonical(path, error);
}

// Returns the folders of the GCC that `compiler` uses. That may be a script that calls one
// elsewhere, whose library is PREFIX/lib/gcc/TARGET/VERSION/libgcc.a. The rest of PREFIX may be
// private.
std::vector<fs::path> folders_of_gcc(const fs::path& compiler) {
  const ShellResult run = run_in_shell(shell_quote(compiler.string()) + " -print-libgcc-file-name");
  const fs::path libgcc = run.output.substr(0, run.output.find('\n'));
  std::error_code error;
  if (!run.succeeded || !libgcc.is_absolute() || !fs::exists(libgcc, error)) return {};
  const fs::path target = fs::canonical(libgcc.parent_path(), error).parent_path();
  if (target.parent_path().filename() != "gcc") return {};
  const fs::path prefix = target.parent_path().parent_path().parent_path();
  std::vector<fs::path> folders;
  for (const std::string& name :
       Line{"bin", "include", "lib", "lib64", "libexec", target.filename()}) {
    if (fs::is_directory(fs::symlink_status(prefix / name, error)))
      folders.push_back(prefix / name);
  }
  return folders;
}

Line bubblewrap_args(const std::vector<SandboxMount>& mounts) {
  Line line = {"bwrap",         "--die-with-parent", "--unshare-ipc",
               "--unshare-pid", "--unshare-net",     "--unshare-uts"};
  add(line, {"--dev", "/dev", "--proc", "/proc", "--bind", ".", "/tmp", "--chdir", "/tmp"});
  for (const auto& [path, is_visible] : mounts) {
    fs::path above;
    for (const fs::path& part : path.parent_path()) {
      above /= part;
      if (above.has_relative_path()) add(line, {"--perms", "0755", "--dir", above});
    }
    if (!is_visible && fs::is_directory(path)) {
      add(line, {"--tmpfs", path});
    } else {
      add(line, {"--ro-bind", is_visible ? path : "/dev/null", path});
    }
  }
  return line;
}

// Returns a command prefix that drops root privileges, or nothing if not root. Process limits do
// not apply to root, so each grading runs under its own unnamed user ID.
Line without_privileges() {
  if (::geteuid() != 0) return {};
  const std::string user = std::to_string(1'000'000 + ::getpid());
  return {"setpriv", "--reuid", user, "--regid", user, "--clear-groups", "--inh-caps=-all"};
}

// Wraps the command so that it, and bubblewrap too (see /proc/1/environ), gets only the variables
// listed here. The result is one shell script because the scenario parser would rewrite any
// separate argument that matches the name of a submitted file. For Go, see untraced_program.cpp.
Line with_clean_environment(const Line& command, const fs::path& tool) {
  const std::string script =  // the sandbox may hide the folders on the caller's PATH
      R"(exec /usr/bin/env -i PATH="$PATH":)" + shell_quote(tool.parent_path().string()) +
      R"(:/usr/bin:/bin LANG=C.UTF-8 PYTHONHASHSEED=0 SIM_SEED="$SIM_SEED" )"
      "GOGC=off GOMEMLIMIT=256MiB GOMAXPROCS=4";
  return {"/bin/sh", "-c", script + ' ' + joined(command, " ", shell_quote)};
}

}  // namespace

void limit_traced_programs() {
  sim::process::ProgramLimits& limits = sim::process::program_limits();
  limits.processor_time = std::chrono::seconds(kProcessorSeconds);
  limits.resources[RLIMIT_NPROC] = kProcessesMax;
  for (const ResourceLimit& limit : kResourceLimits) limits.resources[limit.resource] = limit.value;
}

Sandbox::Sandbox(const fs::path& tool, std::vector<fs::path> hidden) : tool_(installed_tool(tool)) {
  std::error_code error;
  for (const char* folder : kSystemFolders) {
    if (fs::exists(folder, error)) mounts_.push_back({folder});
  }
  if (const char* home = std::getenv("HOME")) hidden.emplace_back(home);
  for (fs::path& path : hidden) path = fs::canonical(path, error);
  std::erase_if(hidden, [](const fs::path& path) { return !path.has_relative_path(); });
  std::ranges::sort(hidden, std::greater{});  // a folder's contents before the folder
  for (const fs::path& path : hidden) {
    if (is_system_path(path)) mounts_.push_back({path, false});
  }
  for (const fs::path& program : {tool_, fs::weakly_canonical(tool_, error)}) {
    const fs::path installation = program.parent_path().parent_path();
    const auto is_inside = [&](const fs::path& path) { return is_within(path, installation); };
    const bool is_private = std::ranges::any_of(hidden, is_inside) || is_inside("/home");
    const fs::path shown = is_private ? program : installation;
    if (!is_system_path(program) && shown != mounts_.back().path) mounts_.push_back({shown});
  }
  if (tool.filename() != "c++") return;
  for (const fs::path& folder : folders_of_gcc(tool)) {
    const auto is_inside = [&](const fs::path& path) { return is_within(path, folder); };
    const auto shows = [&](const SandboxMount& mount) { return is_within(folder, mount.path); };
    if (std::ranges::none_of(hidden, is_inside) && std::ranges::none_of(mounts_, shows))
      mounts_.push_back({folder});
  }
}

Status Sandbox::use_bubblewrap() {
  if (!run_in_shell("command -v bwrap").succeeded)
    return Error{ExitCode::not_found, "bubblewrap is not installed"};
  has_bubblewrap_ = true;
  const std::string trial = joined(wrap_command({"env"}, "/usr"), " ", shell_quote);
  const ShellResult run = run_in_shell("cd /tmp && " + trial + " 2>&1 >/dev/null");
  has_bubblewrap_ = run.succeeded;
  if (run.succeeded) return {};
  return Error{ExitCode::not_found,
               "bubblewrap fails: " + run.output.substr(0, run.output.find('\n'))};
}

fs::path Sandbox::mounted_folder(const fs::path& folder) const {
  return has_bubblewrap_ ? fs::path(kSandboxedSubmission) : fs::absolute(folder);
}

std::vector<std::string> Sandbox::wrap_command(const Line& command, const fs::path& folder) const {
  Line line;
  if (has_bubblewrap_) {
    line = bubblewrap_args(mounts_);
    add(line, {"--ro-bind", fs::absolute(folder), kSandboxedSubmission, "--remount-ro", "/"});
    if (::geteuid() == 0) {
      add(line, {"--cap-drop", "ALL", "--cap-add", "CAP_SETUID", "--cap-add", "CAP_SETGID"});
    }
    line.emplace_back("--");
    add(line, without_privileges());
  }
  add(line, {"prlimit", "--cpu=" + std::to_string(kProcessorSeconds)});
  for (const ResourceLimit& limit : kResourceLimits) {
    line.push_back(limit.flag + std::to_string(limit.value));
  }
  // Outside a sandbox, the user's other processes would count too.
  if (has_bubblewrap_) line.push_back("--nproc=" + std::to_string(kProcessesMax));
  add(line, command);
  return with_clean_environment(line, tool_);
}

}  // namespace ordeal::tools
