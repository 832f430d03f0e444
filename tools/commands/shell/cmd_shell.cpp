// Implements `sim shell`. Simulated time passes only while the user's command has work to do.

#include <poll.h>
#include <unistd.h>

#include "sim/process/inspection.hpp"
#include "tools/commands/shell/end_observer.hpp"
#include "tools/commands/shell/stopped_run.hpp"
#include "tools/core/cli/commands.hpp"
#include "tools/core/support/numbers.hpp"

namespace ordeal::tools {
namespace {

using sim::process::ExitStatus;
using sim::process::Host;

// Connects a command on a node to the standard streams of this process.
class ShellSession {
 public:
  ShellSession(sim::Node& node, sim::process::Command command) : node_(node) {
    command.has_input = true;
    command.on_main_exit = [this](ExitStatus status) { status_ = status; };
    command.on_output = [this](int stream, std::string_view bytes) { print(stream, bytes); };
    node.spawn("shell", [this, command] {
      try {
        job_ = Host::of(node_)->start(command);
      } catch (const std::system_error& error) {
        error_ = Error{ExitCode::not_found, node_.name() + ' ' + error.what()};
      }
    });
  }

  Result<ExitStatus> run(int stall_seconds_min) {
    sim::World& world = node_.world();
    const std::uint32_t incarnation = world.kernel().machine(node_.id()).incarnation;
    while (!status_) {
      Watchdog::watch(&world, stall_seconds_min);
      Watchdog::keep_alive();
      world.run_for(std::chrono::milliseconds(5));
      Watchdog::watch(nullptr);
      if (const int signal = Watchdog::interrupted()) return Error{interrupted_by(signal)};
      if (error_) return *error_;
      if (world.failure()) return Error{ExitCode::broken, world.failure()->full_message()};
      if (!world.is_up(node_.id()) || world.kernel().machine(node_.id()).incarnation != incarnation)
        return Error{ExitCode::broken, node_.name() + " went down at " + instant_text(world.now())};
      if (!status_ && wants_input()) forward_input();
    }
    return *status_;
  }

 private:
  // A client such as `nc` waits for input while the response to its last line is under way. One
  // that waits in epoll(7) is not noticed, so it gets its input when the user has supplied it.
  bool wants_input() const {
    constexpr sim::Duration kSilence = std::chrono::milliseconds(50);
    if (!is_input_open_ || job_ == 0) return false;
    pollfd input{STDIN_FILENO, POLLIN, 0};
    if (::poll(&input, 1, 0) > 0) return Host::of(node_)->unread_input(job_) == 0;
    return (!last_input_ || node_.kernel().now() >= *last_input_ + kSilence) &&
           awaits_input(*Host::of(node_), job_);
  }

  void forward_input() {
    constexpr int kPollMs = 100;
    pollfd input{STDIN_FILENO, POLLIN, 0};
    while (::poll(&input, 1, kPollMs) <= 0) {
      if (Watchdog::interrupted() != 0) return;
    }
    std::string bytes(1 << 16, '\0');
    bytes.resize(static_cast<std::size_t>(
        std::max<ssize_t>(::read(input.fd, bytes.data(), bytes.size()), 0)));
    is_input_open_ = !bytes.empty();
    last_input_ = node_.kernel().now();
    node_.spawn("input", [this, bytes] {
      bytes.empty() ? Host::of(node_)->close_input(job_)
                    : Host::of(node_)->write_input(job_, bytes);
    });
  }

  // The bytes are not escaped, so that a file can be copied. A slow reader is not a stall.
  void print(int stream, std::string_view bytes) {
    while (!bytes.empty() && !error_ && Watchdog::interrupted() == 0) {
      Watchdog::keep_alive();
      const ssize_t count = ::write(stream, bytes.data(), bytes.size());
      if (count < 0 && errno != EINTR)
        error_ = Error{ExitCode::output_lost, "the output could not be written in full", "SIM002"};
      bytes.remove_prefix(static_cast<std::size_t>(std::max<ssize_t>(count, 0)));
    }
  }

