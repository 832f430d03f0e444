#pragma once
// Holds threads back at system calls, atomic instructions and calls of lock functions, so that
// other threads run in between. Breakpoints are sampled by static site and not by execution, which
// gives rare paths as many pauses as hot ones, at a bounded cost. docs/design/thread_pauses.md has
// the design.
// Source: J. Erickson et al., "Effective Data-Race Detection for the Kernel", OSDI 2010.

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "sim/process/code/process_code.hpp"
#include "sim/process/command.hpp"

namespace ordeal::sim::process {

struct GuestKernel;
struct Process;
struct Thread;

/// Decides on the pauses of one node. A breakpoint that leads to no pause has no effect on the run.
/// Listing the pauses that a run has drawn therefore gives the same run.
class ThreadPauses {
 public:
  ThreadPauses(GuestKernel& kernel, const HostOptions& options);

  /// Decides how frequent and how long the random pauses are from now on, and which parts of a
  /// large file have them.
  void draw_parameters();
  /// Inserts the breakpoints that are due. Called whenever `thread` is about to run, except after
  /// a stop that has no effect on the run.
  void before_running(Thread& thread);
  /// Called when `process` has mapped new code.
  void on_new_code(const Process& process);
  /// Called when `thread` is at `site`, whose breakpoint has been removed. Returns true if the
  /// thread has been paused.
  bool on_breakpoint(Thread& thread, const Site& site);
  /// Likewise, when `thread` has reached a hardware breakpoint.
  bool on_hardware_breakpoint(Thread& thread);

  PauseSummary summary() const;

 private:
  struct Listed {
    ThreadPause pause;
    std::set<pid_t> prepared = {};  // The processes that have its breakpoint, or cannot.
    bool has_occurred = false;
  };
  // A pause that the running thread is heading for.
  struct Countdown {
    ThreadPause pause;
    Listed* listed = nullptr;
    Address address = 0;
    std::uint64_t hits = 0;
  };
  struct SiteHistory {
    std::uint64_t traps = 0;
    bool is_spent = false;  // It is in spent_.
  };

  bool is_drawing() const;
  bool may_pause() const;
  void insert_listed(Thread& thread);
  void insert_all(Thread& thread);
  void insert_spent();
  std::optional<Countdown> draw(const Site& site, Duration length_max);
  void pause(Thread& thread);

  GuestKernel& kernel_;
  std::vector<Listed> listed_;  // By time.
  Probability probability_{};   // The chance of a pause at a breakpoint.
  Duration length_max_{};
  std::uint64_t sample_seed_ = 0;  // Branches that share it need not decode further code.
  Duration running_since_{};       // On the node's clock, as are all times here.
  std::optional<Countdown> countdown_;
  std::map<std::string, SiteHistory> histories_;  // By the name of the site.
  std::vector<Site> spent_;                       // The sites whose breakpoint has been removed.
  std::int64_t credit_ = 0;                       // For more breakpoints; see kStopsPerTrap.
  std::uint64_t insertions_ = 0;
  Duration paid_until_{};  // When the pauses so far will be within their share of the time.
  PauseSummary summary_;
};

}  // namespace ordeal::sim::process
