// Implements the part of Supervisor that decides whether the end of a child process is a failure.

#include <algorithm>
#include <csignal>
#include <utility>

#include "sim/process/inspection.hpp"
#include "tools/backends/supervisor/shell_utilities.hpp"
#include "tools/backends/supervisor/supervisor.hpp"
#include "tools/backends/supervisor/worker_errors.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

using sim::process::ExitStatus;

// Omits the later arguments with digits, such as the number of an attempt.
std::string command_of(const std::vector<std::string>& arguments) {
  constexpr std::size_t kLiteralArguments = 3;
  std::string command;
  for (std::size_t i = 0; i < arguments.size(); ++i) {
    const std::string& argument = arguments[i];
    if (i < kLiteralArguments || strip_digits(argument) == argument) command += argument + ' ';
  }
  return command;
}

}  // namespace

FileReader Supervisor::file_reader() const {
  return std::bind_front(&sim::process::Host::read_file, host_);
}

bool Supervisor::has_exited_by_bug(ExitStatus status, std::string_view output,
                                   BugScope scope) const {
  return status.code != 0 && !options_.restart && ends_with_bug(output, file_reader(), scope);
}

// Returns true if the shell that has run `child` does not test its status.
bool Supervisor::is_unchecked(const sim::process::ChildExit& child) const {
  return options_.is_unchecked ? options_.is_unchecked(child) : child.program.ignores_interrupt;
}

// Returns what `child` has printed just before its end. The output of a script's background job may
// go through a pipe or into a file. Any other parent that captures it deals with the errors.
std::string Supervisor::take_output(const sim::process::ChildExit& child) {
  const sim::Time now = node_.kernel().now();
  const auto take = [&](std::map<int, RecentOutput>& outputs) {
    const auto entry = outputs.extract(child.id);
    return std::string(entry ? entry.mapped().recent_text(now) : "");
  };
  const std::string direct = take(process_output_), redirected = take(redirected_output_);
  if (child.status.is_crash()) return std::string(last_output_.recent_text(now));
  const bool is_job = child.program.ignores_interrupt && is_shell_utility(child.parent_name) &&
                      !is_shell_utility(child.program.name);
  return is_job && has_exited_by_bug(child.status, redirected, BugScope::rejected_input)
             ? redirected
             : direct;
}

// Once the server is ready, the child of a shell counts only if the script goes on without testing
// its status. A background job from the start counts even if the script then waits for it.
void Supervisor::on_child_exit(const sim::process::ChildExit& child) {
  constexpr sim::Duration kScriptDelay = std::chrono::milliseconds(100);
  const sim::Time now = node_.kernel().now();
  const std::string text = take_output(child);
  const bool is_unsupported = child.status.signal == SIGILL || child.status.signal == SIGSYS;
  if (child.status.is_crash() && !(is_unsupported && is_starting() && child.ports.empty()))
    return report_child(child.status, text);
  const sim::Time started = now - (child.ended - child.started);
  const bool is_early = is_starting() || started <= state_.last_ready;
  const BugScope scope = state_.is_shutting_down ? BugScope::programming_errors
                         : is_early              ? BugScope::rejected_input
                                                 : BugScope::raised_errors;
  // Only a shutdown discards the errors that the process has survived before the signal.
  const bool has_failed = is_unsupported || ((state_.is_shutting_down || !child.was_terminated) &&
                                             has_exited_by_bug(child.status, text, scope));
  if (!is_unsupported) crash_.reset();
  if (is_starting()) return note_early_exit(child, has_failed, text);
  if (!has_failed) return;
  if (!is_shell_utility(child.parent_name) || (state_.is_shutting_down && is_early))
    return report_child(child.status, text);
  // A probe may succeed before the script has started all its jobs.
  const bool is_first_job =
      child.program.ignores_interrupt && started - kScriptDelay <= state_.last_ready;
  if (!child.ports.empty() || !(is_first_job || is_unchecked(child))) return;
  node_.after(kScriptDelay, [this, job = job_, status = child.status, text] {
    if (host_->is_running(job) && !state_.is_shutting_down) report_child(status, text);
  });
}

