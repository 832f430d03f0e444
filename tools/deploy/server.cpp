#include "tools/deploy/server.hpp"

#include <charconv>

namespace ordeal::tools {
namespace {

using std::chrono::milliseconds;
using std::chrono::seconds;

constexpr sim::Duration kStartSpread = milliseconds(20);  // Real nodes do not start in step.
constexpr sim::Duration kPollInterval = milliseconds(10);
constexpr sim::Duration kProbeInterval = milliseconds(500);
constexpr sim::Duration kProbeTimeout = seconds(2);
constexpr sim::Duration kSetupTimeout = std::chrono::minutes(10);
constexpr sim::Duration kStopTimeout = seconds(30);
constexpr sim::Duration kRestartAfterDiskError = seconds(1);

}  // namespace

Server::Server(sim::Node& node, std::shared_ptr<DeploymentState> state, const std::string& version)
    : node_(node),
      state_(std::move(state)),
      group_(state_->deployment().group_of(node.id().value)),
      arguments_(group_.versions.contains(version) ? group_.versions.at(version) : group_.command) {
  state_->ready_nodes.erase(node.name());
}

void Server::start() {
  node_.on_shutdown() = [this] { shut_down(); };
  add_log_rules();
  while (!group_.after.empty() && !state_->has_started(group_.after)) node_.sleep(kPollInterval);
  node_.sleep(node_.draw("start", sim::Distribution::uniform({}, kStartSpread)));
  prepare_disk();
  launch();
  for (const auto& role : group_.roles) {
    if (role.second.command.empty()) continue;
    node_.spawn("role probe", [this, &role] { poll_role(role.first, role.second); });
  }
  await_readiness();
}

void Server::add_log_rules() {
  const auto add = [this](const std::string& expression, auto action) {
    if (!expression.empty()) log_rules_.emplace_back(state_->expand(node_, expression), action);
  };
  if (group_.ready) add(group_.ready->log, [this](const std::string&) { become_ready(); });
  for (const auto& role : group_.roles) {
    add(role.second.log,
        [this, &role](const std::string& number) { take_role(role.first, number); });
  }
  for (const auto& failpoint : group_.failpoints) {
    add(failpoint.second,
        [this, &failpoint](const std::string&) { node_.reached(sim::NamePart(failpoint.first)); });
  }
}

// A marker file shows that the preparation has completed. It is lost only if the disk is wiped.
void Server::prepare_disk() {
  constexpr const char* kMarker = ".prepared";
  sim::process::Host& host = state_->host(node_);
  if ((group_.files.empty() && group_.setup.empty()) || host.has_file(kMarker)) return;
  host.clear_disk();
  for (const auto& [path, contents] : group_.files) {
    host.write_file(state_->expand(node_, path), state_->expand(node_, contents));
  }
  if (!group_.setup.empty()) {
    const auto status = state_->run(node_, state_->command(node_, group_.setup), kSetupTimeout);
    if (!status || !status->is_success()) {
      state_->fail_to_start(node_, "the setup command of " + node_.name() +
                                       (status ? " ended with " + status->text() : " did not end"));
    }
  }
  host.sync_disk();
  host.write_file(kMarker, "");
}

void Server::launch() {
  sim::process::Command command =
      state_->command(node_, arguments_, [this](const std::string& line) {
        for (const LogRule& rule : log_rules_) {
          if (const auto group = rule.pattern.match(line)) rule.action(*group);
        }
      });
  command.on_exit = [this](sim::process::ExitStatus status) { on_exit(status); };
  disk_errors_at_launch_ = node_.disk().failed_writes();
  command.on_child_crash = [this](sim::process::ExitStatus status) {
    if (node_.disk().failed_writes() != disk_errors_at_launch_) return;
    node_.emit(ServerFailed{"has a child process that died of " + status.text()});
  };
  state_->log(node_, "[sim] starting " + arguments_.front());
  job_ = state_->start(node_, std::move(command));
}

// A server may give up when its disk fails, even by calling abort().
void Server::on_exit(sim::process::ExitStatus status) {
  state_->log(node_, "[sim] the server ended with " + status.text());
  if (node_.disk().failed_writes() != disk_errors_at_launch_ && !is_shutting_down_) {
    node_.after(kRestartAfterDiskError, [this] { launch(); });
    return;
  }
  const bool is_first_start = node_.kernel().machine(node_.id()).incarnation == 1;
  const bool is_expected = (is_shutting_down_ || group_.restart) && !status.is_crash();
  const bool has_just_begun = !state_->started_nodes.contains(node_.name());
  if (!is_expected && is_first_start && has_just_begun) {
    return state_->fail_to_start(
        node_, node_.name() + " ended with " + status.text() + " before it was ready");
  }
  if (!is_expected) node_.emit(ServerFailed{"ended with " + status.text()});
  if (is_shutting_down_) return finish_shutdown();
  if (group_.restart) node_.after(*group_.restart, [this] { launch(); });
}

void Server::shut_down() {
  is_shutting_down_ = true;
  sim::process::Host& host = state_->host(node_);
  if (host.is_running(job_)) {
    host.send_signal(job_, stop_signals().at(group_.stop_signal));
    node_.sleep(kStopTimeout);
    state_->log(node_, "[sim] the server did not stop within 30 s and is killed");
  }
  finish_shutdown();
}

void Server::finish_shutdown() { node_.world().kill(node_.id()); }

bool Server::succeeds(const Probe& probe) {
  if (probe.port != 0) return state_->host(node_).is_listening(probe.port);
  sim::process::Command command = state_->command(node_, probe.command);
  command.on_output = nullptr;
  const auto status = state_->run(node_, std::move(command), kProbeTimeout);
  return status && status->is_success();
}

// Without a condition, a server that has not exited after a moment counts as ready.
void Server::await_readiness() {
  if (group_.ready && !group_.ready->log.empty()) return;
  if (!group_.ready) node_.sleep(milliseconds(100));
  while (group_.ready && !succeeds(*group_.ready)) {
    node_.sleep(group_.ready->port != 0 ? kPollInterval : kProbeInterval);
  }
  become_ready();
}

void Server::become_ready() {
  state_->started_nodes.insert(node_.name());
  if (state_->ready_nodes.insert(node_.name()).second)
    state_->log(node_, "[sim] the server is ready");
}

void Server::poll_role(const std::string& role, const Probe& probe) {
  while (true) {
    node_.sleep(kProbeInterval);
    const bool has_role = succeeds(probe);
    if (has_role != (node_.role() == role)) take_role(has_role ? role : "none", "");
  }
}

// Faults select the holder of a role with the highest number. Without a number from the log, that
// is the node that took the role last.
void Server::take_role(const std::string& role, const std::string& number) {
  std::uint64_t value = 0;
  if (std::from_chars(number.data(), number.data() + number.size(), value).ec != std::errc()) {
    value = ++state_->role_changes;
  }
  node_.take_role(role, value);
}

}  // namespace ordeal::tools
