// Implements the part of Server that notices the end of a server behind a wrapper that lives on.

#include <algorithm>
#include <csignal>
#include <filesystem>

#include "sim/process/inspection.hpp"
#include "tools/backends/servers/runner_plugins.hpp"
#include "tools/backends/servers/script_source.hpp"
#include "tools/backends/servers/server.hpp"
#include "tools/backends/supervisor/shell_utilities.hpp"
#include "tools/core/run/program_events.hpp"

namespace ordeal::tools {
namespace {

// How long after the faults a wrapper may take to replace a process beside the probed server.
constexpr sim::Duration kHelperTimeout = std::chrono::seconds(30);

// Ephemeral ports are assigned upward from 32768 and rarely reach 49152. Higher ports, such as
// gRPC's 50051, therefore count as fixed.
bool is_fixed_port(std::uint16_t port) { return port < 32768 || port >= 49152; }

// Returns true if no probe shows that the group's server is alive.
bool lacks_probe(const NodeGroup& group) {
  return !group.ready || (group.ready->port == 0 && group.ready->command.empty());
}

// If a probe vouches for the server, it may well have killed a helper.
bool is_child_failure(const sim::process::ChildExit& child, bool has_probe) {
  const auto [code, signal] = child.status;
  if (has_probe && (child.was_terminated || signal != 0)) return false;
  return (code != 0 && code != 128 + SIGTERM) || (signal != 0 && signal != SIGTERM);
}

// Returns true if the guarded key is an exit of `group` with `status` that ends with `suffix` (see
// ExitCause). Anything may lie between them, because the whole cause is known only for a main
// process. `status` is a pattern.
bool is_guarded_exit(const FailurePattern& guarded, const NodeGroup& group,
                     const std::string& status, const std::string& suffix = "") {
  const FailureKey key = guarded.literal_key();
  const auto matches_with = [&](const char* gap) {
    FailurePattern pattern = FailurePattern::of({.cause = suffix});
    pattern.cause.insert(0, status + gap);
    return pattern.matches(key);
  };
  return key.check == kNoCrashProperty && key.subject == group.name &&
         (matches_with("") || matches_with(" *"));
}

std::string name_of(const sim::process::ListedProcess& process) {
  return std::filesystem::path(process.program).filename();
}

// Ignores the processes with ids below `id_min`.
bool runs_only_utilities(sim::process::Host& host, int id_min = 0) {
  return std::ranges::all_of(list_processes(host), [id_min](const auto& process) {
    return !process.is_under_test || process.id < id_min || is_shell_utility(name_of(process));
  });
}

// Returns true if `node` serves a socket, has opened a port, or has lastingly gone on without
// `child`.
bool shows_life_after(sim::Node& node, const FailedChild& child) {
  const bool keeps_failing =
      child.repetitions >= 2 && node.kernel().now() - child.at < kStableUptime;
  sim::process::Host& host = *sim::process::Host::of(node);
  return std::ranges::any_of(list_processes(host), &sim::process::ListedProcess::is_serving) ||
         !std::ranges::includes(child.open_ports, listening_ports(node)) ||
         (!keeps_failing && (child.active_seconds >= 3 || !runs_only_utilities(host, child.id)));
}

}  // namespace

void require_signs_of_life(sim::World& world, const DeploymentControl& control,
                           const ContactGraph& contacts, SupervisionCheck& check) {
  constexpr sim::Duration kInFlightMax = std::chrono::milliseconds(100);
  for (const auto& [id, node] : control.supervision().nodes) {
    const std::optional<FailedChild>& child = node.failed_child;
    const NodeGroup& group = control.deployment().group_of(id.value);
    const bool is_checked = node.has_failed || node.unready_since || group.replicas;
    if (child && world.is_up(id) && !is_checked &&
        !contacts.is_active(id, child->at + kInFlightMax) &&
        !shows_life_after(world.node(id), *child))
      check.warn_of(id, *child);
  }
}

// Without a probe, a server need not have a port. It is dead if the wrapper's last program has
// failed or could not be executed, and nothing else runs. A crash is reported by itself. A command
// that has once run to completion is a job, such as a request with `curl`, and no server.
void Server::note_last_program(const sim::process::ChildExit& child) {
  const bool is_missing = child.status.code == 126 || child.status.code == 127;
  if (is_shell_utility(child.program.name) && !is_missing) return;
  SupervisedNode& supervised = state_->supervision().nodes.at(node_.id());
  auto& completed = supervised.completed_commands;
  if (!child.status.is_success() && completed.contains(child.program.arguments)) return;
  std::optional<FailedChild>& failed = supervised.failed_child;
  if (failed && child.status.is_success() && failed->arguments == child.program.arguments)
    failed.reset();
  const bool has_failed = is_child_failure(child, false) && !child.status.is_crash() &&
                          !(group_.ready && child.was_terminated);
  if (has_failed && (!group_.ready || group_.ready->command.empty()))
    failed = FailedChild{child.id,
                         child.program.arguments,
                         child.status.text(),
                         node_.kernel().now(),
                         failed ? failed->repetitions + 1 : 0,
                         listening_ports(node_)};
  if (!lacks_probe(group_)) return;
  // A command that succeeds without following a failure prepares the server's start, and is no
  // fallback.
  if (child.status.is_success() && !failed_program_) preparations_.insert(child.program.arguments);
  if (child.status.is_success() && !preparations_.contains(child.program.arguments) &&
      lost_ports_.empty())
    supervised.failed_exits.clear();  // It was a fallback.
  if (child.status.is_success() && child.ports.empty() && !child.was_terminated &&
      runs_only_utilities(state_->host(node_)))
    completed.insert(child.program.arguments);
  failed_program_.reset();
  if (!has_failed) return;
  failed_program_ =
      "only its wrapper is left, whose last program ended with " + child.status.text();
  if (child.ports.empty() && runs_only_utilities(state_->host(node_)))
    supervisor_.count_child_failure(child);
}

// A program that logs the line of `ready` itself has survived any earlier failure of a helper.
void Server::note_announcement() {
  std::optional<FailedChild>& failed = state_->supervision().nodes.at(node_.id()).failed_child;
  const auto is_announcer = [this](const auto& each) {
    return each.id == announcer_ && !is_shell_utility(name_of(each));
  };
  if (failed && std::ranges::any_of(list_processes(state_->host(node_)), is_announcer))
    failed.reset();
}

// A wrapper may retry until the node is ready, so an earlier failure counts only if its ports are
// still closed then. A process in the foreground of a script does not count: the script has dealt
// with it.
void Server::on_child_exit(const sim::process::ChildExit& child) {
  const SupervisedNode& supervised = state_->supervision().nodes.at(node_.id());
  note_last_program(child);
  const FailurePattern& guarded = state_->failures().guarded;
  if (child.status.code != 0 && is_guarded_exit(guarded, group_, "exit") &&
      !is_shell_utility(child.program.name)) {
    const ExitCause printed = supervisor_.printed_cause(child);
    // A worker may wrap the error in another one, and have its own exit code for that.
    const bool has_traceback = !printed.site.empty() && !is_shell_utility(child.parent_name);
    const std::string status = printed.site.empty() ? exit_cause(child.status, "").cause : "exit *";
    if (has_traceback ||
        (!printed.suffix.empty() && is_guarded_exit(guarded, group_, status, printed.suffix)))
      supervisor_.note_guarded_child_exit(child.status);
  }
  if (!supervised.unready_since || supervised.is_rechecked) return note_lost_server(child);
  if (child.ports.empty() || !is_child_failure(child, true)) return;
  sim::process::Host& host = state_->host(node_);
  // `cat` and `tee` only relay the child's output in a pipeline.
  const auto is_younger = [&](const auto& other) {
    return other.is_under_test && other.id > child.id && name_of(other) != "cat" &&
           name_of(other) != "tee";
  };
  if (!runs_only_utilities(host) || std::ranges::any_of(list_processes(host), is_younger))
    early_failures_.push_back(child);
}

// The script is the first argument of its shell other than an option, as a text or as a path. A
// utility such as `timeout`, or an inner script that stops at the error, passes the status on.
bool Server::is_unchecked(const sim::process::ChildExit& child) {
  sim::process::Host& host = state_->host(node_);
  const std::optional<sim::process::RunningProcess> shell = host.find_process(child.parent);
  if (!shell) return true;
  const auto caller = host.find_process(shell->parent);
  const bool is_subshell = caller && caller->arguments == shell->arguments;
  const bool is_step = caller && is_shell_utility(caller->name) && !is_subshell;
  sim::process::ChildExit outer{
      .status = child.status, .program = child.program, .parent = shell->parent};
  if (is_step && (shell->name == "timeout" || shell->name == "flock")) return is_unchecked(outer);
  const std::vector<std::string>& arguments = shell->arguments;
  const auto script = std::find_if(arguments.begin() + int{!arguments.empty()}, arguments.end(),
                                   [](const std::string& each) { return !each.starts_with('-'); });
  if (script == arguments.end()) return child.program.ignores_interrupt;
  const ScriptSource source({shell->name, Arguments(arguments.begin() + 1, script + 1)}, {*script},
                            file_reader_of(host, child.parent));
  if (!source.leaves_unchecked(child.program)) return false;
  if (!is_step || !source.stops_at(child.program)) return true;
  outer.program.name = shell->name;
  outer.program.arguments = arguments;
  return is_unchecked(outer);
}

// The server is a child with two of three signs: `ready` was about it, it listened on a fixed port,
// and it failed. The line of `ready` may have come through `tee` or `tail`.
void Server::note_lost_server(const sim::process::ChildExit& child) {
  SupervisedNode& supervised = state_->supervision().nodes.at(node_.id());
  std::set<std::uint16_t> ports = child.ports;
  std::erase_if(ports, std::not_fn(is_fixed_port));
  const bool has_failed = is_child_failure(child, group_.ready && group_.ready->log.empty());
  const bool had_all_ports =
      !announced_ports_.empty() && std::ranges::includes(child.ports, announced_ports_);
  const bool is_probed = group_.ready && child.ports.contains(group_.ready->port);
  if ((child.id == announcer_ || had_all_ports || is_probed) + !ports.empty() + has_failed < 2)
    return;
  const bool is_helper =
      !is_probed && group_.ready && group_.ready->port != 0 && group_.ready->log.empty();
  const std::string text = "the child process that served ended with " + child.status.text();
  if (has_failed && !supervised.is_shutting_down && !child.ports.empty()) {
    node_.spawn("wrapper", [this, text, closed = child.ports] { await_successor(closed, text); });
    if (!is_helper && !is_any_open(child.ports)) supervisor_.count_child_failure(child);
    if (!is_helper && !child.status.is_crash() &&
        is_guarded_exit(state_->failures().guarded, group_, exit_cause(child.status, "").cause))
      supervisor_.note_guarded_child_exit(child.status);
  }
  if (is_probed) return;
  if (is_helper) return void(lost_helpers_[*child.ports.begin()] = child.status);
  lost_ports_ = ports.empty() ? child.ports : ports;
  has_lost_announcer_ = group_.ready.has_value();
  supervised.lost_child = text;
}

// Maintains SupervisedNode::unreplaced_child. If the wrapper ends too, the supervisor takes over.
void Server::await_successor(const std::set<std::uint16_t>& ports, const std::string& text) {
  SupervisedNode& supervised = state_->supervision().nodes.at(node_.id());
  sim::process::Host& host = state_->host(node_);
  const sim::process::JobId job = supervisor_.job();
  supervised.unreplaced_child = text;
  supervised.unreplaced_since = node_.kernel().now();
  while (supervised.unreplaced_child && host.is_running(job) && !is_any_open(ports))
    node_.sleep(std::chrono::milliseconds(10));
  supervised.unreplaced_child.reset();
}

bool Server::is_any_open(const std::set<std::uint16_t>& ports) {
  return std::ranges::any_of(ports,
                             [this](auto port) { return state_->host(node_).is_listening(port); });
}

// Returns true if the loss of a child process keeps the node from being ready.
bool Server::lacks_child() {
  SupervisedNode& supervised = state_->supervision().nodes.at(node_.id());
  const auto& tests = state_->deployment().tests;
  const bool may_run_tests = tests && !tests->template_folder.empty();  // They may listen too.
  const auto& ports = state_->host(node_).listened_ports();
  const bool has_had_server =
      failed_program_ || !announced_ports_.empty() ||
      (lacks_probe(group_) && !may_run_tests && std::ranges::any_of(ports, is_fixed_port));
  const bool is_idle = has_had_server && state_->host(node_).is_running(supervisor_.job()) &&
                       runs_only_utilities(state_->host(node_)) &&
                       (supervised.lost_child || listening_ports(node_).empty());
  if (is_idle && !supervised.lost_child) {
    supervised.lost_child =
        failed_program_.value_or("only its wrapper is left, and no port is open");
    lost_ports_.clear();
    has_lost_announcer_ = false;
    return true;
  }
  if (!supervised.lost_child) return false;
  const bool is_lost =
      lost_ports_.empty() && !has_lost_announcer_ ? is_idle : !is_any_open(lost_ports_);
  if (!is_lost && supervised.is_rechecked) become_ready();
  return is_lost;
}

// Like lacks_child(), if `ready` names the port of the server, and so other processes are helpers.
// Once the wait for their successors is over, each has a failure key of its own.
bool Server::lacks_helper() {
  SupervisedNode& supervised = state_->supervision().nodes.at(node_.id());
  std::erase_if(lost_helpers_, [this](const auto& each) { return is_any_open({each.first}); });
  const bool is_awaited =
      supervised.lost_child && supervised.unready_since && supervised.is_rechecked;
  const bool is_overdue =
      is_awaited && node_.kernel().now() - *supervised.unready_since >= kHelperTimeout;
  for (const auto& [port, status] : lost_helpers_) {
    const std::string process = "the process on port " + std::to_string(port);
    supervised.lost_child = process + " ended with " + status.text();
    if (!is_overdue) return true;
    state_->report_exit(key_of({exit_cause(status, "").cause + " of " + process, ""}),
                        node_.name() + " has lost a helper: " + *supervised.lost_child,
                        {state_->log_section(node_, kUsualLogLines)});
  }
  lost_helpers_.clear();
  supervised.lost_child.reset();
  if (is_awaited)
    node_.spawn("readiness", [this, job = supervisor_.job()] { await_readiness(job); });
  return false;
}

void Server::recheck_readiness(bool runs_command) {
  if (lost_helpers_.empty() ? lacks_child() : lacks_helper())
    return void(supervisor_.revoke_readiness());
  if (!group_.ready) return;
  const bool is_in_doubt = (group_.ready->port != 0 && !is_any_open({group_.ready->port})) ||
                           (runs_command && !group_.ready->command.empty());
  if (is_in_doubt && supervisor_.revoke_readiness())
    node_.spawn("readiness", [this, job = supervisor_.job()] { await_readiness(job); });
}

}  // namespace ordeal::tools
