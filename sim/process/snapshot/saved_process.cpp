#include "sim/process/snapshot/saved_process.hpp"

#include <sched.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/shm.h>

#include <charconv>
#include <cinttypes>
#include <cstdio>
#include <filesystem>
#include <fstream>
#include <sstream>

#include "sim/process/kernel/restored_family.hpp"
#include "sim/process/syscalls/table.hpp"

namespace ordeal::sim::process {
namespace {

// The filters apply to the caller and to its copies.
void trap_family_queries(const Call& call) {
  for (const std::uint32_t number : kFamilyQueries) {
    if (!add_stop(call, number, 0, BPF_JGE, 0))
      throw std::runtime_error("a process has too many seccomp filters");
  }
}

constexpr std::uint64_t kThreadFlags =
    CLONE_VM | CLONE_FS | CLONE_FILES | CLONE_SIGHAND | CLONE_THREAD | CLONE_SYSVSEM;
// The new process is a child of the sandbox's first process, at the latest when the originals end.
constexpr std::uint64_t kProcessFlags = CLONE_PARENT | SIGCHLD;
constexpr std::uint64_t kRobustListBytes = 24;

// Makes a system call that must succeed.
template <class... Integers>
std::int64_t inject(Tracee& tracee, long number, Integers... arguments) {
  const std::int64_t result = tracee.execute(number, {static_cast<std::uint64_t>(arguments)...});
  if (result >= 0) return result;
  throw std::system_error(static_cast<int>(-result), std::generic_category(),
                          call_name(static_cast<std::uint64_t>(number)));
}

Tracee created_by(const Tracee& creator) {
  Tracee created(creator.created());
  created.await_creation(creator);
  return created;
}

// Parks a copy even if an exception is thrown: the sandbox could not end while it is traced.
struct ParkOnExit {
  ~ParkOnExit() { tracee.park(); }
  const Tracee& tracee;
};

std::int64_t number_in(const std::string& text) {
  std::int64_t number = 0;
  std::from_chars(text.data(), text.data() + text.size(), number);
  return number;
}

bool has_zombie(Tracee& tracee) {
  tracee.put(kScratchAddress, siginfo_t{});
  tracee.execute(SYS_waitid, {P_ALL, 0, kScratchAddress, WEXITED | WNOHANG | WNOWAIT, 0});
  return tracee.get<siginfo_t>(kScratchAddress).si_pid != 0;
}

}  // namespace

// The calls go through copies of each Tracee, so that the System's still describe the threads'
// stops.
SavedProcess::SavedProcess(System& system, Process& process, SavedFiles& files)
    : system_(system), process_(process) {
  refuse_snapshot_if(process.vfork_waiter != 0, "a process is inside vfork(2)");
  refuse_snapshot_if(process.is_subreaper, "a process adopts orphans");
  Thread& first = *system.kernel.tasks.find_thread(process.id);
  Tracee tracee = first.tracee;
  signals_ = tracee.queued_signals(Tracee::Queue::process);
  threads_.push_back(save_thread(first, tracee));
  for (Thread& thread : system.kernel.tasks.threads()) {
    if (&thread.process != &process || &thread == &first) continue;
    Tracee other = thread.tracee;
    threads_.push_back(save_thread(thread, other));
  }
  refuse_snapshot_if(has_zombie(tracee), "a process has not yet waited for a child");
  process.session = static_cast<pid_t>(inject(tracee, SYS_getsid, 0));
  const Call call{system, first, process, tracee, first.wait};
  save_descriptors(call, files);
  save_memory(tracee, files);
  trap_family_queries(call);
  fork_copy(tracee);
}

SavedProcess::SavedThread SavedProcess::save_thread(Thread& thread, Tracee& tracee) {
  refuse_snapshot_if(thread.has_exited, "the first thread of a process has exited");
  refuse_snapshot_if(thread.signal_to_deliver != 0, "a signal is being delivered");
  SavedThread saved{&thread, tracee.context(), tracee.queued_signals(Tracee::Queue::thread)};
  tracee.set_blocked_signals(~SignalSet{0});
  std::getline(std::ifstream(tracee.proc_path("comm")), saved.name);
  inject(tracee, SYS_sigaltstack, 0, kScratchAddress);
  saved.signal_stack = tracee.get<stack_t>(kScratchAddress);
  saved.signal_stack.ss_flags &= ~SS_ONSTACK;
  inject(tracee, SYS_get_robust_list, 0, kScratchAddress, kScratchAddress + sizeof(Address));
  saved.robust_list = tracee.get<Address>(kScratchAddress);
  return saved;
}

// Sockets are only placeholders; see Call::open().
void SavedProcess::save_descriptors(const Call& call, SavedFiles& files) {
  struct stat folder {};
  checked(::stat(call.tracee.proc_path("cwd").c_str(), &folder), "find a working folder");
  files.pin_folder(folder);
  for (const auto& entry : std::filesystem::directory_iterator(call.tracee.proc_path("fd"))) {
    if (entry.is_socket()) continue;
    const auto number = static_cast<int>(number_in(entry.path().filename()));
    Descriptor description = call.borrow(number);
    checked(description.number(), "copy a descriptor");
    save_locks(call, number, files.add_description(std::move(description)), files);
  }
}

// Source: proc_pid_fdinfo(5) and proc_locks(5).
void SavedProcess::save_locks(const Call& call, int number, const Descriptor& description,
                              SavedFiles& files) {
  std::ifstream lines(call.tracee.proc_path("fdinfo/" + std::to_string(number)));
  for (std::string line; std::getline(lines, line);) {
    if (!line.starts_with("lock:")) continue;
    std::string skipped, kind, access, last;
    struct flock range {};
    std::istringstream(line) >> skipped >> skipped >> kind >> skipped >> access >> skipped >>
        skipped >> range.l_start >> last;
    range.l_type = access == "WRITE" ? F_WRLCK : F_RDLCK;
    range.l_len = last == "EOF" ? 0 : number_in(last) - range.l_start + 1;
    if (kind == "POSIX") {
      locks_.push_back({number, range});
    } else {
      files.add_lock(description, range.l_type, kind == "OFDLCK" ? &range : nullptr);
    }
  }
}

void SavedProcess::save_memory(Tracee& tracee, SavedFiles& files) {
  // A power cut truncates such a file, which discards the private pages of the copy too.
  for (const MemoryRegion& region : tracee.regions("p")) {
    if (!system_.kernel.sandbox.is_data_device(region.device)) continue;
    for (const auto& inode : system_.file_system.journal.open_files()) {
      refuse_snapshot_if(inode->number == region.inode && !inode->changes.empty(),
                         "a program has privately mapped a file that is not synced");
    }
  }
  for (const MemoryRegion& region : tracee.regions("s")) {
    if (region.path.starts_with("/SYSV")) segments_.push_back(region);
    if (!region.access.starts_with("rw") || !files.claim_memory(region)) continue;
    std::string& bytes = shared_memory_[region.begin];
    bytes.resize(region.end - region.begin);
    tracee.read(region.begin, bytes.data(), bytes.size());
  }
  std::ifstream lines(tracee.proc_path("smaps"));
  Address begin = 0, end = 0;
  for (std::string line; std::getline(lines, line);) {
    if (line.find('-') < line.find(' '))
      std::sscanf(line.c_str(), "%" SCNx64 "-%" SCNx64, &begin, &end);
    if (!line.starts_with("VmFlags:")) continue;
    if (line.contains(" dc")) uncopied_.push_back({begin, end, false});
    if (line.contains(" wf")) uncopied_.push_back({begin, end, true});
  }
}

// The copy leaves the session, which would keep an old id in use, and its System V segments,
// because PostgreSQL does not restart while any process is attached to its old one.
void SavedProcess::fork_copy(Tracee& original) {
  for (const auto& [begin, end, is_wiped] : uncopied_)
    inject(original, SYS_madvise, begin, end - begin, is_wiped ? MADV_KEEPONFORK : MADV_DOFORK);
  inject(original, SYS_clone, kProcessFlags, 0, 0, 0, 0);
  copy_ = created_by(original);
  const ParkOnExit parking{copy_};
  inject(copy_, SYS_setsid);
  for (const MemoryRegion& segment : segments_) inject(copy_, SYS_shmdt, segment.begin);
}

void SavedProcess::end_original() {
  ::kill(process_.host_id, SIGKILL);
  for (auto each = threads_.rbegin(); each != threads_.rend(); ++each) each->thread->tracee.reap();
}

void SavedProcess::restore() {
  Tracee first = [this] {
    copy_.unpark();
    const ParkOnExit parking{copy_};
    return create(copy_, threads_.front(), kProcessFlags);
  }();
  process_.host_id = first.id();
  process_.is_restored = true;
  if (process_.session == process_.id) {
    inject(first, SYS_setsid);
  } else if (process_.group == process_.id) {
    inject(first, SYS_setpgid, 0, 0);
  }
  restore_memory(first);
  for (const RecordLock& lock : locks_) {
    first.put(kScratchAddress, lock.range);
    inject(first, SYS_fcntl, lock.descriptor, F_SETLK, kScratchAddress);
  }
  for (const siginfo_t& signal : signals_) {
    first.put(kScratchAddress, signal);
    inject(first, SYS_rt_sigqueueinfo, process_.id, signal.si_signo, kScratchAddress);
  }
  for (std::size_t i = 1; i < threads_.size(); ++i)
    restore_thread(threads_[i], create(first, threads_[i], kThreadFlags));
  restore_thread(threads_.front(), first);
}

Tracee SavedProcess::create(Tracee& creator, const SavedThread& saved, std::uint64_t flags) {
  const Thread& thread = *saved.thread;
  system_.kernel.sandbox.change_setting(Sandbox::kLastIdSetting, thread.id - 1);
  const std::int64_t id =
      inject(creator, SYS_clone, flags | CLONE_CHILD_CLEARTID, 0, 0, thread.clear_on_exit, 0);
  refuse_snapshot_if(id != thread.id, "the id of a thread is still in use");
  return created_by(creator);
}

void SavedProcess::restore_memory(Tracee& tracee) const {
  for (const MemoryRegion& segment : segments_) {
    inject(tracee, SYS_shmat, segment.inode, segment.begin,
           segment.access.starts_with("rw") ? 0 : SHM_RDONLY);
  }
  for (const auto& [address, bytes] : shared_memory_) tracee.write(address, bytes);
  for (const auto& [begin, end, is_wiped] : uncopied_)
    inject(tracee, SYS_madvise, begin, end - begin, is_wiped ? MADV_WIPEONFORK : MADV_DONTFORK);
}

// The first thread has inherited its signal stack, and all have the name of that thread. They block
// all signals until the last step.
void SavedProcess::restore_thread(const SavedThread& saved, Tracee tracee) const {
  if (&saved != &threads_.front() && (saved.signal_stack.ss_flags & SS_DISABLE) == 0) {
    tracee.put(kScratchAddress, saved.signal_stack);
    inject(tracee, SYS_sigaltstack, kScratchAddress, 0);
  }
  if (saved.name != threads_.front().name) {
    tracee.write(kScratchAddress, saved.name + '\0');
    inject(tracee, SYS_prctl, PR_SET_NAME, kScratchAddress);
  }
  if (saved.robust_list != 0)
    inject(tracee, SYS_set_robust_list, saved.robust_list, kRobustListBytes);
  for (const siginfo_t& signal : saved.signals) {
    tracee.put(kScratchAddress, signal);
    inject(tracee, SYS_rt_tgsigqueueinfo, process_.id, saved.thread->id, signal.si_signo,
           kScratchAddress);
  }
  saved.thread->tracee.continue_in(tracee, saved.context);
}

}  // namespace ordeal::sim::process
