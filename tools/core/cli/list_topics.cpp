#include "tools/core/cli/list_topics.hpp"

#include <algorithm>
#include <filesystem>

#include "checkers/linearizability/model_spec.hpp"
#include "checkers/registry/registry.hpp"
#include "sim/faults/registry.hpp"
#include "tools/core/cli/codes.hpp"
#include "tools/core/cli/commands.hpp"
#include "tools/core/cli/help.hpp"
#include "tools/core/scenario/backends.hpp"
#include "tools/core/scenario/document.hpp"
#include "tools/core/scenario/find_scenario.hpp"
#include "tools/core/scenario/step.hpp"
#include "tools/core/support/atomic_file.hpp"
#include "tools/core/support/suggest.hpp"
#include "tools/core/support/text.hpp"
#include "tools/core/workload/workload_spec.hpp"

namespace ordeal::tools {
namespace {

using Catalog = protocols::ProtocolCatalog;

ListEntry entry_with_example(std::string_view name, std::string_view about,
                             std::string_view example) {
  return {std::string(name), std::string(about), {{"example", std::string(example)}}};
}

// Describes a workload and the parameters that a scenario can set.
ListEntry workload_entry(const WorkloadSpec& spec) {
  ListEntry entry{std::string(spec.name),
                  std::string(spec.about) + " (" + std::string(spec.records) + ")"};
  for (const WorkloadParameterSpec& number : spec.numbers) {
    entry.parts.push_back({std::string(number.name) + ": " + std::to_string(number.default_value),
                           std::string(number.about)});
  }
  std::string mix;
  for (const MixSpec& part : spec.mix) {
    mix += (mix.empty() ? "" : ", ") + std::string(part.name) + ": " +
           std::to_string(part.percent) + "%";
  }
  if (spec.accepts_text_values) {
    entry.parts.push_back({"values: integer", "the type of the written values: integer or text"});
  }
  if (!mix.empty()) {
    entry.parts.push_back({"mix", "relative frequency of operations: {" + mix + "}"});
  }
  return entry;
}

ListEntries workload_entries(const Catalog&) {
  ListEntries entries;
  for (const WorkloadSpec& spec : workload_table()) entries.push_back(workload_entry(spec));
  return entries;
}

ListEntries fault_entries(const Catalog&) {
  ListEntries entries;
  for (const sim::FaultSpec& spec : sim::fault_table()) {
    entries.push_back(entry_with_example(spec.kind, spec.about, spec.example));
  }
  return entries;
}

ListEntries step_entries(const Catalog&) {
  ListEntries entries;
  for (const StepSpec& spec : step_table()) {
    entries.push_back(entry_with_example(spec.keyword, spec.about, spec.example));
  }
  return entries;
}

ListEntries code_entries(const Catalog&) {
  ListEntries entries;
  for (const CodeText& code : all_codes()) {
    entries.push_back({std::string(code.code), std::string(code.about)});
  }
  return entries;
}

struct Topic {
  std::string_view name;
  ListEntries (*entries)(const Catalog& specs) = nullptr;  // null: scenarios, and cmd_list()'s
};

constexpr Topic kTopics[] = {
    {"scenarios"},
    {"protocols", [](const Catalog& specs) { return entries_of(with_backends(specs)); }},
    {"workloads", &workload_entries},
    {"faults", &fault_entries},
    {"steps", &step_entries},
    {"checkers", [](const Catalog&) { return entries_of(checkers::checkers()); }},
    {"models", [](const Catalog&) { return entries_of(checkers::linearizability_models()); }},
    {"lattice"},
    {"formats"},
    {"codes", &code_entries},
    {"runs"}};

const Topic* find_topic(std::string_view name) {
  for (const Topic& topic : kTopics) {
    if (topic.name == name) return &topic;
  }
  return nullptr;
}

// Returns the first sentence of the scenario's description. Validating the file would load its
// protocol.
std::string scenario_summary(const std::filesystem::path& file) {
  const Document document(SourceText(file.string(), read_file_or_empty(file)), {});
  if (!document.has_tree() || document.root().find("sim") == nullptr) {
    return "(not readable: " + sim_command("lint") + ")";
  }
  const Value* about = document.root().find("about");
  if (about == nullptr) return "";
  const std::size_t end = about->text.find(". ");
  return end == std::string::npos ? about->text : about->text.substr(0, end + 1);
}

// Lists the scenarios under `folder` (default: `scenarios`) by path, followed by the bundled
// scenarios under the names that `sim run` accepts.
ListEntries scenarios_in(const std::string& folder, const Args& shared) {
  namespace fs = std::filesystem;
  const fs::path here = folder.empty() ? "scenarios" : folder;
  ListEntries entries;
  for (const fs::path& file : list_scenario_files(here)) {
    entries.push_back({file.string(), scenario_summary(file)});
  }
  for (const std::string& each : shared) {
    const fs::path scenarios = fs::path(each) / "scenarios";
    std::error_code ignored;
    if (fs::equivalent(scenarios / folder, here, ignored)) continue;
    for (const fs::path& file : list_scenario_files(scenarios / folder)) {
      entries.push_back({scenario_name_of(file, scenarios), scenario_summary(file)});
    }
  }
  return entries;
}

ExitCode print_listing(const Invocation& call, const ListEntries& entries) {
  if (!call.has(flag::kJson)) return print_plain(listing_text(entries), call.env);
  call.env.out << listing_json(call.positionals[0], entries);
  return ExitCode::ok;
}

Result<ExitCode> list_scenarios(const Invocation& call) {
  const std::string folder = call.positionals.size() == 2 ? call.positionals[1] : "";
  const ListEntries entries = scenarios_in(folder, call.env.shared);
  if (!entries.empty()) return print_listing(call, entries);
  return Error{ExitCode::not_found, "there is no scenario in " +
                                        (folder.empty() ? "scenarios" : folder) +
                                        ", and none came with sim"};
}

Result<ExitCode> list_protocols(const Invocation& call) {
  const Catalog specs = with_backends(call.specs);
  const ListEntries entries = entries_of(specs);
  if (call.positionals.size() == 2) {
    const std::string& name = call.positionals[1];
    ORDEAL_TRY(check_entry("protocols", name, entries));
    return print_listing(call, {protocol_details(*protocols::find_protocol(specs, name))});
  }
  print_listing(call, entries);
  if (call.has(flag::kJson)) return ExitCode::ok;
  const std::string hint = "Settings and broken variants: " + sim_command("list protocols NAME");
  return print_plain('\n' + hanging("", hint), call.env);
}

// Returns an error if the requested list does not exist or has no use for an argument.
Status check_list_arguments(const Invocation& call) {
  const std::string& topic = call.positionals[0];
  if (find_topic(topic) == nullptr) {
    const std::string meant = nearest_or_completion(topic, list_topics());
    return usage_error("CLI006", "there is no list of \"" + topic + '"' + did_you_mean(meant));
  }
  if (call.has(flag::kRunsDir) && topic != "runs") {
    return usage_error("CLI007", "--runs-dir has an effect only on `list runs`");
  }
  if (call.positionals.size() < 3 || topic == "lattice") return {};
  return usage_error("CLI005", "unexpected argument \"" + call.positionals[2] + '"');
}

}  // namespace

Result<ExitCode> list_topic(const Invocation& call) {
  ORDEAL_TRY(check_list_arguments(call));
  const Topic& topic = *find_topic(call.positionals[0]);
  if (topic.name == "scenarios") return list_scenarios(call);
  if (topic.name == "protocols") return list_protocols(call);
  return topic.entries != nullptr ? print_entries(call, topic.entries(call.specs)) : cmd_list(call);
}

Args list_topics() { return spec_names(kTopics); }

Args names_in_topic(std::string_view topic, const Catalog& specs, const Environment& env) {
  const Topic* found = find_topic(topic);
  if (found != nullptr && found->entries != nullptr) return spec_names(found->entries(specs));
  Args names;
  if (topic != "scenarios") return names;
  for (const std::string& each : env.shared) {
    const std::filesystem::path scenarios = std::filesystem::path(each) / "scenarios";
    for (const std::filesystem::path& file : list_scenario_files(scenarios)) {
      names.push_back(scenario_name_of(file, scenarios));
    }
  }
  return names;
}

Status check_entry(const std::string& topic, const std::string& name, const ListEntries& entries) {
  const Args names = spec_names(entries);
  if (std::find(names.begin(), names.end(), name) != names.end()) return {};
  return usage_error("CLI006", "there is no \"" + name + "\" among the " + topic +
                                   did_you_mean(nearest_or_completion(name, names)));
}

Result<ExitCode> print_entries(const Invocation& call, const ListEntries& entries) {
  if (call.positionals.size() == 1) return print_listing(call, entries);
  for (const ListEntry& entry : entries) {
    if (entry.name == call.positionals[1]) return print_listing(call, {entry});
  }
  return check_entry(call.positionals[0], call.positionals[1], entries).error();
}

}  // namespace ordeal::tools
