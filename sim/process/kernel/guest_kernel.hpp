#pragma once
// Assembles the parts of the simulated kernel that know neither the disk nor the network. Each part
// depends only on those before it, apart from the last two, which are policies for running threads.

#include "sim/process/kernel/busy_loops.hpp"
#include "sim/process/kernel/futexes.hpp"
#include "sim/process/kernel/thread_pauses.hpp"
#include "sim/process/platform/tracer_thread.hpp"

namespace ordeal::sim::process {

struct GuestKernel {
  /// Creates the sandbox. Throws std::runtime_error if the real operating system refuses that.
  GuestKernel(Node& own_node, HostOptions host_options, SandboxOptions sandbox_options);
  GuestKernel(const GuestKernel&) = delete;
  GuestKernel& operator=(const GuestKernel&) = delete;

  /// Begins an incarnation: draws its timer resolution and its entropy, and starts the scheduler.
  void boot();
  /// Records a use of something that is not simulated; see Host::unsupported().
  void report_unsupported(std::string description) { unsupported.insert(std::move(description)); }
  /// Returns true in a fork of the simulator whose processes come from a snapshot.
  bool is_restored() const { return next_segment_id.has_value(); }

  Node& node;
  const HostOptions options;
  const std::shared_ptr<TracerThread> tracer_thread = TracerThread::acquire();
  Sandbox sandbox;
  const std::shared_ptr<SharedClock> clock_page;
  GuestClock clock{node, *clock_page};
  Sequence sequence;
  Entropy random;
  Timers timers{clock, sequence};
  ProcessTable tasks;
  Scheduler scheduler{node, clock, timers, tasks};
  Futexes futexes{tasks, scheduler, sequence};
  ThreadPauses pauses{*this, options};
  BusyLoops busy_loops{*this};

  /// Called for each new thread before it runs. May be null.
  void (*on_new_thread)(Node&, Thread&) = nullptr;
  std::set<std::string> unsupported;
  std::string boot_id;    ///< Empty until a program reads it, and again after a power cut.
  pid_t last_writer = 0;  ///< See Host::last_writer().
  /// After a snapshot: the id that the next System V segment would get without one.
  std::optional<int> next_segment_id;
};

}  // namespace ordeal::sim::process
