#include "sim/process/kernel/busy_loops.hpp"

#include <algorithm>
#include <bit>
#include <climits>

#include "sim/process/kernel/signals.hpp"
#include "sim/process/kernel/traps.hpp"

namespace ordeal::sim::process {
namespace {

constexpr std::size_t kFirstLoopSlot = 1;  // ThreadPauses uses hardware breakpoint 0.
constexpr std::size_t kKnownLoopsMax = Tracee::kHardwareBreakpoints - kFirstLoopSlot;
// Stepping adds about 6% to a long computation, and finds short loops first.
constexpr std::int64_t kStepsMin = 16;
constexpr Duration kComputationPerStep = std::chrono::microseconds(500);
constexpr std::int64_t kStepsAtSpinLimit = 10'000;
constexpr Duration kReportedSpin = std::chrono::milliseconds(500);  // See Command::on_spin.
constexpr Address kWordBytes = 8;

// The instruction pointer, the stack pointer, and then all registers.
using RegisterState = std::pair<std::pair<Address, Address>, std::array<std::uint64_t, 27>>;

RegisterState state_of(user_regs_struct registers) {
  constexpr std::uint64_t kTrapAndResumeFlags = 0x10100;
  registers.eflags &= ~kTrapAndResumeFlags;
  return {{registers.rip, registers.rsp}, std::bit_cast<RegisterState::second_type>(registers)};
}

// Single-steps a thread, and records its states and the memory that it uses.
class LoopWalk {
 public:
  explicit LoopWalk(Tracee& tracee)
      : tracee_(tracee), blocked_(tracee.blocked_signals()), vectors_(tracee.vector_state()) {
    tracee.set_blocked_signals(blocked_ & ~signal_bit(SIGTRAP));
  }
  LoopWalk(const LoopWalk&) = delete;
  LoopWalk& operator=(const LoopWalk&) = delete;
  ~LoopWalk() { tracee_.set_blocked_signals(blocked_); }

  // Returns true if the thread is back in its first state within `steps`.
  bool find_cycle(std::int64_t steps) {
    while (std::ssize(states_) < steps && step()) {
      if (state_of(tracee_.registers()) == states_.front() && is_memory_unchanged() &&
          tracee_.vector_state() == vectors_) {
        return words_.size() <= IOV_MAX;
      }
    }
    return false;
  }

  // Steps to the least of the states that occur once in the cycle. Returns false if there is none.
  bool step_to_canonical_state() {
    std::map<RegisterState, int> counts;
    for (const RegisterState& state : states_) ++counts[state];
    const auto least = std::ranges::find(counts, 1, [](const auto& entry) { return entry.second; });
    if (least == counts.end()) return false;
    for (auto left = std::ranges::find(states_, least->first) - states_.begin(); left > 0; --left) {
      if (!step()) return false;
    }
    return true;
  }

  // Returns the lowest repeated address of the outermost function. That is the same wherever in a
  // short loop the walk began, and other code is less likely to share it than that of a callee.
  Address loop_address() const {
    std::map<std::pair<Address, Address>, int> counts;
    for (const RegisterState& state : states_) ++counts[{~state.first.second, state.first.first}];
    const auto found = std::ranges::find_if(counts, [](auto& entry) { return entry.second > 1; });
    return found != counts.end() ? found->first.second : tracee_.registers().rip;
  }

  std::vector<iovec> memory() const {
    std::vector<iovec> pieces;
    for (const auto& word : words_)
      pieces.push_back({reinterpret_cast<void*>(word.first), kWordBytes});
    return pieces;
  }

  std::optional<Tracee::Stop> other_stop;  // A stop other than that of a step ends the walk.

 private:
  bool step() {
    const user_regs_struct registers = tracee_.registers();
    const auto pieces = accessed_memory(tracee_.code_at(registers.rip), registers);
    if (!pieces || tracee_.has_hardware_breakpoint(registers.rip)) return false;
    for (const iovec& piece : *pieces) {
      const auto begin = reinterpret_cast<Address>(piece.iov_base);
      for (Address at = begin - begin % kWordBytes; at < begin + piece.iov_len; at += kWordBytes) {
        if (words_.contains(at)) continue;
        if (const std::optional<std::uint64_t> word = tracee_.peek(at)) words_[at] = *word;
      }
    }
    states_.push_back(state_of(registers));
    other_stop = tracee_.step_instruction();
    return !other_stop;
  }

  bool is_memory_unchanged() const {
    return std::ranges::all_of(words_,
                               [&](auto& word) { return tracee_.peek(word.first) == word.second; });
  }

