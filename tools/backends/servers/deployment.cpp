#include "tools/backends/servers/deployment.hpp"

#include <algorithm>
#include <csignal>
#include <stdexcept>

#include "sim/process/host.hpp"
#include "tools/backends/containers/variables.hpp"
#include "tools/core/support/modules.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

std::optional<std::string> field_of(const PlaceholderScope& node, const std::string& field) {
  if (field == "name") return node.name;
  if (field == "address") return sim::process::address_text({static_cast<std::uint32_t>(node.id)});
  if (field == "index" || field == "client") return std::to_string(node.index);
  return std::nullopt;
}

std::optional<std::string> group_field(const std::vector<PlaceholderScope>& members,
                                       const std::string& field,
                                       const std::vector<NodeGroup>& groups,
                                       const PlaceholderScope& scope) {
  const auto expand_each = [&](const std::string& pattern, const char* separator) {
    return joined(members, separator, [&](const PlaceholderScope& member) {
      return expand_placeholders(pattern, groups, member);
    });
  };
  if (field == "names") return expand_each("{name}", ",");
  if (field == "addresses") return expand_each("{address}", ",");
  if (field.starts_with("each:")) return expand_each(field.substr(5), ",");
  if (field.starts_with("lines:")) return expand_each(field.substr(6), "\n");
  return field_of(members[(scope.index - 1) % members.size()], field);
}

std::optional<std::string> placeholder_value(const std::string& placeholder,
                                             const std::vector<NodeGroup>& groups,
                                             const PlaceholderScope& scope) {
  if (placeholder == "sim") return complete_program();
  if (placeholder == "lbrace") return "{";
  const std::size_t dot = placeholder.find('.');
  if (dot == std::string::npos) return field_of(scope, placeholder);
  const std::string owner = placeholder.substr(0, dot), field = placeholder.substr(dot + 1);
  if (owner == "settings" && scope.settings != nullptr && scope.settings->contains(field))
    return scope.settings->at(field);
  std::size_t id = 0;
  for (const NodeGroup& group : groups) {
    std::vector<PlaceholderScope> members;
    for (const std::string& node : group.nodes)
      members.push_back({node, id++, members.size() + 1, scope.settings});
    if (group.name == owner) return group_field(members, field, groups, scope);
    for (const PlaceholderScope& member : members) {
      if (member.name == owner) return field_of(member, field);
    }
  }
  return std::nullopt;
}

// Returns the position of the brace that closes the placeholder at `open`, or npos if none is
// there.
std::size_t placeholder_end(const std::string& text, std::size_t open) {
  constexpr std::string_view kNameCharacters =
      "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz_.-0123456789";
  const std::size_t end = text.find_first_not_of(kNameCharacters, open + 1);
  const bool starts_with_name = end != std::string::npos && end > open + 1 &&
                                kNameCharacters.find(text[open + 1]) < kNameCharacters.find('.');
  if (text[open] != '{' || !starts_with_name) return std::string::npos;
  if (text[end] == '}') return end;
  const std::string name = text.substr(open, end + 1 - open);
  if (!name.ends_with(".each:") && !name.ends_with(".lines:")) return std::string::npos;
  int depth = 1;
  for (std::size_t at = end; at < text.size(); ++at) {
    depth += text[at] == '{' ? 1 : text[at] == '}' ? -1 : 0;
    if (depth == 0) return at;
  }
  throw std::invalid_argument(text.substr(open));
}

}  // namespace

std::string VolumeSpec::text() const {
  return (source.empty() ? "" : source + ':') + target + (is_read_only ? ":ro" : "");
}

void NodeGroup::set_size(std::size_t count) {
  nodes.clear();
  while (nodes.size() < count) nodes.push_back(name + std::to_string(nodes.size() + 1));
}

Arguments NodeGroup::command_line(const Arguments& arguments) const {
  Arguments line = entrypoint;
  if (unpacked_image && !stated.contains("entrypoint")) {
    line = unpacked_image->entrypoint;
    const Arguments& rest = unpacked_image->command;
    if (arguments.empty()) line.insert(line.end(), rest.begin(), rest.end());
    for (std::string& argument : line) argument = escape_placeholders(argument);
  }
  line.insert(line.end(), arguments.begin(), arguments.end());
  return line;
}

