#include "tools/analysis/fuzz/workload_draw.hpp"

#include <algorithm>
#include <utility>

#include "tools/core/scenario/parsers.hpp"
#include "tools/core/workload/commands.hpp"

namespace ordeal::tools {
namespace {

void draw_rate(const Chooser& choose, Scenario& scenario) {
  std::int64_t& per_minute = scenario.workload.operations_per_minute;
  if (scenario.traits().runs_processes && per_minute != 0) {
    std::vector<std::int64_t> paces = {50, 100, 200};
    if (scenario.server_traits().has_start_up)
      paces.insert(paces.end(), {100, 400});  // Its runs are short.
    per_minute = std::max<std::int64_t>(per_minute * choose.number("pace", paces) / 100, 1);
    return;
  }
  // The number of operations, rather than their rate, determines the cost of a run.
  const std::int64_t operations = choose.number("operations", {50, 100, 100, 200, 400, 800});
  const std::int64_t rate =
      operations * std::chrono::minutes(1) / (scenario.run_time * scenario.clients.count);
  per_minute = std::max<std::int64_t>(rate < 60 ? rate : rate - rate % 60, 1);
}

// The mix of the `commands` workload holds numbers of copies, not percentages.
void draw_command_shares(const Chooser& choose, Workload& workload) {
  std::size_t index = 0;
  for (const std::string& pattern : user_commands(workload)) {
    for (auto copies = choose.number(std::to_string(++index), {0, 0, 0, 3}); copies > 0; --copies)
      add_user_command(workload, pattern);
  }
}

void draw_mix(const Chooser& choose, const FuzzTemplate& base,
              const std::vector<std::string>& left_out, bool is_mix_valid, Scenario& scenario) {
  const WorkloadSpec& workload_spec = *find_workload(scenario.workload.kind);
  std::map<std::string, int>& mix = scenario.workload.mix;
  if (is_mix_valid && left_out.empty() && choose.chance("keeps_mix", 25)) return;
  if (scenario.workload.kind == kCommandsWorkload)
    return draw_command_shares(choose, scenario.workload);
  // A client may not implement an operation that its scenario leaves out.
  const bool adds_operations = base.spec->fuzz != nullptr && !base.is_fixed("check");
  std::map<std::string, int> weights;
  int total = 0;
  for (const MixSpec& part : workload_spec.mix) {
    const std::string name(part.name);
    if (contains(base.spec->clients.unsupported_functions, name)) continue;
    if (adds_operations ? contains(left_out, name) : mix[name] == 0) continue;
    // The first two are the essential operations, such as read and write.
    const auto weight = weights.size() < 2 ? choose.number(name, {1, 2, 2, 5, 12})
                        : scenario.server_traits().has_start_up ? choose.number(name, {0, 1, 2, 5})
                                                                : choose.number(name, {0, 0, 1, 2});
    total += weights[name] = static_cast<int>(weight);
  }
  if (weights.empty()) return;
  int left = 100;
  for (auto& [name, percent] : mix) left -= percent = 100 * weights[name] / total;
  std::ranges::max_element(mix, {}, [](const auto& entry) { return entry.second; })->second += left;
}

// A search of real servers affords few configurations, so it spends them on transactions that can
// form cycles: over several keys, which are often still absent.
std::vector<std::int64_t> values_to_draw(const Scenario& scenario, const std::string& name,
                                         std::int64_t value) {
  if (scenario.server_traits().has_start_up && scenario.workload.numbers.contains("parts_max")) {
    if (name == "keys") return {value, value, 2, 2 * value};
    if (name == "parts_max") return {value, value, value, 2 * value};
    return {value, value / 10, 1};
  }
  if (name == "keys" && value > 20) return {value, value, value, 1, 1, 2, 20};
  if (name == "keys") return {value, 1, 1, 1, 2, 2, 20};
  return {value, value, value / 10, value / 2, 2 * value};
}

}  // namespace

void draw_workload(const Chooser& choose, const FuzzTemplate& base,
                   const protocols::FuzzWorkload& declared, bool is_mix_valid, Scenario& scenario) {
  if (scenario.clients.count == 0) return;
  const WorkloadSpec& workload_spec = *find_workload(scenario.workload.kind);
  if (!base.is_fixed("workload.rate") && !scenario.workload.arrivals) draw_rate(choose, scenario);
  if (!base.is_fixed("workload.mix"))
    draw_mix(choose / "mix", base, declared.without, is_mix_valid, scenario);
  for (const WorkloadParameterSpec& parameter : workload_spec.numbers) {
    const std::string name(parameter.name);
    std::int64_t& value = scenario.workload.numbers[name];
    if (declared.numbers.contains(name)) {
      if (!base.is_fixed("workload." + name)) value = declared.numbers.at(name);
      continue;
    }
    // A program that is tested with one key may ignore the key.
    if (base.is_fixed("workload." + name) || (value == 1 && base.spec->fuzz == nullptr)) continue;
    value = std::clamp(choose.number(name, values_to_draw(scenario, name, value)), parameter.least,
                       parameter.greatest);
  }
}

void draw_requests(const Chooser& choose, Scenario& scenario) {
  const std::vector<Step> requests = std::exchange(scenario.steps, {});
  const std::int64_t usual = std::ssize(requests);
  const std::int64_t count = choose.number("requests", {usual, (usual + 1) / 2, 2 * usual});
  const sim::Duration gap = scenario.run_time / (count + 1);
  for (std::int64_t k = 1; k <= count; ++k) {
    const Chooser own = choose / std::to_string(k);
    Step& wait = scenario.steps.emplace_back();
    wait.location = scenario.location;
    wait.duration = own.between("wait", {}, own.chance("soon", 25) ? gap / 10 : 2 * gap);
    scenario.steps.push_back(requests[own.below("request", requests.size())]);
  }
}

}  // namespace ordeal::tools
