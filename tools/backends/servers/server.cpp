#include "tools/backends/servers/server.hpp"

#include <algorithm>
#include <charconv>

#include "sim/net/transport.hpp"
#include "tools/backends/supervisor/shell_utilities.hpp"
#include "tools/backends/supervisor/thread_reports.hpp"

namespace ordeal::tools {
namespace {

using std::chrono::milliseconds;
using std::chrono::seconds;

constexpr sim::Duration kStartSpread = milliseconds(20);  // Real nodes do not start in step.
constexpr sim::Duration kPollInterval = milliseconds(10);
constexpr sim::Duration kProbeInterval = milliseconds(500);
constexpr sim::Duration kProbeTimeout = seconds(2);
constexpr sim::Duration kSetupTimeout = std::chrono::minutes(10);

}  // namespace

Server::Server(sim::Node& node, std::shared_ptr<DeploymentState> state, const std::string& version)
    : node_(node),
      state_(std::move(state)),
      group_(state_->deployment().group_of(node.id().value)),
      arguments_(group_.command_line(group_.versions.contains(version) ? group_.versions.at(version)
                                                                       : group_.command)),
      supervisor_(
          node, state_->supervision(),
          {.start = [this] { await_readiness(launch()); },
           .log = [this](const std::string& event) { log(event); },
           .on_failure = [this](const ProcessFailure& failure) { on_failure(failure); },
           .restart = group_.restart,
           .restarts_after_success = group_.restarts_after_success,
           .is_being_replaced =
               [this] { return state_->phases().any(&DeploymentPhase::excuses_exit, node_.id()); },
           .is_known =
               [this](const ExitCause& exit) {
                 return state_->failures().is_known(kNoCrashProperty, key_of(exit));
               },
           .is_unchecked = std::bind_front(&Server::is_unchecked, this)}) {}

Server::~Server() { state_->remove_readiness_check(node_.id()); }

void Server::start() {
  node_.on_shutdown() = [this] {
    supervisor_.shut_down(state_->host(node_), stop_signals().at(group_.stop_signal));
  };
  if (group_.name == kTestRunner) {
    state_->host(node_);
    return void(supervisor_.set_ready());
  }
  add_log_rules();
  for (const std::string& other : group_.after) {
    while (!state_->has_started(other)) node_.sleep(kPollInterval);
  }
  node_.sleep(node_.draw("start", sim::Distribution::uniform({}, kStartSpread)));
  prepare_disk();
  state_->await_launch(node_);
  if (group_.runs_once) return run_once();
  const sim::process::JobId job = launch();
  state_->add_readiness_check(node_.id(), std::bind_front(&Server::recheck_readiness, this));
  for (const auto& role : group_.roles) {
    if (role.second.command.empty()) continue;
    node_.spawn("role probe", [this, &role] { poll_role(role.first, role.second); });
  }
  await_readiness(job);
}

std::set<std::uint16_t> listening_ports(sim::Node& node) {
  std::set<std::uint16_t> ports;
  if (const auto* host = sim::process::Host::of(node)) ports = host->listened_ports();
  std::erase_if(ports, [&](std::uint16_t port) { return !node.transport().is_listening(port); });
  return ports;
}

std::string listening_ports_text(sim::Node& node) {
  std::string text;
  for (const std::uint16_t port : listening_ports(node)) {
    text += (text.empty() ? "TCP port " : ", ") + std::to_string(port);
    if (!node.transport().is_listening(port, sim::Interfaces::external))
      text += " (only on loopback)";
  }
  return text.empty() ? "no TCP port" : text;
}

void Server::add_log_rules() {
  const auto add = [this](const std::string& expression, auto action) {
    if (!expression.empty()) log_rules_.emplace_back(state_->expand(node_, expression), action);
  };
  add(group_.ready ? group_.ready->log : "", [this](const std::string&) {
    announcer_ = state_->host(node_).last_writer();
    const SupervisedNode& supervised = state_->supervision().nodes.at(node_.id());
    if (supervised.unready_since || supervised.lost_child)
      announced_ports_ = listening_ports(node_);
    note_announcement();
    become_ready();
  });
  for (const auto& role : group_.roles) {
    add(role.second.log,
        [this, &role](const std::string& number) { take_role(role.first, number); });
  }
  for (const auto& failpoint : group_.failpoints) {
    add(failpoint.second,
        [this, &failpoint](const std::string&) { node_.reached(sim::NamePart(failpoint.first)); });
  }
}

void Server::prepare_disk() {
  sim::process::Host& host = state_->host(node_);
  if (state_->is_disk_prepared(node_)) return;
  if (group_.files.empty() && group_.setup.empty()) return;
  if (!group_.unpacked_image) host.clear_disk();  // The volumes of an image begin with its files.
  for (const auto& [path, contents] : group_.files) {
    host.write_file(state_->expand(node_, path), state_->expand(node_, contents));
  }
  if (!group_.setup.empty()) {
    const auto fail = [this](const std::string& outcome) {
      state_->fail_to_start(node_, "the setup command of " + node_.name() + ' ' + outcome);
    };
    const auto status = state_->run(node_, state_->command(node_, group_.setup), kSetupTimeout,
                                    [&] { fail("did not end"); });
    if (status && !status->is_success()) fail("ended with " + status->text());
  }
  host.sync_disk();
  state_->set_disk_prepared(node_);
}

// With `restart`, a job that fails is repeated.
void Server::run_once() {
  const sim::Time deadline = node_.kernel().now() + kSetupTimeout;
  const auto fail = [this](const std::string& outcome) {
    state_->fail_to_start(node_, node_.name() + ", which must succeed once, " + outcome);
  };
  while (!state_->supervision().has_been_ready(node_.id())) {
    log_start();
    const auto status = state_->run(node_, state_->command(node_, arguments_), kSetupTimeout,
                                    [&] { fail("did not end"); });
    if (!status || status->is_success()) break;
    if (!group_.restart || node_.kernel().now() > deadline) fail("ended with " + status->text());
    node_.sleep(*group_.restart);
  }
  become_ready();
}

sim::process::JobId Server::launch() {
  sim::process::Command command =
      state_->command(node_, arguments_, [this](const std::string& line) {
        auto& failed = state_->supervision().nodes.at(node_.id()).failed_child;
        if (failed &&
            node_.kernel().now() >= std::max(failed->at, failed->last_output) + seconds(1)) {
          failed->last_output = node_.kernel().now();
          ++failed->active_seconds;
        }
        for (const LogRule& rule : log_rules_) {
          if (const auto group = rule.pattern.match(line)) rule.action(*group);
        }
      });
  NodePrograms& programs = state_->programs[node_.id()];
  programs.on_launch();
  command.on_child_exit = [this, &programs](const sim::process::ChildExit& child) {
    programs.on_child_exit(child);
    on_child_exit(child);
  };
  command.on_program_start = [&programs](const auto& program, int process, int) {
    programs.on_program_start(program, process);
  };
  // The responses to the commands under `ready` do not count.
  command.on_network_use = [this, &programs](int process) {
    if (!state_->supervision().nodes.at(node_.id()).unready_since)
      programs.on_network_use(state_->host(node_), process);
  };
  failed_program_.reset();
  early_failures_.clear();
  state_->supervision().nodes.at(node_.id()).failed_child.reset();
  lost_helpers_.clear();
  command.is_pausable = true;
  command.is_starting = !state_->supervision().has_been_ready(node_.id());
  // Like `setup`, an image's entry script prepares the disk durably. Few of them sync their work,
  // because a real first start is long past when the power fails.
  const bool has_entry_script = group_.unpacked_image && !group_.stated.contains("entrypoint") &&
                                !group_.unpacked_image->entrypoint.empty();
  command.on_exec = [this, has_entry_script](const sim::process::ExecutedProgram& program) {
    if (has_entry_script && !state_->supervision().has_been_ready(node_.id()))
      state_->host(node_).sync_disk();
    if (!is_shell_utility(program.name))
      state_->supervision().nodes.at(node_.id()).failed_child.reset();
  };
  state_->log_unfinished_lines(node_);  // They come from the setup command or the previous server.
  log_start();
  return state_->start(node_, std::move(command), &supervisor_);
}

// A relative path depends on the working directory of `sim`, which the trace must not.
void Server::log_start() {
  const std::string& program = arguments_.front();
  const std::size_t begin = program.starts_with('/') ? 0 : program.rfind('/') + 1;
  state_->announce(node_, "starting " + program.substr(begin), ServerEvent::Kind::started);
}

void Server::log(const std::string& event, ServerEvent::Kind kind) {
  state_->announce(node_, "the server " + event, kind);
}

protocols::ViolationKey Server::key_of(const ExitCause& exit) const {
  return {group_.name, exit.cause, exit.site};
}

// A server that cannot even start without faults is misconfigured, which is not a violation.
void Server::on_failure(ProcessFailure failure) {
  if (failure.main_status && failure.main_status->is_success() && failure.advice.empty() &&
      !state_->deployment().project.empty())
    failure.advice.emplace_back(
        "If it is a job, such as a migration, give it `once: true` under `nodes`.");
  state_->log_unfinished_lines(node_);
  log(failure.description);
  std::vector<protocols::Diagnostic> sections;
  if (failure.crash) sections.push_back(crash_stack(node_, *failure.crash));
  const bool is_first_start = node_.kernel().machine(node_.id()).incarnation == 1 &&
                              !state_->supervision().has_been_ready(node_.id());
  if (is_first_start && failure.main_status) {
    std::vector<std::string> advice = failure.advice;
    state_->start_failure = sections;
    if (failure.main_status->is_crash() && state_->host(node_).pauses().count > 0) {
      advice.emplace_back(
          "Its threads were paused. If it starts with --set thread_pauses=none, it has a race.");
    }
    return state_->fail_to_start(node_,
                                 node_.name() + ' ' + failure.description + " before it was ready",
                                 advice, {}, failure.cause);
  }
  const bool is_starting = state_->supervision().nodes.at(node_.id()).unready_since.has_value();
  sections.push_back(state_->log_section(node_, is_starting ? kStartLogLines : kUsualLogLines));
  sections.back().title += " before that";
  std::ranges::copy(failure.advice, std::back_inserter(sections.back().lines));
  if (is_starting)
    std::ranges::move(state_->explain_start({node_.id()}, node_.world()),
                      std::back_inserter(sections));
  node_.emit(ServerFailed{failure.description});
  state_->report_exit(key_of(failure.cause), node_.name() + ' ' + failure.description,
                      std::move(sections));
}

bool Server::succeeds(const Probe& probe) {
  if (probe.port != 0 && !state_->host(node_).is_listening(probe.port)) return false;
  if (probe.command.empty()) return true;
  sim::process::Command command = state_->command(node_, probe.command);
  command.on_output = nullptr;
  const auto status = state_->run(node_, std::move(command), kProbeTimeout);
  return status && status->is_success();
}

// Without a condition, a server that has not exited after a moment counts as ready. Thread pauses
// do not count toward that moment, or they would make a server that cannot start look ready.
void Server::await_readiness(sim::process::JobId job) {
  if (group_.ready && !group_.ready->log.empty()) return;
  const sim::process::Host& host = state_->host(node_);
  sim::Duration paused = host.pauses().total;
  for (sim::Duration left = milliseconds(100); !group_.ready && left > sim::Duration::zero();) {
    node_.sleep(left);
    const sim::Duration before = std::exchange(paused, host.pauses().total);
    left = paused - before;
  }
  while (group_.ready && host.is_running(job) && !succeeds(*group_.ready)) {
    const bool awaits_port = group_.ready->port != 0 && !host.is_listening(group_.ready->port);
    node_.sleep(awaits_port ? kPollInterval : kProbeInterval);
  }
  if (host.is_running(job)) become_ready();
}

void Server::become_ready() {
  state_->supervision().nodes.at(node_.id()).lost_child.reset();
  state_->supervision().nodes.at(node_.id()).unreplaced_child.reset();
  if (!supervisor_.set_ready()) return;
  if (group_.ready && group_.ready->port != 0)
    state_->supervision().nodes.at(node_.id()).failed_child.reset();
  state_->host(node_).end_start_up();
  log("is ready", ServerEvent::Kind::ready);
  for (const sim::process::ChildExit& child : std::exchange(early_failures_, {})) {
    if (!is_any_open(child.ports)) note_lost_server(child);
  }
}

void Server::poll_role(const std::string& role, const Probe& probe) {
  while (true) {
    node_.sleep(kProbeInterval);
    const bool has_role = succeeds(probe);
    if (has_role != (node_.role() == role)) take_role(has_role ? role : kNoRole, "");
  }
}

// Faults select the holder of a role with the highest number. Without a number from the log, that
// is the node that took the role last.
void Server::take_role(const std::string& role, const std::string& number) {
  std::uint64_t value = 0;
  if (std::from_chars(number.data(), number.data() + number.size(), value).ec != std::errc()) {
    value = state_->next_role_number();
  }
  node_.take_role(role, value);
}

}  // namespace ordeal::tools
