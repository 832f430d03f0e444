#include "tools/backends/record/local_process.hpp"

#include <fcntl.h>
#include <grp.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <charconv>
#include <csignal>
#include <filesystem>
#include <fstream>
#include <map>
#include <sstream>

#include "tools/core/support/subprocess.hpp"

namespace ordeal::tools {
namespace {

namespace fs = std::filesystem;

std::string proc_path(pid_t pid) { return "/proc/" + std::to_string(pid); }

// The entries of a directory that may vanish while it is read.
std::vector<fs::path> entries_of(const fs::path& directory) {
  std::vector<fs::path> entries;
  std::error_code error;
  for (fs::directory_iterator entry(directory, error); !error && entry != fs::directory_iterator();
       entry.increment(error)) {
    entries.push_back(entry->path());
  }
  return entries;
}

struct TaskStatus {
  char state = 'X';
  pid_t parent = 0;
};

// Reads "71 (name) S 1 ...". The name may contain any character.
TaskStatus status_of(const fs::path& task) {
  std::string text;
  std::getline(std::ifstream(task / "stat"), text, '\0');
  TaskStatus status;
  std::istringstream(text.substr(std::min(text.rfind(')') + 1, text.size()))) >> status.state >>
      status.parent;
  return status;
}

std::map<pid_t, pid_t> parents_of_all() {
  std::map<pid_t, pid_t> parents;
  for (const fs::path& entry : entries_of("/proc")) {
    const std::string name = entry.filename();
    pid_t pid = 0;
    if (std::from_chars(name.data(), name.data() + name.size(), pid).ec != std::errc()) continue;
    parents[pid] = status_of(entry).parent;
  }
  return parents;
}

bool holds_one_of(pid_t pid, const std::set<std::string>& sockets) {
  std::error_code error;
  return std::ranges::any_of(entries_of(proc_path(pid) + "/fd"), [&](const fs::path& entry) {
    return sockets.contains(fs::read_symlink(entry, error).string());
  });
}

std::string program_name(pid_t pid) {
  std::string name;
  std::getline(std::ifstream(proc_path(pid) + "/comm"), name);
  return name;
}

bool is_same_file(const fs::path& path, const fs::path& other) {
  std::error_code ignored;
  return fs::equivalent(path, other, ignored);
}

// The arguments that could be relative paths, including the values in "--flag=value".
std::vector<fs::path> relative_paths_in(const std::vector<std::string>& command) {
  std::vector<fs::path> paths;
  for (const std::string& argument : command) {
    const fs::path path = fs::path(argument.substr(argument.find('=') + 1)).lexically_normal();
    if (path.is_relative() && !path.empty() && path != ".") paths.push_back(path);
  }
  return paths;
}

// Reads a file of NUL-terminated strings.
std::vector<std::string> texts_in(const fs::path& path) {
  std::ifstream file(path, std::ios::binary);
  std::vector<std::string> texts;
  for (std::string text; std::getline(file, text, '\0');) texts.push_back(text);
  return texts;
}

// Opens `file` for appending, or else /dev/null.
Descriptor open_output(const std::string& file) {
  const int number = ::open(file.c_str(), O_WRONLY | O_APPEND | O_CREAT | O_CLOEXEC, 0644);
  return Descriptor(number >= 0 ? number : ::open("/dev/null", O_WRONLY | O_CLOEXEC));
}

}  // namespace

std::set<std::string> listening_sockets(int port) {
  std::set<std::string> sockets;
  for (const char* table : {"/proc/net/tcp", "/proc/net/tcp6"}) {
    std::ifstream file(table);
    for (std::string line; std::getline(file, line);) {
      std::istringstream words(line);
      std::string number, local, remote, state, skipped, inode;
      words >> number >> local >> remote >> state;
      for (int i = 0; i < 5; ++i) words >> skipped;
      words >> inode;
      constexpr std::string_view kListens = "0A";
      int its_port = 0;
      const std::size_t colon = local.find(':');
      if (state != kListens || colon == std::string::npos) continue;
      std::from_chars(local.data() + colon + 1, local.data() + local.size(), its_port, 16);
      if (its_port == port) sockets.insert("socket:[" + inode + ']');
    }
  }
  return sockets;
}

pid_t owner_of(const std::set<std::string>& sockets) {
  const std::map<pid_t, pid_t> parents = parents_of_all();
  std::set<pid_t> holders;
  for (const auto& [pid, parent] : parents) {
    if (pid != ::getpid() && holds_one_of(pid, sockets)) holders.insert(pid);
  }
  const auto root =
      std::ranges::find_if(holders, [&](pid_t pid) { return !holders.contains(parents.at(pid)); });
  return root == holders.end() ? 0 : *root;
}

pid_t parent_of(pid_t pid) { return status_of(proc_path(pid)).parent; }

std::vector<pid_t> process_tree(pid_t root) {
  const std::map<pid_t, pid_t> parents = parents_of_all();
  std::vector<pid_t> tree = {root};
  for (std::size_t i = 0; i < tree.size(); ++i) {
    for (const auto& [pid, parent] : parents) {
      if (parent == tree[i]) tree.push_back(pid);
    }
  }
  return tree;
}

bool all_threads_are(pid_t pid, std::string_view states) {
  return std::ranges::all_of(entries_of(proc_path(pid) + "/task"), [&](const fs::path& task) {
    return states.contains(status_of(task).state);
  });
}

std::string exit_text(int status) {
  return WIFEXITED(status) ? "exited with code " + std::to_string(WEXITSTATUS(status))
                           : "was killed by signal " + std::to_string(WTERMSIG(status));
}

ProcessImage::ProcessImage(pid_t pid) : name_(program_name(pid)) {
  const std::string about = proc_path(pid);
  std::error_code ignored;
  const auto regular_file = [&](const std::string& link) {
    const fs::path path = fs::read_symlink(link, ignored);
    return fs::is_regular_file(path, ignored) ? path.string() : std::string();
  };
  program_ = regular_file(about + "/exe");
  stdout_ = regular_file(about + "/fd/1");
  stderr_ = regular_file(about + "/fd/2");
  directory_ = fs::read_symlink(about + "/cwd", ignored);
  environment_ = texts_in(about + "/environ");
  std::erase(environment_, "");
  command_ = texts_in(about + "/cmdline");
  // A title such as "redis-server *:6379" has replaced the arguments.
  const bool has_title = command_.empty() || (command_[0].find(' ') != std::string::npos &&
                                              !fs::exists(command_[0], ignored));
  // In a container the same paths name other files.
  if (has_title || !is_same_file(about + "/exe", program_) ||
      !is_same_file(about + "/cwd", directory_)) {
    command_.clear();
  }
  start_directory_ = guess_start_directory(pid);
  read_status(about);
  read_limits(about);
  priority_ = ::getpriority(PRIO_PROCESS, static_cast<id_t>(pid));
  if (cpu_set_t cpus; ::sched_getaffinity(pid, sizeof cpus, &cpus) == 0) cpus_ = cpus;
}

void ProcessImage::read_status(const std::string& about) {
  std::ifstream file(about + "/status");
  for (std::string line; std::getline(file, line);) {
    std::istringstream fields(line);
    std::string name;
    fields >> name;
    if (name == "Uid:") fields >> real_user_ >> user_;
    if (name == "Gid:") fields >> real_group_ >> group_;
    if (name == "Umask:") fields >> std::oct >> umask_;
    if (name == "NoNewPrivs:") fields >> forbids_new_privileges_;
    for (gid_t group = 0; name == "Groups:" && fields >> group;) groups_.push_back(group);
  }
}

// The file has a heading and a row for each resource, in the order of their numbers. prlimit()
// would need a capability for the processes of other users.
void ProcessImage::read_limits(const std::string& about) {
  constexpr std::size_t kNameColumns = 26;
  const auto limit_in = [](const std::string& text) {
    rlim_t limit = RLIM_INFINITY;  // "unlimited"
    std::from_chars(text.data(), text.data() + text.size(), limit);
    return limit;
  };
  std::ifstream file(about + "/limits");
  std::string line;
  std::getline(file, line);
  while (std::getline(file, line) && line.size() > kNameColumns) {
    std::string soft, hard;
    std::istringstream(line.substr(kNameColumns)) >> soft >> hard;
    limits_.push_back({limit_in(soft), limit_in(hard)});
  }
}

std::string ProcessImage::variable(const std::string& name) const {
  for (const std::string& entry : environment_) {
    if (entry.starts_with(name + '=')) return entry.substr(name.size() + 1);
  }
  return "";
}

// Linux does not record where a process was started. The working directory is wrong if the process
// has changed it (postgres -D data), and $PWD is wrong if the launcher was not a shell (env -C).
// LocalServer verifies the guess after a restart.
std::string ProcessImage::guess_start_directory(pid_t pid) const {
  std::error_code ignored;
  const fs::path current = directory_;
  const fs::path pwd = variable("PWD");
  if (is_same_file(pwd, current)) return current;
  const bool has_pwd = fs::is_directory(pwd, ignored);
  int votes_for_pwd = 0;
  for (const fs::path& path : relative_paths_in(command_)) {
    const bool is_in_current = fs::exists(current / path, ignored);
    // An argument that leads from an ancestor to the working directory was passed to chdir().
    for (fs::path above = current; !is_in_current && above.has_relative_path();) {
      above = above.parent_path();
      if (is_same_file(above / path, current)) return above;
    }
    votes_for_pwd += (has_pwd && fs::exists(pwd / path, ignored)) - is_in_current;
  }
  if (votes_for_pwd != 0) return votes_for_pwd > 0 ? pwd : current;
  // Bash sets $_ to the program that it executes, and keeps $PWD correct.
  const bool is_from_shell = is_same_file(variable("_"), program_) &&
                             !is_same_file(proc_path(parent_of(pid)) + "/exe", program_);
  return has_pwd && is_from_shell ? pwd : current;
}

std::string ProcessImage::output(int descriptor, const std::string& fallback) const {
  const std::string& file = descriptor == STDOUT_FILENO ? stdout_ : stderr_;
  return file.empty() ? fallback : file;
}

// Runs in the child, and must not allocate. Returns the step that failed, or null.
const char* ProcessImage::restore_settings() const {
  ::umask(umask_);
  for (std::size_t i = 0; i < limits_.size(); ++i) {
    const auto resource = static_cast<decltype(RLIMIT_CPU)>(i);
    if (::setrlimit(resource, &limits_[i]) == 0) continue;
    rlimit allowed{};  // only root can raise a hard limit, and the soft limit is the one in force
    ::getrlimit(resource, &allowed);
    allowed.rlim_cur = limits_[i].rlim_cur;
    if (::setrlimit(resource, &allowed) != 0) return "cannot restore the resource limits";
  }
  ::setpriority(PRIO_PROCESS, 0, priority_);
  if (cpus_) ::sched_setaffinity(0, sizeof *cpus_, &*cpus_);
  const bool has_groups = ::setgroups(groups_.size(), groups_.data()) == 0 || user_ == ::geteuid();
  if (!has_groups || ::setregid(real_group_, group_) != 0 || ::setreuid(real_user_, user_) != 0) {
    return "cannot restore the user and groups";
  }
  if (forbids_new_privileges_) ::prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0);
  return nullptr;
}

pid_t ProcessImage::start(const std::string& fallback_output) const {
  const Descriptor in(::open("/dev/null", O_RDONLY | O_CLOEXEC));
  const Descriptor out = open_output(output(STDOUT_FILENO, fallback_output));
  const Descriptor err = open_output(output(STDERR_FILENO, fallback_output));
  return start_subprocess({.argv = command_,
                           .program = program_,
                           .directory = start_directory_,
                           .environment = environment_,
                           .stdio = {in.number(), out.number(), err.number()},
                           .group = ProcessGroup::new_session,
                           .default_signals = {SIGPIPE, SIGINT, SIGTERM, SIGHUP},
                           .before_exec = [this] { return restore_settings(); }});
}

}  // namespace ordeal::tools
