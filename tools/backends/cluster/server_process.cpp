#include "tools/backends/cluster/server_process.hpp"

#include <fcntl.h>
#include <sys/socket.h>
#include <sys/wait.h>

#include <csignal>
#include <sstream>

#include "protocols/runtime/supervision.hpp"
#include "sim/core/qualified_name.hpp"
#include "tools/backends/record/local_process.hpp"
#include "tools/core/run/known_exits.hpp"
#include "tools/core/support/atomic_file.hpp"
#include "tools/core/support/log.hpp"
#include "tools/core/support/subprocess.hpp"

namespace ordeal::tools {
namespace {

// Stands for a message that a server dropped, so that the fault's record shows its effect.
struct MessageOnCutLink {};
BOOST_DESCRIBE_STRUCT(MessageOnCutLink, (), ())

std::string last_log_lines(const std::filesystem::path& log) {
  constexpr std::size_t kLinesMax = 5;
  std::vector<std::string> lines;
  std::istringstream in(read_file_or_empty(log));
  for (std::string line; std::getline(in, line);) lines.push_back(line);
  std::string text;
  for (std::size_t i = lines.size() - std::min(lines.size(), kLinesMax); i < lines.size(); ++i)
    text += "\n    " + lines[i];
  return text.erase(0, 1);
}

}  // namespace

ServerProcess::ServerProcess(sim::Node& node, const Options& options)
    : node_(node),
      reactor_(**options.reactor),
      log_(options.folder / (node.name() + ".log")),
      start_timeout_(options.start_timeout),
      run_(options.run),
      notices_(options.notices) {
  const std::filesystem::path directory = options.folder / node.name();
  // Only a crash with `disk: wipe` removes this file from the simulated disk.
  if (!node.disk().exists("in_use") && std::filesystem::remove_all(directory) != 0)
    node.disk().truncate("was_wiped", 0);
  node.disk().truncate("in_use", 0);
  int ends[2];
  sim::process::checked(::socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends), "make sockets");
  control_ = Descriptor(ends[0]);
  const Descriptor input(ends[1]);
  const Descriptor log(::open(log_.c_str(), O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0666));
  log_start_ = static_cast<std::size_t>(::lseek(log.number(), 0, SEEK_END));
  update_cuts();
  SubprocessOptions process{.argv = options.command,
                            .stdio = {input.number(), log.number(), log.number()},
                            .group = ProcessGroup::new_group,
                            .dies_with_parent = true};
  process.default_signals = {SIGPIPE};
  process.argv.insert(process.argv.end(),
                      {"--node", node.name(), "--data", directory, "--supervised"});
  if (node.disk().exists("was_wiped")) process.argv.emplace_back("--rejoin");
  log_info("starting ", command_for_log(process.argv));
  pid_ = start_subprocess(process);
  if (pid_ < 0) {
    const std::string reason = std::generic_category().message(errno);
    node.kernel().fail(
        sim::FailureKind::program,
        sim::FailureMessage{kServerExitedCode, "cannot start " + process.argv[0] + ": " + reason});
  }
  reader_.emplace(reactor_, control_.number(), std::bind_front(&ServerProcess::on_line, this));
  node.on_shutdown() = [this] {
    is_stopping_ = true;
    signal(SIGTERM);
  };
}

ServerProcess::~ServerProcess() {
  signal(SIGKILL);
  if (pid_ > 0) wait_for_subprocess(pid_);
}

void ServerProcess::signal(int number) const {
  if (pid_ > 0) ::kill(-pid_, number);
}

void ServerProcess::count_start_time(sim::Duration elapsed) const {
  if (!is_starting() || node_.world().failure()) return;
  start_time_ += elapsed;
  if (notices_ != nullptr && start_time_ >= start_timeout_ / 4) {
    *std::exchange(notices_, nullptr)
        << "waiting up to " << sim::seconds_text(start_timeout_) << " for " << node_.name()
        << " to become ready; its log is " << log_.string() << std::endl;
  }
  if (start_time_ < start_timeout_) return;
  const std::string log = last_log_lines(log_);
  const bool is_restart = node_.kernel().now() > sim::Time{};
  node_.kernel().fail(
      sim::FailureKind::program,
      sim::FailureMessage{kServerExitedCode,
                          node_.name() + " was not ready " + sim::seconds_text(start_timeout_) +
                              " after its " + (is_restart ? "restart" : "start") +
                              "; its program must call server_main(), and a slow one needs a "
                              "longer --start-timeout" +
                              (log.empty() ? "" : "; its log ends with:"),
                          log});
}

