// Generates the files of /proc and /sys that describe the machine as a whole. It has one processor,
// and its programs are in the root of a cgroup v2 hierarchy without limits.
// Sources: proc(5), cgroups(7), and Documentation/admin-guide/sysctl/ of Linux.

#include <algorithm>
#include <sstream>

#include "sim/process/code/instruction.hpp"
#include "sim/process/platform/machine.hpp"
#include "sim/process/platform/vdso.hpp"
#include "sim/process/procfs/procfs.hpp"

namespace ordeal::sim::process::procfs {
namespace {

// The processor

user_regs_struct cpuid_leaf(std::uint32_t number) {
  user_regs_struct registers{};
  registers.rax = number;
  emulate_cpuid(registers);
  return registers;
}

// Returns the names of the set bits. `names` begins with that of bit 0; "-" stands for none.
std::string feature_names(std::uint64_t bits, const char* names) {
  std::istringstream words(names);
  std::string text;
  for (std::string name; words >> name; bits >>= 1) {
    if ((bits & 1) != 0 && name != "-") text += ' ' + name;
  }
  return text;
}

// The features depend on the host. The rest must agree with emulate_cpuid(), as must the caches.
std::string processor_text(System&, const Location&) {
  const user_regs_struct basic = cpuid_leaf(1), extended = cpuid_leaf(0x80000001);
  return "processor\t: 0\nvendor_id\t: AuthenticAMD\ncpu family\t: 23\nmodel\t\t: 49\n"
         "model name\t: Ordeal virtual processor\nstepping\t: 0\ncpu MHz\t\t: 2000.000\n"
         "cache size\t: 512 KB\nphysical id\t: 0\nsiblings\t: 1\ncore id\t\t: 0\ncpu cores\t: 1\n"
         "apicid\t\t: 0\ninitial apicid\t: 0\nfpu\t\t: yes\nfpu_exception\t: yes\n"
         "cpuid level\t: 13\nwp\t\t: yes\nflags\t\t:" +
         feature_names(basic.rdx,
                       "fpu vme de pse tsc msr pae mce cx8 apic - sep mtrr pge mca cmov pat pse36 "
                       "- clflush - - - mmx fxsr sse sse2") +
         feature_names(extended.rdx >> 11, "syscall - - - - - - - - nx - - - - - - rdtscp - lm") +
         " constant_tsc nopl nonstop_tsc cpuid" +
         feature_names(basic.rcx,
                       "pni pclmulqdq - - - - - - - ssse3 - - fma cx16 - - - - - sse4_1 sse4_2 - "
                       "movbe popcnt - aes xsave - avx f16c") +
         feature_names(extended.rcx, "lahf_lm - - - - abm") +
         feature_names(cpuid_leaf(7).rbx, "- - - bmi1 - avx2 - - bmi2") +
         "\nbugs\t\t:\nbogomips\t: 4000.00\nclflush size\t: 64\ncache_alignment\t: 64\n"
         "address sizes\t: 48 bits physical, 48 bits virtual\npower management:\n\n";
}

// Processor time

// Returns the processor time of all processes that have ever run on the node.
Duration busy_time(System& system) {
  Duration total{};
  for (const Process& process : system.kernel.tasks.processes()) total += process.processor_time;
  for (const auto& [id, ended] : system.kernel.tasks.ended_processes) total += ended.processor_time;
  return total;
}

long running_threads(System& system) {
  return std::ranges::count_if(system.kernel.tasks.threads(), &Thread::is_running);
}

std::string machine_stat(System& system, const Location&) {
  const Duration busy = busy_time(system);
  const std::string times = printed("%ld 0 0 %ld 0 0 0 0 0 0\n", busy / kClockTick,
                                    (system.kernel.clock.monotonic() - busy) / kClockTick);
  return "cpu  " + times + "cpu0 " + times +
         printed(
             "intr 0\nctxt 0\nbtime %ld\nprocesses %zu\nprocs_running %ld\nprocs_blocked 0\n",
             (system.kernel.clock.wall() - system.kernel.clock.monotonic()) /
                 std::chrono::seconds(1),
             system.kernel.tasks.processes().size() + system.kernel.tasks.ended_processes.size(),
             running_threads(system)) +
         "softirq 0 0 0 0 0 0 0 0 0 0 0\n";
}

std::string uptime(System& system, const Location&) {
  const long up = system.kernel.clock.monotonic() / kClockTick,
             idle = up - busy_time(system) / kClockTick;
  return printed("%ld.%02ld %ld.%02ld\n", up / 100, up % 100, idle / 100, idle % 100);
}

std::string load_average(System& system, const Location&) {
  return printed("0.00 0.00 0.00 %ld/%zu %d\n", running_threads(system),
                 system.kernel.tasks.threads().size() + 1, system.kernel.tasks.threads().back().id);
}

std::string cgroup_processor_use(System& system, const Location&) {
  const long used_us = busy_time(system) / std::chrono::microseconds(1);
  return printed("usage_usec %ld\nuser_usec %ld\nsystem_usec 0\n", used_us, used_us) +
         "nr_periods 0\nnr_throttled 0\nthrottled_usec 0\n";
}

std::string cgroup_processes(System& system, const Location&) {
  std::string text = "1\n";
  for (const Process& process : system.kernel.tasks.processes())
    text += printed("%d\n", process.id);
  return text;
}

std::string cgroup_thread_count(System& system, const Location&) {
  return printed("%zu\n", system.kernel.tasks.threads().size() + 1);
}

// Memory

std::string memory_sizes(System&, const Location&) {
  // clang-format off
  constexpr std::pair<const char*, std::uint64_t> kSizes[] = {
      {"MemTotal:", kMemoryKib}, {"MemFree:", kFreeMemoryKib}, {"MemAvailable:", kFreeMemoryKib},
      {"Buffers:", 0}, {"Cached:", 0}, {"SwapCached:", 0}, {"Active:", kUsedMemoryKib},
      {"Inactive:", 0}, {"Active(anon):", kUsedMemoryKib}, {"Inactive(anon):", 0},
      {"Active(file):", 0}, {"Inactive(file):", 0}, {"Unevictable:", 0}, {"Mlocked:", 0},
      {"SwapTotal:", 0}, {"SwapFree:", 0}, {"Dirty:", 0}, {"Writeback:", 0},
      {"AnonPages:", kUsedMemoryKib}, {"Mapped:", 0}, {"Shmem:", 0}, {"Slab:", 0},
      {"SReclaimable:", 0}, {"SUnreclaim:", 0}, {"KernelStack:", 0}, {"PageTables:", 0},
      {"CommitLimit:", kMemoryKib / 2}, {"Committed_AS:", kUsedMemoryKib}, {"AnonHugePages:", 0}};
  // clang-format on
  std::string text;
  for (const auto& [name, size_kib] : kSizes) text += printed("%-16s%8lu kB\n", name, size_kib);
  return text +
         "HugePages_Total:       0\nHugePages_Free:        0\nHugePages_Rsvd:        0\n"
         "HugePages_Surp:        0\nHugepagesize:       2048 kB\n";
}

std::string memory_counters(System&, const Location&) {
  return printed("nr_free_pages %lu\n", kFreeMemoryKib * 1024 / kPageBytes) +
         "nr_dirty 0\nnr_writeback 0\npgpgin 0\npgpgout 0\npswpin 0\npswpout 0\npgfault 0\n"
         "pgmajfault 0\noom_kill 0\n";
}

std::string cgroup_memory_use(System&, const Location&) {
  return printed("%lu\n", kUsedMemoryKib * 1024);
}

std::string cgroup_memory_details(System&, const Location&) {
  const std::uint64_t used_bytes = kUsedMemoryKib * 1024;
  return printed("anon %lu\nfile 0\nkernel 0\nshmem 0\nfile_mapped 0\nfile_dirty 0\n", used_bytes) +
         printed("inactive_anon 0\nactive_anon %lu\ninactive_file 0\nactive_file 0\n", used_bytes) +
         "unevictable 0\n";
}

// Names

std::string version(System&, const Location&) {
  return printed("Linux version %s (ordeal@ordeal) (gcc) %s\n", kKernelRelease, kKernelVersion);
}

std::string host_name(System& system, const Location&) { return system.kernel.node.name() + '\n'; }

// A UUID of version 4; see RFC 9562.
std::string random_uuid(System& system, const Location&) {
  std::string text;
  for (const char byte : system.kernel.random.bytes(16)) text += printed("%02x", byte & 0xff);
  text[12] = '4';
  text[16] = "89ab"[text[16] & 3];
  for (const std::size_t position : {20U, 16U, 12U, 8U}) text.insert(position, 1, '-');
  return text + '\n';
}

std::string boot_id(System& system, const Location& location) {
  if (system.kernel.boot_id.empty()) system.kernel.boot_id = random_uuid(system, location);
  return system.kernel.boot_id;
}

#define CPU "/sys/devices/system/cpu/"
#define CACHE(index, level, type, size, ways, sets)                                              \
  {CPU "cpu0/cache/" index "/coherency_line_size", "64"},                                        \
      {CPU "cpu0/cache/" index "/level", level},                                                 \
      {CPU "cpu0/cache/" index "/number_of_sets", sets},                                         \
      {CPU "cpu0/cache/" index "/shared_cpu_list", "0"},                                         \
      {CPU "cpu0/cache/" index "/shared_cpu_map", "1"}, {CPU "cpu0/cache/" index "/size", size}, \
      {CPU "cpu0/cache/" index "/type", type}, {                                                 \
    CPU "cpu0/cache/" index "/ways_of_associativity", ways                                       \
  }

constexpr Entry kMachineEntries[] = {
    {"/proc/bus", Kind::absent},
    {"/proc/cgroups",
     "#subsys_name\thierarchy\tnum_cgroups\tenabled\ncpuset\t0\t1\t1\ncpu\t0\t1\t1\n"
     "cpuacct\t0\t1\t1\nblkio\t0\t1\t1\nmemory\t0\t1\t1\npids\t0\t1\t1"},
    {"/proc/cmdline", "root=/dev/vda ro"},
    {"/proc/config.gz", Kind::absent},
    {"/proc/cpuinfo", processor_text},
    {"/proc/devices", "Character devices:\n  1 mem\n  5 /dev/tty\n\nBlock devices:\n254 virtblk"},
    {"/proc/diskstats",
     " 254       0 vda 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0\n"
     " 254      16 vdb 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0"},
    {"/proc/filesystems", "nodev\tsysfs\nnodev\ttmpfs\nnodev\tproc\nnodev\tcgroup2\n\text4"},
    {"/proc/interrupts", "           CPU0"},
    {"/proc/kallsyms", Kind::absent},
    {"/proc/loadavg", load_average},
    {"/proc/meminfo", memory_sizes},
    {"/proc/modules", Kind::absent},
    {"/proc/partitions",
     "major minor  #blocks  name\n\n 254        0   67108864 vda\n 254       16   67108864 vdb"},
    {"/proc/pressure", Kind::absent},
    {"/proc/slabinfo", Kind::absent},
    {"/proc/stat", machine_stat},
    {"/proc/swaps", "Filename\t\t\t\tType\t\tSize\t\tUsed\t\tPriority"},
    {"/proc/tty/drivers", "/dev/tty             /dev/tty        5       0 system:/dev/tty"},
    {"/proc/uptime", uptime},
    {"/proc/version", version},
    {"/proc/vmstat", memory_counters},
    {"/proc/zoneinfo", Kind::absent},

    {"/proc/sys/fs/aio-max-nr", "1048576"},
    {"/proc/sys/fs/aio-nr", "0"},
    {"/proc/sys/fs/file-max", "1048576"},
    {"/proc/sys/fs/file-nr", "0\t0\t1048576"},
    {"/proc/sys/fs/inotify/max_queued_events", "16384"},
    {"/proc/sys/fs/inotify/max_user_instances", "128"},
    {"/proc/sys/fs/inotify/max_user_watches", "65536"},
    {"/proc/sys/fs/nr_open", "1048576"},
    {"/proc/sys/fs/pipe-max-size", "1048576"},
    {"/proc/sys/kernel/cap_last_cap", "40"},
    {"/proc/sys/kernel/core_pattern", "core"},
    {"/proc/sys/kernel/core_uses_pid", "0"},
    {"/proc/sys/kernel/domainname", "(none)"},
    {"/proc/sys/kernel/hostname", host_name},
    {"/proc/sys/kernel/ngroups_max", "65536"},
    {"/proc/sys/kernel/osrelease", kKernelRelease},
    {"/proc/sys/kernel/ostype", "Linux"},
    {"/proc/sys/kernel/overflowgid", "65534"},
    {"/proc/sys/kernel/overflowuid", "65534"},
    {"/proc/sys/kernel/pid_max", "4194304"},
    {"/proc/sys/kernel/random/boot_id", boot_id},
    {"/proc/sys/kernel/random/entropy_avail", "256"},
    {"/proc/sys/kernel/random/poolsize", "256"},
    {"/proc/sys/kernel/random/uuid", random_uuid},
    {"/proc/sys/kernel/randomize_va_space", "0"},
    {"/proc/sys/kernel/sem", "32000\t1024000000\t500\t32000"},
    {"/proc/sys/kernel/shmall", "18446744073692774399"},
    {"/proc/sys/kernel/shmmax", "18446744073692774399"},
    {"/proc/sys/kernel/shmmni", "4096"},
    {"/proc/sys/kernel/threads-max", "32768"},
    {"/proc/sys/kernel/version", kKernelVersion},
    {"/proc/sys/vm/dirty_background_ratio", "10"},
    {"/proc/sys/vm/dirty_expire_centisecs", "3000"},
    {"/proc/sys/vm/dirty_ratio", "20"},
    {"/proc/sys/vm/max_map_count", "1048576"},
    {"/proc/sys/vm/min_free_kbytes", "67584"},
    {"/proc/sys/vm/mmap_min_addr", "65536"},
    {"/proc/sys/vm/nr_hugepages", "0"},
    {"/proc/sys/vm/overcommit_memory", "1"},
    {"/proc/sys/vm/overcommit_ratio", "50"},
    {"/proc/sys/vm/swappiness", "0"},
    {"/proc/sys/vm/zone_reclaim_mode", "0"},

    {"/sys/block/vda/queue/rotational", "0"},
    {"/sys/block/vdb/queue/rotational", "0"},
    {"/sys/devices/system/clocksource/clocksource0/available_clocksource", "tsc"},
    {"/sys/devices/system/clocksource/clocksource0/current_clocksource", "tsc"},
    CACHE("index0", "1", "Data", "32K", "8", "64"),
    CACHE("index1", "1", "Instruction", "32K", "8", "64"),
    CACHE("index2", "2", "Unified", "512K", "8", "1024"),
    CACHE("index3", "3", "Unified", "8192K", "8", "16384"),
    {CPU "cpu0/topology/core_cpus", "1"},
    {CPU "cpu0/topology/core_cpus_list", "0"},
    {CPU "cpu0/topology/core_id", "0"},
    {CPU "cpu0/topology/core_siblings", "1"},
    {CPU "cpu0/topology/core_siblings_list", "0"},
    {CPU "cpu0/topology/physical_package_id", "0"},
    {CPU "cpu0/topology/thread_siblings", "1"},
    {CPU "cpu0/topology/thread_siblings_list", "0"},
    {CPU "kernel_max", "63"},
    {CPU "online", "0"},
    {CPU "possible", "0"},
    {CPU "present", "0"},
    {"/sys/fs/cgroup/cgroup.controllers", "cpuset cpu io memory pids"},
    {"/sys/fs/cgroup/cgroup.procs", cgroup_processes},
    {"/sys/fs/cgroup/cgroup.subtree_control", ""},
    {"/sys/fs/cgroup/cpu.max", "max 100000"},
    {"/sys/fs/cgroup/cpu.stat", cgroup_processor_use},
    {"/sys/fs/cgroup/cpu.weight", "100"},
    {"/sys/fs/cgroup/cpuset.cpus", "0"},
    {"/sys/fs/cgroup/cpuset.cpus.effective", "0"},
    {"/sys/fs/cgroup/cpuset.mems", "0"},
    {"/sys/fs/cgroup/cpuset.mems.effective", "0"},
    {"/sys/fs/cgroup/io.stat", ""},
    {"/sys/fs/cgroup/memory.current", cgroup_memory_use},
    {"/sys/fs/cgroup/memory.high", "max"},
    {"/sys/fs/cgroup/memory.low", "0"},
    {"/sys/fs/cgroup/memory.max", "max"},
    {"/sys/fs/cgroup/memory.stat", cgroup_memory_details},
    {"/sys/fs/cgroup/memory.swap.current", "0"},
    {"/sys/fs/cgroup/memory.swap.max", "max"},
    {"/sys/fs/cgroup/pids.current", cgroup_thread_count},
    {"/sys/fs/cgroup/pids.max", "max"},
    {"/sys/kernel/mm/transparent_hugepage/defrag", "always defer defer+madvise madvise [never]"},
    {"/sys/kernel/mm/transparent_hugepage/enabled", "always madvise [never]"},
    {"/sys/kernel/mm/transparent_hugepage/hpage_pmd_size", "2097152"},
    {"/sys/kernel/mm/transparent_hugepage/khugepaged/max_ptes_none", "511"},
};

#undef CACHE
#undef CPU

}  // namespace

std::span<const Entry> machine_entries() { return kMachineEntries; }

}  // namespace ordeal::sim::process::procfs