  sim::Node& node_;
  sim::process::JobId job_ = 0;
  std::optional<ExitStatus> status_;
  std::optional<Error> error_;
  std::optional<sim::Time> last_input_;
  bool is_input_open_ = true;
};

// The servers go on during a session, so one that is about to crash would be gone before the first
// command. It is therefore run up to its end and held there. Exits count only just before the
// failure, because the helpers of a server exit all the time.
Result<std::unique_ptr<StoppedRun>> stop_for_shell(const WatchedRun& run, const Invocation& call) {
  constexpr sim::Duration kExitNoticeDelayMax = std::chrono::milliseconds(1);
  ORDEAL_TRY(check_node_name(run.scenario.scenario, call));
  const StopPoint point = ORDEAL_TRY(selected_stop_point(run, call));
  if (!point.precedes_server_end) return StoppedRun::create(run, call, point.instant);
  const sim::Time failure = point.instant + sim::Duration(1);
  auto stopped = ORDEAL_TRY(
      StoppedRun::create(run, call, std::max(failure - kEndNoticeDelayMax, sim::Time{})));
  std::string notes;
  const EndObserver observer([&](const sim::process::ProcessEnd& end) {
    if (end.signal == 0 && end.node.kernel().now() < failure - kExitNoticeDelayMax) return;
    hold_process(end);
    notes +=
        list_item_line("note: ", "process " + process_text(end.process) + " of " + end.node.name() +
                                     " is held at " + instant_text(end.node.kernel().now()) +
                                     process_end_text(end.signal)) +
        "      It does not respond. To query it, give an earlier --at.\n";
  });
  Watchdog::watch(&stopped->world(), run.scenario.scenario.server_traits().stall_seconds_min);
  stopped->run().advance_to(failure);
  Watchdog::watch(nullptr);
  call.env.err << notes << std::flush;
  return stopped;
}

Status check_can_run(sim::Node& node) {
  const sim::World& world = node.world();
  if (world.is_up(node.id()) && !world.is_paused(node.id())) return {};
  return usage_error("CLI006", node.name() + (world.is_up(node.id()) ? " is paused" : " is down") +
                                   " at " + instant_text(world.now()) +
                                   "; choose another --node or --at, or export its files");
}

void print_banner(StoppedRun& stopped, const sim::Node& node, Environment& env) {
  env.err << "On " << node.name() << " at " << instant_text(stopped.world().now())
          << ". The clients and the faults stand still. Changes are discarded on exit.\n";
  for (const sim::FaultRecord& fault : stopped.run().faults()) {
    if (fault.affected_any_node && !fault.ended)
      env.err << "Since " << instant_text(fault.began) << ": " << fault.text << '\n';
  }
  env.err << std::flush;
}

}  // namespace

Result<ExitCode> cmd_shell(const Invocation& call) {
  const WatchedRun run = ORDEAL_TRY(read_reference(call));
  ORDEAL_TRY(require_traced_programs(run, "`sim shell`"));
  const Scenario& scenario = run.scenario.scenario;
  const std::unique_ptr<StoppedRun> stopped = ORDEAL_TRY(stop_for_shell(run, call));
  sim::Node& node = *ORDEAL_TRY(stopped->selected_node(call));
  ORDEAL_TRY(check_can_run(node));
  stopped->run().freeze();
  const bool is_interactive = call.program.empty() && ::isatty(STDIN_FILENO) != 0;
  sim::process::Command command{call.program, {"PATH=/usr/local/bin:/usr/bin:/bin"}};
  if (call.program.empty())
    command.arguments = is_interactive ? Args{"sh", "-i", "+m"} : Args{"sh"};
  scenario.backend->prepare_command(stopped->run().cluster(), node, command);
  if (Host::of(node) == nullptr) return usage_error("CLI006", node.name() + " runs no programs");
  if (is_interactive) {
    command.environment.push_back("PS1=" + node.name() + ":$PWD$ ");
    print_banner(*stopped, node, call.env);
  }
  ShellSession session(node, std::move(command));
  const ExitStatus status = ORDEAL_TRY(session.run(scenario.server_traits().stall_seconds_min));
  if (status.is_success()) return ExitCode::ok;
  call.env.err << "sim: the command ended with " << status.text() << '\n';
  return ExitCode::violation;
}

}  // namespace ordeal::tools
