// Generates the files of /proc that describe one process or thread. Facts that only the kernel
// keeps, such as the signal masks, are copied from its files field by field, so that a newer kernel
// adds nothing. Sources: proc_pid_stat(5), proc_pid_status(5), proc_pid_maps(5), and their
// siblings.

#include <elf.h>
#include <sys/sysmacros.h>

#include <algorithm>
#include <cstdio>
#include <iterator>
#include <sstream>

#include "sim/process/fs/inotify.hpp"
#include "sim/process/platform/machine.hpp"
#include "sim/process/procfs/procfs.hpp"
#include "sim/process/system/call.hpp"

namespace ordeal::sim::process::procfs {
namespace {

constexpr std::uint64_t kVirtualPages = kVirtualSizeKib * 1024 / kPageBytes;
constexpr std::uint64_t kResidentPages = kResidentSizeKib * 1024 / kPageBytes;

std::string kernel_file(System& system, const Location& location, const char* name) {
  return kernel_text(system,
                     printed("/proc/%d/task/%d/%s", location.process, location.task(), name));
}

// The first process of the sandbox is a copy of the tracer, so nothing of it is shown.
std::string copied(System& system, const Location& location) {
  return location.process == 1 ? "" : kernel_text(system, location.path);
}

std::string kernel_name(System& system, const Location& location) {
  return kernel_file(system, location, "comm");
}

// The state of a thread, or of a process, which may also be a zombie or the first of the sandbox.
struct Task {
  Task(System& system, const Location& location)
      : thread(system.kernel.tasks.find_thread(location.task())) {
    Location name_file = location;
    name_file.key = kThreadNameKey;
    name = generate(system, name_file).value_or("");
    if (!name.empty()) name.pop_back();
    const std::string text = kernel_file(system, location, "stat");
    std::istringstream rest(text.substr(text.rfind(')') + 1));
    fields.insert(fields.end(), std::istream_iterator<std::string>(rest), {});
    fields.resize(53, "0");
    if (thread != nullptr) {
      describe(*thread, location.thread != 0);
    } else if (const auto ended = system.kernel.tasks.ended_processes.find(location.process);
               ended != system.kernel.tasks.ended_processes.end()) {
      state = "Z (zombie)";
      times = ended->second;
    }
  }

  void describe(const Thread& live, bool is_one_thread) {
    const Process& process = live.process;
    state = live.has_exited        ? "Z (zombie)"
            : process.is_stopped   ? "T (stopped)"
            : live.wait.is_syncing ? "D (disk sleep)"
            : live.is_running()    ? "R (running)"
                                   : "S (sleeping)";
    times = process.times();
    if (is_one_thread) times.processor_time = live.processor_time;
    priority = live.priority;
  }