// A shell that tests the exit code of a command has dealt with its error.
void Supervisor::note_early_exit(const sim::process::ChildExit& child, bool has_failed,
                                 const std::string& output) {
  if (!has_failed && (early_exits_.empty() || !child.status.is_success())) return;
  if (has_failed && is_shell_utility(child.parent_name) && !is_unchecked(child)) {
    if (!child.status.is_crash()) return;
    awaited_children_.insert(child.id);
  }
  const auto parent = host_->find_process(child.parent);
  const bool is_fork = !parent || parent->arguments == child.program.arguments;
  const std::vector<sim::process::ListedProcess> running = list_processes(*host_);
  early_exits_.push_back({child.id, std::max(child.id, running.empty() ? 0 : running.back().id),
                          command_of(child.program.arguments), is_fork, child.status, output,
                          std::exchange(crash_, {}), child.parent_name.starts_with("python"),
                          node_.kernel().now()});
}

void Supervisor::on_wait(int child, bool is_poll) {
  if (!is_starting()) return;
  if (!is_poll) return void(awaited_children_.insert(child));
  const sim::Time now = node_.kernel().now();
  const auto [entry, is_new] = polled_children_.try_emplace(child, now, now);
  Polling& polling = entry->second;
  if (!is_new && !polling.first_interval) polling.first_interval = now - polling.first;
  polling.last = now;
}

// Python waits with a timeout by polling one child, at intervals that grow from 1 ms to 50 ms. If
// it has read the child's output to its end, one poll may suffice. A master polls all of its
// workers in turn, and less often.
bool Supervisor::is_awaited(const EarlyExit& exit) const {
  constexpr sim::Duration kFirstIntervalMax = std::chrono::milliseconds(5);
  constexpr sim::Duration kPollIntervalMax = std::chrono::milliseconds(60);
  if (awaited_children_.contains(exit.id)) return true;
  const auto own = polled_children_.find(exit.id);
  if (!exit.is_child_of_python || own == polled_children_.end()) return false;
  const auto is_polled_too = [&](const auto& other) {
    const auto& [id, polling] = other;
    return id != exit.id && id <= exit.newest_id && polling.last >= exit.ended &&
           polling.first <= own->second.last + kPollIntervalMax;
  };
  const sim::Duration delay = own->second.last - exit.ended;
  return delay >= sim::Duration::zero() && delay <= kPollIntervalMax &&
         own->second.first_interval.value_or(delay) <= kFirstIntervalMax &&
         std::ranges::none_of(polled_children_, is_polled_too);
}

// A process may raise an error of its own until another service is ready, and be started again.
bool Supervisor::is_replaced(const EarlyExit& failure) const {
  const auto is_successor = [&](const sim::process::ListedProcess& each) {
    const auto process = host_->find_process(each.id);
    return each.id > failure.newest_id && process &&
           command_of(process->arguments) == failure.command;
  };
  return !ends_with_bug(failure.output, file_reader(), BugScope::programming_errors) &&
         std::ranges::any_of(list_processes(*host_), is_successor);
}

// A launcher may repeat a probe until that succeeds. One for a missing feature fails at every
// start, and so also before the first fault. All forks have the same command line.
bool Supervisor::is_probe(const EarlyExit& failure, bool is_ready) {
  const bool has_waiter = is_awaited(failure);
  const auto is_retry = [&](const EarlyExit& other) {
    return other.status.is_success() && other.id > failure.id && other.command == failure.command &&
           (!failure.is_fork || (has_waiter && is_awaited(other)));
  };
  if (!failure.status.is_crash() &&
      (std::ranges::any_of(early_exits_, is_retry) || is_replaced(failure)))
    return true;
  if (failure.status.is_crash() ? !has_waiter
                                : !is_failed_probe(failure.output, file_reader(), has_waiter))
    return false;
  const std::string probe = failure.command + failure.status.text();
  if (is_ready && !state_.last_ready) state_.failed_probes.insert(probe);
  return state_.failed_probes.contains(probe);
}

// If the server ends instead of becoming ready, only a crash says more than its own exit.
void Supervisor::report_early_failures(bool is_ready) {
  const auto own_crash = std::exchange(crash_, {});
  for (const EarlyExit& exit : early_exits_) {
    if (exit.status.is_success() || !(is_ready || exit.status.is_crash()) ||
        is_probe(exit, is_ready))
      continue;
    crash_ = exit.crash;
    report_child(exit.status, exit.output);
  }
  crash_ = own_crash;
  early_exits_.clear();
  awaited_children_.clear();
  polled_children_.clear();
}

void Supervisor::report_child(ExitStatus status, std::string_view output) {
  const std::string event = std::string("has a child process that ") +
                            (status.is_crash() ? "died of " : "ended with ") + status.text();
  if (is_excused_by_disk(status, true)) {
    ++supervision_.disk_error_exits;
    excuse(event + " after a disk error");
  } else {
    fail({event}, status, output);
  }
}

}  // namespace ordeal::tools
