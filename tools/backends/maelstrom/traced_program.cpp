#include "tools/backends/maelstrom/traced_program.hpp"

#include <utility>

#include "sim/world.hpp"

namespace ordeal::tools {
namespace {

// Timeouts are counted in steps, so that a pause of the node, however long, uses up only one.
constexpr sim::Duration kInitStep = std::chrono::milliseconds(10);
constexpr sim::Duration kInputStep = std::chrono::seconds(1);
constexpr sim::Duration kInputTimeout = std::chrono::seconds(10);
constexpr sim::Duration kFlushTimeout = std::chrono::milliseconds(100);
constexpr std::size_t kLineBytesMax = 16 << 20;

}  // namespace

TracedProgram::TracedProgram(sim::Node& node, const ExecOptions& options)
    : ExecProgram(node, options),
      supervisor_(node, options.state->supervision,
                  {.start = [this] { start(); },
                   .log = [this](const std::string& event) { log_.append("--- " + event + '\n'); },
                   .on_failure = [this](const ProcessFailure& failure) { on_failure(failure); }}) {}

void TracedProgram::launch() {
  std::optional<Launcher>& launcher = options_.state->launcher;
  if (!launcher) launcher.emplace(options_.state->commands, Launcher::Files::in_place);
  host_ = &launcher->host(node_);
  sim::process::Command command =
      launcher->command(options_.command, {{"SIM_SEED", std::to_string(node_.kernel().seed())}});
  command.has_input = true;
  command.on_output = [this](int stream, std::string_view bytes) {
    stream == 1 ? on_output(bytes) : on_log(bytes);
  };
  command.on_spin = [this] { fail_busy(); };
  output_.clear();
  job_ = supervisor_.launch(*host_, std::move(command));
}

void TracedProgram::write_line(std::string line) {
  line += '\n';
  bytes_written_ += line.size();
  host_->write_input(job_, line);
}

void TracedProgram::on_output(std::string_view bytes) {
  output_ += bytes;
  if (is_input_closed_) return;
  if (output_.size() > kLineBytesMax) output_ += '\n';  // Endless output is not a message.
  std::size_t begin = 0;
  std::size_t end = output_.find('\n', output_.size() - bytes.size());
  for (; end != std::string::npos; begin = end + 1, end = output_.find('\n', begin)) {
    take_line(output_.substr(begin, end - begin));
  }
  output_.erase(0, begin);
  // Let a fault that is triggered by these messages fire.
  if (begin > 0 && node_.world().network().interrupts_senders()) node_.sleep(sim::Duration(0));
}

void TracedProgram::on_log(std::string_view bytes) {
  constexpr std::size_t kEmittedBytesMax = 300;  // The log file has the complete lines.
  log_.append(bytes);
  for (const char byte : bytes) {
    if (byte == '\n') {
      node_.emit(Log{std::exchange(log_line_, {})});
    } else if (log_line_.size() < kEmittedBytesMax) {
      log_line_ += byte;
    }
  }
}

void TracedProgram::on_failure(const ProcessFailure& failure) {
  if (is_input_closed_) return;
  if (failure.main_status) fail_ended(failure.main_status->text(), failure.cause, failure.advice);
  fail_child(failure.description, failure.cause, failure.advice);
}

void TracedProgram::fail_busy() {
  fail_not_reading("it is still busy",
                   {"A thread keeps running without waiting. Is it in an endless loop? Time is "
                    "simulated, and computing does not advance it.",
                    "To wait for something, sleep or block instead of polling in a loop."});
}

void TracedProgram::watch_init() {
  const sim::process::JobId job = job_;
  for (sim::Duration waited{}; waited < kInitTimeout;) {
    node_.sleep(kInitStep);
    if (!host_->is_running(job)) return;
    if (is_initialised()) return watch_input();
    if (!host_->is_syncing()) waited += kInitStep;
    // A program with a periodic timer is never idle.
    const bool is_done = host_->is_idle(kInitTimeout) || waited >= kInitTimeout;
    if (is_done && is_silent() && host_->unread_input(job) == 0) fail_silent();
  }
  fail_init_timeout();
}

// Fails the run if the program leaves its input unread, unless it is waiting for the disk.
void TracedProgram::watch_input() {
  const sim::process::JobId job = job_;
  std::uint64_t read_before = 0;
  for (sim::Duration waited{}; waited <= kInputTimeout;) {
    node_.sleep(kInputStep);
    if (!host_->is_running(job)) return;
    const std::uint64_t read = bytes_written_ - host_->unread_input(job);
    const bool has_read = std::exchange(read_before, read) != read;
    const bool is_stuck = !has_read && read < bytes_written_ && !host_->is_syncing();
    waited = is_stuck ? waited + kInputStep : sim::Duration();
  }
  if (!host_->busy_loops().empty()) fail_busy();
  fail_not_reading("it has been unread for 10 s",
                   {"Is the thread that reads standard input asleep, or in a deadlock?"});
}

std::optional<std::string> TracedProgram::close_input() {
  is_input_closed_ = true;
  host_->close_input(job_);
  node_.sleep(kFlushTimeout);
  const std::size_t end = output_.find('\n');
  return end != std::string::npos ? std::optional(output_.substr(0, end)) : std::nullopt;
}

}  // namespace ordeal::tools
