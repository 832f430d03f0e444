#include "tools/core/scenario/load.hpp"

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <filesystem>
#include <fstream>
#include <sstream>
#include <utility>

#include "sim/core/hash.hpp"
#include "tools/core/scenario/backends.hpp"
#include "tools/core/scenario/codes.hpp"
#include "tools/core/scenario/find_scenario.hpp"
#include "tools/core/scenario/former_names.hpp"
#include "tools/core/scenario/parsers.hpp"
#include "tools/core/scenario/print.hpp"
#include "tools/core/scenario/regression_repair.hpp"
#include "tools/core/scenario/text_values.hpp"
#include "tools/core/scenario/values.hpp"
#include "tools/core/support/log.hpp"
#include "tools/core/support/style.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

// Returns the default scenario name, derived from the file name: "raft" for scenarios/raft.yaml.
std::string stem_of(const std::string& path) {
  std::string name = path.substr(path.find_last_of('/') + 1);
  name = name.substr(0, name.find('.'));
  for (char& c : name) {
    if (!is_word_character(c, "-")) c = '_';
  }
  const bool begins_well = !name.empty() && !is_implicit_boolean(name) && is_letter(name[0]);
  if (!begins_well) name = "scenario" + (name.empty() ? "" : "-" + name);
  return name.substr(0, kNameLengthMax);  // or the stored scenario.yaml could not be read again
}

void read_nodes(ParseContext& context, const Fields& fields) {
  context.backend->read_nodes(context, fields);
  // A protocol that serves requests has an example graph, which replaces the section `services`.
  if (context.spec != nullptr && fields.find("nodes") != nullptr &&
      contains(context.spec->clients.workloads, kRequestWorkload)) {
    context.backend = make_service_graph_backend(context.spec);
  }
  context.scenario.backend = context.backend;
  if (fields.find("settings") == nullptr || context.backend->server_traits().is_traced) return;
  context.document.error(codes::kUnknownKey, fields.location_of("settings"),
                         "a top-level \"settings\" applies only to unmodified servers",
                         "the settings of a protocol belong under \"nodes\"");
}

// Parses the sections in dependency order, regardless of their order in the file.
void read_sections(ParseContext& context, const Fields& fields, bool is_regression) {
  Scenario& scenario = context.scenario;
  read_nodes(context, fields);
  NodeBackend& backend = *context.backend;
  default_workload(context);
  if (fields.find("clients") == nullptr && context.spec != nullptr &&
      (!context.spec->client || !backend.server_traits().has_default_clients)) {
    scenario.clients.count = 0;
  }
  scenario.network.fifo = context.spec != nullptr && context.spec->needs_fifo;
  for (const char* name : {"clients", "network", "disk", "clocks", "time", "workload"}) {
    fields.read(context, name);
  }
  backend.finish_environment(context, fields);
  context.accepts_unknown_names = is_regression;
  fields.read(context, "faults");
  fields.read(context, "steps");  // may choose the workload
  context.accepts_unknown_names = false;
  if (const Value* workload = fields.find("workload")) check_key_distribution(context, *workload);
  check_text_values(context);
  backend.finish_script(context, fields);
  fields.read(context, "check");
  if (fields.find("check") == nullptr) default_checks(context);
  backend.finish_checks(context, fields);
  if (scenario.each_fault) scenario.seeds = {1, scenario.each_fault->combinations()};
  fields.read(context);
  read_shared_known_failures(context);
}

Scenario read_scenario(Document& document, const protocols::ProtocolCatalog& specs,
                       LoadOptions options, const Value* guards) {
  Scenario scenario;
  scenario.name = stem_of(document.source().name());
  scenario.location = {document.source().name(), 1, 1};
  const Fields fields(document, document.root(), "a scenario", scenario_keys(scenario));
  ParseContext context{document, specs, scenario, nullptr};
  context.renaming = options.renaming;
  if (guards != nullptr) context.former_names = guards->find("names");
  fields.read(context, "sim");
  context.backend = select_backend(document, fields, options);
  if (context.backend == nullptr) return scenario;
  fields.read(context, "scenario");
  fields.read(context, "about");
  read_sections(context, fields, guards != nullptr);
  follow_property_successors(context);
  if (document.error_count() == 0 && context.spec != nullptr) {
    const Value* nodes = fields.find("nodes");
    check_prerequisites(context, nodes ? program_of(*nodes) : Value{});
  }
  return scenario;
}

// Reads `guards.original`. Unless it describes a system of its own, it has that of the regression.
// Options that edit the saved run do not apply to it.
Scenario read_original(Document& document, Value root, const protocols::ProtocolCatalog& specs,
                       LoadOptions options) {
  Strings inherited = {"nodes",       "services", "requests", "project",
                       "source_root", "settings", "compose",  "tests"};
  if (!root.keys_among(inherited).empty()) inherited.clear();
  if (root.find("sim") == nullptr) inherited.emplace_back("sim");
  for (const Key* key : document.root().keys_among(inherited)) {
    root.keys.push_back(*key);
    root.items.push_back(*document.root().find(key->text));
  }
  Document inner =
      document.nested(std::move(root), {"guards", "faults", "steps", "override", "seeds"});
  Scenario original = read_scenario(inner, specs, options, document.root().find("guards"));
  for (const Diagnostic& found : inner.diagnostics()) {
    if (found.severity == Severity::error || found.code == codes::kOutdatedName)
      document.add(found);
  }
  original.known_failures.clear();  // Those of the regression apply.
  return original;
}

