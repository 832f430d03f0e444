// Implements the backend of a call graph, which the sections `services` and `requests` declare.
// Each service becomes a node group. All other values are validated against the keys in
// protocols/patterns/services/keys.hpp, and stored in Scenario::settings, one for each path. That
// is how the protocol `services`, or a user's copy of it, receives its graph.

#include <algorithm>

#include "protocols/patterns/services/graph_problems.hpp"
#include "protocols/patterns/services/keys.hpp"
#include "protocols/patterns/services/retry_policy.hpp"
#include "sim/faults/fault_text.hpp"
#include "tools/backends/service_graph/graph_key_sets.hpp"
#include "tools/core/scenario/backends.hpp"
#include "tools/core/scenario/codes.hpp"
#include "tools/core/scenario/load_checks.hpp"
#include "tools/core/scenario/parsers.hpp"
#include "tools/core/scenario/protocol_backend.hpp"

namespace ordeal::tools {
namespace {

namespace services = protocols::services;
using services::GraphKey;

constexpr const char* kGraphExample = "services: {api: {calls: {db: {retries: 2}}}, db: {}}";

// Returns true if the scenario's clients call a graph, which may be the protocol's example graph.
bool sends_graph_requests(const Scenario& scenario) {
  return scenario.workload.kind == kRequestWorkload;
}

// Returns true if the scenario has a `services` section.
bool has_service_graph(const Scenario& scenario) {
  return services::declares_graph(scenario.settings) && sends_graph_requests(scenario);
}

// Returns the location of the key at `path`, or of the last map on that path that exists.
YamlLocation location_of_path(const Value& map, const std::string& path, YamlLocation last = {}) {
  const std::size_t dot = path.find('.');
  const std::vector<const Key*> keys = map.keys_among({path.substr(0, dot)});
  if (keys.empty()) return last;
  if (dot == path.npos) return keys[0]->location;
  return location_of_path(*map.find(keys[0]->text), path.substr(dot + 1), keys[0]->location);
}

// Validates the values of a graph and copies them into the scenario's settings.
class GraphReader {
 public:
  explicit GraphReader(ParseContext& context) : context_(context), document_(context.document) {}

  // Parses the value of `key`, which is in `fields` and has the full name `path`.
  void read(const Fields& fields, const GraphKey& key, const std::string& path) {
    const Value* value = fields.find(key.name);
    if (value == nullptr || value->is_reported) return;
    if (key.type == GraphKey::Type::dictionary) return read_dictionary(key, *value, path);
    if (key.type != GraphKey::Type::section) {
      fields.read(context_, key.name);
      return copy(*value, path);
    }
    if (value->text == "off") return;
    read_map(key.keys, value->text == "on" ? empty_map(*value) : *value, path, false);
  }

 private:
  static Value empty_map(Value value) {
    value.kind = Value::Kind::map;
    return value;
  }

  void read_map(const std::vector<GraphKey>& keys, const Value& value, const std::string& path,
                bool is_service) {
    Strings ids;
    std::uint64_t replicas = 1;
    const Fields fields(document_, value, '"' + path + '"',
                        is_service ? service_key_set(keys, ids, replicas) : graph_key_set(keys));
    services::set_entry(context_.scenario.settings, path);
    if (is_service) {
      const std::string name = path.substr(path.find('.') + 1);
      fields.reject_both("replicas", "ids");
      fields.read(context_, "replicas");
      fields.read(context_, "ids");
      if (ids.empty()) ids = default_node_names(name, replicas);
      read_placements(context_, fields, {ids});
      context_.scenario.nodes.insert(context_.scenario.nodes.end(), ids.begin(), ids.end());
      context_.scenario.groups.push_back({name, name, ids});
    }
    for (const GraphKey& key : keys) read(fields, key, path + '.' + std::string(key.name));
  }

  void read_dictionary(const GraphKey& key, const Value& value, const std::string& path) {
    const bool is_section = path == key.name;
    if (!value.is_map() || (is_section && value.keys.empty())) {
      document_.error(codes::kWrongShape, value.location,
                      '"' + path + "\" is a map from names to their settings",
                      std::string("for example ") +
                          (path == "requests" ? "requests: {page: {retries: 2}}" : kGraphExample));
      return;
    }
    for (const auto& [name, item] : map_entries(document_, value, "", "")) {
      const char* referenced = key.name == "calls" ? "services" : "requests";
      if (!(is_section ? is_new_name(name, path) : is_declared_in(document_, name, referenced)))
        continue;
      if (path == "requests" && name.location.set >= 0 && value.keys[0].location.set < 0)
        warn_about_added_class(name, value);
      read_map(key.add_item(name.text), item->kind == Value::Kind::null ? empty_map(*item) : *item,
               path + '.' + name.text, path == "services");
    }
  }

