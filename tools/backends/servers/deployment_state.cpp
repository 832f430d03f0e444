#include "tools/backends/servers/deployment_state.hpp"

#include <algorithm>
#include <filesystem>
#include <system_error>

#include "sim/sync.hpp"
#include "tools/backends/host/search_path.hpp"
#include "tools/backends/servers/server.hpp"
#include "tools/backends/servers/test_commands.hpp"
#include "tools/core/cli/child_modes.hpp"
#include "tools/core/run/node_errors.hpp"
#include "tools/core/support/modules.hpp"
#include "tools/core/support/numbers.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

using sim::process::Command;
using sim::process::ExitStatus;

constexpr std::size_t kLogBytesMax = 8 << 20;  // For each node; the older half is then dropped.

// Returns the absolute paths in variables such as PATH. They must be visible, like arguments.
Arguments paths_in(const Variables& variables) {
  Arguments paths;
  for (const auto& [name, value] : variables) {
    for (const std::string& part : split_at(value, ':')) {
      if (part.starts_with('/')) paths.push_back(part);
    }
  }
  return paths;
}

Deployment with_driver_command(Deployment deployment, const std::string& workload) {
  if (deployment.twin) deployment.twin->client = twin_program(deployment);
  for (ClientProgram* client :
       {&deployment.client, deployment.twin ? &deployment.twin->client : nullptr}) {
    if (client == nullptr || client->urls.empty()) continue;
    client->command = {own_program(), kDriverFlag, workload, client->isolation};
  }
  return deployment;
}

// Hides relative paths from the Launcher, because programs start in the project. The scripts of a
// virtual environment name the project's own path, so that must be visible too, as must the
// interpreter to which the environment links.
void keep_paths_in_project(const std::string& project, std::vector<Arguments>& lines) {
  for (Arguments& line : lines) {
    for (std::string& argument : line) {
      if (!argument.starts_with('/') && is_host_file(argument)) argument.clear();
    }
  }
  const std::string path = std::filesystem::weakly_canonical(std::filesystem::absolute(project));
  lines.push_back({"", path, path + "/.venv/bin/python", path + "/venv/bin/python"});
}

std::vector<Arguments> command_lines(Deployment deployment) {
  std::vector<Arguments> lines = {deployment.client.command,
                                  paths_in(deployment.client.environment)};
  if (const auto& twin = deployment.twin)
    lines.insert(lines.end(), {twin->client.command, paths_in(twin->client.environment)});
  for (NodeGroup& group : deployment.groups) {
    if (group.unpacked_image) continue;
    lines.insert(lines.end(),
                 {group.command_line(group.command), group.setup, paths_in(group.environment)});
    if (group.ready) lines.push_back(group.ready->command);
    for (const Arguments* line : group.phase_commands()) lines.push_back(*line);
    for (const auto& [name, each] : group.commands) {
      if (each.rejoin) lines.push_back(paths_in(each.rejoin->environment));
    }
    for (const auto& [role, probe] : group.roles) lines.push_back(probe.command);
    for (const auto& [name, command] : group.versions) lines.push_back(command);
  }
  if (deployment.tests && !deployment.tests->runner.unpacked_image) {
    for (const TestCommand& test : listed_commands(*deployment.tests, nullptr))
      lines.push_back(test.arguments);
  }
  if (!deployment.project.empty()) keep_paths_in_project(deployment.project, lines);
  const std::filesystem::path sim = complete_program();
  bool runs_sim = false;
  for (Arguments& line : lines) {
    for (std::string& argument : line) {
      runs_sim = runs_sim || argument.contains("{sim}");
      if (argument == "{sim}") argument = sim;
    }
  }
  if (build_complete_program == nullptr) return lines;
  if (runs_sim) build_complete_program();
  // The built-in drivers are a module, which the scenario's validation has built.
  if (!deployment.client.urls.empty() || (deployment.twin && !deployment.twin->client.urls.empty()))
    lines.push_back({sim.parent_path().parent_path() / "modules"});
  return lines;
}

std::string installation_advice(const Deployment& deployment) {
  std::string packages;
  for (const NodeGroup& group : deployment.groups) {
    for (const std::string& package : group.packages) packages += ' ' + package;
  }
  return packages.empty() ? "files are resolved relative to the scenario, programs through PATH"
                          : "this scenario needs: sudo apt-get install" + packages;
}

}  // namespace

std::vector<std::string> LineBuffer::add(std::string_view bytes) {
  std::vector<std::string> lines;
  for (std::size_t end = 0; (end = bytes.find('\n')) != std::string_view::npos;) {
    lines.push_back(std::exchange(rest_, {}) + std::string(bytes.substr(0, end)));
    if (lines.back().ends_with('\r')) lines.back().pop_back();
    bytes.remove_prefix(end + 1);
  }
  rest_ += bytes;
  return lines;
}