// The Launcher numbers its mounts in this order, so another one would change digests.
std::vector<Arguments*> NodeGroup::phase_commands() {
  std::vector<Arguments*> lines;
  if (has_final_comparison()) lines.push_back(&replicas->state);
  for (auto& [key, each] : commands) {
    lines.push_back(&each.command);
    if (each.rejoin) lines.insert(lines.end(), {&each.rejoin->add, &each.rejoin->promote});
  }
  if (has_recovery_check()) lines.push_back(&replicas->state);
  return lines;
}

bool Deployment::has_final_comparison() const {
  return std::ranges::any_of(groups, &NodeGroup::has_final_comparison);
}

std::size_t Deployment::server_count() const {
  std::size_t count = 0;
  for (const NodeGroup& group : groups) count += group.nodes.size();
  return count;
}

// Test runners such as Jest watch for changes unless CI is set.
Deployment with_test_runner(Deployment deployment) {
  if (!deployment.tests) return deployment;
  NodeGroup runner = deployment.tests->runner;
  runner.name = kTestRunner;
  runner.nodes = {kTestRunner};
  const auto service =
      std::ranges::find(deployment.groups, deployment.tests->service, &NodeGroup::name);
  if (service != deployment.groups.end()) {
    runner.environment.insert(service->environment.begin(), service->environment.end());
    runner.path_prefix = service->path_prefix;
    if (runner.working_folder.empty()) runner.working_folder = service->working_folder;
    if (!runner.stated.contains("volumes")) runner.volumes = service->volumes;
  }
  runner.environment.try_emplace("CI", "true");
  deployment.groups.push_back(std::move(runner));
  return deployment;
}

ClientProgram twin_program(const Deployment& deployment) {
  ClientProgram program = deployment.twin->client;
  const ClientProgram& original = deployment.client;
  if (program.command.empty() && program.urls.empty()) {
    program.command = original.command;
    program.urls = original.urls;
  }
  if (!program.stated.contains("isolation")) program.isolation = original.isolation;
  program.environment.insert(original.environment.begin(), original.environment.end());
  return program;
}

const NodeGroup& Deployment::group_of(std::size_t node) const {
  auto group = groups.begin();
  for (; node >= group->nodes.size(); ++group) node -= group->nodes.size();
  return *group;
}

std::string expand_placeholders(const std::string& text, const std::vector<NodeGroup>& groups,
                                const PlaceholderScope& scope) {
  std::string expanded;
  for (std::size_t at = 0; at < text.size(); ++at) {
    const std::size_t end = expanded.ends_with('$') ? std::string::npos : placeholder_end(text, at);
    if (end == std::string::npos) {
      expanded += text[at];
      continue;
    }
    const std::string placeholder = text.substr(at + 1, end - at - 1);
    if (expanded.ends_with('{') && text[end + 1] == '}') {
      expanded += placeholder;
    } else if (const auto value = placeholder_value(placeholder, groups, scope)) {
      expanded += *value;
    } else {
      throw std::invalid_argument('{' + placeholder + '}');
    }
    at = end;
  }
  return expanded;
}

std::string escape_other_braces(const std::string& text,
                                const std::function<void(const std::string&)>& expand) {
  std::string escaped;
  for (std::size_t at = 0; at < text.size(); ++at) {
    try {
      const std::size_t end =
          escaped.ends_with('$') ? std::string::npos : placeholder_end(text, at);
      const std::string part = text.substr(at, end == std::string::npos ? 1 : end + 1 - at);
      if (end != std::string::npos) expand(part);
      const bool is_doubled =
          end != std::string::npos && escaped.ends_with('{') && text[end + 1] == '}';
      escaped += is_doubled ? '{' + part + '}' : part;
      at += part.size() - 1;
    } catch (const std::invalid_argument&) {
      escaped += "{lbrace}";
    }
  }
  return escaped;
}

const std::map<std::string, int>& stop_signals() {
  static const std::map<std::string, int> signals = {
      {"SIGHUP", SIGHUP},   {"SIGINT", SIGINT},   {"SIGQUIT", SIGQUIT},  {"SIGTERM", SIGTERM},
      {"SIGUSR1", SIGUSR1}, {"SIGUSR2", SIGUSR2}, {"SIGWINCH", SIGWINCH}};
  return signals;
}

}  // namespace ordeal::tools