  // A misspelled path would otherwise leave the intended class unchanged, and take its requests.
  void warn_about_added_class(const Value& name, const Value& classes) {
    std::vector<std::string> in_file;
    for (const Key& key : classes.keys) {
      if (key.location.set < 0) in_file.push_back(key.text);
    }
    document_.warning(codes::kMisleadingLoad, name.location,
                      "--set adds the request class \"" + name.text + '"',
                      "the classes in the file: " + comma_list(in_file));
  }

  bool is_new_name(const Value& name, const std::string& section) {
    const std::string subject = section == "services" ? "a service" : "a request class";
    if (!read_name(document_, name, "the name of " + subject)) return false;
    const bool has_dot = name.text.contains('.');
    if (!has_dot && (section != "services" || !is_reserved_node_name(name.text))) return true;
    document_.error(
        codes::kBadName, name.location, '"' + name.text + "\" cannot be the name of " + subject,
        has_dot ? "a dot separates the parts of a --set path; use '_' or '-'"
                : "c1, c2, ... are the clients, and roles such as primary are reserved");
    return false;
  }

  void copy(const Value& value, const std::string& path) {
    for (std::size_t i = 0; i < value.keys.size(); ++i) {
      copy(value.items[i], path + '.' + value.keys[i].text);
    }
    if (value.is_map()) return;
    std::vector<std::string> items;
    for (const Value& item : value.items) items.push_back(item.text);
    services::set_entry(context_.scenario.settings, path,
                        value.is_list() ? '[' + comma_list(items) + ']' : value.text);
  }

  ParseContext& context_;
  Document& document_;
};

void check_graph(ParseContext& context) {
  Document& document = context.document;
  const Scenario& scenario = context.scenario;
  services::Graph graph = services::read_graph(scenario.settings);
  for (services::Service& service : graph.services) {
    service.replicas.resize(nodes_of_kind(scenario, service.name).size());
  }
  const std::vector<services::GraphProblem> errors = find_structure_errors(graph);
  for (const auto& [path, message, help] : errors) {
    document.error(codes::kUnsupportedSettings, location_of_path(document.root(), path), message,
                   help);
  }
  if (!errors.empty()) return;
  for (const auto& [path, message, help] : find_ineffective_keys(graph, scenario.settings)) {
    document.warning(codes::kUnmetPrerequisite, location_of_path(document.root(), path), message,
                     help);
  }
}

// Formats the value at `path` in flow style.
std::string graph_entry_text(const protocols::Settings& settings, const std::string& path) {
  std::vector<std::string> parts;
  for (const std::string& name : services::entry_names(settings, path)) {
    parts.push_back(name + ": " + graph_entry_text(settings, path + '.' + name));
  }
  return parts.empty() ? settings.at(path) : '{' + comma_list(parts) + '}';
}

// Formats each key of the map at `path` as a line.
std::string graph_entry_lines(const protocols::Settings& settings, const std::string& path,
                              const std::string& indent) {
  std::string text;
  for (const std::string& name : services::entry_names(settings, path)) {
    const std::string own = path + '.' + name;
    text += indent + name + ':' +
            (name == "calls" && path != "requests"
                 ? '\n' + graph_entry_lines(settings, own, indent + "  ")
                 : ' ' + graph_entry_text(settings, own) + '\n');
  }
  return text;
}

// Parses both sections, and selects the protocol. `fields` is the whole scenario.
void read_service_graph(ParseContext& context, const Fields& fields) {
  Document& document = context.document;
  const std::size_t errors = document.error_count();
  if (!fields.require("services", kGraphExample) || fields.reject_both("nodes", "services")) return;
  context.spec = protocols::find_protocol(context.specs, "services");
  for (const protocols::ProtocolEntry& entry : context.specs) {  // A user's copy takes precedence.
    if (entry.spec != nullptr && contains(entry.spec->clients.workloads, kRequestWorkload))
      context.spec = entry.spec;
  }
  if (context.spec == nullptr) {
    document.error(codes::kNoSuchProtocol, fields.location_of("services"),
                   "this program does not have the protocol services", "run the scenario with sim");
    return;
  }
  context.scenario.protocol = context.spec->name;
  services::Graph unused;
  for (const GraphKey& key : graph_keys(unused)) {
    GraphReader(context).read(fields, key, std::string(key.name));
  }
  if (document.error_count() != errors) return;
  context.nodes_are_known = true;
  complete_groups(context, fields.location_of("services"));
  check_graph(context);
}

// If the workload is `requests`, sets its mix to the shares of the request classes, and the
// clients' timeout to the longest time that a request can take. Rejects the keys of `clients` that
// the classes replace.
void configure_request_workload(ParseContext& context, const Fields& fields) {
  Scenario& scenario = context.scenario;
  if (!sends_graph_requests(scenario)) return;
  if (const Value* clients = fields.find("clients")) {
    for (const Key* key : clients->keys_among({"timeout", "retries"})) {
      context.document.error(codes::kUnknownKey, key->location,
                             "`clients." + key->text + "` has no effect on a graph of services",
                             "set it for each request class: requests: {page: {" + key->text +
                                 (key->text == "timeout" ? ": 500ms}}" : ": 2}}"));
    }
  }
  std::map<std::string, int>& mix = scenario.workload.mix;
  for (const std::string& name : request_classes(context.document)) mix[name] = 0;
  if (!context.nodes_are_known) return;
  scenario.clients.timeout = {};
  int left = 100;
  std::vector<std::string> unspecified;
  for (const services::Edge& request : services::read_graph(scenario.settings).requests) {
    scenario.clients.timeout = std::max(scenario.clients.timeout, longest_call(request));
    left -= mix[request.name] = static_cast<int>(request.share_ppm * 100 / services::kMillion);
    if (scenario.settings.contains("requests." + request.name + ".share")) continue;
    unspecified.push_back(request.name);
  }
  auto count = static_cast<int>(unspecified.size());
  if (count == 0 ? left != 0 : left < count) {
    context.document.error(
        codes::kMixSumMismatch, fields.location_of("requests"),
        "the shares of the request classes add up to " + std::to_string(100 - left) + '%',
        count == 0 ? "they must add up to 100%" : "leave some for " + comma_list(unspecified));
  }
  for (const std::string& name : unspecified) left -= mix[name] = left / count--;
}

// Warns if a graph's load and checks cannot reveal an overload.
void check_service_levels(ParseContext& context, const Fields& fields) {
  const Scenario& scenario = context.scenario;
  if (!has_service_graph(scenario) || !scenario.steps.empty()) return;
  if (scenario.workload.arrivals && fields.find("check") == nullptr) {
    context.document.warning(codes::kMisleadingLoad, fields.location_of("workload"),
                             "no service level is checked, so even an outage passes",
                             "for example check: [{goodput: {at_least: 99%, within: 500ms}}]");
  }
  const Value* workload = fields.find("workload");
  if (has_load_check(scenario) && workload != nullptr && workload->find("rate") != nullptr) {
    context.document.warning(
        codes::kMisleadingLoad, workload->find("rate")->location,
        "`rate` is a closed loop: clients send less when the system is slow, which hides overload",
        "for independent users, write arrivals: {rate: " + workload->find("rate")->text + '}');
  }
}

std::string service_graph_text(const Scenario& scenario) {
  std::string text = "services:\n";
  for (const ProtocolGroup& group : scenario.groups) {
    const bool has_default_names =
        group.nodes == default_node_names(group.name, group.nodes.size());
    text += "  " + group.name + ":\n    " +
            (has_default_names ? "replicas: " + std::to_string(group.nodes.size())
                               : "ids: " + sim::names_text(group.nodes)) +
            placement_keys(scenario, group.nodes, "\n    ") + '\n' +
            graph_entry_lines(scenario.settings, "services." + group.name, "    ");
  }
  const std::string requests = graph_entry_lines(scenario.settings, "requests", "  ");
  return requests.empty() ? text : text + "requests:\n" + requests;
}

// Without the section `services`, the nodes are those of any C++ protocol.
class ServiceGraphBackend final : public ProtocolBackend {
 public:
  explicit ServiceGraphBackend(const protocols::ProtocolSpec* selected) { spec_ = selected; }