std::shared_ptr<DeploymentState> DeploymentState::of(const protocols::Cluster& cluster) {
  return std::static_pointer_cast<DeploymentState>(
      std::const_pointer_cast<void>(cluster.shared_by_versions.at(sim::kNoNode)));
}

DeploymentState::DeploymentState(Deployment deployment, const Scenario& scenario,
                                 Variables settings)
    : is_launch_deferred_(has_trunk(scenario) && !scenario.branch.at &&
                          scenario.clients.count == 0),
      workload_(scenario.workload.kind),
      settings_(std::move(settings)),
      deployment_(with_driver_command(with_test_runner(std::move(deployment)), workload_)),
      launcher_(command_lines(deployment_), Launcher::Files::relocated, deployment_.source_root) {
  launcher_.pause_threads(scenario);
  failures_.known = scenario.known_failures;
  if (scenario.guards) {
    failures_.guarded = scenario.guards->breaks;
    failures_.guarded_site = scenario.guards->site;
    failures_.guarded_test = scenario.guards->test;
    assertions_.emplace(*scenario.guards);
  }
  required_evidence_ = scenario.evidence;
  run_time_ = scenario.run_time;
  is_open_loop_ = scenario.workload.arrivals.has_value();
  if (scenario.branch.at) branch_point_ = sim::Time{*scenario.branch.at};
}

sim::process::Host& DeploymentState::host(sim::Node& node) {
  return launcher_.host(node, [&](sim::process::HostOptions& options) {
    configure_host(deployment_, node.id(), shared_volumes_, options);
    if (is_setup_wipeable(options.files)) wipeable_.insert(node.id());
    options.on_record = [this, &node](const std::string& process, const std::string& record) {
      on_record(node, process, record);
    };
  });
}

std::string DeploymentState::expand(const sim::Node& node, const std::string& text) const {
  const std::size_t id = node.id().value;
  PlaceholderScope scope{node.name(), id, id + 1 - deployment_.server_count(), &settings_};
  if (id < deployment_.server_count()) {
    const std::vector<std::string>& members = deployment_.group_of(id).nodes;
    scope.index =
        static_cast<std::size_t>(std::ranges::find(members, node.name()) - members.begin() + 1);
  }
  return expand_placeholders(text, deployment_.groups, scope);
}

void DeploymentState::attach(PropertyRecorder& properties, const PhaseSequence& phases) {
  properties_ = &properties;
  phases_ = &phases;
}

void DeploymentState::await_launch(sim::Node& node) {
  phases_->notify(&DeploymentPhase::before_launch, node);
  is_launch_due_ = true;
  while (is_launch_deferred_) node.sleep(std::chrono::milliseconds(1));
}

bool DeploymentState::is_disk_prepared(sim::Node& node) {
  const auto prepared = prepared_disks_.find(node.id());
  return prepared != prepared_disks_.end() && prepared->second == disk_generation(node);
}

// Returns a number that changes whenever a fault erases the results of `files` and `setup`.
std::uint64_t DeploymentState::disk_generation(sim::Node& node) {
  const std::uint64_t wipes = host(node).wipe_count();
  return wipeable_.contains(node.id()) ? wipes : 0;
}

void DeploymentState::recheck_readiness(bool runs_commands) {
  const bool is_first = runs_commands && !std::exchange(has_rechecked_, true);
  for (const auto& entry : readiness_checks_) entry.second(is_first);
}

std::string DeploymentState::unmet_condition(sim::Node& node) const {
  const std::optional<Probe>& ready = deployment_.group_of(node.id().value).ready;
  const auto state = supervision_.nodes.find(node.id());
  if (deployment_.group_of(node.id().value).runs_once) return "its command has not succeeded";
  if (state == supervision_.nodes.end() || !state->second.is_launched)
    return "its command has not started";
  if (state->second.lost_child) return *state->second.lost_child;
  if (!ready) return "it never ran for 100 ms";
  if (ready->port != 0 && !listening_ports(node).contains(ready->port)) {
    return "it does not listen on port " + std::to_string(ready->port) + ", but on " +
           listening_ports_text(node);
  }
  if (state->second.is_rechecked) return "the command under \"ready\" fails";
  if (ready->log.empty()) return "the command under \"ready\" never succeeded";
  for (const std::string& line : unfinished_lines(node.id())) {
    if (LogPattern(expand(node, ready->log)).match(line))
      return "the line of its log that matches \"" + ready->log + "\" lacks its newline";
  }
  return std::string(state->second.last_ready ? "no new line" : "no line") +
         " of its log matches \"" + ready->log + '"';
}

