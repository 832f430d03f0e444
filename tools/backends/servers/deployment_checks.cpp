// Validates the parts of a scenario with node groups that depend on several of its sections.

#include <algorithm>

#include "tools/backends/drivers/driver.hpp"
#include "tools/backends/servers/compose_groups.hpp"
#include "tools/backends/servers/deployment_parser.hpp"
#include "tools/core/scenario/codes.hpp"
#include "tools/core/scenario/text_values.hpp"
#include "tools/core/scenario/values.hpp"
#include "tools/core/support/text.hpp"
#include "tools/core/workload/commands.hpp"

namespace ordeal::tools {
namespace {

void check_recovery(ParseContext& context, const NodeGroup& group, const Value& value) {
  Document& document = context.document;
  if (!group.has_recovery_check()) {
    for (const Key* option : value.keys_among({"hold_back", "restart"})) {
      document.error(codes::kMissingKey, option->location,
                     '"' + option->text + "\" belongs to the recovery check, which needs \"after\"",
                     "add, for example, after: 3h");
    }
    return;
  }
  if (group.nodes.size() == 1 && !group.replicas->restarts) {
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
  const auto holds_back = [](const NodeGroup& each) {
    return each.replicas && !each.replicas->hold_back.empty();
  };
  if (group.nodes.size() == 1 && !group.has_recovery_check()) {
    context.document.error(codes::kNothingToCheck, value.location, "one replica cannot be compared",
                           "give the group more nodes, or remove \"replicas\"");
  } else if (every != nullptr && std::ranges::any_of(deployment.groups, holds_back)) {
    context.document.error(
        codes::kExclusiveKeys, every->location,
        "the replicas need not converge during the run while a node is held back",
        "remove \"every\" or \"hold_back\"");
  } else if (every != nullptr && deployment.tests) {
    context.document.error(codes::kExclusiveKeys, every->location,
                           "tests cannot be held back for a comparison", "remove \"every\"");
  } else if (every != nullptr && group.replicas->every >= scenario.run_time && !has_branch) {
    context.document.warning(
        codes::kAfterTheEnd, every->location,
        "the first comparison would begin after time.run, so only the last one remains");
  }
  if (context.scenario.recovery_time == sim::Duration::zero()) {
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

void check_driver(ParseContext& context, const Deployment& deployment, const ClientProgram& program,
                  const Value& clients) {
  Document& document = context.document;
  const Value& connect = *clients.find("connect");
  Arguments urls;
  for (const std::string& url : program.urls)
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

void check_twin_groups(ParseContext& context, const Deployment& deployment, const Value& nodes) {
  const Strings groups = spec_names(deployment.groups);
  const Arguments& own = deployment.twin->groups;
  for (const std::string& name : own) {
    if (contains(groups, name)) continue;
    context.document.error(
        codes::kNoSuchNode, nodes.location,
        "the twin's \"nodes\" must name groups, and there is none called " + name,
        "the groups are: " + comma_list(groups));
  }
  if (std::ranges::all_of(groups, [&](const std::string& name) { return contains(own, name); })) {
    context.document.error(
        codes::kNothingToCheck, nodes.location,
        "all groups belong to the twin, so there is no original to compare it with",
        "add a second group under `nodes`");
  }
}

void check_twin_program(Document& document, const Deployment& deployment, const Value& twin) {
  const ClientProgram &original = deployment.client, program = twin_program(deployment);
  if (!program.command.empty() && (twin.find("connect") || twin.find("isolation"))) {
    document.error(codes::kExclusiveKeys, twin.location,
                   "\"command\" excludes \"connect\" and \"isolation\"",
                   "give the twin either a client program or a built-in driver");
  } else if (program.command == original.command && program.urls == original.urls &&
             (program.environment == original.environment || !program.urls.empty())) {
    document.error(
        codes::kNothingToCheck, twin.location,
        "the twin has the same client as the original, so both would use the same server",
        "give it a \"command\", \"connect\" or \"env\" that names its own nodes");
  }
}

// Sets a delay to the constant `usual`, unless the scenario states it.
void fix_delay(Document& document, const Value& twin, const Value* section, const char* key,
               sim::Duration usual, sim::Distribution& delay) {
  const Value* stated = section != nullptr ? section->find(key) : nullptr;
  if (stated == nullptr) {
    delay = sim::Distribution::constant(usual);
  } else if (delay.kind != sim::Distribution::Kind::constant && twin.find("tick") == nullptr) {
    document.warning(
        codes::kUnmetPrerequisite, stated->location,
        "with a random delay, the twin and the original see a command at different times",
        "if responses depend on time, write one duration, or set clients.twin.tick");
  }
}

}  // namespace

void prepare_twin_run(ParseContext& context, const Fields& fields, const Deployment& deployment) {
  Document& document = context.document;
  Scenario& scenario = context.scenario;
  const Value &clients = *fields.find("clients"), &twin = *clients.find("twin");
  if (scenario.clients.count != 1) {
    return void(
        document.error(codes::kOutOfBounds, clients.keys_among({"count", "per_node"})[0]->location,
                       "a twin run has exactly one client, so that both systems see the same order",
                       "write count: 1"));
  }
  if (deployment.tests || scenario.workload.arrivals) {
    document.error(codes::kExclusiveKeys, twin.location,
                   "a twin run cannot have `tests` or `arrivals`",
                   "only the client's commands, one at a time, may change the two systems");
  }
  check_twin_groups(context, deployment, *twin.find("nodes"));
  check_twin_program(document, deployment, twin);
  fix_delay(document, twin, fields.find("network"), "latency", scenario.network.latency.middle(),
            scenario.network.latency);
  // A server that waits for its disk would see the next command later than its counterpart.
  fix_delay(document, twin, fields.find("disk"), "sync", std::chrono::microseconds(10),
            scenario.disk.sync_latency);
  if (fields.find("thread_pauses") == nullptr) scenario.has_random_thread_pauses = false;
}

void check_deployment(ParseContext& context, const Fields& fields, const Deployment& deployment) {
  for (const NodeGroup& group : deployment.groups) {
    if (!group.replicas) continue;
    for (const Value& item : fields.find("nodes")->items) {
      if (group_name_of(item.find("name")->text) != group_name_of(group.name)) continue;
      const Fields keys(context.document, item, "a node group",
                        server_group_keys(defaults<NodeGroup>()));
      const Value& value = *keys.find("replicas");
      check_recovery(context, group, value);
      check_replicas(context, deployment, group, value, fields.find("branch") != nullptr);
    }
  }
  const Value* clients = fields.find("clients");
  if (deployment.twin && context.scenario.steps.empty() &&
      deployment.twin->tick >= context.scenario.run_time) {
    if (const Value* tick = clients->find("twin")->find("tick")) {
      context.document.error(codes::kOutOfBounds, tick->location,
                             "the run ends before the first tick, so no command would be sent",
                             "shorten the tick, or lengthen time.run");
    }
  }
  if (!deployment.client.urls.empty())
    check_driver(context, deployment, deployment.client, *clients);
  if (deployment.twin && !deployment.twin->client.urls.empty())
    check_driver(context, deployment, deployment.twin->client, *clients->find("twin"));
  if (deployment.twin && context.scenario.workload.kind != kCommandsWorkload) {
    context.document.error(
        codes::kUnsupportedOperation, fields.location_of("workload"),
        "a twin run needs the workload `commands`",
        "write workload: {kind: commands, commands: [\"SET k{key} {value}\", \"GET k{key}\"]}");
  }
  const Workload& workload = context.scenario.workload;
  if (workload.kind == kCommandsWorkload && !workload.is_script_only() &&
      user_commands(workload).empty()) {
    context.document.error(codes::kMissingKey, fields.location_of("workload"),
                           "this workload needs \"commands\"",
                           "for example commands: [\"SET k{key} {value}\", \"DEL k{key}\"]");
  }
}

}  // namespace ordeal::tools