  KeySet node_keys() const override {
    static services::Graph unused;  // The keys add items to it.
    return graph_key_set(graph_keys(unused));
  }

  KeySet client_keys(Scenario& scenario) override {
    KeySet keys = ProtocolBackend::client_keys(scenario);
    for (KeySpec& spec : keys.keys()) spec.is_printed = !sends_graph_requests(scenario);
    return keys;
  }

  void read_nodes(ParseContext& context, const Fields& fields) override {
    read_service_graph(context, fields);
    spec_ = context.spec;
  }

  void finish_environment(ParseContext& context, const Fields& fields) override {
    configure_request_workload(context, fields);
  }

  void finish_checks(ParseContext& context, const Fields& fields) override {
    check_service_levels(context, fields);
    traits_.emits_spans = sends_graph_requests(context.scenario);
    if (!has_service_graph(context.scenario)) return;
    traits_.diagnostic_lines_max = 96;  // The tables have a row for each service and each call.
    traits_.simulation_only_reason = "a graph of `services` is a model; simulate it with `sim run`";
  }

  std::string nodes_text(const Scenario& scenario) const override {
    return has_service_graph(scenario) ? service_graph_text(scenario)
                                       : ProtocolBackend::nodes_text(scenario);
  }
};

}  // namespace

std::shared_ptr<NodeBackend> make_service_graph_backend(const protocols::ProtocolSpec* spec) {
  return std::make_shared<ServiceGraphBackend>(spec);
}

}  // namespace ordeal::tools
