#include "sim/process/system.hpp"

#include <fcntl.h>
#include <linux/futex.h>
#include <sys/mman.h>

#include <algorithm>
#include <filesystem>
#include <fstream>

#include "sim/process/call.hpp"
#include "sim/process/path_argument.hpp"
#include "sim/process/procfs.hpp"
#include "sim/process/sandbox_root.hpp"
#include "sim/process/sdk.hpp"
#include "sim/process/special_files.hpp"

namespace ordeal::sim::process {
namespace {

SandboxOptions sandbox_options(Node& node, const HostOptions& options) {
  std::string hosts;
  for (const bool is_v4 : {true, false}) {
    hosts += IpAddress::loopback(is_v4).text();
    hosts += is_v4 ? " localhost\n" : " localhost ip6-localhost ip6-loopback\n";
    for (std::uint32_t i = 0; i < node.world().node_count(); ++i) {
      hosts += IpAddress::of({i}, is_v4).text() + ' ' + node.world().node({i}).name() + '\n';
    }
  }
  for (const auto& [name, id] : options.aliases) hosts += address_text(id) + ' ' + name + '\n';
  const bool has_image = !options.files.image.empty();
  return {node.name(),
          hosts,
          options.visible_paths,
          options.mounts,
          seccomp_filter(has_image),
          package_folders(),
          options.files};
}

}  // namespace

bool Thread::is_running() const {
  return !has_exited && !process.is_stopped && (!is_blocked || is_spinning);
}

std::string name_of_thread(const Thread& thread) {
  const auto written = thread.proc_settings.find(procfs::kThreadNameKey);
  if (written != thread.proc_settings.end()) return written->second;
  std::string name;
  std::getline(std::ifstream(thread.tracee.proc_path("comm")), name);
  return name;
}

std::string thread_text(const Thread& thread) {
  return std::to_string(thread.id) + " (" + name_of_thread(thread) + ')';
}

System::System(Node& node, const HostOptions& options)
    : node_(node),
      options_(options),
      tracer_thread_(TracerThread::acquire()),
      sandbox_(sandbox_options(node, options)),
      journal_(node, sandbox_, metadata),
      pauses_(*this, options),
      busy_loops_(*this) {
  TracerThread::set_spin_limit(options.spin_limit);
  if (options.owns_process) TracerThread::trap_own_counter();
  metadata.proc_device = status_of(sandbox_.open("/proc", O_PATH)).st_dev;
  const Descriptor file = sandbox_.open(kClockFile, O_RDWR);
  void* page = ::mmap(nullptr, kPageBytes, PROT_READ | PROT_WRITE, MAP_SHARED, file.number(), 0);
  checked(page == MAP_FAILED ? -1 : 0, "map the clock of a node");
  clock_ = static_cast<SharedClock*>(page);
  if (options.on_record) install_sdk(sandbox_);
  adopt_volume_owners(*this);
  node.disk().use_external(*this);
  // A deadline on the wall clock moves when the clock is stepped.
  node.world().watch_clocks([this](const Node& adjusted) {
    if (&adjusted != &node_) return;
    const std::int64_t offset_before_ns = clock_->wall_offset_ns;
    update_clock();
    for (IntervalTimer* timer : wall_timers)
      timer->follow_step(Duration(clock_->wall_offset_ns - offset_before_ns));
    for (Thread& thread : threads_) wake(thread);
    if (idle_) idle_->wake_one();
  });
}

System::~System() {
  kill_all();
  ::munmap(clock_, kPageBytes);
}

// Running a thread advances the shared clock, which may therefore be slightly ahead of the node's.
void System::update_clock() {
  const Clock& clock = node_.clock();
  const Duration elapsed = clock.monotonic();
  const Duration stepped = clock.wall().time_since_epoch() - Clock::kWallStart - elapsed;
  clock_->monotonic_ns = std::max(monotonic(), kUptime + elapsed).count();
  clock_->wall_offset_ns = (kEpoch - kUptime + stepped).count();
}

TimerId System::add_timer(Duration due, std::function<void()> action) {
  return timers_.emplace(TimerId{due, ++sequence_}, std::move(action)).first->first;
}

void System::cancel_timer(std::optional<TimerId>& timer) {
  if (timer) timers_.erase(*timer);
  timer.reset();
}

std::string System::random_bytes(std::size_t count) {
  std::string bytes;
  while (bytes.size() < count) {
    const std::uint64_t bits = random_bits();
    bytes.append(reinterpret_cast<const char*>(&bits), std::min(sizeof bits, count - bytes.size()));
  }
  return bytes;
}

std::string System::absolute_path(const std::string& path) const {
  return std::filesystem::path(options_.files.working_folder) / path;
}

Thread* System::find_thread(pid_t id) {
  const auto found = std::ranges::find(threads_, id, &Thread::id);
  return found == threads_.end() ? nullptr : &*found;
}

Process* System::find_process(pid_t id) {
  const auto found = std::ranges::find(processes_, id, &Process::id);
  return found == processes_.end() ? nullptr : &*found;
}

Process* System::first_process_of(JobId job) {
  const auto found =
      std::ranges::find(processes_, job, [](const Process& process) { return process.job->id; });
  return found == processes_.end() ? nullptr : &*found;
}

void System::wake_waiters_of(const File& file) {
  for (Thread& thread : threads_) {
    if (!thread.is_blocked) continue;
    for (const std::shared_ptr<File>& awaited : thread.wait.files) {
      if (awaited.get() == &file) wake(thread);
    }
  }
}

// Two processes may map a shared futex at different addresses, but never at different offsets
// within a page. All waiters at that offset are woken; futex(2) allows spurious wake-ups.
int System::wake_futex(const Process* process, Address address, int count, std::uint32_t bits) {
  std::vector<Thread*> waiters;
  for (Thread& thread : threads_) {
    const Wait& wait = thread.wait;
    if (wait.futex == 0 || wait.is_futex_shared != (process == nullptr)) continue;
    const bool matches = process == nullptr ? (wait.futex - address) % kPageBytes == 0
                                            : &thread.process == process && wait.futex == address;
    if (matches && (wait.futex_bits & bits) != 0) waiters.push_back(&thread);
  }
  std::ranges::sort(waiters, {}, [](const Thread* thread) { return thread->wait.futex_order; });
  int woken = 0;
  for (Thread* thread : waiters) {
    if (process != nullptr && woken == count) break;
    thread->wait.futex = 0;
    thread->wait.result = 0;
    wake(*thread);
    ++woken;
  }
  return std::min(woken, count);
}

// The kernel marks the robust futexes of a dying thread, but does not know their waiters.
void System::wake_robust_futexes() {
  for (Thread& thread : threads_) {
    if (!thread.wait.is_futex_shared || thread.wait.futex == 0) continue;
    try {
      if (thread.tracee.get<unsigned>(thread.wait.futex) & FUTEX_OWNER_DIED)
        wake_futex(nullptr, thread.wait.futex, 1);
    } catch (const BadAddress&) {
      // The program has unmapped the futex, or is dying too.
    }
  }
}

// Snapshots

// The kernel resets the setting to -1 when it has used it.
void System::choose_segment_id() {
  if (sandbox_.setting(Sandbox::kSegmentIdSetting) < 0)
    sandbox_.change_setting(Sandbox::kSegmentIdSetting, next_segment_id_++);
}

void System::begin_branch(int next_segment_id) {
  is_restored_ = true;
  next_segment_id_ = next_segment_id;
  sandbox_.change_setting(Sandbox::kSegmentIdSetting, -1);
  if (options_.owns_process) TracerThread::trap_own_counter();
}

void System::forget_processes() {
  idle_.reset();
  while (!threads_.empty()) remove_thread(threads_.back());
  for (Process& process : processes_) {
    while (!process.files.empty()) process.files.erase(process.files.begin());
  }
  processes_.clear();
}

// Faults

void System::kill_all() {
  idle_.reset();
  for (Process& process : processes_) process.job->is_abandoned = true;
  while (!processes_.empty()) kill(processes_.back());
  timers_.clear();
  deferred_.clear();
}

// A killed process leaves the page cache intact, so its unsynced writes are still at risk later.
void System::crash(UnsyncedWrites rule) {
  kill_all();
  journal_.review_mappings({});
  if (!node_.disk().is_power_cut(rule)) return;
  journal_.power_cut(rule);
  if (rule == UnsyncedWrites::wipe) ++wipe_count;
  if (rule == UnsyncedWrites::wipe && !sandbox_.clear_volumes())
    report_unsupported("wiping an image or the project (only the other volumes were emptied)");
  sandbox_.clear_scratch_space();
  boot_id.clear();
}

std::uint64_t System::durable_size(const std::string& name) const {
  return std::filesystem::file_size(sandbox_.path_on_disk(name));
}

void System::flip(const std::string& name, std::uint64_t bit) {
  const auto inode = journal_.find(sandbox_.path_on_disk(name));
  const auto offset = static_cast<off_t>(bit / 8);
  const char flipped = static_cast<char>(read_range(inode->file, offset, 1).at(0) ^ 1 << bit % 8);
  checked(::pwrite(inode->open_for_writing().number(), &flipped, 1, offset),
          "flip a bit of a node's file");
  if (inode->copy) inode->copy->flip(bit);
  damaged_files.try_emplace(name);
}

std::uint64_t System::read_count(const std::string& name) const {
  const auto found = damaged_files.find(name);
  return found == damaged_files.end() ? 0 : found->second;
}

}  // namespace ordeal::sim::process
