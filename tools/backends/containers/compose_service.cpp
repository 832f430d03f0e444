// Reads one service of a compose file. Source: the Compose Specification, "Services top-level
// element", "Build" and "Deploy".

#include <algorithm>

#include "tools/backends/containers/compose_reader.hpp"
#include "tools/backends/containers/dockerfile.hpp"
#include "tools/core/support/atomic_file.hpp"
#include "tools/core/support/parse_integer.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

namespace fs = std::filesystem;

template <std::string ComposeService::*member>
void read_service_text(ComposeReader& reader, const Value& value, ServiceDraft& service) {
  service.*member = reader.text(value);
}

template <std::optional<std::vector<std::string>> ComposeService::*member>
void read_service_command(ComposeReader& reader, const Value& value, ServiceDraft& service) {
  std::vector<std::string>& command = (service.*member).emplace();
  for (const Value& item : reader.items(value)) command.push_back(reader.text(item));
  if (!value.is_scalar()) return;
  const auto words = split_shell_words(command[0]);
  if (!words.ok()) return reader.invalid(value.location, words.error().message);
  command = *words;
}

void read_service_alias(ComposeReader& reader, const Value& value, ServiceDraft& service) {
  service.aliases.push_back(reader.text(value));
}

void read_env_files(ComposeReader& reader, const Value& value, ServiceDraft& service) {
  for (const Value& item : reader.items(value)) {
    if (item.is_map()) reader.check_keys(item, "env_file.", {"path", "required"});
    const std::string name = item.is_map() ? reader.text(item, "path") : reader.text(item);
    std::error_code ignored;
    if (fs::is_regular_file(reader.host_path(name), ignored)) {
      reader.read_env_file(reader.host_path(name), service.environment);
    } else if (reader.boolean(item, "required", true)) {
      reader.invalid(item.location, "the environment file " + name + " does not exist",
                     "create it, or write {path: " + name + ", required: false}");
    }
  }
}

void read_service_environment(ComposeReader& reader, const Value& value, ServiceDraft& service) {
  reader.read_assignments(value, service.environment);
}

void read_depends_on(ComposeReader& reader, const Value& value, ServiceDraft& service) {
  if (!value.is_map()) {
    for (const Value& item : reader.items(value)) {
      service.dependencies.push_back({reader.text(item), item.location});
    }
  }
  for (std::size_t i = 0; i < value.keys.size(); ++i) {
    const Value& options = value.items[i];
    reader.check_keys(options, "depends_on.", {"condition", "required"}, {"restart"});
    const std::string condition = reader.text(options, "condition", "service_started");
    const bool completes = condition == "service_completed_successfully";
    if (!completes && condition != "service_started" && condition != "service_healthy") {
      reader.invalid(options.find("condition")->location, '"' + condition + "\" is not a condition",
                     "write service_started, service_healthy or service_completed_successfully");
    }
    service.dependencies.push_back({value.keys[i].text, value.keys[i].location, "",
                                    reader.boolean(options, "required", true), completes});
  }
}

void read_healthcheck(ComposeReader& reader, const Value& value, ServiceDraft& service) {
  reader.check_keys(
      value, "healthcheck.",
      {"test", "disable", "interval", "timeout", "retries", "start_period", "start_interval"});
  const Value& test = member_or_null(value, "test");
  std::vector<std::string> words;
  if (test.is_scalar()) words.emplace_back("CMD-SHELL");
  for (const Value& item : reader.items(test)) words.push_back(reader.text(item));
  if (reader.boolean(value, "disable", false) || words.empty() || words[0] == "NONE") return;
  const std::vector<std::string> arguments(words.begin() + 1, words.end());
  if (arguments.empty() || (words[0] != "CMD" && words[0] != "CMD-SHELL")) {
    return reader.invalid(test.location, "this health check is invalid",
                          "write [CMD, PROGRAM, ...], [CMD-SHELL, COMMAND] or [NONE]");
  }
  service.health_check = arguments;
  if (words[0] == "CMD-SHELL") service.health_check = {"/bin/sh", "-c", joined(arguments, " ")};
}

void read_replicas(ComposeReader& reader, const Value& value, ServiceDraft& service) {
  std::uint64_t count = 1;
  if (!parse_unsigned(reader.text(value), count)) {
    reader.invalid(value.location, "the number of replicas must be an integer");
  }
  service.replicas = count;
}

void read_restart(ComposeReader& reader, const Value& value, ServiceDraft& service) {
  constexpr std::string_view kNever[] = {"no", "none", "false", ""};
  constexpr std::string_view kRestarts[] = {"always", "any", "on-failure", "unless-stopped"};
  const std::string policy = reader.text(value);
  service.restarts = std::ranges::contains(kRestarts, policy.substr(0, policy.find(':')));
  service.restarts_after_success = !policy.starts_with("on-failure");
  if (service.restarts || std::ranges::contains(kNever, policy)) return;
  reader.invalid(value.location, '"' + policy + "\" is not a restart policy",
                 "write no, always, on-failure or unless-stopped");
}

