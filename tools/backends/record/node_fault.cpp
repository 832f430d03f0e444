#include "tools/backends/record/node_fault.hpp"

#include <fcntl.h>
#include <sys/wait.h>

#include "tools/backends/record/client_program.hpp"
#include "tools/backends/record/passwords.hpp"
#include "tools/backends/record/stderr_capture.hpp"

namespace ordeal::tools {
namespace {

using FaultStep = StepState::Kind;

// A command that runs for longer is assumed to have taken effect and to stay in the foreground.
constexpr sim::Duration kInjectTimeout = std::chrono::seconds(10);
constexpr sim::Duration kHealTimeout = std::chrono::seconds(30);

// It is enough that one of the servers is up.
Status find_servers(const RunningSystem& system) {
  Status missing;
  bool is_any_up = false;
  for (const RunningNode& node : system.nodes) {
    for (const std::string& kind : node.faults) {
      const FaultCommands& commands = node.commands_for(kind);
      if (kind == "isolate" || !commands.inject.empty()) continue;
      const Result<LocalServer> server = LocalServer::find(node.port);
      is_any_up |= server.ok();
      if (!server.ok()) missing = server.error();
      if (!server.ok() || kind == "pause" || server->can_start() || !commands.heal.empty())
        continue;
      return usage_error("CLI006", "cannot determine how " + server->name() +
                                       " was started: pass --heal COMMAND to restart it, or give "
                                       "its node " +
                                       kind + ": {heal: COMMAND}");
    }
  }
  return is_any_up ? Status() : missing;
}

}  // namespace

Result<Proxies> prepare_system(const RunningSystem& system) {
  if (!system.urls.empty()) ORDEAL_TRY(find_driver(system.urls.front())->load());
  ORDEAL_TRY(find_servers(system));
  Proxies proxies;
  for (const RunningNode& node : system.nodes) {
    if (node.proxy != 0) ORDEAL_TRY(proxies[node.name].start(node.proxy, node.port));
  }
  return {std::move(proxies)};
}

NodeFault::NodeFault(const RunningNode& node, const std::string& kind, Proxies& proxies)
    : node_(node), kind_(kind), commands_(node.commands_for(kind)) {
  if (kind == "isolate" && !is_command()) proxy_ = &proxies.at(node.name);
}

void NodeFault::start_command(const std::string& command, sim::Duration timeout) {
  const Descriptor nothing(::open("/dev/null", O_RDONLY | O_CLOEXEC));
  command_ = without_passwords(command);
  command_output_ = open_capture_file();
  command_deadline_ = std::chrono::steady_clock::now() + timeout;
  const int output = command_output_.number();
  const Result<pid_t> pid = start_process({"sh", "-c", command}, nothing.number(), output, output);
  if (pid.ok()) command_pid_ = *pid;
  command_state_ =
      pid.ok() ? StepState{FaultStep::running} : StepState{FaultStep::failed, pid.error().message};
}

StepState NodeFault::poll_command() {
  if (command_state_.kind != FaultStep::running) return command_state_;
  int status = 0;
  const bool has_exited = ::waitpid(command_pid_, &status, WNOHANG) != 0;
  if (status != 0) {
    command_state_ = {FaultStep::failed, '`' + command_ + "` " + exit_text(status) +
                                             quoted_output(last_lines(command_output_.number()))};
  } else if (has_exited || std::chrono::steady_clock::now() >= command_deadline_) {
    command_state_ = {};
  }
  return command_state_;
}

std::string NodeFault::begin() {
  if (is_command()) {
    start_command(commands_.inject, kInjectTimeout);
    return command_;
  }
  if (proxy_ != nullptr) {
    proxy_->cut();
    return "cut the link from port " + std::to_string(node_.proxy);
  }
  Result<LocalServer> found = LocalServer::find(node_.port);
  if (!found.ok()) {
    begin_state_ = {FaultStep::failed, found.error().message};
    return kind_ + ' ' + node_.name;
  }
  LocalServer& server = server_.emplace(*std::move(found));
  if (kind_ == "shutdown") {
    server.shut_down(node_.stop_signal);
    begin_state_ = {FaultStep::running};
  } else {
    begin_state_ = kind_ == "pause" ? server.pause() : server.kill();
  }
  return kind_ + ' ' + server.name();
}

StepState NodeFault::poll_begin() {
  if (begin_state_.kind == FaultStep::running) begin_state_ = server_->poll_shutdown();
  return is_command() ? poll_command() : begin_state_;
}

bool NodeFault::has_stopped_server() const {
  return server_ && kind_ != "pause" && begin_state_.kind == FaultStep::done;
}

std::string NodeFault::end(const std::string& log_folder) {
  std::string text = without_passwords(commands_.heal);
  if (proxy_ != nullptr) {
    proxy_->heal_fault();
    text = "restore the link from port " + std::to_string(node_.proxy);
  } else if (has_stopped_server()) {
    const std::string log = log_folder + "/server-" + std::to_string(node_.port) + ".log";
    commands_.heal.empty() ? server_->start(log) : server_->await_start();
    text = "start " + server_->name();
  } else if (server_ && kind_ == "pause") {
    server_->resume();
    text = "wake " + server_->name();
  } else if (!is_command()) {
    return "";  // The server never stopped, so the command would start a second one.
  }
  command_state_ = {};
  if (!commands_.heal.empty()) start_command(commands_.heal, kHealTimeout);
  return text;
}

// A stopped server has recovered when it listens again, even if the command still runs.
StepState NodeFault::poll_end() {
  const StepState command = poll_command();
  if (!has_stopped_server()) return command;
  const StepState server = server_->poll_start();
  return server.kind == FaultStep::running && command.kind == FaultStep::failed ? command : server;
}

}  // namespace ordeal::tools