LoadedScenario finished(const Document& document, std::optional<Scenario> scenario) {
  LoadedScenario loaded;
  loaded.diagnostics = document.diagnostics();
  sort_by_location(loaded.diagnostics);
  if (loaded.diagnostics.size() > kDiagnosticsMax) {
    loaded.omitted_count = loaded.diagnostics.size() - kDiagnosticsMax;
    loaded.diagnostics.resize(kDiagnosticsMax);
  }
  if (document.error_count() == 0) loaded.scenario = std::move(scenario);
  return loaded;
}

LoadedScenario load_document(Document& document, const protocols::ProtocolCatalog& specs,
                             LoadOptions options) {
  const Value* guards = document.root().find("guards");
  Scenario scenario = read_scenario(document, specs, options, guards);
  const Value* original = guards != nullptr ? guards->find("original") : nullptr;
  if (document.error_count() == 0 && original != nullptr) {
    scenario.guards->original =
        std::make_shared<Scenario>(read_original(document, *original, specs, options));
    scenario.is_repaired |= scenario.guards->original->is_repaired;
  }
  if (document.error_count() == 0) {
    scenario.resolved = resolved_text(scenario);
    scenario.hash = sim::hash_bytes(scenario.resolved);
  }
  return finished(document, std::move(scenario));
}

// Programs are allowed only if the earlier scenario had them, so `--no-exec` extends to the files
// beside a saved run.
LoadOptions reload_options(const protocols::ProtocolSpec& spec) {
  return {.allows_programs = find_backend(spec.name) != nullptr};
}

std::optional<Scenario> scenario_running(const protocols::ProtocolSpec& spec,
                                         LoadedScenario loaded) {
  if (loaded.scenario && loaded.scenario->protocol != spec.name) return std::nullopt;
  return std::move(loaded.scenario);
}

}  // namespace

LoadedScenario load_scenario_text(const std::string& name, const std::string& text,
                                  const protocols::ProtocolCatalog& specs,
                                  const std::vector<SetOption>& sets, LoadOptions options) {
  Document document(SourceText(name, text), sets);
  if (!document.has_tree()) return finished(document, std::nullopt);
  const bool is_well_formed = document.error_count() == 0;
  LoadedScenario loaded = load_document(document, specs, options);
  // Text without a file has no folder to which `guards.source` could refer.
  if (loaded.scenario || !is_well_formed || name == "-" ||
      document.root().find("guards") == nullptr)
    return loaded;
  std::optional<Value> tree = repair_regression(document, specs, options);
  if (!tree) return loaded;
  Document edited = document.nested(std::move(*tree), {});
  Diagnostic reason =
      *std::ranges::find(document.diagnostics(), Severity::error, &Diagnostic::severity);
  reason.severity = Severity::warning;
  reason.code = codes::kOutdatedName;
  reason.help =
      "the edits of guards.source are used instead; if that is right, `sim keep --adopt` updates "
      "this file";
  reason.suggestion.clear();
  edited.add(reason);
  loaded = load_document(edited, specs, options);
  if (loaded.scenario) loaded.scenario->is_repaired = true;
  return loaded;
}

LoadedScenario load_scenario(const std::string& name, const protocols::ProtocolCatalog& specs,
                             const std::vector<SetOption>& sets,
                             const std::vector<std::string>& folders, LoadOptions options) {
  const std::filesystem::path found = find_scenario(name, folders);
  const std::string path = found.empty() ? name : found.string();
  LoadedScenario unreadable;
  unreadable.is_unreadable = true;
  Diagnostic& diagnostic = unreadable.diagnostics.emplace_back();
  diagnostic.code = codes::kNotReadable;
  diagnostic.location = {path, 0, 0};
  std::error_code ignored;
  if (std::filesystem::is_directory(path, ignored)) {
    diagnostic.message = "this is a folder, not a scenario";
    return unreadable;
  }
  std::ifstream file(path, std::ios::binary);
  if (!file) {
    diagnostic.message = std::string("cannot open the file: ") + std::strerror(errno);
    diagnostic.suggestion = suggest_scenario(name, folders);
    if (is_scenario_folder(name, folders)) {
      diagnostic.help = "that is a folder; to list it: " + sim_command("list scenarios " + name);
    }
    return unreadable;
  }
  log_info("reading the scenario ", path);
  std::ostringstream text;
  text << file.rdbuf();
  if (file.bad()) {
    diagnostic.message = "cannot read the file";
    return unreadable;
  }
  return load_scenario_text(path, text.str(), specs, sets, options);
}

std::optional<Scenario> reload_scenario(const std::string& name,
                                        const protocols::ProtocolSpec& spec) {
  return scenario_running(spec, load_scenario(name, spec, {}, {}, reload_options(spec)));
}

std::optional<Scenario> reload_scenario_text(const std::string& text,
                                             const protocols::ProtocolSpec& spec,
                                             const std::string& name) {
  return scenario_running(spec, load_scenario_text(name, text, spec, {}, reload_options(spec)));
}

}  // namespace ordeal::tools
