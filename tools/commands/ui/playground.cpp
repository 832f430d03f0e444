#include "tools/commands/ui/playground.hpp"

#include <nlohmann/json.hpp>
#include <stdexcept>

#include "tools/commands/ui/live_run.hpp"
#include "tools/core/crash/guarded_run.hpp"
#include "tools/core/scenario/load.hpp"
#include "tools/core/scenario/parsers.hpp"
#include "tools/core/scenario/print.hpp"
#include "tools/core/support/atomic_file.hpp"
#include "tools/core/workload/commands.hpp"

namespace ordeal::tools {
namespace {

// Returns the time in the request's `field`.
std::chrono::microseconds requested_time(const Json& request, const char* field) {
  return std::chrono::microseconds(request.at(field).get<std::int64_t>());
}

// The clients of unmodified servers and of services choose their servers themselves.
bool can_choose_server(const Scenario& scenario) {
  return !scenario.server_traits().is_traced && scenario.workload.kind != kRequestWorkload;
}

// Returns the first usual cluster size that the protocol accepts.
std::size_t default_node_count(const protocols::ProtocolSpec& spec) {
  for (const std::size_t count : {3U, 4U, 5U, 2U, 1U}) {
    if (!spec.validate_settings || spec.validate_settings({}, count).empty()) return count;
  }
  return 3;
}

// Returns one operation of each kind that the workload has and the protocol supports, in script
// syntax. "$" stands for a new value.
Json example_operations(const LiveRun& run) {
  const Scenario& scenario = run.scenario();
  const WorkloadSpec& workload = *find_workload(scenario.workload.kind);
  Json examples = Json::array();
  if (scenario.clients.count == 0) return examples;
  if (scenario.workload.kind == kRequestWorkload) {
    for (const auto& [name, percent] : scenario.workload.mix) examples.push_back(name + " x");
    return examples;
  }
  // A bank has only the accounts that its setup operation has opened.
  const auto generator = workload.make(scenario.workload, 1);
  if (const auto setup = generator->setup_operation(run.setup_attempt());
      setup && setup->parts.size() > 1) {
    examples.push_back(script_operation_text(generator->final_reads().at(0)));
    for (std::size_t i = 1; i < std::min<std::size_t>(setup->parts.size(), 3); ++i)
      examples.push_back("[add " + setup->parts[0].key + " -$, add " + setup->parts[i].key + " $]");
    return examples;
  }
  for (const protocols::FunctionSpec& function : protocols::function_table()) {
    const std::string name(function.name);
    if (!std::ranges::contains(workload.functions, function.function) ||
        std::ranges::contains(scenario.backend->spec().clients.unsupported_functions, name))
      continue;
    // A client program need not implement the optional operation.
    if (function.function == protocols::Function::remove && scenario.traits().runs_processes &&
        !(scenario.workload.mix.contains(name) && scenario.workload.percent(name) > 0))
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
    if (!request.value("workload", false)) {  // These would be rejected for having no effect.
      scenario.workload.arrivals.reset();
      scenario.workload.key_distribution = {};
    }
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
  // Steps would turn off a workload that has only defaults.
  if (has_clients(request) && request.value("workload", false) && !base_)
    sets.push_back({"workload.operations", "1000000000"});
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
  for (const Step& step : loaded.scenario->steps) {
    if (!step.operation.through.empty() && !can_choose_server(*loaded.scenario))
      throw std::runtime_error("these clients choose their servers themselves; remove `through`");
  }
  const protocols::ProtocolSpec* spec = &loaded.scenario->backend->spec();
  return {file, std::move(*loaded.scenario), spec};
}

Json Playground::frame(const Json& request) {
  const sim::Duration now = requested_time(request, "now");
  const sim::Duration until = requested_time(request, "until");
  const sim::Duration begin = request.contains("begin") ? requested_time(request, "begin") : now;
  Json timeless = request;
  for (const char* field : {"begin", "now", "until"}) timeless.erase(field);
  const auto start = [this](Scenario scenario) {
    run_.reset();  // Its programs must end first.
    run_ = std::make_shared<LiveRun>(std::move(scenario));
  };
  // Starting over must pick up the changes to an external program.
  if (!run_ || run_request_ != compact_json(timeless) || !run_->remembers(begin) ||
      now.count() == 0) {
    start(load(request, {{"time.run", "24h"}}).scenario);
    run_request_ = compact_json(timeless);
  }
  for (std::size_t loops = 0; auto corrected = run_->advance(begin, until); ++loops) {
    if (loops == kBusyLoopsMax) break;
    start(std::move(*corrected));
  }
  const Scenario& scenario = run_->scenario();
  const protocols::Determinism determinism = scenario.determinism();
  Json frame = run_->frame(begin, now, until);
  frame["examples"] = example_operations(*run_);
  frame["features"] = {
      {"workload", has_clients(request) && !(base_ && base_->scenario.workload.is_script_only())},
      {"commands", scenario.workload.kind == kCommandsWorkload},
      {"through", can_choose_server(scenario)},
      {"traced", determinism == protocols::Determinism::same_machine},
      {"untraced", determinism == protocols::Determinism::unchecked}};
  return frame;
}

std::filesystem::path Playground::save(const Json& request,
                                       const std::filesystem::path& folder) const {
  const auto end_us = std::max<std::int64_t>(requested_time(request, "now").count() + 1, 1000);
  std::vector<SetOption> sets = {{"time.run", std::to_string(end_us) + "us"}};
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
  Scenario saved = load(request, sets).scenario;
  relocate(saved, folder);
  const Status written = write_file_atomically(
      file, "# Recorded in the playground of `sim ui`.\n" + resolved_text(saved));
  if (!written.ok()) throw std::runtime_error(written.error().message);
  return file;
}

}  // namespace ordeal::tools