  Tracee& tracee_;
  SignalSet blocked_;
  std::string vectors_;
  std::vector<RegisterState> states_;
  std::map<Address, std::uint64_t> words_;  // As they were before their first use.
};

std::optional<std::string> contents_of(const Tracee& tracee, std::span<const iovec> memory) {
  try {
    return tracee.gather(memory, 0, memory.size() * kWordBytes);
  } catch (const BadAddress&) {
    return std::nullopt;
  }
}

// Returns e.g. "thread 5 (worker) in wait_for_flag (server+0x1a2b)".
std::string loop_text(const Thread& thread, Address address) {
  return "thread " + thread_text(thread) + ' ' + thread.process.code.location_text(address);
}

std::string loop_decision_prefix(const Node& node) { return node.name() + "/busy_loop/"; }

}  // namespace

BusyLoops::BusyLoops(GuestKernel& kernel) : kernel_(kernel) {
  Decisions& decisions = kernel.node.kernel().decisions();
  const std::string prefix = loop_decision_prefix(kernel.node);
  for (const std::string& name : decisions.unused()) {
    if (!name.starts_with(prefix) || !name.ends_with("/from") || known_.size() == kKnownLoopsMax)
      continue;
    known_.push_back(
        {name.substr(prefix.size(), name.rfind('/') - prefix.size()),
         decisions.duration(Name::parse(name), Distribution::constant({}), [&] { return name; })});
  }
}

void BusyLoops::before_running(Thread& thread) {
  running_since_ = kernel_.clock.elapsed();
  std::erase_if(spinners_, [&](const Spinner& each) { return each.thread == thread.id; });
  for (std::size_t i = 0; i < known_.size(); ++i) {
    if (known_[i].from > running_since_) continue;
    thread.tracee.set_hardware_breakpoint(kFirstLoopSlot + i,
                                          thread.process.code.address_of(known_[i].site));
  }
}

bool BusyLoops::on_interrupt(Thread& thread, Duration computed, Tracee::Stop& stop) {
  Tracee& tracee = thread.tracee;
  // The interrupt has overtaken a signal. If that is of a breakpoint, the thread is in the middle
  // of an instruction.
  if (tracee.has_deliverable_signal()) return false;
  const bool is_at_limit = computed >= TracerThread::spin_limit();
  // A call that is passed through is in progress, and the kernel may restart it.
  Address address = tracee.registers().rip - Tracee::kSyscallInstructionBytes;
  if (static_cast<std::int64_t>(tracee.call_number()) < 0) {
    LoopWalk walk(tracee);
    const std::int64_t steps =
        is_at_limit ? kStepsAtSpinLimit : kStepsMin + computed / kComputationPerStep;
    const bool is_fixed_point = walk.find_cycle(steps) && walk.step_to_canonical_state();
    if (!walk.other_stop && thread.process.actions[SIGTRAP].handler == kIgnoreSignal) {
      undo_forced_signal(thread, SIGTRAP);
      tracee.store_registers();
    }
    if (is_fixed_point) {
      const std::vector<iovec> memory = walk.memory();
      spinners_.push_back({thread.id, loop_text(thread, tracee.registers().rip), memory,
                           contents_of(tracee, memory).value_or("")});
      if (thread.process.job->command.on_spin) report_later(thread.id);
      return thread.is_blocked = thread.is_spinning = true;
    }
    stop = walk.other_stop.value_or(stop);
    if (walk.other_stop) return false;
    address = walk.loop_address();
  }
  if (!is_at_limit) return false;
  // A command with `on_spin` treats the loop as an error, so there is no reason to run it again.
  if (!thread.process.job->command.on_spin) offer_override(thread.process.code.name_of(address));
  fail_spinning(kernel_, thread, loop_text(thread, address));
  return true;
}

void BusyLoops::report_later(pid_t id) {
  const Duration since = spinners_.back().since = kernel_.clock.monotonic();
  kernel_.timers.add(since + kReportedSpin, [this, id, since] {
    const auto spinner = std::ranges::find(spinners_, id, &Spinner::thread);
    const Thread* thread = kernel_.tasks.find_thread(id);
    if (thread != nullptr && spinner != spinners_.end() && spinner->since == since)
      thread->process.job->command.on_spin();
  });
}

// A loop that is known already has no effect if the host has no hardware breakpoints.
void BusyLoops::offer_override(const std::string& site) {
  const auto known = std::ranges::find(known_, site, &KnownLoop::site);
  if (known != known_.end() ? known->from <= running_since_ : known_.size() == kKnownLoopsMax)
    return;
  Node& node = kernel_.node;
  node.emit(
      BusyLoopFound{loop_decision_prefix(node) + site + "/from", duration_text(running_since_)});
}

bool BusyLoops::on_hardware_breakpoint(Thread& thread) {
  const Address address = thread.tracee.registers().rip;
  const auto loop = std::ranges::find_if(known_, [&](const KnownLoop& each) {
    return each.from <= running_since_ && thread.process.code.address_of(each.site) == address;
  });
  if (loop == known_.end()) return false;
  if (loop->description.empty()) loop->description = loop_text(thread, address);
  loop->last_thread = thread.id;
  if (!loop->has_been_left && (loop->time += kIterationTime) > TracerThread::spin_limit())
    fail_spinning(kernel_, thread, loop->description);
  return true;
}

void BusyLoops::on_system_call(const Thread& thread) {
  for (KnownLoop& loop : known_) loop.has_been_left |= loop.last_thread == thread.id;
}

void BusyLoops::wake_spinners() {
  std::erase_if(spinners_, [&](const Spinner& each) {
    Thread* thread = kernel_.tasks.find_thread(each.thread);
    if (thread == nullptr) return true;
    if (thread->process.work.empty() && contents_of(thread->tracee, each.memory) == each.contents)
      return false;
    kernel_.scheduler.wake(*thread);
    return true;
  });
}

void BusyLoops::charge_spinners(Duration idle_time) {
  if (spinners_.empty()) return;
  const auto spins = [](const Thread& each) { return each.is_spinning && each.is_running(); };
  const std::int64_t count = std::ranges::count_if(kernel_.tasks.threads(), spins);
  for (Thread& thread : kernel_.tasks.threads()) {
    if (!spins(thread)) continue;
    thread.processor_time += idle_time / count;
    thread.process.processor_time += idle_time / count;
  }
}

std::vector<std::string> BusyLoops::descriptions() const {
  std::vector<std::string> texts;
  for (const Spinner& each : spinners_) {
    if (kernel_.tasks.find_thread(each.thread) != nullptr)
      texts.push_back(each.description + " was still spinning");
  }
  for (const KnownLoop& each : known_) {
    if (!each.description.empty())
      texts.push_back(each.description + " was slowed down to 20 us for each iteration");
  }
  return texts;
}

}  // namespace ordeal::sim::process
