#include "sim/process/kernel/thread_pauses.hpp"

#include <algorithm>

#include "sim/process/code/code_file.hpp"
#include "sim/process/kernel/guest_kernel.hpp"

namespace ordeal::sim::process {
namespace {

using namespace std::chrono_literals;

// The total delay: pauses add up to at most a quarter of the time, apart from a short burst.
constexpr int kTimePerPause = 4;
constexpr Duration kPauseBurst = 100ms;
// The cost in real time: a site gets its breakpoint back once for every so many other stops. The
// passage of time counts as stops, for the sake of programs that make few system calls.
constexpr std::int64_t kStopsPerTrap = 32;
constexpr Duration kTimePerStop = 1ms;
constexpr std::int64_t kCreditMax = 64 * kStopsPerTrap;
// Each run samples about this many chunks, or 4 MiB, from a larger file.
constexpr std::uint64_t kChunksMax = 64;
// A site that all callers share, as in an interpreter, is reached several times in one operation.
constexpr std::uint64_t kHitMax = 8;
// A new program gets no breakpoints for this long, or its loader would use up the total delay.
constexpr Duration kLoadingTime = 1ms;
constexpr std::size_t kStacksMax = 8;  // Longer lists of pauses are steps of shrinking.
constexpr std::size_t kCountdownSlot = 0;

std::size_t choose(Decisions& decisions, const std::string& name,
                   const std::vector<std::string>& choices) {
  return decisions.choice(Name::parse(name), choices, name);
}

bool is_pausable(const Process& process) { return process.job->command.is_pausable; }

}  // namespace

ThreadPauses::ThreadPauses(GuestKernel& kernel, const HostOptions& options) : kernel_(kernel) {
  for (const ThreadPause& each : options.pauses) {
    if (each.node == kernel.node.name()) listed_.push_back({each});
  }
  std::ranges::stable_sort(listed_, {}, [](const Listed& each) { return each.pause.at; });
  draw_parameters();
}

void ThreadPauses::draw_parameters() {
  if (!kernel_.options.draws_pauses) return;
  length_max_ = {};
  Decisions& decisions = kernel_.node.kernel().decisions();
  sample_seed_ = decisions.seed();
  constexpr std::uint64_t kOneIn[] = {0, 16, 4, 2};
  constexpr Duration kLengths[] = {1ms, 8ms, 30ms, 60ms};
  const std::uint64_t one_in =
      kOneIn[choose(decisions, "thread_pauses/probability", {"0", "1/16", "1/4", "1/2"})];
  if (one_in == 0) return;
  probability_ = {(std::uint64_t{1} << 32) / one_in};
  length_max_ = kLengths[choose(decisions, "thread_pauses/length", {"1ms", "8ms", "30ms", "60ms"})];
}

// Like faults, random pauses end with the recovery phase.
bool ThreadPauses::is_drawing() const {
  return length_max_ != Duration::zero() && kernel_.node.world().allows_buggify();
}

bool ThreadPauses::may_pause() const {
  return paid_until_ <= running_since_ + kTimePerPause * kPauseBurst;
}

void ThreadPauses::before_running(Thread& thread) {
  countdown_.reset();
  thread.tracee.set_hardware_breakpoint(kCountdownSlot, 0);
  if (!is_pausable(thread.process)) return;
  const Duration before = std::exchange(running_since_, kernel_.clock.elapsed());
  insert_listed(thread);
  if (!is_drawing() || !thread.process.job->is_concurrent) return;
  if (kernel_.clock.monotonic() < thread.process.alone_since + kLoadingTime) return;
  credit_ =
      std::min(credit_ + 1 + running_since_ / kTimePerStop - before / kTimePerStop, kCreditMax);
  insert_all(thread);
  // Most sites are not executed again, so several are tried at once while there is much credit.
  for (std::int64_t spare = credit_; spare > 0 && may_pause() && !spent_.empty();
       spare -= kCreditMax / 4) {
    insert_spent();
  }
}

void ThreadPauses::on_new_code(const Process& process) {
  for (Listed& each : listed_) each.prepared.erase(process.id);
}

void ThreadPauses::insert_listed(Thread& thread) {
  ProcessCode& code = thread.process.code;
  for (Listed& each : listed_) {
    if (each.pause.at > running_since_) return;
    if (each.has_occurred || !each.prepared.insert(thread.process.id).second) continue;
    if (const auto site = code.find(thread.tracee, each.pause.site))
      code.insert(thread.tracee, *site);
  }
}

// Gives every site of new code a breakpoint. Generated code is searched at growing intervals.
void ThreadPauses::insert_all(Thread& thread) {
  Process& process = thread.process;
  for (ProcessCode::Mapping& mapping : process.code.mappings()) {
    if (std::exchange(mapping.has_pause_sites, true)) continue;
    const auto [begin, end] = mapping.file->code_range();
    const Address first = begin / CodeFile::kChunkBytes, last = end / CodeFile::kChunkBytes;
    const Decisions decisions(sample_seed_);
    const Name sample = Name("thread_pauses") / mapping.file->name();
    for (Address chunk = first; chunk <= last; ++chunk) {
      if (below(decisions.bits(sample / chunk), last - first + 1) >= kChunksMax) continue;
      for (const Instruction& each : mapping.file->synchronizing_instructions(chunk))
        summary_.has_sites |= process.code.insert(thread.tracee, {mapping.file, each});
    }
  }
  summary_.has_searched = true;
  if (running_since_ < process.next_code_search) return;
  if (process.code_search_interval != Duration::zero()) {
    for (const Site& site : ProcessCode::generated_sites(thread.tracee))
      process.code.insert(thread.tracee, site);
  }
  process.code_search_interval = std::max<Duration>(4 * process.code_search_interval, 20ms);
  process.next_code_search = running_since_ + process.code_search_interval;
}

// Sites that are no longer executed thus keep their breakpoints, and drop out of the draw.
void ThreadPauses::insert_spent() {
  const Name name = Name(kernel_.node.name()) / "thread_pause" / ++insertions_;
  const std::uint64_t index = below(kernel_.node.kernel().decisions().bits(name), spent_.size());
  std::swap(spent_[index], spent_.back());
  for (Process& process : kernel_.tasks.processes()) {
    if (is_pausable(process)) process.code.insert(Tracee(process.host_id), spent_.back());
  }
  histories_[spent_.back().name()].is_spent = false;
  spent_.pop_back();
}

std::optional<ThreadPauses::Countdown> ThreadPauses::draw(const Site& site, Duration length_max) {
  ThreadPause drawn;
  drawn.site = site.name();
  SiteHistory& history = histories_[drawn.site];
  if (!std::exchange(history.is_spent, true)) spent_.push_back(site);
  if (++history.traps > 1) credit_ = std::max(credit_ - kStopsPerTrap, -kCreditMax);
  if (!may_pause()) return std::nullopt;
  Decisions& decisions = kernel_.node.kernel().decisions();
  const std::string prefix = kernel_.node.name() + "/thread_pause/" + drawn.site + '/' +
                             std::to_string(history.traps) + '/';
  const auto text = [&](const char* last) { return [&prefix, last] { return prefix + last; }; };
  if (!decisions.chance(Name::parse(prefix + "happens"), probability_, text("happens")))
    return std::nullopt;
  drawn.length = decisions.duration(Name::parse(prefix + "for"),
                                    Distribution::uniform(length_max / 2, length_max), text("for"));
  drawn.length = std::chrono::ceil<std::chrono::microseconds>(std::max(drawn.length, Duration(1)));
  if (site.instruction.kind != Instruction::Kind::system_call) {
    // The first hit is as likely as all later ones together, and the second is the next most.
    constexpr std::uint64_t kHits[] = {1, 1, 1, 1, 1, 1, 2, 2, 2, 3, 4, kHitMax};
    drawn.hit = kHits[decisions.index(Name::parse(prefix + "hit"), std::size(kHits), text("hit"))];
  }
  return Countdown{drawn};
}

bool ThreadPauses::on_breakpoint(Thread& thread, const Site& site) {
  const Duration length_max = thread.process.job->command.is_starting ? 1ms : length_max_;
  std::optional<Countdown> chosen = is_drawing() ? draw(site, length_max) : std::nullopt;
  const std::string name = listed_.empty() ? "" : site.name();
  for (Listed& each : listed_) {
    if (each.has_occurred || each.pause.at > running_since_ || each.pause.site != name) continue;
    each.prepared.erase(thread.process.id);
    if (!chosen) chosen = Countdown{each.pause, &each};
  }
  if (!chosen || (chosen->pause.hit > 1 && countdown_)) return false;
  countdown_ = std::move(chosen);
  countdown_->address = thread.tracee.registers().rip;
  if (countdown_->pause.hit == 1) return on_hardware_breakpoint(thread);
  // A hardware breakpoint counts the hits, since the thread can continue without removing it.
  thread.tracee.set_hardware_breakpoint(kCountdownSlot, countdown_->address);
  return false;
}

bool ThreadPauses::on_hardware_breakpoint(Thread& thread) {
  if (!countdown_ || countdown_->address != thread.tracee.registers().rip) return false;
  if (++countdown_->hits < countdown_->pause.hit) return false;
  pause(thread);
  return true;
}

void ThreadPauses::pause(Thread& thread) {
  ThreadPause& event = countdown_->pause;
  event.node = kernel_.node.name();
  event.at = running_since_;
  event.thread = thread_text(thread);
  event.function = thread.process.code.function_at(countdown_->address);
  paid_until_ = std::max(paid_until_, running_since_) + kTimePerPause * event.length;
  ++summary_.count;
  summary_.total += event.length;
  if (countdown_->listed != nullptr) countdown_->listed->has_occurred = true;
  if (countdown_->listed != nullptr && listed_.size() <= kStacksMax)
    summary_.listed.push_back({event, thread.process.code.stack_of(thread.tracee)});
  if (const auto& log = thread.tracee.log)
    log->on_pause(event.length, thread.process.code.location_text(countdown_->address));
  kernel_.scheduler.hold(thread, event.length);
  kernel_.node.emit(ThreadPause(event));
}

PauseSummary ThreadPauses::summary() const {
  PauseSummary summary = summary_;
  for (const Listed& each : listed_) {
    if (!each.has_occurred) summary.missed.push_back(each.pause);
  }
  return summary;
}

}  // namespace ordeal::sim::process
