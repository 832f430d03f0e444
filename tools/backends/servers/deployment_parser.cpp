#include "tools/backends/servers/deployment_parser.hpp"

#include <algorithm>
#include <deque>
#include <filesystem>

#include "tools/backends/servers/compose_groups.hpp"
#include "tools/backends/servers/node_files.hpp"
#include "tools/core/scenario/codes.hpp"
#include "tools/core/support/numbers.hpp"

namespace ordeal::tools {
namespace {

// A group and its definitions: a service of the compose file, an item of `nodes`, or both.
struct GroupDraft {
  NodeGroup group;
  std::optional<ComposeService> service;
  const Value* item = nullptr;
  std::optional<Fields> fields;  // Bound to `group`.
};

// Reports an error at `key` of the item, or else at the service or the item.
void report_in(Document& document, const GroupDraft& draft, const char* key, std::string_view code,
               const std::string& message, const std::string& help = "") {
  if (const Value* value = draft.item != nullptr ? draft.item->find(key) : nullptr)
    return void(document.error(code, value->location, message, help));
  if (!draft.service)
    return void(document.error(code, draft.fields->location_of(key), message, help));
  document.add(
      {Severity::error, std::string(code), message, draft.service->location, "", 1, "", help});
}

// Returns the path of a key that names a folder or a file, or an empty string if it is absent.
std::string read_location(Document& document, const Fields& fields, const char* key,
                          bool is_folder) {
  const Value* value = fields.find(key);
  const auto text = value != nullptr ? read_text(document, *value, "a path") : std::nullopt;
  if (!text) return "";
  std::string path = path_from_scenario(document, *text);
  std::error_code ignored;
  if (is_folder ? std::filesystem::is_directory(path, ignored)
                : std::filesystem::is_regular_file(path, ignored))
    return path;
  document.error(codes::kNotReadable, value->location,
                 std::string("there is no such ") + (is_folder ? "folder" : "file"),
                 "the path is relative to the scenario");
  return "";
}

void add_services(Document& document, const std::string& file, const Value* nodes,
                  std::deque<GroupDraft>& drafts) {
  ComposeProject compose = read_compose_file(std::filesystem::path(file).lexically_normal());
  for (Diagnostic& diagnostic : compose.diagnostics) document.add(std::move(diagnostic));
  const std::string folder = std::filesystem::path(file).parent_path();
  for (ComposeService& service : compose.services) {
    GroupDraft& draft = drafts.emplace_back();
    for (const Value& item : nodes != nullptr ? std::span(nodes->items) : std::span<Value>()) {
      const Value* name = item.find("name");
      if (name != nullptr && group_name_of(name->text) == group_name_of(service.name))
        draft.item = draft.item != nullptr ? draft.item : &item;
    }
    const Value* image = draft.item != nullptr ? draft.item->find("image") : nullptr;
    draft.group = group_of_service(service, folder.empty() ? "." : folder,
                                   image != nullptr && image->text != kHostImage);
    draft.service = std::move(service);
  }
}

// Parses the name and the size of the group, and adds its nodes to the scenario.
void read_group_members(ParseContext& context, GroupDraft& draft) {
  Document& document = context.document;
  NodeGroup& group = draft.group;
  if (draft.item != nullptr) {
    group.stated.merge(stated_keys(*draft.item));
    draft.fields.emplace(document, *draft.item, "a node group", server_group_keys(group));
    if (!draft.fields->read(context, "name")) return;
    if (draft.service) group.name = group_name_of(draft.service->name);
    if (!draft.service) group.nodes = {group.name};
    draft.fields->read(context, "count");
  }
  const auto is_taken = [&](const std::string& node) {
    return is_reserved_node_name(node) || contains(context.scenario.nodes, node) ||
           context.groups.contains(node) || node == kTestRunner;
  };
  if (group.name.contains('.')) {
    report_in(document, draft, "name", codes::kBadName, "the name of a group cannot contain a dot");
  } else if (context.groups.contains(group.name) || contains(context.scenario.nodes, group.name) ||
             std::ranges::any_of(group.nodes, is_taken)) {
    report_in(document, draft, "name", codes::kBadName,
              '"' + group.name + "\" gives a node a name that is taken",
              "the nodes of a group db are db1, db2, ...; c1, c2, ... are the clients, and "
              "roles such as primary are reserved");
  }
  context.groups[group.name] = group.nodes;
  if (draft.fields) read_placements(context, *draft.fields, {group.nodes});
  context.scenario.nodes.insert(context.scenario.nodes.end(), group.nodes.begin(),
                                group.nodes.end());
}

// Unpacks the group's image and finds its user. `report` receives a key and a message.
void resolve_image(NodeGroup& group, const std::function<void(const char*, std::string)>& report) {
  if (group.image.empty() || group.image == kHostImage) {
    if (!group.user.empty()) report("user", "only the programs of an image can have another user");
    return;
  }
  const Result<std::shared_ptr<const Image>> image = load_image(group.image);
  if (!image.ok()) return report("image", image.error().message);
  group.unpacked_image = *image;
  const auto account = find_account(**image, group.user.empty() ? (*image)->user : group.user);
  if (!account.ok()) return report("user", account.error().message);
  group.account = *account;
  const std::string& signal = (*image)->stop_signal;
  if (group.stated.contains("stop_signal") || signal.empty()) return;
  group.stop_signal = stop_signal_name(signal);
  if (group.stop_signal.empty())
    report("image", "the image's stop signal " + signal + " is not supported; set `stop_signal`");
}

// A container is ready when it listens on its port. A health check alone is not enough: that of
// PostgreSQL succeeds while the entry script initializes the database.
void add_default_readiness(GroupDraft& draft) {
  NodeGroup& group = draft.group;
  if (group.runs_once || (draft.item != nullptr && draft.item->find("ready") != nullptr)) return;
  std::vector<std::uint16_t> ports;
  for (const PortSpec& port : group.ports) ports.push_back(port.target);
  if (ports.empty() && draft.service) {
    for (const ComposePort& port : draft.service->ports) ports.push_back(port.target);
  }
  if (ports.empty() && group.unpacked_image && group.command.empty() &&
      !group.stated.contains("entrypoint") && group.unpacked_image->ports.size() == 1)
    ports = group.unpacked_image->ports;
  if (const auto& service = draft.service;
      ports.empty() && service && service->build && !service->command && !service->entrypoint &&
      service->build->ports.size() == 1 &&
      (draft.item == nullptr || draft.item->find("command") == nullptr))
    ports = service->build->ports;
  if (ports.empty() || (group.ready && ports.size() > 1)) return;
  (group.ready ? *group.ready : group.ready.emplace()).port = ports.front();
  group.stated.insert("ready");
}

// Reports the values of a service that a node group cannot have.
void check_service(Document& document, const GroupDraft& draft) {
  const NodeGroup& group = draft.group;
  const auto refuse = [&](const std::string& message, const std::string& key) {
    report_in(document, draft, "", codes::kUnsupportedCompose, group.name + ": " + message,
              "change it in the compose file, or set `" + key + "` for this service under `nodes`");
  };
  if (group.nodes.size() > kGroupSizeMax)
    refuse("a service can have at most " + counted(kGroupSizeMax, "replica"), "count");
  if (!draft.service->stop_signal.empty() && !group.stated.contains("stop_signal"))
    refuse("the stop signal " + draft.service->stop_signal + " is not supported", "stop_signal");
}

// A published port and a node's name each lead to one group.
void check_conflicts(ParseContext& context, const std::deque<GroupDraft>& drafts) {
  std::set<std::uint16_t> published;
  for (const GroupDraft& draft : drafts) {
    std::set<std::uint16_t> own;
    for (const PortSpec& port : draft.group.ports) {
      if (!own.insert(port.published).second || published.insert(port.published).second) continue;
      report_in(context.document, draft, "ports", codes::kDuplicateItem,
                "two groups publish the port " + std::to_string(port.published),
                "set other `ports` for one of them");
    }
    for (const std::string& alias : draft.group.aliases) {
      if (!contains(context.scenario.nodes, alias) || contains(draft.group.nodes, alias)) continue;
      report_in(context.document, draft, "aliases", codes::kDuplicateItem,
                "the host name " + alias + " of " + draft.group.name + " belongs to another node",
                "set other `aliases` for the group");
    }
  }
}

void complete_group(Document& document, GroupDraft& draft) {
  NodeGroup& group = draft.group;
  const std::size_t errors = document.error_count();
  if (draft.service) check_service(document, draft);
  group.restarts_after_success |= group.stated.contains("restart");
  if (group.image == kHostImage && (draft.item == nullptr || draft.item->find("user") == nullptr)) {
    group.user.clear();
    group.stated.erase("user");
  }
  resolve_image(group, [&](const char* key, const std::string& message) {
    report_in(document, draft, key, codes::kBadImage, group.name + ": " + message);
  });
  if (document.error_count() != errors) return;
  add_default_readiness(draft);
  if (!group.command_line(group.command).empty()) return;
  if (!draft.service) {
    draft.fields->require("command", "{name: db, count: 3, command: [server, \"{address}\"]}");
  } else {
    report_in(document, draft, "command", codes::kMissingKey, group.name + " has no command",
              "add to the scenario: nodes: [{name: " + group.name + ", command: [PROGRAM, ...]}]");
  }
}

// Returns a group with only the keys that the scenario states for a service.
NodeGroup overrides_of(ParseContext& context, const GroupDraft& draft) {
  NodeGroup own;
  own.name = draft.group.name;
  own.stated = {"name"};
  if (draft.item == nullptr) return own;
  own.stated = stated_keys(*draft.item);
  Fields(context.document, *draft.item, "a node group", server_group_keys(own)).read(context);
  return own;
}

// Docker creates an empty folder, which hides a misspelled path.
void warn_of_missing_sources(Document& document, const Fields& fields,
                             const Deployment& deployment) {
  std::set<std::string> seen;
  for (const NodeGroup& group : with_test_runner(deployment).groups) {
    for (const VolumeSpec& volume : group.volumes) {
      std::error_code ignored;
      if (!volume.is_of_host() || volume.source.starts_with('~') ||
          std::filesystem::exists(volume.source, ignored) || !seen.insert(volume.source).second)
        continue;
      document.warning(codes::kUnmetPrerequisite,
                       fields.location_of(deployment.compose.empty() ? "nodes" : "compose"),
                       volume.source + " does not exist, so " + volume.target + " of " +
                           group.name + " is an empty folder",
                       "correct the path, or create the folder");
    }
  }
}

// Each group must be able to start after the groups that it waits for.
void check_start_order(ParseContext& context, const std::deque<GroupDraft>& drafts) {
  Strings started;
  const auto has_started = [&](const std::string& name) { return contains(started, name); };
  for (std::size_t round = 0; round < drafts.size(); ++round) {
    for (const GroupDraft& draft : drafts) {
      if (!has_started(draft.group.name) && std::ranges::all_of(draft.group.after, has_started))
        started.push_back(draft.group.name);
    }
  }
  for (const GroupDraft& draft : drafts) {
    for (const std::string& name : draft.group.after) {
      if (context.groups.contains(name)) continue;
      return report_in(context.document, draft, "after", codes::kNoSuchNode,
                       "\"after\" must name a group, and there is none called " + name);
    }
  }
  for (const GroupDraft& draft : drafts) {
    if (has_started(draft.group.name)) continue;
    return report_in(context.document, draft, "after", codes::kNoSuchNode,
                     draft.group.name + " can never start, because groups wait for each other");
  }
}

void read_tests(ParseContext& context, const Value& section, Deployment& deployment) {
  Document& document = context.document;
  TestPlan& plan = deployment.tests.emplace();
  plan.runner.stated = stated_keys(section);
  const Fields fields(document, section, "\"tests\"", test_keys(plan));
  if (!fields.read(context) || fields.has_errors()) return;
  if (fields.find("wait_for_setup") == nullptr)
    plan.waits_for_setup = !plan.template_folder.empty();
  if (section.keys_among({"first", "parallel", "once", "finally", "template"}).empty() &&
      !plan.waits_for_setup) {
    document.error(codes::kMissingKey, section.location, "\"tests\" has no command",
                   "for example tests: {parallel: [npm, test], finally: [npm, test]}");
  }
  const auto service =
      std::ranges::find(deployment.groups, group_name_of(plan.service), &NodeGroup::name);
  if (!plan.service.empty() && service == deployment.groups.end()) {
    document.error(codes::kNoSuchNode, fields.location_of("service"),
                   "\"service\" must name a node group");
  } else if (!plan.service.empty()) {
    plan.service = service->name;
    if (plan.runner.image.empty() && plan.runner.user.empty()) plan.runner.user = service->user;
    if (plan.runner.image.empty()) plan.runner.image = service->image;
  }
  resolve_image(plan.runner, [&](const char* key, const std::string& message) {
    document.error(codes::kBadImage, fields.location_of(key), message);
  });
}

void warn_of_shared_volumes(Document& document, const Fields& fields,
                            const Deployment& deployment) {
  for (const auto& [name, users] : volume_users(with_test_runner(deployment))) {
    if (users < 2) continue;
    document.warning(
        codes::kUnmetPrerequisite,
        fields.location_of(fields.find("compose") != nullptr ? "compose" : "nodes"),
        "no fault affects the volume " + name + ", because it is mounted more than once",
        "it behaves like a reliable network file system; if tests.service is the cause, set "
        "tests.volumes to []");
  }
}

}  // namespace

bool read_deployment(ParseContext& context, const Fields& fields, Deployment& deployment) {
  Document& document = context.document;
  const std::size_t errors = document.error_count();
  const Value *nodes = fields.find("nodes"), *tests = fields.find("tests");
  const std::string& compose = deployment.compose =
      read_location(document, fields, "compose", false);
  deployment.project = read_location(document, fields, "project", true);
  deployment.source_root = read_location(document, fields, "source_root", true);
  for (const char* key : {"project", "compose", "tests"}) fields.reject_both("source_root", key);
  if (deployment.project.empty() && (tests != nullptr || !compose.empty()))
    deployment.project = path_from_scenario(document, ".");
  std::deque<GroupDraft> drafts;
  if (!compose.empty()) add_services(document, compose, nodes, drafts);
  if (document.error_count() != errors) return false;
  for (const Value& item : nodes != nullptr ? std::span(nodes->items) : std::span<Value>()) {
    if (!std::ranges::contains(drafts, &item, &GroupDraft::item))
      drafts.emplace_back().item = &item;
  }
  if (drafts.empty() && tests == nullptr) {
    document.error(codes::kMissingKey, fields.location(), "this scenario has nothing to run",
                   "add nodes: [{name: db, command: [COMMAND]}], `compose` or `tests`");
  }
  for (GroupDraft& draft : drafts) read_group_members(context, draft);
  if (drafts.empty()) context.scenario.nodes = context.groups[kTestRunner] = {kTestRunner};
  if (document.error_count() != errors) return false;
  for (const GroupDraft& draft : drafts) {  // Placeholders may name any group.
    if (draft.fields) draft.fields->read(context);
  }
  check_start_order(context, drafts);
  check_conflicts(context, drafts);
  if (document.error_count() != errors) return false;
  for (GroupDraft& draft : drafts) {
    complete_group(document, draft);
    if (draft.service) deployment.service_overrides.push_back(overrides_of(context, draft));
    deployment.groups.push_back(draft.group);
  }
  if (tests != nullptr && document.error_count() == errors) read_tests(context, *tests, deployment);
  if (document.error_count() != errors) return false;
  warn_of_shared_volumes(document, fields, deployment);
  warn_of_missing_sources(document, fields, deployment);
  return true;
}

void read_client_program(ParseContext& context, const Fields& clients, ClientProgram& client) {
  const bool has_clients = context.scenario.clients.count > 0;
  if (clients.reject_both("command", "connect") || clients.reject_both("command", "isolation"))
    return;
  if (has_clients && clients.find("connect") == nullptr) {
    clients.require("command",
                    "command: [python3, client.py, \"{db.address}\"], or for a built-in driver, "
                    "connect: \"redis://{db.address}\"");
  }
  clients.read(context);
  client.stated = stated_keys(clients.value());
  if (!has_clients) client = {};
}

}  // namespace ordeal::tools
