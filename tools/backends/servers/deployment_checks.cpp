// Validates the parts of a scenario with node groups that depend on several of its sections.

#include <algorithm>

#include "tools/backends/drivers/driver.hpp"
#include "tools/backends/servers/compose_groups.hpp"
#include "tools/backends/servers/deployment_parser.hpp"
#include "tools/core/scenario/codes.hpp"
#include "tools/core/scenario/text_values.hpp"
#include "tools/core/scenario/values.hpp"
#include "tools/core/workload/commands.hpp"

namespace ordeal::tools {
namespace {

void check_recovery(ParseContext& context, const NodeGroup& group, const Value& value) {
  Document& document = context.document;
  if (context.scenario.recovery_time == sim::Duration::zero()) {
    document.error(
        codes::kNothingToCheck, value.location,
        "the recovery check cannot run, because time.recover is 0s and faults never heal",
        "write, for example, time: {recover: 1s}");
  }
  if (group.nodes.size() == 1 && !group.recovery->restarts) {
    document.error(codes::kNothingToCheck, value.location,
                   "with one node and no restart, the recovery check compares nothing",
                   "remove restart: false, or give the group more nodes");
  }
  const Value* held = value.find("hold_back");
  if (held != nullptr && (group.nodes.size() == 1 || !contains(group.nodes, held->text))) {
    document.error(codes::kNoSuchNode, held->location,
                   "\"hold_back\" must name one of several nodes of this group",
                   "its nodes are: " + comma_list(group.nodes));
  }
}

void check_replicas(ParseContext& context, const Deployment& deployment, const NodeGroup& group,
                    const Value& value, bool has_branch) {
  const Scenario& scenario = context.scenario;
  const Value* every = value.find("every");
  if (group.nodes.size() == 1) {
    context.document.error(codes::kNothingToCheck, value.location, "one replica cannot be compared",
                           "give the group more nodes, or remove \"replicas\"");
  } else if (every != nullptr && deployment.tests) {
    context.document.error(codes::kExclusiveKeys, every->location,
                           "tests cannot be held back for a comparison", "remove \"every\"");
  } else if (every != nullptr && group.replicas->every >= scenario.run_time && !has_branch) {
    context.document.warning(
        codes::kAfterTheEnd, every->location,
        "the first comparison would begin after time.run, so only the last one remains");
  }
  if (std::ranges::any_of(deployment.groups, [](const auto& each) { return !!each.recovery; })) {
    context.document.error(codes::kExclusiveKeys, value.location,
                           "\"replicas\" and \"recovery\" exclude each other",
                           "the recovery check compares the replicas too");
  } else if (context.scenario.recovery_time == sim::Duration::zero()) {
    context.document.error(
        codes::kNothingToCheck, value.location,
        "the replicas cannot be compared, because time.recover is 0s and faults never heal",
        "write, for example, time: {recover: 1s}");
  }
}

// Returns the driver for all URLs, or null after reporting an error.
const DriverSpec* common_driver(Document& document, const Arguments& urls, const Value& value) {
  const DriverSpec* driver = find_driver(urls.front());
  const auto fits = [driver](const std::string& url) { return find_driver(url) == driver; };
  if (driver != nullptr && std::ranges::all_of(urls, fits)) return driver;
  std::vector<std::string> schemes;
  for (const DriverSpec& each : driver_table())
    schemes.push_back(std::string(each.schemes.front()) + "://");
  document.error(codes::kBadChoice, value.location, "no built-in driver fits these URLs",
                 "all must begin with the same one of " + comma_list(schemes) +
                     "; for any other system, write \"command\"");
  return nullptr;
}

void check_driver(ParseContext& context, const Deployment& deployment, const Value& clients) {
  Document& document = context.document;
  const Value& connect = *clients.find("connect");
  Arguments urls;
  for (const std::string& url : deployment.client.urls)
    urls.push_back(
        expand_placeholders(url, deployment.groups, {"c1", 0, 1, &context.scenario.settings}));
  const DriverSpec* driver = common_driver(document, urls, connect);
  if (driver == nullptr) return;
  if (const Value* level = clients.find("isolation");
      level != nullptr && driver->isolations.empty()) {
    document.error(codes::kUnknownKey, level->location,
                   std::string(driver->name) + " has no isolation levels", "remove \"isolation\"");
  } else if (level != nullptr) {
    read_choice(document, *level, "\"isolation\"",
                {driver->isolations.begin(), driver->isolations.end()});
  }
  if (has_text_values(context.scenario) && !driver->accepts_text_values) {
    document.error(codes::kUnsupportedOperation, connect.location,
                   "the driver for " + std::string(driver->name) + " supports only integer values",
                   "use integers, or write a client program and name it in \"command\"");
  }
  const Workload& workload = context.scenario.workload;
  std::vector<std::string> kinds(driver_workloads().begin(), driver_workloads().end());
  kinds.emplace_back(kCommandsWorkload);
  const bool deletes = workload.mix.contains("delete") && workload.percent("delete") > 0;
  if (contains(kinds, workload.kind) && !deletes) return;
  document.error(codes::kUnsupportedOperation, connect.location,
                 "the built-in drivers do not support " +
                     (deletes ? "delete" : "the workload " + workload.kind),
                 "write a client program and name it in \"command\"; the drivers support: " +
                     comma_list(kinds));
}

}  // namespace

void check_deployment(ParseContext& context, const Fields& fields, const Deployment& deployment) {
  for (const NodeGroup& group : deployment.groups) {
    if (!group.recovery && !group.replicas) continue;
    for (const Value& item : fields.find("nodes")->items) {
      if (group_name_of(item.find("name")->text) != group_name_of(group.name)) continue;
      if (group.recovery) check_recovery(context, group, *item.find("recovery"));
      if (group.replicas)
        check_replicas(context, deployment, group, *item.find("replicas"),
                       fields.find("branch") != nullptr);
    }
  }
  if (!deployment.client.urls.empty()) check_driver(context, deployment, *fields.find("clients"));
  const Workload& workload = context.scenario.workload;
  if (workload.kind == kCommandsWorkload && !workload.is_script_only() &&
      user_commands(workload).empty()) {
    context.document.error(codes::kMissingKey, fields.location_of("workload"),
                           "this workload needs \"commands\"",
                           "for example commands: [\"SET k{key} {value}\", \"DEL k{key}\"]");
  }
}

}  // namespace ordeal::tools
