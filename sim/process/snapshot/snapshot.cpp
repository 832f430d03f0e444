#include "sim/process/snapshot.hpp"

#include <sys/sem.h>
#include <sys/shm.h>

#include <stdexcept>

#include "sim/process/host.hpp"
#include "sim/process/snapshot/saved_files.hpp"
#include "sim/process/snapshot/saved_process.hpp"

namespace ordeal::sim::process {
namespace {

// The copies get ids from here on, which keeps those of the programs free.
constexpr pid_t kFirstCopyId = 30'000;
constexpr std::int64_t kBuffer = Sandbox::kCallBuffer;

template <class T>
std::span<char> as_buffer(T& object) {
  return {reinterpret_cast<char*>(&object), sizeof object};
}

// Returns the System V shared memory segments by id.
std::map<int, shmid_ds> list_segments(Sandbox& sandbox) {
  seminfo semaphores{};
  sandbox.call_in_init(SYS_semctl, {0, 0, SEM_INFO, kBuffer}, as_buffer(semaphores));
  refuse_snapshot_if(semaphores.semusz != 0, "a program uses System V semaphores");
  std::map<int, shmid_ds> segments;
  shm_info usage{};
  const std::int64_t last =
      sandbox.call_in_init(SYS_shmctl, {0, SHM_INFO, kBuffer}, as_buffer(usage));
  for (std::int64_t index = 0; usage.used_ids != 0 && index <= last; ++index) {
    shmid_ds segment{};
    const std::int64_t id =
        sandbox.call_in_init(SYS_shmctl, {index, SHM_STAT, kBuffer}, as_buffer(segment));
    if (id >= 0) segments[static_cast<int>(id)] = segment;
  }
  return segments;
}

int next_segment_id(Sandbox& sandbox) {
  const std::int64_t id = sandbox.call_in_init(SYS_shmget, {IPC_PRIVATE, 1, 0600});
  sandbox.call_in_init(SYS_shmctl, {id, IPC_RMID});
  return static_cast<int>(id);
}

// Returns the last process id, and makes the next ones those of copies.
pid_t begin_copying(Sandbox& sandbox) {
  const pid_t id = sandbox.setting(Sandbox::kLastIdSetting);
  refuse_snapshot_if(!sandbox.change_setting(Sandbox::kLastIdSetting, kFirstCopyId),
                     "this kernel does not let us choose process ids");
  refuse_snapshot_if(id >= kFirstCopyId / 2, "too many processes have been created");
  return id;
}

// Gives the tracer's exceptions a message.
template <class Action>
void with_reasons(Action action) try {
  action();
} catch (const TraceeLost&) {
  throw std::runtime_error("a process was killed from outside");
} catch (const BadAddress&) {
  throw std::runtime_error("shared memory is not accessible");
}

}  // namespace

class Snapshot::SavedHost {
 public:
  explicit SavedHost(System& system)
      : system_(system),
        last_id_(begin_copying(system.kernel.sandbox)),
        segments_(list_segments(system.kernel.sandbox)),
        next_segment_id_(next_segment_id(system.kernel.sandbox)),
        files_(system) {
    for (const auto& [id, segment] : segments_) {
      refuse_snapshot_if(segment.shm_nattch == 0 || (segment.shm_perm.mode & SHM_DEST) != 0,
                         "a System V shared memory segment is unused or removed");
    }
    for (Process& process : system.kernel.tasks.processes())
      processes_.emplace_back(system, process, files_);
  }

  // Parents go first, so that no child remains as a zombie that keeps its id.
  void end_originals() {
    for (SavedProcess& process : processes_) process.end_original();
  }

  void forget_processes() { process::forget_processes(system_.kernel); }

  void restore_files() {
    files_.restore();
    Sandbox& sandbox = system_.kernel.sandbox;
    for (const auto& [id, segment] : list_segments(sandbox))
      sandbox.call_in_init(SYS_shmctl, {id, IPC_RMID});
    for (const auto& [id, segment] : segments_) {
      sandbox.change_setting(Sandbox::kSegmentIdSetting, id);
      const std::int64_t created = sandbox.call_in_init(
          SYS_shmget, {segment.shm_perm.__key, static_cast<std::int64_t>(segment.shm_segsz),
                       IPC_CREAT | (segment.shm_perm.mode & 0777)});
      refuse_snapshot_if(created != id,
                         "this kernel does not let us choose the ids of shared memory");
    }
  }

  void restore_processes() {
    system_.kernel.next_segment_id = next_segment_id_;
    system_.kernel.sandbox.change_setting(Sandbox::kSegmentIdSetting, -1);
    if (system_.kernel.options.owns_process) TracerThread::trap_own_counter();
    for (SavedProcess& process : processes_) process.restore();
    system_.kernel.sandbox.change_setting(Sandbox::kLastIdSetting, last_id_);
  }

 private:
  System& system_;
  pid_t last_id_;
  std::map<int, shmid_ds> segments_;
  int next_segment_id_;
  SavedFiles files_;
  std::list<SavedProcess> processes_;
};

// The originals end last, so a world whose snapshot fails can be destroyed as usual.
Snapshot::Snapshot(World& world) {
  with_reasons([&] {
    for (std::uint32_t id = 0; id < world.node_count(); ++id) {
      if (Host* host = Host::of(world.node({id}))) hosts_.emplace_back(host->system());
    }
  });
  for (SavedHost& host : hosts_) host.end_originals();
}

Snapshot::~Snapshot() {
  for (SavedHost& host : hosts_) host.forget_processes();
}

void Snapshot::restore_files() {
  for (SavedHost& host : hosts_) host.restore_files();
}

void Snapshot::restore_processes() {
  if (!hosts_.empty()) TracerThread::acquire()->start_watchdog();
  with_reasons([&] {
    for (SavedHost& host : hosts_) host.restore_processes();
  });
}

}  // namespace ordeal::sim::process