  const Thread* thread;  // Null if the process is not traced.
  std::string name;
  std::string state = "S (sleeping)";
  ProcessTimes times;
  Priority priority;
  std::vector<std::string> fields{3};  // The kernel's, by their numbers in proc_pid_stat(5).
};

std::string task_stat(System& system, const Location& location) {
  const Task task(system, location);
  std::vector<std::string> fields(task.fields.size(), "0");
  // The parent, the group, the session, the number of threads and the exit signal.
  for (const std::size_t number : {4U, 5U, 6U, 20U, 38U}) fields[number] = task.fields[number];
  if (task.thread != nullptr) {  // Signal masks, and the addresses of the segments.
    for (const std::size_t number :
         {26U, 27U, 28U, 31U, 32U, 33U, 34U, 45U, 46U, 47U, 48U, 49U, 50U, 51U})
      fields[number] = task.fields[number];
    fields[23] = std::to_string(kVirtualSizeKib * 1024);
    fields[24] = std::to_string(kResidentPages);
  }
  // The exit status. That of a live thread would show the stops of ptrace(2).
  if (task.thread == nullptr && task.state[0] == 'Z') fields[52] = task.fields[52];
  fields[8] = "-1";  // There is no terminal.
  fields[14] = std::to_string(task.times.processor_time / kClockTick);
  fields[16] = std::to_string(task.times.children_time / kClockTick);
  fields[18] = std::to_string(20 + task.priority.nice);
  fields[19] = std::to_string(task.priority.nice);
  fields[22] = std::to_string(task.times.started / kClockTick);
  fields[25] = std::to_string(UINT64_MAX);
  fields[41] = std::to_string(task.priority.policy);
  std::string text = printed("%d (%s) %c", location.task(), task.name.c_str(), task.state[0]);
  for (std::size_t number = 4; number < fields.size(); ++number) text += ' ' + fields[number];
  return text + '\n';
}

std::string task_status(System& system, const Location& location) {
  const Task task(system, location);
  const std::string original = kernel_file(system, location, "status");
  std::string text = "Name:\t" + task.name + '\n';
  const auto copy = [&](std::initializer_list<std::string> names) {
    for (const std::string& name : names) {
      const std::size_t at = original.find('\n' + name + ":\t");
      if (at != std::string::npos)
        text += original.substr(at + 1, original.find('\n', at + 1) - at);
    }
  };
  copy({"Umask"});
  text += "State:\t" + task.state + '\n';
  copy({"Tgid", "Pid", "PPid"});
  const auto [user, group] = ids_of_process(system.kernel, location.process);
  text += printed("TracerPid:\t0\nUid:\t%u\t%u\t%u\t%u\n", user, user, user, user) +
          printed("Gid:\t%u\t%u\t%u\t%u\n", group, group, group, group);
  if (location.process != 1) copy({"FDSize"});  // That of the first process is the tracer's.
  text += "Groups:\t \n";
  copy({"NStgid", "NSpid", "NSpgid", "NSsid"});
  // clang-format off
  constexpr std::pair<const char*, std::uint64_t> kSizes[] = {
      {"VmPeak", kVirtualSizeKib}, {"VmSize", kVirtualSizeKib}, {"VmLck", 0}, {"VmPin", 0},
      {"VmHWM", kResidentSizeKib}, {"VmRSS", kResidentSizeKib}, {"RssAnon", kResidentSizeKib},
      {"RssFile", 0}, {"RssShmem", 0}, {"VmData", kResidentSizeKib}, {"VmStk", 132}, {"VmExe", 0},
      {"VmLib", 0}, {"VmPTE", 0}, {"VmSwap", 0}};
  // clang-format on
  for (const auto& [name, size_kib] : kSizes) {
    if (task.thread != nullptr) text += printed("%s:\t%8lu kB\n", name, size_kib);
  }
  copy({"Threads", "SigPnd", "ShdPnd", "SigBlk", "SigIgn", "SigCgt"});
  return text +
         "CapInh:\t0000000000000000\nCapPrm:\t0000000000000000\nCapEff:\t0000000000000000\n"
         "CapBnd:\t000001ffffffffff\nCapAmb:\t0000000000000000\nNoNewPrivs:\t1\nSeccomp:\t0\n"
         "Cpus_allowed:\t1\nCpus_allowed_list:\t0\nMems_allowed:\t1\nMems_allowed_list:\t0\n"
         "voluntary_ctxt_switches:\t0\nnonvoluntary_ctxt_switches:\t0\n";
}

std::string scheduler_times(System& system, const Location& location) {
  return printed("%ld 0 0\n", Task(system, location).times.processor_time.count());
}

std::string command_line(System& system, const Location& location) {
  return location.process == 1 ? std::string("init") + '\0' : copied(system, location);
}

std::string limits(System& system, const Location& location) {
  return kernel_file(system, location, "limits");
}

std::string descriptor_info(System& system, const Location& location) {
  long position = 0;
  unsigned flags = 0;
  std::string watches;
  std::sscanf(copied(system, location).c_str(), "pos: %ld flags: %o", &position, &flags);
  if (const Thread* thread = system.kernel.tasks.find_thread(location.task())) {
    const auto& files = thread->process.files;
    const auto found = files.find(number_at_end(location.path));
    if (found != files.end() && found->second->type() != 0)
      flags = (flags & O_CLOEXEC) | static_cast<unsigned>(found->second->flags);
    const File* file = found != files.end() ? found->second.get() : nullptr;
    if (const auto* instance = dynamic_cast<const Inotify*>(file))
      watches = instance->watches_text();
  }
  return printed("pos:\t%ld\nflags:\t0%o\nmnt_id:\t1\n", position, flags) + watches;
}

// All children are listed under the first thread.
std::string children(System& system, const Location& location) {
  std::string text;
  for (const Process& process : system.kernel.tasks.processes()) {
    if (std::max(process.parent, 1) == location.task()) text += printed("%d ", process.id);
  }
  return text;
}

// Memory

std::string memory_pages(System& system, const Location& location) {
  if (system.kernel.tasks.find_thread(location.task()) == nullptr) return "0 0 0 0 0 0 0\n";
  return printed("%lu %lu 0 0 0 %lu 0\n", kVirtualPages, kResidentPages, kResidentPages);
}

std::string resident_sizes(std::uint64_t size_kib) {
  std::string text;
  for (const char* name : {"Rss:", "Pss:", "Private_Dirty:", "Referenced:", "Anonymous:"})
    text += printed("%-16s%8lu kB\n", name, size_kib);
  for (const char* name :
       {"Shared_Clean:", "Shared_Dirty:", "Private_Clean:", "AnonHugePages:", "Swap:", "Locked:"})
    text += printed("%-16s%8d kB\n", name, 0);
  return text;
}

// Returns e.g. "fe:00 12". The kernel's numbers differ from those of stat(2) on an overlay.
std::string mapped_file_numbers(System& system, const MemoryRegion& region) {
  struct stat real {};
  if (::stat(system.kernel.sandbox.outside_path(region.path).c_str(), &real) !=
      0) {  // It is deleted.
    real.st_dev = region.device;
    real.st_ino = region.inode;
  }
  const dev_t device = system.kernel.sandbox.device_number(real.st_dev);
  return printed("%02x:%02x %lu", major(device), minor(device),
                 system.file_system.metadata.of(real).number);
}

// Leaves out the kernel's vDSO, whose layout depends on its version.
template <bool kHasSizes>
std::string mappings(System& system, const Location& location) {
  const Thread* thread = system.kernel.tasks.find_thread(location.task());
  if (thread == nullptr) return "";
  std::string text;
  for (const MemoryRegion& region : thread->tracee.regions()) {
    if (region.path.starts_with("[v")) continue;
    const std::string name = region.path == kClockFile ? "[vvar]" : region.path;
    const std::string numbers =
        name.starts_with('/') ? mapped_file_numbers(system, region) : "00:00 0";
    const std::string head = printed("%08lx-%08lx %s %08lx %s ", region.begin, region.end,
                                     region.access.c_str(), region.offset, numbers.c_str());
    text += name.empty() ? head + '\n' : printed("%-73s%s\n", head.c_str(), name.c_str());
    if (kHasSizes)
      text += printed("Size:           %8lu kB\n", (region.end - region.begin) / 1024) +
              resident_sizes(0);
  }
  return text;
}

std::string mappings_total(System&, const Location&) {
  return "00400000-7ffffffff000 ---p 00000000 00:00 0 [rollup]\n" +
         resident_sizes(kResidentSizeKib);
}

// The kernel's copy lacks the tracer's changes, but shows where the vector is on the stack: the
// entry AT_RANDOM is the same in both, and it points to the end of the area to search.
std::string auxiliary_vector(System& system, const Location& location) {
  const Task task(system, location);
  const std::string original = copied(system, location);
  if (task.thread == nullptr) return "";
  std::vector<Elf64_auxv_t> entries(original.size() / sizeof(Elf64_auxv_t));
  original.copy(reinterpret_cast<char*>(entries.data()), entries.size() * sizeof(Elf64_auxv_t));
  const auto random = std::ranges::find(entries, std::uint64_t{AT_RANDOM}, &Elf64_auxv_t::a_type);
  const Address begin = std::stoul(task.fields[28]);
  if (random == entries.end() || random->a_un.a_val < begin) return "";
  std::string stack(random->a_un.a_val - begin, '\0');
  task.thread->tracee.read(begin, stack.data(), stack.size());
  const std::size_t found = stack.rfind(bytes_of(*random));
  const std::size_t offset = original.find(bytes_of(*random));
  if (found == std::string::npos || found < offset) return "";
  return stack.substr(found - offset, original.size());
}

// Mounts

struct Mount {
  const char* source;
  const char* path;
  const char* type;
  const char* access;
};

constexpr Mount kMounts[] = {
    {"/dev/vda", "/", "ext4", "ro"},      {"/dev/vdb", kDataFolder, "ext4", "rw"},
    {"proc", "/proc", "proc", "rw"},      {"sysfs", "/sys", "sysfs", "ro"},
    {"tmpfs", "/dev", "tmpfs", "rw"},     {"cgroup2", "/sys/fs/cgroup", "cgroup2", "ro"},
    {"tmpfs", "/dev/shm", "tmpfs", "rw"}, {"tmpfs", "/run", "tmpfs", "rw"},
    {"tmpfs", "/tmp", "tmpfs", "rw"},     {"tmpfs", "/var/log", "tmpfs", "rw"},
    {"tmpfs", "/var/tmp", "tmpfs", "rw"}};

template <bool kIsDetailed>
std::string mounts(System& system, const Location&) {
  std::string text;
  int id = 0;
  for (Mount mount : kMounts) {
    struct stat status {};
    if (::lstat(system.kernel.sandbox.outside_path(mount.path).c_str(), &status) != 0) continue;
    if (system.kernel.sandbox.has_image() && system.kernel.sandbox.is_data_device(status.st_dev)) {
      if (id != 0) continue;  // It is a folder of the root.
      mount = {"/dev/vdb", "/", "ext4", "rw"};
    }
    const bool is_in_sys = std::string_view(mount.path).starts_with("/sys");
    const dev_t device =
        is_in_sys ? kSysDevice : system.kernel.sandbox.device_number(status.st_dev);
    text += kIsDetailed ? printed("%d 1 %u:%u / %s %s,relatime - %s %s %s\n", ++id, major(device),
                                  minor(device), mount.path, mount.access, mount.type, mount.source,
                                  mount.access)
                        : printed("%s %s %s %s,relatime 0 0\n", mount.source, mount.path,
                                  mount.type, mount.access);
  }
  return text;
}

constexpr Entry kProcessEntries[] = {
    {"/proc/mounts", Kind::link},
    {"/proc/self", Kind::link},
    {"/proc/thread-self", Kind::link},
    {"/proc/PID/attr", Kind::absent},
    {"/proc/PID/auxv", auxiliary_vector},
    {"/proc/PID/cgroup", "0::/"},
    {"/proc/PID/children", children},
    {"/proc/PID/cmdline", command_line},
    {kThreadNameKey, kernel_name, Kind::setting},
    {"/proc/PID/coredump_filter", "00000033", Kind::setting},
    {"/proc/PID/cpuset", "/"},
    {"/proc/PID/cwd", Kind::link},
    {"/proc/PID/environ", copied},
    {"/proc/PID/exe", Kind::link},
    {"/proc/PID/fd", Kind::folder},
    {kDescriptorInfoKey, descriptor_info},
    {"/proc/PID/gid_map", "         0          0 4294967295"},
    {"/proc/PID/io",
     "rchar: 0\nwchar: 0\nsyscr: 0\nsyscw: 0\nread_bytes: 0\nwrite_bytes: 0\n"
     "cancelled_write_bytes: 0"},
    {"/proc/PID/limits", limits},
    {"/proc/PID/loginuid", Kind::absent},
    {"/proc/PID/maps", mappings<false>},
    {"/proc/PID/mountinfo", mounts<true>},
    {"/proc/PID/mounts", mounts<false>},
    {"/proc/PID/ns", Kind::absent},
    {"/proc/PID/numa_maps", Kind::absent},
    {"/proc/PID/oom_adj", "0", Kind::setting},
    {"/proc/PID/oom_score", "0"},
    {"/proc/PID/oom_score_adj", "0", Kind::setting},
    {"/proc/PID/pagemap", Kind::absent},
    {"/proc/PID/root", Kind::link},
    {"/proc/PID/sched", Kind::absent},
    {"/proc/PID/schedstat", scheduler_times},
    {"/proc/PID/smaps", mappings<true>},
    {"/proc/PID/smaps_rollup", mappings_total},
    {"/proc/PID/stat", task_stat},
    {"/proc/PID/statm", memory_pages},
    {"/proc/PID/status", task_status},
    {"/proc/PID/task", Kind::folder},
    {"/proc/PID/uid_map", "         0          0 4294967295"},
    {"/proc/PID/wchan", "0"},
};

}  // namespace

std::span<const Entry> process_entries() { return kProcessEntries; }

}  // namespace ordeal::sim::process::procfs
