#include "sim/process/inspection.hpp"

#include <algorithm>
#include <filesystem>

#include "sim/process/path_argument.hpp"
#include "sim/process/system.hpp"

namespace ordeal::sim::process {
namespace {

// `abort` and `assert` take about five frames of the C library.
constexpr std::size_t kCrashFramesMax = 16;

// The first thread of a process may have exited, and then has no memory.
ListedProcess described(System& system, const Thread& thread) {
  const Process& process = thread.process;
  std::error_code ignored;
  return {process.id, thread.id,
          std::filesystem::read_symlink(thread.tracee.proc_path("exe"), ignored),
          process.job->command.is_pausable,
          std::ranges::count(system.processes(), process.id, &Process::parent) != 0};
}

}  // namespace

std::vector<ListedProcess> list_processes(Host& host) {
  std::vector<ListedProcess> listed;
  for (const Thread& thread : host.system().threads()) {
    if (!thread.has_exited &&
        std::ranges::count(listed, thread.process.id, &ListedProcess::id) == 0)
      listed.push_back(described(host.system(), thread));
  }
  return listed;
}

std::function<void(const ProcessEnd&)>& process_end_observer() {
  static std::function<void(const ProcessEnd&)> observer;
  return observer;
}

void on_process_end(System& system, Thread& thread, int signal) {
  Process& process = thread.process;
  if (std::exchange(process.is_ending, true)) return;
  if (signal != 0 && process.job->command.is_pausable)
    system.last_crash = {thread_text(thread),
                         process.code.stack_of(thread.tracee, kCrashFramesMax)};
  if (!process_end_observer()) return;
  thread.tracee.load_registers();
  process_end_observer()({system.node(), described(system, thread), signal});
}

bool awaits_input(Host& host, JobId job) {
  return std::ranges::any_of(host.system().threads(), [job](const Thread& thread) {
    const Job& own = *thread.process.job;
    return own.id == job && thread.is_blocked &&
           std::ranges::count(thread.wait.files, own.input_reader.lock()) != 0;
  });
}

std::string root_folder(Host& host) { return host.system().sandbox().outside_path("/"); }

// The node chooses the targets of links, so these are created last and nothing is written through
// them.
void copy_disk(Host& host, const std::string& folder) {
  namespace fs = std::filesystem;
  const Sandbox& sandbox = host.system().sandbox();
  std::map<std::string, mode_t> modes;
  sandbox.visit_stored(
      [&](const std::string& path, const struct stat& real) { modes[path] = real.st_mode; });
  const bool has_only_data = std::ranges::all_of(modes, [](const auto& entry) {
    return entry.first.starts_with(std::string(kDataFolder) + '/');
  });
  std::vector<std::pair<std::string, fs::path>> links;
  for (const auto& [path, mode] : modes) {
    const fs::path copy =
        folder / fs::path(path).lexically_relative(has_only_data ? kDataFolder : "/");
    fs::create_directories(S_ISDIR(mode) ? copy : copy.parent_path());
    if (S_ISLNK(mode)) links.emplace_back(sandbox.outside_path(path), copy);
    if (!S_ISREG(mode)) continue;
    fs::copy_file(reopening_path(open_as_owner(sandbox.outside_path(path), mode, O_RDONLY)), copy);
    fs::permissions(copy, static_cast<fs::perms>((mode & 0755) | 0600));
  }
  for (const auto& [link, copy] : links) fs::copy_symlink(link, copy);
}

}  // namespace ordeal::sim::process
