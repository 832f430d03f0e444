#include "tools/core/scenario/backends.hpp"

#include <algorithm>

#include "tools/core/scenario/codes.hpp"
#include "tools/core/scenario/load.hpp"
#include "tools/core/scenario/parsers.hpp"
#include "tools/core/scenario/protocol_backend.hpp"

namespace ordeal::tools {
namespace {

constexpr BackendEntry kBackends[] = {
    {"exec", "external programs that implement the Maelstrom protocol: nodes: {exec: [COMMAND]}",
     "exec", false, &make_maelstrom_backend},
    {"servers", "unmodified Linux servers: nodes: [{name: db, count: 3, command: [COMMAND]}]",
     "command", true, &make_server_backend},
    {"running", "a system that already runs, to be recorded: nodes: [{name: db, port: 6379}]",
     "port", true, &make_running_backend, false}};

// Returns the part of `nodes` that selects `backend`, or null if there is none. A list of groups
// without the key of any backend selects the first one, which then reports its key as missing.
const Value* selecting_value(const BackendEntry& backend, const Value& nodes) {
  if (!backend.has_groups) return nodes.is_map() ? nodes.find(backend.key) : nullptr;
  const bool is_group_list = nodes.is_list() && !nodes.items.empty() && nodes.items[0].is_map();
  if (!is_group_list || has_protocol_groups(nodes)) return nullptr;
  const auto has_key = [&](const BackendEntry& each) {
    return each.has_groups && std::ranges::any_of(nodes.items, [&](const Value& group) {
             const bool has_image = each.make == &make_server_backend && group.find("image");
             return has_image || group.find(each.key) != nullptr;
           });
  };
  return has_key(backend) || std::ranges::none_of(kBackends, has_key) ? &nodes : nullptr;
}

void report_disabled_backend(Document& document, const BackendEntry& backend, const Value& value) {
  const std::string programs = backend.has_groups ? "external programs" : "an external program";
  const std::string commands = backend.has_groups ? "commands" : "command";
  document.error(codes::kExecDisabled, value.location,
                 "this scenario starts " + programs + ", which is disabled",
                 "if you trust the " + commands + ", run it with sim and without --no-exec");
}

const protocols::ProtocolSpec& load_backend_spec(const protocols::ProtocolEntry& entry) {
  return find_backend(entry.name)->make()->spec();
}

}  // namespace

std::span<const BackendEntry> backend_table() { return kBackends; }

const BackendEntry* find_backend(std::string_view name) {
  const BackendEntry* found = std::ranges::find(kBackends, name, &BackendEntry::name);
  return found != std::end(kBackends) ? found : nullptr;
}

protocols::ProtocolCatalog with_backends(const protocols::ProtocolCatalog& specs) {
  std::vector<protocols::ProtocolEntry> entries(specs.begin(), specs.end());
  for (const BackendEntry& backend : kBackends) {
    entries.push_back({backend.name, backend.about, nullptr, &load_backend_spec});
  }
  return protocols::ProtocolCatalog(std::move(entries));
}

std::shared_ptr<NodeBackend> select_backend(Document& document, const Fields& fields,
                                            const LoadOptions& options) {
  const std::vector<const Key*> sections =
      fields.value().keys_among({"compose", "project", "source_root", "tests"});
  const Value* nodes = fields.find("nodes");
  if (!sections.empty()) {
    const bool has_groups = nodes == nullptr || (nodes->is_list() && !has_protocol_groups(*nodes));
    if (!has_groups || !fields.value().keys_among({"services", "requests"}).empty()) {
      document.error(codes::kExclusiveKeys, sections[0]->location,
                     '"' + sections[0]->text + "\" applies only to unmodified programs",
                     "write nodes: [{name: db, command: [COMMAND]}], or remove this key");
      return nullptr;
    }
    if (options.allows_programs) return make_server_backend();
    report_disabled_backend(document, *find_backend("servers"), *fields.find(sections[0]->text));
    return nullptr;
  }
  if (fields.find("services") != nullptr || fields.find("requests") != nullptr) {
    return make_service_graph_backend(nullptr);
  }
  for (const BackendEntry& backend : kBackends) {
    const Value* selecting = nodes != nullptr ? selecting_value(backend, *nodes) : nullptr;
    if (selecting == nullptr) continue;
    if (!options.allows_programs) {
      report_disabled_backend(document, backend, *selecting);
      return nullptr;
    }
    if (backend.is_simulated || options.allows_running_systems) return backend.make();
    document.error(codes::kRunningSystem, selecting->location,
                   "these nodes are a system that already runs, which cannot be simulated",
                   "test it with `sim record FILE`; to simulate a server, give it a `command`");
    return nullptr;
  }
  return std::make_shared<ProtocolBackend>();
}

}  // namespace ordeal::tools