void ServerProcess::update_cuts() const {
  sim::World& world = node_.world();
  std::string line = "cut";
  for (std::uint32_t id = 0; id < world.node_count(); ++id) {
    if (world.network().is_cut(node_.id(), {id})) line += ' ' + std::to_string(id);
  }
  if (line == cuts_sent_) return;
  protocols::runtime::send_control_line(control_.number(), line);
  cuts_sent_ = line;
}

// Runs `action` when the World has caught up with real time, unless this process has ended by then.
sim::EventHandle ServerProcess::in_world(std::function<void(sim::Node&)> action) {
  const std::uint32_t incarnation = node_.kernel().machine(node_.id()).incarnation;
  return node_.kernel().at(reactor_.now(), [&node = node_, incarnation, action] {
    const sim::Machine& machine = node.kernel().machine(node.id());
    if (machine.up && machine.incarnation == incarnation) action(node);
  });
}

void ServerProcess::on_line(const std::optional<std::string>& line) {
  if (!line) return on_exit();
  is_ready_ |= line == "ready";
  crash_.add_line(*line);
  std::istringstream tokens(*line);
  std::string report, role;
  std::uint64_t number = 0;
  tokens >> report;
  if (report == "role" && tokens >> role >> number) {
    const std::string plain(sim::unqualified(role));
    const std::string component =
        plain == role ? "" : role.substr(0, role.size() - plain.size() - 1);
    const sim::EventHandle event =
        in_world([=](sim::Node& node) { node.component(component).take_role(plain, number); });
    // A role that ended during start-up must not trigger a fault.
    if (is_before_scenario())
      node_.kernel().cancel(std::exchange(initial_roles_[component], event));
  } else if (sim::NodeId to; report == "dropped" && tokens >> to.value) {
    // A drop during start-up does not show that a fault affected the workload. After another `cut`,
    // the server reports its next drop too.
    if (is_before_scenario()) return cuts_sent_.clear();
    in_world([to](sim::Node& node) {
      if (node.world().network().is_cut(node.id(), to)) node.send(to, MessageOnCutLink{});
    });
  }
}

sim::Failure ServerProcess::failure_of_exit(int status) const {
  sim::Failure failure = node_.kernel().describe_failure(
      sim::FailureKind::program, node_.name() + ' ' + exit_text(status) + "; its log ends with:");
  failure.node = node_.name();
  if (crash_.describe(read_file_or_empty(log_).erase(0, log_start_), status, failure))
    return failure;
  failure.code = kServerExitedCode;
  failure.details = last_log_lines(log_);
  failure.requirement = exit_text(status);  // the cause in its key
  return failure;
}

// The control socket has been closed, normally because the process is exiting.
void ServerProcess::on_exit() {
  for (int waited_ms = 0; waited_ms < 10'000 && !has_exited(pid_); ++waited_ms) ::usleep(1'000);
  signal(SIGKILL);
  int status = 0;
  ::waitpid(std::exchange(pid_, -1), &status, 0);
  if (is_stopping_ && (status == 0 || (!is_ready_ && WIFSIGNALED(status)))) {
    in_world([](sim::Node& node) { node.world().kill(node.id()); });
    return;
  }
  sim::Kernel& kernel = node_.kernel();
  if (kernel.failure()) return;
  sim::Failure failure = failure_of_exit(status);
  const bool may_restart = is_ready_ && !is_stopping_;
  const AfterExit next = is_before_scenario()
                             ? AfterExit::fail
                             : (*run_)->known_exits().decide(node_.id(), failure, may_restart);
  if (next == AfterExit::fail) return kernel.abort(std::move(failure));
  in_world([restarts = next == AfterExit::restart](sim::Node& node) {
    node.world().kill(node.id());
    if (restarts) node.world().start(node.id());
  });
}

}  // namespace ordeal::tools