Command DeploymentState::command(sim::Node& node, const Arguments& arguments,
                                 std::function<void(const std::string&)> on_line,
                                 const ClientProgram* program) {
  if (program == nullptr) program = &deployment_.client;
  const std::size_t id = node.id().value;
  Arguments expanded;
  for (const std::string& argument : arguments) expanded.push_back(expand(node, argument));
  const NodeGroup* group = id < deployment_.server_count() ? &deployment_.group_of(id) : nullptr;
  Variables variables = group != nullptr ? group->environment : program->environment;
  if (const auto own = own_variables_.find(node.id()); own != own_variables_.end()) {
    for (const auto& [name, value] : own->second) variables[name] = value;
  }
  for (auto& [name, value] : variables) value = expand(node, value);
  for (const auto& [name, value] : sim::process::sdk_environment()) variables[name] = value;
  const bool has_image = group != nullptr && group->unpacked_image;
  if (has_image) {
    variables.try_emplace("HOSTNAME", node.name());
  } else if (!deployment_.project.empty()) {
    const std::string folders =
        (group != nullptr ? group->path_prefix : "") + project_search_path(deployment_.project);
    if (!folders.empty()) variables.try_emplace("PATH", folders + search_path().text);
  }
  Command command = has_image ? image_command(*group, std::move(expanded), variables)
                              : launcher_.command(std::move(expanded), variables);
  command.on_output = [this, &node, on_line = std::move(on_line),
                       buffers = std::make_shared<LineBuffers>()](int stream,
                                                                  std::string_view bytes) {
    last_output_[node.id()] = buffers;
    for (const std::string& line : (*buffers)[stream == 1 ? 0 : 1].add(bytes)) {
      log(node, line);
      if (on_line) on_line(line);
    }
  };
  return command;
}

sim::process::JobId DeploymentState::start(sim::Node& node, Command command,
                                           Supervisor* supervisor) {
  std::string problem;
  try {
    if (assertions_) assertions_->observe(host(node), command);
    if (supervisor != nullptr) return supervisor->launch(host(node), std::move(command));
    return host(node).start(std::move(command));
  } catch (const std::system_error& error) {
    problem = error.what();
  }
  node.kernel().fail(sim::FailureKind::program,
                     node_error_text(NodeError::cannot_start, node.name() + ' ' + problem,
                                     {installation_advice(deployment_)}, {}));
  return 0;
}

std::optional<ExitStatus> DeploymentState::run(sim::Node& node, Command command,
                                               sim::Duration timeout,
                                               const std::function<void()>& on_timeout) {
  sim::Future<ExitStatus> ended(node), all_ended(node);
  command.on_main_exit = [&ended](ExitStatus status) { ended.set(status); };
  command.on_exit = [&all_ended](ExitStatus status) { all_ended.set(status); };
  const sim::process::JobId job = start(node, std::move(command));
  const ExitStatus* status = ended.get(timeout);
  if (status == nullptr && on_timeout) on_timeout();
  if (status != nullptr && host(node).is_running(job)) all_ended.get(std::chrono::seconds(1));
  host(node).kill(job);
  return status != nullptr ? std::optional(*status) : std::nullopt;
}

void DeploymentState::fail_to_start(sim::Node& node, const std::string& title,
                                    const std::vector<std::string>& advice,
                                    std::vector<sim::NodeId> other_suspects,
                                    const ExitCause& exit) {
  if (node.world().failure()) return;
  other_suspects.insert(other_suspects.begin(), node.id());
  std::ranges::move(explain_start(other_suspects, node.world()), std::back_inserter(start_failure));
  std::vector<std::string> details = log_tail(node.id(), kStartLogLines);
  if (details.empty()) details.emplace_back("its log is empty");
  details.insert(details.end(), advice.begin(), advice.end());
  if (const auto* traced = sim::process::Host::of(node)) {
    for (const std::string& feature : traced->unsupported())
      details.push_back("not simulated: " + feature);
  }
  fail_at_exit(node.kernel(), node_error_text(NodeError::cannot_start, title, details, {}),
               node.kernel().machine(node.id()).group, exit);
}

void DeploymentState::append_to_log(sim::Node& node, const std::string& line) {
  std::string& text = logs_[node.id()];
  if (text.size() > kLogBytesMax) text.replace(0, text.find('\n', kLogBytesMax / 2), "...");
  text += instant_text(node.kernel().now()) + "  " + line + '\n';
}

void DeploymentState::log(sim::Node& node, const std::string& line) {
  append_to_log(node, line);
  node.emit(Log{line});
}

void DeploymentState::announce(sim::Node& node, std::string text, ServerEvent::Kind kind) {
  const ServerEvent event{std::move(text), kind};
  append_to_log(node, event.line());
  node.emit(event);
}

void DeploymentState::log_unfinished_lines(sim::Node& node) {
  if (!last_output_.contains(node.id())) return;
  for (LineBuffer& buffer : *last_output_.at(node.id())) {
    if (const std::string rest = buffer.take_rest(); !rest.empty()) append_to_log(node, rest);
  }
}

std::vector<std::string> DeploymentState::unfinished_lines(sim::NodeId node) const {
  std::vector<std::string> lines;
  if (!last_output_.contains(node)) return lines;
  for (const LineBuffer& buffer : *last_output_.at(node)) {
    if (!buffer.rest().empty()) lines.push_back(buffer.rest());
  }
  return lines;
}

}  // namespace ordeal::tools
