#include "tools/backends/supervisor/supervisor.hpp"

#include <algorithm>
#include <array>
#include <csignal>
#include <utility>

#include "tools/backends/supervisor/command_callbacks.hpp"
#include "tools/backends/supervisor/log_pattern.hpp"
#include "tools/backends/supervisor/traceback.hpp"
#include "tools/core/support/numbers.hpp"

namespace ordeal::tools {
namespace {

using sim::process::ExitStatus;

// The 5 s are counted in steps, so that a pause of the node, however long, uses up only one.
constexpr sim::Duration kExcuseStep = std::chrono::milliseconds(100);
constexpr int kExcuseSteps = 50;
constexpr sim::Duration kDefaultRestartDelay = std::chrono::seconds(1);
constexpr sim::Duration kTracebackAgeMax = std::chrono::seconds(1);
constexpr int kKnownFailuresMax = 3;
constexpr std::size_t kLogFilesMax = 8;
constexpr sim::Duration kStopTimeout = std::chrono::seconds(30);

constexpr std::array kDaemonAdvice = {
    "It left other processes running, but a program ends with its main process.",
    "It must not daemonize: use its option for the foreground, and exec in a script."};
constexpr const char* kDiskAdvice =
    "It had met a disk error, which excuses only an orderly exit within 5 s.";

}  // namespace

void Supervisor::RecentOutput::add(std::string_view bytes, sim::Time now) {
  constexpr std::size_t kBytesMax = 128 << 10;  // The older half is then dropped.
  if (now - std::exchange(written_at, now) > kTracebackAgeMax) text.clear();
  if (text.size() > kBytesMax) {
    // Python may report any number of ignored errors after the fatal one. The last is incomplete.
    const std::size_t last = std::min(text.rfind("\nException ignored "), text.size());
    text.replace(0, last, without_ignored_exceptions(text.substr(0, last)));
    text.erase(0, text.size() - std::min(text.size(), kBytesMax / 2));
  }
  text += bytes;
}

std::string_view Supervisor::RecentOutput::recent_text(sim::Time now) const {
  return now - written_at > kTracebackAgeMax ? std::string_view() : text;
}

Supervisor::Supervisor(sim::Node& node, Supervision& supervision, Options options)
    : node_(node),
      supervision_(supervision),
      state_(supervision.nodes[node.id()]),
      options_(std::move(options)) {
  state_.unready_since = node.kernel().now();
  state_.restarts_at = state_.first_ready = std::nullopt;
  state_.is_launched = state_.is_shutting_down = state_.has_failed = state_.is_rechecked = false;
}

Supervisor::~Supervisor() {
  if (state_.is_launched && !state_.restarts_at && node_.kernel().now() >= state_.stable_at)
    state_.failed_exits.clear();
}

sim::process::JobId Supervisor::launch(sim::process::Host& host, sim::process::Command command) {
  command.on_main_exit = [this](ExitStatus status) { on_main_exit(without_handler(status)); };
  command.on_child_exit = [this, next = command.on_child_exit](sim::process::ChildExit child) {
    child.status = without_handler(child.status);
    if (next) next(child);
    on_child_exit(child);
  };
  // A program that reads requests writes its responses to standard output.
  command.on_output = [this, next = command.on_output, responds = command.has_input](
                          int stream, std::string_view bytes) {
    if (stream != 1 || !responds) {
      last_output_.add(bytes, node_.kernel().now());
      process_output_[host_->last_writer()].add(bytes, node_.kernel().now());
    }
    is_last_output_error_ = stream == 2;
    next(stream, bytes);
  };
  prepend(command.on_redirected_output, [this](std::string_view bytes, int process) {
    redirected_output_[process].add(bytes, node_.kernel().now());
  });
  command.on_file_created = [this](const std::string& path, int) {
    static const LogPattern log_file("[._-](log|err|out)$|/logs?/");
    if (state_.created_files.insert(path).second && state_.log_offsets.size() < kLogFilesMax &&
        log_file.match(path))
      state_.log_offsets.emplace(path, 0);
  };
  command.keeps_last_stack = true;
  command.on_wait = std::bind_front(&Supervisor::on_wait, this);
  prepend(command.on_file_read,
          [this](const std::string& path, int) { program_text_.add_file(path); });
  program_text_.add_command(command);
  command.on_disk_error = [this] { on_disk_error(); };
  host_ = &host;
  forget_output();
  host.take_crash();  // An earlier crash must not explain this program's failure.
  crash_.reset();
  launched_at_ = node_.kernel().now();
  has_had_disk_error_ = false;
  if (!state_.unready_since) state_.unready_since = launched_at_;
  state_.restarts_at.reset();
  state_.lost_child.reset();
  state_.unreplaced_child.reset();
  const bool follows_fault =
      !state_.is_launched && node_.kernel().machine(node_.id()).incarnation > 1;
  const bool is_watched = options_.restart && (follows_fault || !state_.failed_exits.empty());
  state_.stable_at = is_watched ? launched_at_ + kStableUptime : launched_at_;
  state_.is_launched = true;
  state_.has_failed = state_.is_rechecked = false;
  return job_ = host.start(std::move(command));
}

void Supervisor::forget_output() {
  last_output_ = {};
  process_output_.clear();
  redirected_output_.clear();
  for (auto& [path, offset] : state_.log_offsets)
    offset = host_->read_file(path).value_or("").size();
}

bool Supervisor::set_ready() {
  if (!std::exchange(state_.unready_since, std::nullopt)) return false;
  known_failures_ = 0;
  // A wrapper's backoff may have used up the time for which its new server is watched.
  if (child_failed_at_ && !state_.failed_exits.empty())
    state_.stable_at = node_.kernel().now() + kStableUptime;
  report_early_failures(/*is_ready=*/true);
  if (!state_.last_ready) state_.first_startup = node_.kernel().now() - launched_at_;
  state_.last_ready = node_.kernel().now();
  if (!state_.earliest_ready) state_.earliest_ready = state_.last_ready;
  if (!state_.first_ready) state_.first_ready = state_.last_ready;
  return true;
}

bool Supervisor::revoke_readiness() {
  if (host_ == nullptr || !host_->is_running(job_) || state_.unready_since ||
      state_.is_shutting_down)
    return false;
  state_.unready_since = node_.kernel().now();
  return state_.is_rechecked = true;
}

void Supervisor::count_child_failure(const sim::process::ChildExit& child) {
  count_exit(child.status, child.ended - child.started);
  child_failed_at_ = node_.kernel().now();
  state_.stable_at = *child_failed_at_ + kStableUptime;
}

ExitCause Supervisor::printed_cause(const sim::process::ChildExit& child) const {
  const auto own = process_output_.find(child.id);
  // The output of the child may have come through a pipe.
  const RecentOutput& output = own != process_output_.end() ? own->second : last_output_;
  const std::string_view text = output.recent_text(node_.kernel().now());
  return exit_cause(child.status, text, {}, is_last_output_error_ && !text.empty(), value_mask());
}

ValueMask Supervisor::value_mask() const {
  return [this](const std::string& line) {
    return without_values(line, program_text_.read(*host_, state_.created_files));
  };
}

void Supervisor::note_guarded_child_exit(ExitStatus status) {
  if (is_excused_by_disk(status, true)) return;
  node_.after(kExcuseStep,
              [this, job = job_] { state_.has_guarded_child_exit |= host_->is_running(job); });
}

void Supervisor::count_exit(ExitStatus status, sim::Duration uptime) {
  if (status.is_success() || uptime >= kStableUptime) state_.failed_exits.clear();
  if (status.is_success()) return;
  state_.failed_exits.push_back(node_.kernel().now());
  state_.last_failure = status.text();
}

void Supervisor::on_main_exit(ExitStatus status) {
  report_early_failures(/*is_ready=*/false);
  const bool has_orphans = host_->is_running(job_);
  host_->kill(job_);
  const bool may_be_daemon = has_orphans && status.is_success();
  const std::string event = "ended with " + status.text();
  bool restarts = options_.restart && (options_.restarts_after_success || !status.is_success());
  const std::string_view output = last_output_.recent_text(node_.kernel().now());
  // A handler of the signal may raise an exception of its own to end the program.
  const auto shows_bug = [&](std::string_view text) {
    return has_exited_by_bug(status, text, BugScope::programming_errors);
  };
  if (state_.is_shutting_down && !status.is_crash() && !shows_bug(output) &&
      !shows_bug(logged_traceback())) {
    options_.log(event);
  } else if (is_excused_by_disk(status, options_.restart.has_value())) {
    ++supervision_.disk_error_exits;
    excuse(event + " after a disk error");
    restarts = true;
  } else if (restarts && !status.is_crash() && !(may_be_daemon && state_.unready_since)) {
    const sim::Time now = node_.kernel().now();
    const bool follows_child = child_failed_at_ > std::max(launched_at_, now - kExcuseStep);
    if (!follows_child) count_exit(status, now - launched_at_);
    excuse(event + ", which \"restart\" allows" +
           (has_orphans ? "; its other processes were killed" : ""));
  } else if (options_.is_being_replaced && options_.is_being_replaced() && !status.is_crash()) {
    excuse(event + " during its replacement");
    restarts = true;
  } else {
    state_.has_failed = true;
    ProcessFailure failure{event, {}, status};
    if (may_be_daemon) failure.advice.assign(kDaemonAdvice.begin(), kDaemonAdvice.end());
    state_.is_failure_known = fail(std::move(failure), status, output);
    if (state_.is_failure_known) {
      restarts = ++known_failures_ < kKnownFailuresMax;
      state_.has_failed = !restarts;
    }
  }
  if (state_.is_shutting_down) return finish_shutdown();
  if (!restarts) return;
  const sim::Duration delay = options_.restart.value_or(kDefaultRestartDelay);
  state_.restarts_at = node_.kernel().now() + delay;
  node_.after(delay, [this] { options_.start(); });
}

// Returns the status that a process would have had without its handler of crashes.
ExitStatus Supervisor::without_handler(ExitStatus status) {
  if (auto latest = host_->take_crash()) crash_ = std::move(latest);
  const int signal = crash_ && !status.is_success() ? crash_->handled_signal : 0;
  const bool is_orderly = signal == 0 || (signal == SIGABRT && is_excused_by_disk(status, false));
  return is_orderly ? status : ExitStatus{0, signal};
}

void Supervisor::on_disk_error() {
  has_had_disk_error_ = true;
  if (std::exchange(excuse_steps_left_, kExcuseSteps) > 0) return;
  node_.spawn("disk error", [this] {
    for (; excuse_steps_left_ > 0; --excuse_steps_left_) node_.sleep(kExcuseStep);
  });
}

bool Supervisor::is_excused_by_disk(ExitStatus status, bool may_abort) const {
  const bool is_orderly = status.signal == 0 || (may_abort && status.signal == SIGABRT);
  return is_orderly && has_had_disk_error_ && excuse_steps_left_ > 0;
}

void Supervisor::excuse(const std::string& event) {
  crash_.reset();
  supervision_.excused_exits.push_back(instant_text(node_.kernel().now()) + "  " + node_.name() +
                                       ' ' + event);
  options_.log(event);
}

// Returns the end of a log file in which the program has just ended with a traceback, or "".
std::string Supervisor::logged_traceback() const {
  constexpr std::size_t kTailBytes = 64 << 10;
  for (const auto& [path, offset] : state_.log_offsets) {
    if (host_->time_since_write(path) > kTracebackAgeMax) continue;
    const std::string text = host_->read_file(path).value_or("");
    const std::string_view tail = std::string_view(text).substr(std::max(
        offset > text.size() ? 0 : offset, text.size() - std::min(text.size(), kTailBytes)));
    const Traceback traceback = final_traceback(tail);
    if (own_frame(traceback.frames) && is_last_error(traceback, tail)) return std::string(tail);
  }
  return "";
}

// `output` is what the process has printed last. Returns true if the failure is known.
bool Supervisor::fail(ProcessFailure failure, ExitStatus status, std::string_view output) {
  state_.failed_at = node_.kernel().now();
  if (has_had_disk_error_) failure.advice.emplace_back(kDiskAdvice);
  const auto thread = std::exchange(crash_, {}).value_or(sim::process::CrashedThread());
  if (output.empty() && status.code == 1 &&
      ends_with_uncaught_exception(last_output_.text, thread.stack))
    output = last_output_.text;
  failure.cause = exit_cause(status, output, thread.stack, is_last_output_error_, value_mask());
  if (failure.cause.suffix.empty() && failure.cause.site.empty() && status.code != 0) {
    if (const std::string logged = logged_traceback(); !logged.empty())
      failure.cause = exit_cause(status, logged);
  }
  state_.failure = failure.cause;
  if (status.is_crash() && !thread.stack.empty()) failure.crash = thread;
  options_.on_failure(failure);
  return options_.is_known && options_.is_known(failure.cause);
}

void Supervisor::shut_down(sim::process::Host& host, int signal) {
  state_.is_shutting_down = true;
  host_ = &host;
  forget_output();  // The program has survived its earlier errors.
  if (host.is_running(job_)) {
    host.send_signal(job_, signal);
    node_.sleep(kStopTimeout);
    options_.log("did not stop within 30 s and is killed");
  }
  finish_shutdown();
}

void Supervisor::finish_shutdown() { node_.world().kill(node_.id()); }

}  // namespace ordeal::tools
