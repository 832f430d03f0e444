#include "sim/process/procfs/procfs.hpp"

#include <algorithm>
#include <charconv>
#include <cstdarg>
#include <cstdio>
#include <filesystem>

#include "sim/process/fs/file_events.hpp"
#include "sim/process/fs/inotify.hpp"
#include "sim/process/kernel/job_control.hpp"
#include "sim/process/kernel/special_files.hpp"
#include "sim/process/system/path_argument.hpp"

namespace ordeal::sim::process::procfs {
namespace {

constexpr Entry kImpliedFolder{"", Kind::folder};
constexpr std::string_view kProcessFolder = "/proc/PID";

std::string parent_of(const std::string& path) { return path.substr(0, path.rfind('/')); }

bool is_within(std::string_view path, std::string_view folder) {
  return path.starts_with(folder) && (path.size() == folder.size() || path[folder.size()] == '/');
}

// By key. A folder precedes its entries.
const std::map<std::string, const Entry*>& table() {
  static const auto all = [] {
    std::map<std::string, const Entry*> entries;
    for (const auto area : {machine_entries, network_entries, process_entries}) {
      for (const Entry& entry : area()) {
        const bool is_new = entries.emplace(entry.key, &entry).second;
        require(is_new, "no generated file is in the table twice");
        for (std::string key = parent_of(entry.key); !key.empty(); key = parent_of(key))
          entries.emplace(key, &kImpliedFolder);
      }
    }
    return entries;
  }();
  return all;
}

// Removes `prefix` and the number that follows it from `rest`, and returns the number. Returns 0 if
// `rest` does not begin with them.
pid_t take_id(std::string_view& rest, std::string_view prefix) {
  if (!rest.starts_with(prefix)) return 0;
  pid_t id = 0;
  const char* end = std::from_chars(rest.data() + prefix.size(), rest.data() + rest.size(), id).ptr;
  if (id <= 0) return 0;
  rest.remove_prefix(static_cast<std::size_t>(end - rest.data()));
  return id;
}

// The kernel also knows the processes that are not traced: zombies, and the first of the sandbox.
bool has_owner(System& system, const Location& location) {
  if (location.process == 0) return true;
  const std::string path = location.key == kDescriptorInfoKey
                               ? location.path
                               : printed("/proc/%d/task/%d", location.process, location.task());
  return ::access(system.kernel.sandbox.outside_path(path).c_str(), F_OK) == 0;
}

// The longest prefix of the key that is in the table decides.
Kind kind_of_key(const std::string& key) {
  for (std::string prefix = key; !prefix.empty(); prefix = parent_of(prefix)) {
    const auto found = table().find(prefix);
    if (found == table().end()) continue;
    const Kind kind = found->second->kind;
    if (prefix == key || kind == Kind::link || kind == Kind::absent) return kind;
    return prefix == "/proc/PID/fd" ? Kind::link : Kind::missing;
  }
  return Kind::missing;
}

// Returns the entries of a folder of the kernel that are numbers: processes, threads, descriptors.
std::set<int> numbered_entries(System& system, const std::string& folder) {
  std::set<int> numbers;
  std::error_code ignored;
  for (const auto& entry :
       std::filesystem::directory_iterator(system.kernel.sandbox.outside_path(folder), ignored)) {
    if (const int number = number_at_end(entry.path()); number >= 0) numbers.insert(number);
  }
  return numbers;
}

}  // namespace

std::optional<Location> locate(System& system, const Thread& caller, std::string path,
                               bool follows) {
  if (!is_within(path, "/proc") && !is_within(path, "/sys")) return std::nullopt;
  const std::string own = printed("/proc/%d", caller.process.id);
  const std::pair<std::string_view, std::string> links[] = {
      {"/proc/mounts", own + "/mounts"},
      {"/proc/net", own + "/net"},
      {"/proc/self", own},
      {"/proc/thread-self", own + printed("/task/%d", caller.id)}};
  for (const auto& [link, target] : links) {
    if (is_within(path, link) && (follows || path != link)) path.replace(0, link.size(), target);
  }
  Location location{path, path};
  std::string_view rest = path;
  location.process = take_id(rest, "/proc/");
  if (location.process != 0) {
    location.thread = take_id(rest, "/task/");
    location.key = std::string(kProcessFolder).append(rest);
    if (rest.starts_with("/fdinfo/")) location.key = kDescriptorInfoKey;
  }
  const bool is_pattern = is_within(path, kProcessFolder);
  const bool is_nested = location.thread != 0 && is_within(rest, "/task");
  if (!is_pattern && !is_nested && has_owner(system, location))
    location.kind = kind_of_key(location.key);
  return location;
}

std::optional<std::string> generate(System& system, const Location& file) {
  if (!has_owner(system, file)) return std::nullopt;
  if (const Thread* thread = system.kernel.tasks.find_thread(file.task())) {
    const auto written = thread->proc_settings.find(file.key);
    if (written != thread->proc_settings.end()) return written->second + '\n';
  }
  const Entry& entry = *table().at(file.key);
  if (entry.generator != nullptr) return entry.generator(system, file);
  return std::string(entry.text) + (*entry.text != '\0' ? "\n" : "");
}

std::vector<FolderEntry> list(System& system, const Location& folder) {
  std::vector<FolderEntry> entries = {{".", Kind::folder}, {"..", Kind::folder}};
  for (const auto& [key, entry] : table()) {
    if (parent_of(key) != folder.key || entry->kind == Kind::absent) continue;
    if (key == kProcessFolder || key == kDescriptorInfoKey) continue;
    if (folder.thread != 0 && key == "/proc/PID/task") continue;
    entries.push_back({key.substr(folder.key.size() + 1), entry->kind});
  }
  const Kind numbered = folder.key == "/proc/PID/fd"       ? Kind::link
                        : folder.key == "/proc/PID/fdinfo" ? Kind::file
                                                           : Kind::folder;
  for (const int number : numbered_entries(system, folder.path))
    entries.push_back({std::to_string(number), numbered});
  return entries;
}

std::string link_text(File& file, ino_t inode) {
  if (dynamic_cast<Epoll*>(&file) != nullptr) return "anon_inode:[eventpoll]";
  if (dynamic_cast<EventFile*>(&file) != nullptr) return "anon_inode:[eventfd]";
  if (dynamic_cast<Inotify*>(&file) != nullptr) return "anon_inode:inotify";
  if (dynamic_cast<PidFile*>(&file) != nullptr) return "anon_inode:[pidfd]";
  if (dynamic_cast<TimerFile*>(&file) != nullptr) return "anon_inode:[timerfd]";
  return printed("%s:[%lu]", file.type() == S_IFSOCK ? "socket" : "pipe", inode);
}

ino_t inode_of(const std::string& path) { return (hash_bytes(path) >> 33) + 1; }

ino_t inode_of(System& system, const Thread& owner, int descriptor) {
  return system.file_system.metadata.of(status_of(owner.tracee, descriptor)).number;
}

void create_empty_files(const std::string& folder) {
  for (const auto& [key, entry] : table()) {
    if (!is_within(key, folder) || key == folder || entry->kind == Kind::absent) continue;
    checked(entry->kind == Kind::folder ? ::mkdir(key.c_str(), 0755)
                                        : ::mknod(key.c_str(), S_IFREG | 0444, 0),
            "create the files of /proc and /sys");
  }
}

int number_at_end(const std::string& path) {
  int number = -1;
  std::from_chars(path.data() + path.rfind('/') + 1, path.data() + path.size(), number);
  return number;
}

std::string printed(const char* format, ...) {
  char* text = nullptr;
  std::va_list arguments;
  va_start(arguments, format);
  const int size = ::vasprintf(&text, format, arguments);
  va_end(arguments);
  std::string result(text, static_cast<std::size_t>(checked(size, "format a generated file")));
  std::free(text);
  return result;
}

std::string kernel_text(System& system, const std::string& path) {
  const Descriptor file = system.kernel.sandbox.open(path, O_RDONLY);
  std::string text;
  char chunk[4096];
  for (ssize_t size = 0; (size = ::read(file.number(), chunk, sizeof chunk)) > 0;)
    text.append(chunk, static_cast<std::size_t>(size));
  return text;
}

}  // namespace ordeal::sim::process::procfs
