#include "tools/commands/ui/playground.hpp"

#include <nlohmann/json.hpp>
#include <stdexcept>

#include "tools/commands/ui/frame_recorder.hpp"
#include "tools/core/crash/guarded_run.hpp"
#include "tools/core/scenario/load.hpp"
#include "tools/core/scenario/print.hpp"
#include "tools/core/support/atomic_file.hpp"

namespace ordeal::tools {
namespace {

// Returns the option that ends the fault phase just after `field`, a time in the request.
SetOption ending_at(const Json& request, const char* field) {
  return {"time.run",
          std::to_string(std::max(request.at(field).get<std::int64_t>() + 1, std::int64_t{1000})) +
              "us"};
}

// Returns the first usual cluster size that the protocol accepts.
std::size_t default_node_count(const protocols::ProtocolSpec& spec) {
  for (const std::size_t count : {3U, 4U, 5U, 2U, 1U}) {
    if (!spec.validate_settings || spec.validate_settings({}, count).empty()) return count;
  }
  return 3;
}

// Returns the checks that can be decided while the run continues: the checkers, then the
// properties.
Json checks_so_far(const RunResult& result) {
  Json checks = Json::array();
  for (const CheckResult& check : result.checks) {
    if (!check.check.is<HistoryCheck>()) continue;
    const bool is_violated = check.verdict == RunVerdict::violation;
    checks.push_back(
        {{"name", check.name}, {"kind", "history"}, {"violation", is_violated ? check.title : ""}});
  }
  for (const protocols::Property& property : result.protocol.properties) {
    if (property.kind == protocols::PropertyKind::eventually) continue;
    checks.push_back(
        {{"name", property.name},
         {"kind", property.kind == protocols::PropertyKind::always ? "always" : "sometimes"},
         {"checks", property.checks},
         {"violation", property.is_violated() ? property.first_violation : ""}});
  }
  return checks;
}

// Returns one operation of each kind that the workload has and the protocol supports, in script
// syntax. "$" stands for a new value.
Json example_operations(const ValidatedScenario& validated) {
  const WorkloadSpec& workload = *find_workload(validated.scenario.workload.kind);
  Json examples = Json::array();
  if (validated.scenario.clients.count == 0) return examples;
  for (const protocols::FunctionSpec& function : protocols::function_table()) {
    const std::string name(function.name);
    if (std::ranges::count(workload.functions, function.function) == 0 ||
        std::ranges::count(validated.spec->clients.unsupported_functions, name) != 0)
      continue;
    constexpr const char* kArguments[] = {" x", " x = $", " x 1 -> $", " x $"};
    examples.push_back(name + kArguments[static_cast<std::size_t>(function.syntax)]);
  }
  for (const protocols::MicroFunction part : workload.parts) {
    constexpr const char* kTransactions[] = {"[read x, read y]", "[write x = $, write y = $]",
                                             "[append x $, append y $]", "[add x -1, add y 1]"};
    examples.push_back(kTransactions[static_cast<std::size_t>(part)]);
  }
  return examples;
}

SetOption expectation_of(const RunResult& result) {
  if (result.verdict == RunVerdict::inconclusive) return {"expect", "inconclusive"};
  if (result.verdict != RunVerdict::violation) return {"expect", "pass"};
  return {"expect", "{violation: " + yaml_quoted(result.leading_check()->name) + "}"};
}

}  // namespace

Json Playground::catalog() const {
  if (base_) return {{"scenario", base_->scenario.name}};
  Json protocols = Json::array();
  for (const protocols::ProtocolEntry& entry : specs_) protocols.push_back(entry.name);
  return {{"protocols", protocols}};
}

std::optional<Json> Playground::describe(const std::string& protocol) const {
  const protocols::ProtocolSpec* spec = protocols::find_protocol(specs_, protocol);
  if (spec == nullptr) return std::nullopt;
  Json variants = Json::array();
  for (const protocols::VariantSpec& variant : spec->variants)
    variants.push_back({{"name", variant.name}, {"about", variant.about}});
  return Json{{"about", spec->about}, {"count", default_node_count(*spec)}, {"variants", variants}};
}

bool Playground::has_clients(const Json& request) const {
  if (base_) return base_->scenario.clients.count > 0;
  const auto* spec = protocols::find_protocol(specs_, request.at("protocol").get<std::string>());
  return spec != nullptr && spec->client;
}

std::string Playground::base_text(const Json& request) const {
  if (base_) {
    Scenario scenario = base_->scenario;
    scenario.random_faults.clear();
    scenario.faults.clear();
    scenario.steps.clear();
    scenario.overrides.clear();
    scenario.each_fault.reset();
    scenario.guards.reset();
    scenario.expect = {};
    scenario.about.clear();
    return resolved_text(scenario);
  }
  // These are strings and a number, so a request cannot name an external program. Messages are
  // slower than by default, so that they are visible beside the timeouts.
  const Json nodes = {{"count", request.at("count").get<std::uint64_t>()},
                      {"run", request.at("protocol").get<std::string>()},
                      {"variant", request.value("variant", "none")}};
  return "sim: 1\nscenario: playground\nnodes: " + compact_json(nodes) +
         "\nnetwork: {latency: 4ms..8ms}\n" + (has_clients(request) ? "clients: {count: 2}\n" : "");
}

ValidatedScenario Playground::load(const Json& request, const std::vector<SetOption>& more) const {
  const std::string seed = request.value("seed", "1");
  std::vector<SetOption> sets = {{"scenario", "playground"},
                                 {"seeds", yaml_quoted(seed + ".." + seed)}};
  const std::string text = base_text(request);
  if (has_clients(request) && !request.value("workload", false))
    sets.push_back({"workload.operations", "0"});
  for (const char* key : {"faults", "steps", "override"}) {
    if (request.contains(key) && !request[key].empty())
      sets.push_back({key, compact_json(request[key])});
  }
  sets.insert(sets.end(), more.begin(), more.end());
  const std::string file = base_ ? "resolved.yaml" : "playground.yaml";
  // Only the base scenario, which was loaded subject to --no-exec, may start programs.
  const LoadOptions options{.allows_programs = base_ && base_->scenario.traits().runs_processes};
  LoadedScenario loaded = load_scenario_text(file, text, specs_, sets, options);
  if (!loaded.scenario) {
    const auto error =
        std::ranges::find(loaded.diagnostics, Severity::error, &Diagnostic::severity);
    throw std::runtime_error(error->message + (error->help.empty() ? "" : "; " + error->help));
  }
  const protocols::ProtocolSpec* spec = &loaded.scenario->backend->spec();
  return {file, std::move(*loaded.scenario), spec};
}

Json Playground::frame(const Json& request) const {
  // A history checker gives no time for its verdict, so the checks need a run that ends at `now`.
  const ValidatedScenario past = load(request, {ending_at(request, "now"), {"time.recover", "0s"}});
  RunOptions options;
  options.seed = past.scenario.seeds.first;
  const RunResult result = run_scenario(past.scenario, *past.spec, options);
  const ValidatedScenario ahead =
      load(request, {ending_at(request, "until"), {"time.recover", "0s"}});
  const std::chrono::microseconds begin(
      request.value("begin", request.at("now").get<std::int64_t>()));
  Json frame = record_frame(ahead.scenario, *ahead.spec, sim::Time(begin));
  frame["checks"] = checks_so_far(result);
  frame["examples"] = example_operations(past);
  if (result.failure) frame["ended"] = result.failure->message;
  if (!result.ended_by.empty())
    frame["ended"] = "The run ended 30 s after " + result.ended_by + " was violated.";
  return frame;
}

std::filesystem::path Playground::save(const Json& request,
                                       const std::filesystem::path& folder) const {
  std::vector<SetOption> sets = {ending_at(request, "now")};
  const ValidatedScenario trial = load(request, sets);
  RunOptions options;
  options.seed = trial.scenario.seeds.first;
  sets.push_back(expectation_of(run_guarded(trial.scenario, *trial.spec, options)));
  std::string name;
  for (int number = 1; name.empty() || std::filesystem::exists(folder / (name + ".yaml")); ++number)
    name = "playground_" + std::to_string(number);
  sets.push_back({"scenario", name});
  const std::filesystem::path file = folder / (name + ".yaml");
  std::filesystem::create_directories(folder);
  const Status written = write_file_atomically(
      file, "# Recorded in the playground of `sim ui`.\n" + load(request, sets).scenario.resolved);
  if (!written.ok()) throw std::runtime_error(written.error().message);
  return file;
}

}  // namespace ordeal::tools