void read_deploy(ComposeReader& reader, const Value& value, ServiceDraft& service) {
  reader.check_keys(value, "deploy.", {"replicas", "restart_policy"},
                    {"mode", "resources", "labels", "placement", "update_config", "rollback_config",
                     "endpoint_mode"});
  if (const Value* replicas = value.find("replicas")) read_replicas(reader, *replicas, service);
  const Value* policy = value.find("restart_policy");
  if (policy == nullptr) return;
  reader.check_keys(*policy, "deploy.restart_policy.", {"condition"},
                    {"delay", "max_attempts", "window"});
  service.restarts = true;
  if (const Value* condition = policy->find("condition")) read_restart(reader, *condition, service);
}

void read_build(ComposeReader& reader, const Value& value, ServiceDraft& service) {
  if (!value.is_scalar()) {
    reader.check_keys(value, "build.",
                      {"context", "dockerfile", "dockerfile_inline", "target", "args"},
                      {"cache_from", "cache_to", "labels", "network", "no_cache", "platforms",
                       "pull", "secrets", "shm_size", "ssh", "tags"});
  }
  const std::string context =
      value.is_scalar() ? reader.text(value) : reader.text(value, "context");
  if (context.contains("://") || context.starts_with("git@")) {
    return reader.unsupported(value.location, "the remote build context",
                              "clone the repository, and name its folder");
  }
  const std::string file = fs::path(context) / reader.text(value, "dockerfile", "Dockerfile");
  std::string text = reader.text(value, "dockerfile_inline");
  if (std::error_code ignored; text.empty()) {
    if (!fs::is_regular_file(reader.host_path(file), ignored)) {
      return reader.invalid(value.location, "the file " + file + " does not exist");
    }
    text = read_file_or_empty(reader.host_path(file));
  }
  VariableList arguments;
  reader.read_assignments(member_or_null(value, "args"), arguments);
  const Result<ComposeBuild> build = read_dockerfile(text, reader.text(value, "target"), arguments);
  if (!build.ok()) {
    return reader.invalid(value.location, file + " is invalid: " + build.error().message);
  }
  service.build = *build;
  service.build->context = reader.host_path(context);
}

struct ServiceKeySpec {
  std::string_view name;
  void (*read)(ComposeReader& reader, const Value& value, ServiceDraft& service);
};

// The keys are read in this order, so `environment` overrides `env_file`, and `deploy` `restart`.
constexpr ServiceKeySpec kServiceKeys[] = {
    {"image", &read_service_text<&ComposeService::image>},
    {"build", &read_build},
    {"entrypoint", &read_service_command<&ComposeService::entrypoint>},
    {"command", &read_service_command<&ComposeService::command>},
    {"env_file", &read_env_files},
    {"environment", &read_service_environment},
    {"working_dir", &read_service_text<&ComposeService::working_folder>},
    {"user", &read_service_text<&ComposeService::user>},
    {"stop_signal", &read_service_text<&ComposeService::stop_signal>},
    {"hostname", &read_service_alias},
    {"container_name", &read_service_alias},
    {"networks", &read_compose_networks},
    {"depends_on", &read_depends_on},
    {"links", &read_compose_links},
    {"healthcheck", &read_healthcheck},
    {"volumes", &read_compose_volumes},
    {"tmpfs", &read_compose_tmpfs},
    {"secrets", &read_compose_secrets},
    {"configs", &read_compose_configs},
    {"ports", &read_compose_ports},
    {"expose", &read_compose_expose},
    {"scale", &read_replicas},
    {"restart", &read_restart},
    {"deploy", &read_deploy}};

// The keys that the warning names. The first three are also read, but have a different meaning.
constexpr std::string_view kIgnoredServiceKeys =
    "ports, networks, tmpfs, annotations, attach, blkio_config, cap_add, cap_drop, cgroup_parent, "
    "cpu_count, cpu_percent, cpu_period, cpu_quota, cpu_shares, cpus, cpuset, develop, init, "
    "label_file, labels, logging, mem_limit, mem_reservation, mem_swappiness, memswap_limit, "
    "oom_kill_disable, oom_score_adj, pids_limit, platform, pull_policy, read_only, security_opt, "
    "shm_size, stdin_open, stop_grace_period, storage_opt, tty, ulimits";

}  // namespace

ServiceDraft read_compose_service(ComposeReader& reader, const Key& name, const Value& map) {
  ServiceDraft service;
  service.name = name.text;
  service.location = reader.document().source_location(name.location);
  std::vector<std::string> known = spec_names(kServiceKeys);
  known.emplace_back("profiles");
  const std::size_t earlier_errors = reader.document().error_count();
  reader.check_keys(map, "", known, split_at_commas(kIgnoredServiceKeys));
  for (const ServiceKeySpec& key : kServiceKeys) {
    const Value& value = member_or_null(map, key.name);
    if (value.kind != Value::Kind::null) key.read(reader, value, service);
  }
  if (service.image.empty() && !service.build &&
      reader.document().error_count() == earlier_errors) {
    reader.invalid(name.location, "there is neither an `image` nor a `build`");
  }
  return service;
}

}  // namespace ordeal::tools
